import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { findTextCollisions, textsOf } from '../../print/figure-testing.ts';
import { THEME_COLORS } from '../drawing/colors.ts';
import { positionOfTime } from '../drawing/time-chart.ts';
import { drawLoadCharts } from './draw-load-charts.ts';
import { placeMarkLabels } from './mark-labels.ts';

const WORDINGS = [['load 180/s', 'load'], ['fsync 10 ms', 'fsync'], ['group commit off'], ['group commit on']];

/** Draws the charts of ten seconds with the four actions at the given times, and returns the actions' labels. */
function listMarkLabels(seconds: readonly number[], width: number): string[] {
  const marks = seconds.map((at, i) => ({ at: at * 1_000_000, wordings: WORDINGS[i]! }));
  const area = { width, height: 200, fontSize: 10 };
  const shapes = drawLoadCharts({ from: 0, to: 10_000_000, points: [], recent: null, marks }, area, THEME_COLORS.light);
  const image = { ...area, title: '', description: '', shapes };
  const labels = textsOf(image).filter((text) => /load|fsync|group/.test(text));
  expect(findTextCollisions(image).filter((fault) => /load|fsync|group/.test(fault))).toEqual([]);
  return labels;
}

it('gives each action its own label where there is room', () => {
  expect(listMarkLabels([1, 3, 6, 9], 800)).toEqual(WORDINGS.map(([full]) => full));
});

it('merges only the labels that would overlap, in the order of their actions', () => {
  expect(listMarkLabels([1, 1.1, 6, 9], 800)).toEqual(['load 180/s, fsync 10 ms', 'group commit off', 'group commit on']);
});

it('keeps the label of a later action from a crowd in the first seconds', () => {
  expect(listMarkLabels([0.2, 0.3, 2.2, 5.7], 470)).toEqual(['load 180/s, fsync 10 ms', 'group commit off', 'group commit on']);
});

it.each([
  [360, 'load 180/s, fsync 10 ms, group commit off, group commit on'],
  [250, 'load, fsync, group commit off, group commit on'],
  [150, '…, group commit on'],
])('shortens a merged label to fit a width of %i, and marks what it leaves out', (width, label) => {
  expect(listMarkLabels([0, 0.1, 0.2, 0.3], width)).toEqual([label]);
});

it('puts exactly one label above each line, inside the chart and clear of the others', async () => {
  const times = fc.uniqueArray(fc.integer({ min: 1, max: 1000 }), { maxLength: 12 });
  await fc.assert(
    fc.property(times, fc.integer({ min: 200, max: 900 }), (ats, right) => {
      const axis = { from: 0, to: 1000, left: 39, right, fontSize: 10, colors: THEME_COLORS.light };
      const marks = ats.toSorted((a, b) => a - b).map((at, i) => ({ at, wordings: WORDINGS[i % WORDINGS.length]! }));
      const spans = placeMarkLabels(marks, axis).map(({ start, width }) => [start, start + width + 0.001] as const);
      const edges = [0, ...spans.flat(), right + 0.01];
      expect(edges).toEqual(edges.toSorted((a, b) => a - b));
      for (const x of marks.map(({ at }) => positionOfTime(axis, at)))
        expect(spans.filter(([start, end]) => start <= x && x <= end)).toHaveLength(1);
    }),
  );
});
