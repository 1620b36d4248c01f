// A company's network on 127.0.0.1: a private certificate authority, a mirror that uses it, and a proxy.
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer as createHttpServer, type Server } from 'node:http';
import { createServer as createHttpsServer } from 'node:https';
import { type AddressInfo, connect } from 'node:net';
import type { Directory } from '../../test/scratch';

/** It contains characters that have to be encoded in a URL. */
export const PASSWORD = 's3cret/@';
/** The user name and the password as they appear in a URL. */
export const LOGIN = `employee:${encodeURIComponent(PASSWORD)}`;
const AUTHORISATION = `Basic ${btoa(`employee:${PASSWORD}`)}`;

export interface Company {
  /** The path of the certificate authority's certificate. */
  authority: string;
  /** The mirror's host and port. It requires the password for the paths below /private. */
  mirror: string;
  /** The proxy's host and port. It requires the password, and connects every tunnel to the mirror. */
  proxy: string;
  /** The paths of the files that the mirror has sent. */
  served: string[];
  /** The hosts and ports for which the proxy was asked. */
  tunnels: string[];
}

/** Starts the servers. The mirror serves the files in `directory`, and can pose as `otherHosts`. */
export async function startCompany(
  t: { after(cleanUp: () => void): void },
  directory: Directory,
  otherHosts: string[],
): Promise<Company> {
  createCertificates(directory, otherHosts);
  const served: string[] = [];
  const tunnels: string[] = [];

  const identity = { key: directory.read('mirror.key'), cert: directory.read('mirror.pem') };
  const mirror = createHttpsServer(identity, ({ url = '', headers }, response) => {
    if (url.startsWith('/private/') && headers.authorization !== AUTHORISATION) {
      return response.writeHead(401).end();
    }
    const file = decodeURIComponent(url)
      .replace(/^\/(private|t\/[^/]+)\//, '/')
      .replace(/\/$/, '/index.html');
    if (!directory.has(file)) return response.writeHead(404).end();
    served.push(decodeURIComponent(url));
    if (file.endsWith('.html')) response.setHeader('content-type', 'text/html');
    return response.end(readFileSync(directory.at(file).path));
  });
  const mirrorPort = await listen(mirror);

  const proxy = createHttpServer().on('connect', ({ url = '', headers }, client) => {
    client.on('error', () => client.destroy());
    if (headers['proxy-authorization'] !== AUTHORISATION) {
      client.end('HTTP/1.1 407 Proxy Authentication Required\r\n\r\n');
      return;
    }
    tunnels.push(url);
    client.write('HTTP/1.1 200 OK\r\n\r\n');
    const upstream = connect(mirrorPort, '127.0.0.1').on('error', () => client.destroy());
    client.pipe(upstream).pipe(client);
  });
  const proxyPort = await listen(proxy);

  t.after(() => {
    for (const server of [mirror, proxy]) server.close().closeAllConnections();
  });
  return {
    authority: directory.at('authority.pem').path,
    mirror: `127.0.0.1:${mirrorPort}`,
    proxy: `127.0.0.1:${proxyPort}`,
    served,
    tunnels,
  };
}

function createCertificates(directory: Directory, hosts: string[]): void {
  const names = ['IP:127.0.0.1', ...hosts.map((host) => `DNS:${host}`)];
  directory.write({
    'openssl.cnf': `[req]
distinguished_name = name
[name]
[authority]
basicConstraints = critical, CA:TRUE
keyUsage = keyCertSign
subjectKeyIdentifier = hash
[mirror]
subjectAltName = ${names.join(', ')}
extendedKeyUsage = serverAuth
authorityKeyIdentifier = keyid
`,
  });
  directory.sh(`
    request='openssl req -config openssl.cnf -newkey rsa:2048 -nodes'
    $request -x509 -extensions authority -subj /CN=Company -keyout authority.key -out authority.pem
    $request -subj /CN=Mirror -keyout mirror.key -out mirror.csr
    openssl x509 -req -sha256 -in mirror.csr -CA authority.pem -CAkey authority.key -set_serial 1 \\
      -extfile openssl.cnf -extensions mirror -out mirror.pem`);
}

async function listen(server: Server): Promise<number> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return (server.address() as AddressInfo).port;
}
