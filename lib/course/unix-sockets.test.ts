import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { test } from 'node:test';

const LONGEST_PATH = `import os, tempfile
from unix_sockets import unix_sockets
lengths = []
with tempfile.TemporaryDirectory(dir="/tmp") as parent:
    for name in [letter * count for letter in "xé" for count in range(1, 110)]:
        tempfile.tempdir = f"{parent}/{name}"
        os.mkdir(tempfile.tempdir)
        with unix_sockets() as config:
            lengths.append(len(f"{config.KernelManager.ip}-5".encode()))
print(max(lengths))`;

test("a kernel's sockets fit into macOS's 104 bytes, however long the temporary directory's path is", () => {
  const longest = Number(execFileSync('python', ['-B', '-c', LONGEST_PATH], { cwd: 'lib/course' }));
  assert.ok(longest > 0 && longest < 104, `The longest path has ${longest} bytes.`);
});
