import assert from 'node:assert/strict';
import { test } from 'node:test';
import { syncPlaces } from '../../lease-lab/common/places.mjs';
import { resume } from '../../lease-lab/reading/resume.mjs';
import { FakeLab } from '../fake-lab';

const VISITS: Record<string, { path?: string; hasTab?: true; isLink?: true; opens: string[] }> = {
  'the first visit': { opens: ['first'] },
  'a later visit': { path: 'last', hasTab: true, opens: ['last'] },
  'a visit after the last notebook was deleted': { path: 'deleted', opens: ['first'] },
  'a visit with the tabs of release 1.0.0': { hasTab: true, opens: [] },
  'a link to a file': { path: 'last', isLink: true, opens: [] },
};
for (const [name, { path, hasTab, isLink, opens }] of Object.entries(VISITS)) {
  test(`${name} opens ${opens[0] ?? 'no other'} notebook`, async (t) => {
    const lab = new FakeLab(t);
    lab.contents.files.last = '';
    lab.places = { path };
    if (hasTab) await lab.open('restored', []);
    await resume(lab.app, 'first', !isLink);
    assert.deepEqual(
      lab.executed,
      opens.map((each) => ['docmanager:open', { path: each }]),
    );
  });
}

test("the current notebook is noted, and another window's marks are kept", async (t) => {
  const lab = new FakeLab(t);
  await resume(lab.app, 'first', true);
  await lab.open('a', []);
  assert.deepEqual(lab.places, { path: 'a' });
  lab.places = { path: 'b', read: ['b'] };
  lab.contents.fileChanged.emit();
  await lab.turnTo({ context: { path: 'README.md', model: {} } });
  assert.deepEqual(lab.places, { path: 'a', read: ['b'] });
});

test('simultaneous updates of the places are all kept, also during a later outage', async (t) => {
  const { app } = new FakeLab(t);
  const add = (path: string) => syncPlaces(app, ({ read = [] }) => ({ read: [...read, path] }));
  await Promise.all(['a', 'b'].map(add));
  t.mock.method(app.serviceManager.workspaces, 'fetch', () => Promise.reject());
  assert.deepEqual(await syncPlaces(app), { read: ['a', 'b'] });
});
