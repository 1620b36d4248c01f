import { createHash } from 'node:crypto';
import escape from 'lodash/escape';
import { NOTICES } from './notices';

export interface Page {
  /** The page's path from the root of the site. */
  path: string;
  title: string;
  /** What a search engine or the preview of a shared link says about the page. */
  description?: string;
  /** The page's name in the header. A page without a label has no header. */
  label?: string;
  /** The name of the page's script in `client/entries/`, without the extension. */
  script?: string;
  /** The name of a style sheet that the page loads after `site.css`, without the extension. */
  styles?: string;
  body: string;
}

/** In a GitHub workflow, this variable names the repository from which the pages are built. */
const { GITHUB_REPOSITORY: repository } = process.env;

/**
 * Returns a link to the course's repository. If that isn't known, the link leads to the README's
 * page, which says how to install the course.
 *
 * @param root the way from the page to the root of the site, such as `../`
 */
export function getCourse(root: string): string {
  const address = repository ? `https://github.com/${repository}` : `${root}README.html`;
  return `<a href="${address}">get the course and run <code translate="no">npm start</code></a>`;
}

export const UNSAVED_WARNING = `<p class="unsaved notice" role="alert" data-pagefind-ignore hidden>This browser’s storage is full or blocked, so your edits will be lost when you close this page. <button data-download>Download your work</button></p>`;

const FILE_WARNING = `<p class="unsaved notice" role="alert">You opened this page as a file, so your browser blocks its cells, games and search. Run <code>npm start</code>, and open <code>/static/index.html</code> on JupyterLab’s server, which is usually <code>127.0.0.1:8888</code>.</p>`;
/** This script is inline, because browsers load no modules from a file. */
const WARN_IF_FILE = `if (location.protocol === 'file:') document.body.insertAdjacentHTML('afterbegin', '${FILE_WARNING}')`;

/** This policy blocks other hosts, and any script in a notebook's text or output. */
const POLICY = `default-src 'self' data: 'unsafe-inline'; script-src 'self' 'unsafe-eval' 'sha256-${createHash('sha256').update(WARN_IF_FILE).digest('base64')}'`;

/** Returns a page as a complete HTML document, with the head and header that all pages share. */
export function frame({ path, title, description, label, script, styles, body }: Page): string {
  const root = '../'.repeat(path.split('/').length - 1) || './';
  const header = `<header><a href="${root}index.html">Lease Lab</a><span>${label}</span><a href="${root}index.html#search">Search</a></header>`;
  return `<!doctype html>
<html lang="en" data-root="${root}">
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${POLICY}">
<meta name="viewport" content="width=device-width">
<meta name="color-scheme" content="light dark">
<title>${escape(title)}${label ? ' · Lease Lab' : ''}</title>
${description ? previewTags(title, description) : ''}
<link rel="icon" href="data:image/svg+xml,<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 32 32'><circle cx='16' cy='16' r='13.5' fill='white' stroke='%23d0392b' stroke-width='3'/><circle cx='16' cy='16' r='8' fill='%230072B2'/></svg>">
<link rel="stylesheet" href="${root}site.css">
${styles ? `<link rel="stylesheet" href="${root}${styles}.css">` : ''}
${script ? `<script type="module" src="${root}${script}.js"></script>` : ''}
<body>
${script ? `<script>${WARN_IF_FILE}</script>` : ''}
${label ? header : ''}
${body}
<footer class="aside"><a href="${root}${NOTICES}">Licences of the code in these pages</a></footer>
</body>
</html>
`;
}

/** A preview's picture needs an absolute address, which we only know for a repository on GitHub. */
function previewTags(title: string, description: string): string {
  const image =
    repository &&
    `https://raw.githubusercontent.com/${repository}/HEAD/lib/site/pictures/late-write-light.png`;
  const tags = Object.entries({
    type: 'website',
    site_name: 'Lease Lab',
    title,
    description,
    image,
  })
    .filter(([, content]) => content)
    .map(([name, content]) => `<meta property="og:${name}" content="${escape(content)}">`);
  return [`<meta name="description" content="${escape(description)}">`, ...tags].join('\n');
}
