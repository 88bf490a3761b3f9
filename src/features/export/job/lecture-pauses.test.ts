// @module-tag slow
import { expect, it } from 'vitest';
import { BOARD_VIEWS } from '../../../core/history/run-annotations.ts';
import { FOUR_PHASES } from '../../../core/steps/load/load-testing.ts';
import { makeRunCursor } from '../../../runtime/traces/run-walker.ts';
import { listPauses, seekToPause } from './lecture-pauses.ts';

it('words a load caption as the page does, which leaves the figures to the chart if the view has one', () => {
  const start = makeRunCursor({ name: 'test', text: FOUR_PHASES.slice(0, FOUR_PHASES.indexOf('set sync-policy')) });
  const overload = [...start.steps(0, Infinity)].find(({ label }) => label === 'Overload')!;
  expect(overload.sentencesBesideChart).not.toEqual(overload.sentences);
  start.to(overload.event, () => undefined);
  for (const view of BOARD_VIEWS) {
    const [pause] = listPauses({ first: overload, last: overload, view }, start, 'teacher');
    const sentences = view === 'chart' || view === 'both' ? overload.sentencesBesideChart! : overload.sentences;
    expect(pause!.stills[0]!.shown.reason, view).toBe(sentences.join(' '));
    expect(seekToPause(start, pause!, () => undefined).board!.step!.sentences, view).toEqual(sentences);
  }
});
