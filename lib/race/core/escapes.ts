// The messages for code that does something that the scheduler can't control.

const CANNOT_SCHEDULE = ", which race can't schedule.";
const STAND_IN =
  'Pass the client a stand-in for the service instead, by adding inMemory(() => new StandIn()) ' +
  'to shared.';
const OTHER_DRIVERS =
  'race supports only ioredis (with onRedis) and pg (with onPostgres). It does not support HTTP ' +
  `or other drivers, such as node-redis, postgres.js and MongoDB. ${STAND_IN}`;

/** What the user can do about each kind of escape. */
export const ADVICE = {
  ioredis:
    'The command was not sent. Add onRedis(url) to shared, and pass the Redis client that race ' +
    'provides to the code under test, in place of its own.',
  pg:
    "The query was not sent. Add onPostgres(url, reset) to shared if you haven't yet, and make the " +
    "code under test use the pool that each client receives. The recipes in race's manual show how " +
    'to give that pool to Prisma and other libraries.',
  http: `The request was not sent, because race does not support HTTP. ${STAND_IN}`,
  driver: `The request was not sent. ${OTHER_DRIVERS}`,
  socket:
    `Nothing was sent, and race closed the connection. ${OTHER_DRIVERS} Do not use that driver's ` +
    'client again, because it may have kept the request in a queue.',
  udp: `Nothing was sent, because race does not support UDP. ${STAND_IN}`,
  process: `race blocked the call, because it does not support processes or threads. ${STAND_IN}`,
  timer:
    'race simulates only the global setTimeout and setInterval, and the setTimeout of ' +
    'node:timers/promises. Call one of those, or move this code out of the client.',
  dns: `The query was not sent, because race does not support DNS. ${STAND_IN}`,
  webCrypto: 'In a browser, race cannot wait for Web Crypto. Run this search in Node instead.',
};

/** We can't see what a promise waits for, so the message has to list the possible causes. */
const CAUSES_OF_UNKNOWN_WAIT = [
  'The client may be in a deadlock on locks inside its own process, or wait for another promise ' +
    'that nobody resolves. That is a bug in the code under test.',
  'It may wait for a lock or a promise that it shares with another client or an earlier run, ' +
    'through a variable. Each client stands for a process, so create such objects inside the client.',
  'It may wait for an event from outside, such as the reply to a request that a driver other than ' +
    `ioredis and pg has queued. race cannot withdraw such a request. ${STAND_IN}`,
];

/** Completes a phrase such as 'calls fetch' with the line that is running, and with advice. */
export function explainEscape(what: string, advice: string): string {
  return `${what}${describeCaller()}${CANNOT_SCHEDULE} ${advice}`;
}

/**
 * Returns the error message for a client that no move of the scheduler could wake.
 *
 * @param trace the lines that show the ordering and its steps, if the run had any steps
 */
export function describeUnknownWait(name: string, trace: string[]): string {
  return [
    `${name} waits for something that is neither a request nor a timer${CANNOT_SCHEDULE} ` +
      'There are three likely causes.',
    ...CAUSES_OF_UNKNOWN_WAIT.map((cause) => `- ${cause}`),
    trace.length > 0
      ? 'These steps led to the wait. If the code changed an object after a step, they may show ' +
        'its later contents, unless you pass the ordering as replay.'
      : 'The wait began before the first step of the run.',
    ...trace,
  ].join('\n');
}

/** Returns ' at FILE:LINE' for the user's innermost call, and names the library that it went through. */
function describeCaller(): string {
  const places = placesOnStack();
  // The course's kernel shows only the lines of cells, so the first place may not be this file.
  const root = /^(.*)core[/\\]escapes\.\w+:\d+$/.exec(places[0] ?? '')?.[1];
  const isOurs = (place: string): boolean =>
    root !== undefined && /^(core|node|redis|postgres)[/\\]/.test(place.replace(root, ''));
  // A line of Node itself, or of a browser's bundle, would not help the user.
  const foreign = places.filter((place) => !/^(node|https?|blob):/.test(place) && !isOurs(place));
  const user = foreign.find((place) => !place.includes('node_modules'));
  const [innermost] = foreign;
  if (!innermost) return '';
  if (!user || user === innermost) return ` at ${innermost}`;
  return ` at ${user} (through ${innermost.replace(/.*node_modules[/\\]/, '')})`;
}

/** Reads the text of a stack trace, because test runners apply their source maps only to that. */
function placesOnStack(): string[] {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = 100;
  const { stack = '' } = new Error();
  Error.stackTraceLimit = stackTraceLimit;
  return stack.split('\n').flatMap((line) => {
    const place = /^\s*at (?:async )?(?:.*? \()?(?:file:\/\/)?(.+?:\d+)(?::\d+)?\)?$/.exec(line);
    return place ? [place[1]] : [];
  });
}
