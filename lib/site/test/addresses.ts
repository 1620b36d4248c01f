import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pagesIn } from './site';

/** The links to a file or a heading that the site doesn't have. */
export function deadLinks(directory: string): string[] {
  return pagesIn(directory).flatMap((page) => {
    const links = readFileSync(join(directory, page), 'utf8').matchAll(
      /<\w+[^<>]* (?:href|src)="(?!\w+:)([^"]*)"/g,
    );
    return [...links].flatMap(([, href]) => {
      const [path, anchor] = decodeURI(href).split('#');
      const file = path ? join(directory, dirname(page), path) : join(directory, page);
      // The game's anchor is a position.
      const id = anchor && !path.endsWith('play.html') ? `id="${anchor}"` : '';
      return existsSync(file) && readFileSync(file, 'utf8').includes(id) ? [] : `${page}: ${href}`;
    });
  });
}
