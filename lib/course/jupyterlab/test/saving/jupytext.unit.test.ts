// Which changes to a paired notebook count as somebody else's. `jupytext.release.test.ts` has the real server.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { diskFor } from '../../lease-lab/saving/disk.mjs';
import { GuardedFile } from '../../lease-lab/saving/guarded-file.mjs';
import { httpError, textOf } from '../fake-lab';
import { code } from '../fake-panel';

/** A notebook with one cell. Its text in each file serves as that file's hash. */
const PAIR = { md: 'old', ipynb: 'old', ipynbIsNewerByMs: 0, isRestarted: false };

function serverWith({ md, ipynb, ipynbIsNewerByMs, isRestarted }: typeof PAIR): any {
  return {
    async get(_: string, { type, content }: any) {
      if (type === 'file' || (isRestarted && !content)) {
        const last_modified = new Date(ipynbIsNewerByMs).toISOString();
        return { content: textOf([code('a', ipynb)]), hash: ipynb, last_modified };
      }
      if (content && ipynbIsNewerByMs > 1_000) throw httpError(400);
      const last_modified = new Date(0).toISOString();
      return { content: { cells: [code('a', md)] }, hash: md + ipynb, last_modified };
    },
  };
}

const CASES: [name: string, change: Partial<typeof PAIR>, isForeign: boolean, loaded?: string][] = [
  ['an unchanged pair', {}, false],
  ['an unchanged pair on a restarted server', { isRestarted: true }, false],
  ['an edited text file', { md: 'new' }, true],
  ['an edited text file that was paired after the load', { md: 'new' }, true, 'old'],
  ['a notebook that was edited straight after a save', { ipynb: 'new', ipynbIsNewerByMs: 5 }, true],
  ['a notebook that was edited later', { ipynb: 'new', ipynbIsNewerByMs: 5_000 }, true],
];
for (const [name, change, isForeign, hash = 'oldold'] of CASES) {
  test(`${name} ${isForeign ? 'is a conflict, whose copy has the edit' : 'may be saved'}`, async () => {
    const disk = diskFor(serverWith({ ...PAIR, ...change }), { contentsModel: { hash } } as any);
    const file = await new GuardedFile(disk, () => 'a.ipynb', hash).read();
    assert.equal(file!.isForeign, isForeign);
    assert.equal(JSON.parse(file!.text).cells[0].source, isForeign ? 'new' : 'old');
  });
}

test("a notebook isn't saved if the read of its text file fails, because that file may have an edit", async () => {
  const server = serverWith({ ...PAIR, md: 'new' });
  const get = (path: string, form: any) =>
    form.type === 'notebook' ? Promise.reject(httpError(503)) : server.get(path, form);
  const contents: any = { get, save: async () => {} };
  const disk = diskFor(contents, { contentsModel: { hash: 'old' } } as any);
  const write = new GuardedFile(disk, () => 'a.ipynb', 'old').write({ cells: [] });
  await assert.rejects(write, { response: { status: 503 } });
});
