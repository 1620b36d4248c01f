import assert from 'node:assert/strict';
import { test } from 'node:test';
import { markErrors } from '../../lease-lab/reading/errors.mjs';
import { FakeLab } from '../fake-lab';
import { code, markdown } from '../fake-panel';

for (const types of [
  ['stream', 'error'],
  ['error', 'stream'],
]) {
  test(`of the outputs ${types.join(' and ')}, only the error is marked`, async (t) => {
    const lab = new FakeLab(t, markErrors);
    const marked: string[] = [];
    const widgets = types.map((type) => ({
      toggleClass: (name: string, isOn: boolean) => isOn && marked.push(`${type}: ${name}`),
    }));
    lab.prepare = ({ cell }) => (cell('b').outputArea = { widgets });
    const outputs = types.map((type) => ({ type }));
    await lab.open('a', [markdown('a'), code('b', '', outputs)]);
    assert.deepEqual(marked, ['error: lease-lab-error']);
  });
}
