// `doctor` must not say that the course can run if something that is installed fails to start.
import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { test } from 'node:test';
import { Directory } from '../../test/scratch';

function doctorWith(variables: Record<string, string>) {
  const course = new Directory('.');
  Object.assign(course.env, variables);
  return course.attempt('node', resolve('lib/course/setup/doctor.mjs'));
}

test("a kernel that dies is a fault, which names the kernel's error", () => {
  const crash = "if (process.argv[1]?.endsWith('kernel/main.js')) throw new Error('No zeromq.');";
  const { status, stdout } = doctorWith({
    NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(crash)}`,
  });
  assert.match(stdout, /^ok +JupyterLab +starts\nFAULT +first cell +fails: Error: No zeromq\.$/m);
  assert.equal(status, 1);
});

test("a JupyterLab that can't write its files is a fault", (t) => {
  const { path } = Directory.scratch(t).write({ file: '' }).at('file/runtime');
  const { status, stdout } = doctorWith({ JUPYTER_RUNTIME_DIR: path });
  assert.match(stdout, /^FAULT +JupyterLab +doesn't start: NotADirectoryError/m);
  assert.equal(status, 1);
});

test("a missing server's lessons depend on its download, unless it is never downloaded", () => {
  const hide = `import fs from 'node:fs';
    const { existsSync } = fs;
    fs.existsSync = (path) => !/(bin\\/postgres|zookeeper.jar)$/.test(path) && existsSync(path);`;
  const { stdout } = doctorWith({
    NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(hide)}`,
  });
  assert.match(
    stdout,
    /^note +postgres +not installed, so the course will download it for lessons 05, /m,
  );
  assert.match(stdout, /^note +zookeeper +not installed, so some cells .* a recorded result/m);
  assert.match(stdout, /work, but lessons 05, .* can run only if a server's download succeeds/);
  assert.doesNotMatch(stdout, /The course can run/);
});
