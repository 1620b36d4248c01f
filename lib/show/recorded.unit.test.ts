import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { manifest } from '../manifest';
import { recordedResult, recordedRun, type RecordedRunName } from './recorded';
import results from './recorded.json';
import { needsShipped, shipped } from '../test/shipped';

describe('the recorded results', needsShipped(), () => {
  const cells = manifest
    .filter(({ kind }) => kind === 'lesson')
    .flatMap(({ file }) => JSON.parse(shipped(file)).cells)
    .flatMap((cell) => {
      const [, kind, name] = /recorded(Result|Run)\('(.+?)'/.exec(cell.source.join('')) ?? [];
      return name ? [{ ...cell, name, show: kind === 'Run' ? recordedRun : recordedResult }] : [];
    });

  for (const { name, show, metadata, outputs } of cells) {
    test(`without its program, the ${name} cell shows a notice and the lesson's saved result`, () => {
      assert.match(String(metadata.tags), /needs-/);
      const { html, text } = show(name, new Error('Install it.'));
      const [notice, ...lines] = text.split('\n');
      assert.match(notice, /recorded earlier.* Install it\.$/);
      if (show === recordedResult) {
        assert.equal(lines.join('\n'), outputs[0].data['text/plain'].join(''));
        return;
      }
      const saved: string = outputs[0].data['text/html'].join('');
      assert.ok(
        html.endsWith(saved.slice(saved.indexOf('<div data-run'))),
        `Copy the data-run attribute of the cell's output into recorded.json as "${name}".`,
      );
    });
  }

  test('each recorded result belongs to one cell, and another name is rejected', () => {
    assert.deepEqual(cells.map(({ name }) => name).sort(), Object.keys(results).sort());
    assert.throws(() => recordedRun('toString' as RecordedRunName, new Error()), RangeError);
  });

  test('every cell that starts kube-apiserver has a recorded run', () => {
    const lesson = shipped('notebooks/21-leader-election.ipynb');
    assert.equal(lesson.split('startKubernetes(').length, lesson.split("recordedRun('").length);
  });
});
