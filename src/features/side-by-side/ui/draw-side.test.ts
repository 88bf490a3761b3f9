import { expect, it } from 'vitest';
import type { BoardPart, ComparisonFrame } from '../../../core/compare/comparison.ts';
import { listFrames, openComparisonOf, runScenario } from '../../../core/compare/testing.ts';
import type { BoardDrawing } from '../../../core/view/board/draw-board.ts';
import { drawBoardView } from '../../../core/view/board/draw-view.ts';
import { rowTop, slotColumn } from '../../../core/view/board/log-layout.ts';
import { findLogSubject, isFadedSlot } from '../../../core/view/board/log-subject.ts';
import { CSS_THEME_COLORS } from '../../../core/view/drawing/colors.ts';
import type { RectShape } from '../../../core/view/drawing/shapes.ts';
import { buildSideScene, outlineDifferences } from './draw-side.ts';

/** One side in a window of 1366 × 650 pixels. */
const AREA = { width: 634, height: 400, fontSize: 14, minFontSize: 12, isStacked: true };

const writeOnce = (cluster: string, fault = ''): string => `
  cluster ${cluster} seed=5 clients=0
  timeout n1
  run until leader n1
  run 40ms
  go on
  command x=7 to n1
  run until sent Accept
  ${fault}
  run 40ms`;

const compare = (left: string, right: string): ComparisonFrame[] => listFrames(openComparisonOf([runScenario(left), runScenario(right)]));

const drawSide = (frame: ComparisonFrame, side: 0 | 1): BoardDrawing =>
  drawBoardView(buildSideScene(frame, side, CSS_THEME_COLORS), 'both', AREA);

const outline = (drawing: BoardDrawing, parts: readonly BoardPart[]): RectShape[] =>
  outlineDifferences(drawing, parts, AREA.fontSize, CSS_THEME_COLORS);

it('draws and outlines every part that differs, even a message of a later step', { tags: ['slow'] }, () => {
  const frames = [
    ...compare(writeOnce('3 break=reply-early'), writeOnce('3')),
    ...compare(writeOnce('7'), writeOnce('7', 'crash n2\ndrop all Accept')),
  ];
  const kinds = new Set<BoardPart['kind']>();
  for (const frame of frames)
    for (const side of [0, 1] as const) {
      const drawing = drawSide(frame, side);
      for (const part of frame.outlines[side]) {
        kinds.add(part.kind);
        expect(outline(drawing, [part]), JSON.stringify([frame.captions.beside, part])).toHaveLength(1);
      }
    }
  expect([...kinds].sort()).toEqual(['cell', 'command', 'memory', 'message', 'node']);
});

it('fades no slot, even on the only side that has a step', () => {
  for (const frame of compare(writeOnce('3'), writeOnce('3', 'drop Accept to n3')))
    for (const side of [0, 1] as const) expect(isFadedSlot(findLogSubject(buildSideScene(frame, side, CSS_THEME_COLORS)), 2)).toBe(false);
});

it('gives the cells above each other one outline, and none to a slot that is out of view', () => {
  const drawing = drawSide(compare(writeOnce('3'), writeOnce('3', 'crash n2'))[0]!, 0);
  const log = drawing.log!;
  const cell = (node: number, slot: number): BoardPart => ({ kind: 'cell', node, slot });
  const [box, ...others] = outline(drawing, [cell(3, 1), cell(2, 1), cell(1, 99)]);
  expect(others).toEqual([]);
  expect(log.y, 'the log is below the cluster').toBeGreaterThan(0);
  expect(box!.x).toBeCloseTo(slotColumn(log, 1).left, 0);
  expect(box!.y + box!.h / 2).toBeCloseTo(log.y + rowTop(log, 2), 0);
  expect(outline(drawing, [cell(1, 1), cell(3, 1)])).toHaveLength(2);
  expect(outline(drawing, [{ kind: 'promise', node: 1 }])[0]!.x).toBeCloseTo(log.columns.promise.left, 0);
});
