// This worker thread replies to Jupyter. Cells run in the main thread, so they can't block a reply.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { parentPort, workerData } from 'node:worker_threads';
import { LIBRARY_ROOT } from '../root';
import { describeError } from './runner/errors';
import { Executor } from './execute';
import type { CommMessage, Header, Reply, Request, RequestType } from './protocol/messages';
import { readConnectionFile, type SendReply, Sockets } from './protocol/sockets';
import { Types } from './compiler/types';

type Handlers = {
  [Type in RequestType]: (request: Request<Type>) => Reply<Type> | Promise<Reply<Type>>;
};

/** After this long without a request, the type checker ends, because it takes most of the memory. */
const IDLE_MS = 60_000;

const connection = readConnectionFile(workerData);
const types = new Types(process.cwd());
const sockets = new Sockets(connection);
const executor = new Executor(parentPort!, types, sockets);

const handlers: Handlers = {
  kernel_info_request() {
    const course = JSON.parse(readFileSync(path.join(LIBRARY_ROOT, 'package.json'), 'utf8'));
    const { version } = require('typescript');
    return {
      status: 'ok',
      protocol_version: '5.3',
      implementation: 'lease-lab',
      implementation_version: course.version,
      language_info: {
        codemirror_mode: 'typescript',
        file_extension: '.ts',
        mimetype: 'text/typescript',
        name: 'typescript',
        nbconvert_exporter: 'script',
        pygments_lexer: 'typescript',
        version,
      },
      banner: `TypeScript ${version}, Node.js ${process.version}`,
      help_links: [],
    };
  },

  execute_request: (request) => executor.execute(request),

  async complete_request({ content: { code, cursor_pos } }) {
    const { start, end, matches } = await types.complete(code, toOffset(code, cursor_pos));
    return {
      status: 'ok',
      matches,
      cursor_start: toCursor(code, start),
      cursor_end: toCursor(code, end),
      metadata: {},
    };
  },

  async inspect_request({ content: { code, cursor_pos } }) {
    const text = await types.inspect(code, toOffset(code, cursor_pos));
    const data: Record<string, string> = text ? { 'text/markdown': text, 'text/plain': text } : {};
    return { status: 'ok', found: text !== undefined, data, metadata: {} };
  },

  async is_complete_request({ content: { code } }) {
    const { completenessOf } = await import('./compiler/compile');
    const status = completenessOf(code);
    return status === 'incomplete' ? { status, indent: '' } : { status };
  },

  history_request: () => ({ status: 'ok', history: [] }),
  comm_info_request: () => ({ status: 'ok', comms: {} }),

  async interrupt_request() {
    await executor.stop();
    return { status: 'ok' };
  },

  async shutdown_request({ content: { restart } }) {
    await executor.stop();
    setImmediate(() => sockets.close().then(() => process.exit()));
    return { status: 'ok', restart };
  },
};

/** Handles a message from a client. A message of an unknown type is ignored. */
async function handleMessage(message: Request | CommMessage, reply: SendReply): Promise<void> {
  if (isCommMessage(message)) handleCommMessage(message);
  else if (Object.hasOwn(handlers, message.header.msg_type)) await handleRequest(message, reply);
}

function isCommMessage(message: Request | CommMessage): message is CommMessage {
  return ['comm_open', 'comm_msg', 'comm_close'].includes(message.header.msg_type);
}

/** This kernel has no comm targets, so the protocol requires it to close every comm that is opened. */
function handleCommMessage({ header, content: { comm_id } }: CommMessage): void {
  publishStatus(header, 'busy');
  if (header.msg_type === 'comm_open') {
    sockets.publish(header, { type: 'comm_close', content: { comm_id, data: {} } });
  }
  publishStatus(header, 'idle');
}

async function handleRequest<Type extends RequestType>(
  request: Request<Type>,
  reply: SendReply,
): Promise<void> {
  const { header } = request;
  const type: Type = header.msg_type;
  publishStatus(header, 'busy');
  try {
    reply(await handlers[type](request));
  } catch (thrown) {
    const error = describeError(thrown);
    reply(
      isExecuteRequest(request) ? executor.fail(request, error) : { status: 'error', ...error },
    );
  }
  publishStatus(header, 'idle');
}

function isExecuteRequest(request: Request): request is Request<'execute_request'> {
  return request.header.msg_type === 'execute_request';
}

function publishStatus(parent: Header, execution_state: 'busy' | 'idle'): void {
  sockets.publish(parent, { type: 'status', content: { execution_state } });
}

// Jupyter's cursor counts code points, and JavaScript's offsets count UTF-16 units.
const toOffset = (code: string, cursor: number) => [...code].slice(0, cursor).join('').length;
const toCursor = (code: string, offset: number) => Array.from(code.slice(0, offset)).length;

// If Jupyter is killed, it can't shut the kernel down. SIGKILL works even while a cell is in a loop.
const jupyterPid = process.ppid;
setInterval(() => {
  if (process.ppid !== jupyterPid) process.kill(process.pid, 'SIGKILL');
}, 1_000);

let queue = Promise.resolve();
let idleTimer: NodeJS.Timeout | undefined;
function enqueueMessage(message: Request | CommMessage, reply: SendReply): void {
  queue = queue.then(async () => {
    clearTimeout(idleTimer);
    await handleMessage(message, reply);
    idleTimer = setTimeout(() => types.close(), IDLE_MS);
  });
}
void sockets.open(enqueueMessage, handleMessage);
