// Works out how this machine reaches conda-forge. A mirror comes from conda's settings. Many users
// don't have conda, so a proxy or a company's certificates may also come from pip's or npm's settings.
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { rootCertificates } from 'node:tls';
import { LIBRARY_ROOT } from '../../root';
import { readPipSettings } from './pip-settings.mjs';

export interface DownloadSettings {
  /** The URL of a copy of the conda-forge channel. It ends with a slash, and may contain a password. */
  mirror?: string;
  /** Every certificate authority to trust, in PEM format. */
  certificates: string;
  verifiesCertificates: boolean;
  /** The environment variables that make the installer use the proxy. */
  variables: Record<string, string>;
  /** Which settings to check if a download fails, worded as the end of a sentence. */
  advice: string;
}

/** The settings of a .condarc file that affect a download from conda-forge. */
interface Condarc {
  channel_alias?: string;
  channels?: string[];
  custom_channels?: Record<string, string>;
  custom_multichannels?: Record<string, string[]>;
  mirrored_channels?: Record<string, string[]>;
  proxy_servers?: Record<string, string>;
  ssl_verify?: boolean | string;
}

const CHANNEL = 'conda-forge';
/** Where Debian, Fedora, openSUSE and macOS keep the system's certificate authorities. */
const SYSTEM_CERTIFICATES = [
  '/etc/ssl/certs/ca-certificates.crt',
  '/etc/pki/tls/certs/ca-bundle.crt',
  '/etc/ssl/ca-bundle.pem',
  '/etc/ssl/cert.pem',
];
const CERTIFICATE_VARIABLES = [
  'SSL_CERT_FILE',
  'REQUESTS_CA_BUNDLE',
  'CURL_CA_BUNDLE',
  'NODE_EXTRA_CA_CERTS',
];
const CERTIFICATE = /-----BEGIN CERTIFICATE-----[\w\s+/=]+-----END CERTIFICATE-----/g;

/** Returns the user's settings. `python` is the course's own Python, which can parse YAML. */
export function readDownloadSettings(python: string): DownloadSettings {
  const conda = readCondarc(python);
  // The course's own Python has pip only if the Python that it was made from doesn't.
  const pip =
    readPipSettings('python3') ??
    readPipSettings(realpathSync(python)) ??
    readPipSettings(python) ??
    {};
  const npm = readNpmrc();

  const mirror = findMirror(conda);
  const proxy = findProxy(conda, pip, npm);
  const certificateFiles = [
    ...SYSTEM_CERTIFICATES,
    ...CERTIFICATE_VARIABLES.map((name) => process.env[name]),
    conda.ssl_verify,
    pip.cert,
    npm.cafile,
  ];
  const texts = [...rootCertificates, npm.ca ?? '', ...certificateFiles.map(readText)];
  const route = `the channel is ${mirror ?? CHANNEL} and ${proxy ? `the proxy comes from ${proxy.origin}` : 'no proxy is set'}`;
  return {
    mirror,
    certificates: [...new Set(texts.join('\n').match(CERTIFICATE))].join('\n'),
    // pip's trusted-host and npm's strict-ssl are meant for their own registries, so they don't count.
    verifiesCertificates: !/^(false|no|off|0)$/i.test(String(conda.ssl_verify)),
    variables: proxy?.variables ?? {},
    advice: `${route}; check channel_alias in ~/.condarc for a mirror and its password, HTTPS_PROXY for a proxy, and ssl_verify in ~/.condarc for your company's certificate file`,
  };
}

function findMirror(conda: Condarc): string | undefined {
  const below = (base?: string) => base && `${String(base).replace(/\/+$/, '')}/${CHANNEL}`;
  const candidates = [
    conda.mirrored_channels?.[CHANNEL]?.[0],
    conda.custom_multichannels?.[CHANNEL]?.[0],
    below(conda.custom_channels?.[CHANNEL]),
    [conda.channels ?? []].flat().find((channel) => /:\/\/.*\/conda-forge\/?$/.test(channel)),
    below(conda.channel_alias),
  ];
  const mirror = candidates.find(Boolean)?.replace(/\/*$/, '/');
  if (mirror === undefined || (URL.canParse(mirror) && /^(https?|file):/.test(mirror)))
    return mirror;
  throw new Error("conda-forge's mirror in .condarc or CONDA_CHANNEL_ALIAS isn't a valid URL");
}

function findProxy(
  conda: Condarc,
  pip: Record<string, string>,
  npm: Record<string, string>,
): { origin: string; variables: Record<string, string> } | undefined {
  const variable = ['HTTPS_PROXY', 'https_proxy', 'ALL_PROXY', 'all_proxy'].find(
    (name) => process.env[name],
  );
  const use = (origin: string, url: string, exceptions?: string) => {
    const { NO_PROXY, no_proxy } = process.env;
    const direct = [NO_PROXY, no_proxy, exceptions].filter(Boolean).join(',');
    return { origin, variables: { HTTPS_PROXY: url, HTTP_PROXY: url, NO_PROXY: direct } };
  };
  const ofConda = conda.proxy_servers?.https ?? conda.proxy_servers?.http;
  const ofNpm = [npm['https-proxy'], npm.proxy].find((url) => url && !/^(false|null)$/.test(url));
  if (ofConda) return use('.condarc', ofConda);
  if (variable) return { origin: variable, variables: {} };
  if (pip.proxy) return use("pip's settings", pip.proxy);
  if (ofNpm) return use("npm's settings", ofNpm, npm.noproxy);
  return undefined;
}

/** Merges conda's configuration files and variables. As in conda, a later one takes precedence. */
function readCondarc(python: string): Condarc {
  const { CONDA_EXE, CONDA_PREFIX, CONDARC, XDG_CONFIG_HOME } = process.env;
  const directories = [
    '/etc/conda',
    CONDA_EXE && join(CONDA_EXE, '../..'),
    join(XDG_CONFIG_HOME || join(homedir(), '.config'), 'conda'),
    join(homedir(), '.conda'),
    homedir(),
    CONDA_PREFIX,
  ];
  const files = directories
    .flatMap((directory) => (directory ? [`${directory}/.condarc`, `${directory}/condarc`] : []))
    .concat(join(homedir(), '.mambarc'), CONDARC ?? []);
  const merged: Condarc = Object.assign({}, ...files.map((file) => readYaml(file, python)));
  return {
    ...merged,
    channel_alias: process.env.CONDA_CHANNEL_ALIAS || merged.channel_alias,
    ssl_verify: process.env.CONDA_SSL_VERIFY || merged.ssl_verify,
  };
}

function readYaml(file: string, python: string): object {
  const input = expandVariables(readText(file));
  if (!input) return {};
  const toJson =
    'import json, sys, yaml; print(json.dumps(dict(yaml.safe_load(sys.stdin.buffer) or {})))';
  const { status, stdout } = spawnSync(python, ['-E', '-c', toJson], { input, encoding: 'utf8' });
  // The parser's own message isn't passed on, because it quotes a line that may contain a password.
  if (status !== 0) throw new Error(`${file} isn't valid YAML`);
  return JSON.parse(stdout);
}

/** Reads npm's files directly, because `npm config get` withholds a proxy's URL if it has a password. */
function readNpmrc(): Record<string, string> {
  const pathOf = (name: string) =>
    spawnSync('npm', ['config', 'get', name, '--workspaces=false'], {
      encoding: 'utf8',
    }).stdout?.trim();
  const fromVariables = Object.entries(process.env).flatMap(([name, value]) =>
    /^npm_config_/i.test(name) && value
      ? [[name.toLowerCase().replace('npm_config_', '').replaceAll('_', '-'), value]]
      : [],
  );
  const variables: Record<string, string> = Object.fromEntries(fromVariables);
  const files = [
    variables.globalconfig ?? pathOf('globalconfig'),
    variables.userconfig ?? join(homedir(), '.npmrc'),
    join(LIBRARY_ROOT, '.npmrc'),
  ];
  return Object.assign({}, ...files.map((file) => parseNpmrc(readText(file))), variables);
}

/** The values of a list such as `ca[]` are joined with commas. */
function parseNpmrc(text: string): Record<string, string> {
  const settings: Record<string, string> = {};
  for (const [, name, list, raw] of text.matchAll(/^\s*([\w-]+)(\[\])?[ \t]*=(.*)/gm)) {
    const quoted = /^\s*(["'])(.*)\1/.exec(raw)?.[2].replaceAll('\\n', '\n');
    const value = expandVariables(quoted ?? raw.replace(/[;#].*/, '').trim());
    settings[name] = list && settings[name] ? `${settings[name]},${value}` : value;
  }
  return settings;
}

function expandVariables(text: string): string {
  return text.replace(
    /\$\{(\w+)\}|\$(\w+)/g,
    (all, braced, bare) => process.env[braced ?? bare] ?? all,
  );
}

/** Returns the text of a file or of a directory's files, or '' if the setting names nothing readable. */
function readText(setting: unknown): string {
  if (typeof setting !== 'string') return '';
  const path = setting.replace(/^~(?=\/)/, homedir());
  try {
    if (!statSync(path).isDirectory()) return readFileSync(path, 'utf8');
    return readdirSync(path)
      .map((name) => readText(join(path, name)))
      .join('\n');
  } catch {
    return '';
  }
}
