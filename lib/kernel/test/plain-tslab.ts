import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { test } from 'node:test';
import type { ManifestEntry } from '../../manifest';
import { needsOfNotebook } from '../../test/needs';
import { startKernel } from './kernel';

/** The pictures, the charts and the verdicts in a cell's output. */
const signsIn = (output: string) =>
  ['<img', 'vegalite', '✓', '✗'].filter((sign) => output.includes(sign));

export function testOnPlainTslab(entry: ManifestEntry): void {
  const file = entry.solution ?? entry.file;
  test(
    `${file} runs on plain tslab, with its pictures and verdicts`,
    needsOfNotebook(file),
    async (t) => {
      const { cells } = JSON.parse(readFileSync(file, 'utf8'));
      const kernel = await startKernel({ name: 'plain-tslab', folder: dirname(file) });
      t.after(kernel.close);
      for (const { cell_type, id, metadata, outputs, source } of cells) {
        if (cell_type !== 'code') continue;
        const { status, output } = await kernel.run([source].flat().join(''));
        assert.equal(status, 'ok', `${id}: ${output}`);
        // These outputs depend on the learner's answers.
        if (metadata.tags?.includes('outputs-not-kept')) continue;
        const saved = JSON.stringify(outputs, (type, data) =>
          type === 'data' ? richest(data) : data,
        );
        assert.deepEqual(signsIn(output), signsIn(saved), `${id}: ${output.slice(0, 500)}`);
      }
    },
  );
}

/** Plain tslab sends one form of a result, where our kernel sends all. */
function richest(bundle: Record<string, unknown>) {
  const chart = Object.keys(bundle).find((type) => type.includes('vegalite'));
  return chart ?? bundle['text/html'] ?? bundle;
}
