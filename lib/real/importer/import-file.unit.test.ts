import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createPodContext, importFile } from './import-file';
import { brokenImporters } from './importers';

const FILE = { file: 'monday', upload: 1, prices: { a: 1, b: 2, c: 3 } };

/** Returns a pod whose requests fail if their numbers, counted from 1, are listed. */
function podThatFailsAt(...failing: number[]) {
  const requests: string[] = [];
  async function query(sql: string): Promise<any[]> {
    const number = requests.push(/acquire|write|release/.exec(sql)?.[0] ?? 'confirm');
    if (failing.includes(number)) throw new Error(`Request ${number} failed.`);
    return requests.at(-1) === 'confirm' ? [] : [{ token: 7n, answer: 'accepted', released: true }];
  }
  return { requests, pod: createPodContext({ query }, 'A') };
}

for (const [failing, expected] of [
  [[1], 'acquire'],
  [[2], 'acquire write release'],
  [[3], 'acquire write write release'],
  [[4], 'acquire write write write release'],
  [[5], 'acquire write write write release'],
  [[2, 3], 'acquire write release'],
] as const) {
  test(`if requests ${failing} fail, an import sends "${expected}" and throws the first error`, async () => {
    const { pod, requests } = podThatFailsAt(...failing);
    await assert.rejects(importFile(pod, 17, FILE), { message: `Request ${failing[0]} failed.` });
    assert.equal(requests.join(' '), expected);
    assert.equal(pod.metrics.imports_total, 0);
  });
}

test('the importer that confirms its lease sends nothing more once the lease has expired', async () => {
  const { pod, requests } = podThatFailsAt();
  const importer = brokenImporters['the pod checks its lease, then writes'];
  assert.equal(await importer.import(pod, 17, FILE), 'fencedOut');
  assert.deepEqual(requests, ['acquire', 'confirm']);
});
