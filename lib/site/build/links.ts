import { readFileSync, statSync } from 'node:fs';
import { posix } from 'node:path';
import { unescape as decode } from 'node:querystring';
import { slug } from 'github-slugger';

const IMAGE_TYPES: Record<string, string | undefined> = {
  '.png': 'image/png',
  '.jpg': 'image/jpeg',
  '.svg': 'image/svg+xml',
};

/** Turns links between the course's files into links between pages. */
export class Links {
  /** The files other than notebooks that have been linked to. Each needs a page. */
  readonly documents = new Set<string>();

  /** @param notebooks the files of the notebooks that have pages */
  constructor(private readonly notebooks: string[]) {}

  /**
   * Returns the address on the pages for a link in the file `from`. It returns undefined if the
   * target isn't published, as with a withheld solution.
   */
  resolve(href: string, from: string): string | undefined {
    if (/^([a-z][\w+.-]*:|\/\/)/i.test(href)) return href;
    const [path, heading] = href.split('#');
    // Notebooks use JupyterLab's anchors, which keep capitals and punctuation. Pages use GitHub's.
    const anchor = heading ? `#${slug(decode(heading))}` : '';
    if (!path) return anchor;
    const target = targetOf(path, from);
    const isContents = target === 'notebooks/README.md' && !anchor && from.endsWith('.ipynb');
    const page = isContents ? 'index.html' : this.pageOf(target);
    return page && encodeURI(posix.relative(posix.dirname(from), page)) + anchor;
  }

  private pageOf(target: string): string | undefined {
    if (this.notebooks.includes(target)) return pagePath(target);
    const file = [target, posix.join(target, 'README.md')].find(isFile);
    // Hidden files and files outside the course must not be published.
    if (!file || /(^|\/)\.|\.(ipynb|png|jpg)$/.test(file)) return undefined;
    this.documents.add(file);
    return pagePath(file);
  }
}

/** Returns the path of the page that shows a file of the course. */
export const pagePath = (file: string): string => `${file.replace(/\.(ipynb|md)$/, '')}.html`;

/** Returns an image of the course as a data URL, or undefined if there is no such image. */
export function inlineImage(src: string, from: string): string | undefined {
  if (src.startsWith('data:')) return src;
  const file = targetOf(src, from);
  const type = IMAGE_TYPES[posix.extname(file)];
  if (!type || file.startsWith('..') || !isFile(file)) return undefined;
  return `data:${type};base64,${readFileSync(file, 'base64')}`;
}

const targetOf = (path: string, from: string) => posix.join(posix.dirname(from), decode(path));

function isFile(path: string): boolean {
  try {
    return statSync(path).isFile();
  } catch {
    return false;
  }
}
