import escape from 'lodash/escape';

export interface Page {
  /** The page's path from the root of the site. */
  path: string;
  title: string;
  /** The page's name in the header. A page without a label has no header. */
  label?: string;
  /** The name of the page's script in `client/entries/`, without the extension. */
  script?: string;
  body: string;
}

/** In a GitHub workflow, this variable names the repository from which the pages are built. */
const { GITHUB_REPOSITORY: repository } = process.env;
export const GET_COURSE = `${repository ? `<a href="https://github.com/${repository}">get the course</a>` : 'get the course'} and run <code>npm start</code>`;

export const UNSAVED_WARNING = `<p class="unsaved notice" role="alert" data-pagefind-ignore hidden>This browser’s storage is full or blocked, so your edits will be lost when you close this page. <button data-download>Download your work</button></p>`;

/** This policy blocks other hosts, and any script in a notebook's text or output. */
const POLICY = "default-src 'self' data: 'unsafe-inline'; script-src 'self' 'unsafe-eval'";

/** Returns a page as a complete HTML document, with the head and header that all pages share. */
export function frame({ path, title, label, script, body }: Page): string {
  const root = '../'.repeat(path.split('/').length - 1) || './';
  const header = `<header><a href="${root}index.html">Lease Lab</a><span>${label}</span><a href="${root}index.html#search">Search</a></header>`;
  return `<!doctype html>
<html lang="en" data-root="${root}">
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${POLICY}">
<meta name="viewport" content="width=device-width">
<meta name="color-scheme" content="light dark">
<title>${escape(title)}${label ? ' · Lease Lab' : ''}</title>
<link rel="icon" href="data:image/svg+xml,<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 32 32'><circle cx='16' cy='16' r='13.5' fill='white' stroke='%23d0392b' stroke-width='3'/><circle cx='16' cy='16' r='8' fill='%230072B2'/></svg>">
<link rel="stylesheet" href="${root}site.css">
${script ? `<script type="module" src="${root}${script}.js"></script>` : ''}
<body>
${label ? header : ''}
${body}
</body>
</html>
`;
}
