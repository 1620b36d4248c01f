// Preloading this file takes the TCP port that Jupyter has chosen for the first kernel that starts.
const { existsSync, readFileSync, writeFileSync } = require('node:fs');
const { createServer } = require('node:net');

const connectionFile = process.argv.find((argument) => argument.endsWith('.json'));
if (connectionFile && !existsSync(process.env.PORT_MARKER)) {
  writeFileSync(process.env.PORT_MARKER, '');
  const { transport, ip, shell_port } = JSON.parse(readFileSync(connectionFile, 'utf8'));
  if (transport === 'tcp') createServer().listen(shell_port, ip).unref();
}
