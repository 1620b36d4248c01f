// The course's architecture diagrams. Unlike timelines, they are fixed drawings.
import { COLOURS, Shown, svgImage } from './shown';

/** The names that `figure` accepts. */
export type FigureName = 'two places, two jobs' | 'ShopStream';

/**
 * Draws one of the course's architecture diagrams.
 *
 * @example
 * figure('two places, two jobs')
 */
export function figure(name: FigureName): Shown {
  if (!Object.hasOwn(FIGURES, name)) {
    const known = Object.keys(FIGURES).join("' or '");
    throw new Error(`There's no figure called '${name}'. Use '${known}'.`);
  }
  const { sentences, shapes } = FIGURES[name]();
  const svg =
    `<svg xmlns="http://www.w3.org/2000/svg" width="${WIDTH}" height="${HEIGHT}" viewBox="0 0 ${WIDTH} ${HEIGHT}" ` +
    `font-family="system-ui,sans-serif" font-size="13" text-anchor="middle">${shapes.join('')}</svg>`;
  return new Shown(`<p>${svgImage(svg, sentences.join(' '))}</p>`, sentences.join('\n'));
}

interface Figure {
  /** The text form, for terminals and screen readers. */
  sentences: string[];
  shapes: string[];
}

type Point = [x: number, y: number];

const FIGURES: Record<FigureName, () => Figure> = {
  'two places, two jobs': twoPlaces,
  ShopStream: shopStream,
};

const WIDTH = 400;
const HEIGHT = 316;
const BOX_HEIGHT = 56;
const [LEFT, CENTRE, RIGHT] = [46, 200, 354];
const [TOP, MIDDLE, BOTTOM] = [30, 158, 286];
const AMBER = '#a87000';

function twoPlaces(): Figure {
  return {
    sentences: [
      'The lock service grants leases, but it never sees a write.',
      "A's lease has expired, and B holds the current lease.",
      "Both clients write to the storage service, so only the storage service can reject A's stale write.",
    ],
    shapes: [
      box([CENTRE, TOP], 396, 'lock service', 'grants leases, but never sees a write'),
      arrowDown([LEFT, TOP], COLOURS.grey, 'expired lease'),
      arrowDown([RIGHT, TOP], COLOURS.grey, 'current lease'),
      box([LEFT, MIDDLE], 88, 'client A', 'old holder', COLOURS.A),
      box([RIGHT, MIDDLE], 88, 'client B', 'holder', COLOURS.B),
      `<g stroke-dasharray="5 3">${arrowDown([LEFT, MIDDLE], COLOURS.A, 'stale write')}</g>`,
      arrowDown([RIGHT, MIDDLE], COLOURS.B, 'write'),
      box([CENTRE, BOTTOM], 396, 'storage service', 'sees every write, and can reject it'),
    ],
  };
}

function shopStream(): Figure {
  return {
    sentences: [
      'Stores upload price files, and a queue hands them to the importers, pods A and B.',
      'Each pod acquires a lease from the lock table, and then writes prices to the catalogue.',
      'The catalogue is the weak point, because it accepts every write.',
    ],
    shapes: [
      box([CENTRE, TOP], 396, 'queue', 'price files that stores have uploaded'),
      arrowDown([LEFT, TOP], COLOURS.grey, "Monday's file"),
      arrowDown([RIGHT, TOP], COLOURS.grey, "Tuesday's file"),
      box([LEFT, MIDDLE], 88, 'pod A', 'importer', COLOURS.A),
      arrow([LEFT + 44, MIDDLE], [CENTRE - 72, MIDDLE], COLOURS.A),
      box([CENTRE, MIDDLE], 140, 'lock table', 'grants leases'),
      arrow([RIGHT - 44, MIDDLE], [CENTRE + 72, MIDDLE], COLOURS.B),
      box([RIGHT, MIDDLE], 88, 'pod B', 'importer', COLOURS.B),
      arrowDown([LEFT, MIDDLE], COLOURS.A, 'prices'),
      arrowDown([RIGHT, MIDDLE], COLOURS.B, 'prices'),
      box([CENTRE, BOTTOM], 396, 'catalogue', 'the weak point: it accepts every write', AMBER, 4),
    ],
  };
}

function box(
  [x, y]: Point,
  width: number,
  name: string,
  job: string,
  colour: string = COLOURS.grey,
  edge: number = 1.5,
): string {
  return (
    `<rect x="${x - width / 2}" y="${y - BOX_HEIGHT / 2}" width="${width}" height="${BOX_HEIGHT}" rx="10" fill="none" stroke="${colour}" stroke-width="${edge}"/>` +
    `<text x="${x}" y="${y - 4}" fill="${colour}" font-size="15" font-weight="700">${name}</text>` +
    `<text x="${x}" y="${y + 16}" fill="${colour}">${job}</text>`
  );
}

/**
 * Draws an arrow from the box at a point to the row below, with its label towards the figure's
 * centre.
 */
function arrowDown([x, y]: Point, colour: string, label: string): string {
  const from = y + BOX_HEIGHT / 2;
  const to = y + (MIDDLE - TOP) - BOX_HEIGHT / 2 - 3;
  const [labelX, anchor] = x < CENTRE ? [x + 10, 'start'] : [x - 10, 'end'];
  return (
    arrow([x, from], [x, to], colour) +
    `<text x="${labelX}" y="${(from + to) / 2 + 4}" fill="${colour}" text-anchor="${anchor}">${label}</text>`
  );
}

function arrow([fromX, fromY]: Point, [toX, toY]: Point, colour: string): string {
  const length = Math.hypot(toX - fromX, toY - fromY);
  const degrees = Math.round((Math.atan2(toY - fromY, toX - fromX) * 180) / Math.PI);
  return (
    `<g transform="translate(${toX} ${toY}) rotate(${degrees})">` +
    `<path d="M${-length} 0H-8" stroke="${colour}" stroke-width="1.75"/>` +
    `<path d="M0 0l-9 -5v10z" fill="${colour}"/></g>`
  );
}
