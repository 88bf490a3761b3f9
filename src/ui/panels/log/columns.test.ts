import { describe, expect, test } from 'vitest';
import {
  columnsThatFit,
  firstSlotToReveal,
  findNodeWithGap,
  listLogGapSlots,
  maxFirstSlot,
  MAX_LOG_COLUMNS,
  MIN_LOG_COLUMNS,
  firstSlotAfterScroll,
  moveGridFocus,
  nearestVisibleCell,
  nextLogGapSlot,
  nodeOfLogRow,
  visibleSlotRange,
} from './columns.ts';

describe('columns', () => {
  test('fits as many columns as possible next to the labels, within bounds', () => {
    expect(columnsThatFit(480, 74, 37)).toBe(10);
    expect(columnsThatFit(120, 74, 37)).toBe(MIN_LOG_COLUMNS);
    expect(columnsThatFit(9000, 74, 37)).toBe(MAX_LOG_COLUMNS);
    expect(columnsThatFit(0, 0, 37)).toBe(0);
  });

  test('trims a longer frame to its last slots while following, otherwise to its first', () => {
    expect(visibleSlotRange(16, 10, true)).toEqual({ offset: 6, count: 10 });
    expect(visibleSlotRange(16, 10, false)).toEqual({ offset: 0, count: 10 });
    expect(visibleSlotRange(8, 10, true)).toEqual({ offset: 0, count: 8 });
  });
});

describe('scrolling the visible slots', () => {
  test('moves by slots, and resumes following at the end of the log', () => {
    expect(maxFirstSlot(52, 10)).toBe(46);
    expect(firstSlotAfterScroll(46, -8, 52, 10)).toBe(38);
    expect(firstSlotAfterScroll(3, -8, 52, 10)).toBe(1);
    expect(firstSlotAfterScroll(38, 2, 52, 10)).toBe(40);
    expect(firstSlotAfterScroll(38, 8, 52, 10)).toBeNull();
  });

  test('reveals a hidden slot with a margin before it', () => {
    expect(firstSlotToReveal(45, 40, 10)).toBe(40);
    expect(firstSlotToReveal(12, 40, 10)).toBe(9);
    expect(firstSlotToReveal(1, 40, 10)).toBe(1);
  });

  test('cycles through gaps in order', () => {
    expect(nextLogGapSlot([13, 15], null)).toBe(13);
    expect(nextLogGapSlot([13, 15], 13)).toBe(15);
    expect(nextLogGapSlot([13, 15], 15)).toBe(13);
  });
});

test('lists the gaps of the leader and of every other node', () => {
  const cell = (state: 'gap' | 'voted') => ({ state, ballot: null, text: '', noop: false, command: '' });
  const log = {
    gaps: [9],
    lacking: [13],
    first: 12,
    rows: [
      { node: 1, cells: [cell('voted'), cell('voted')] },
      { node: 4, cells: [cell('voted'), cell('gap')] },
    ],
  };
  expect(listLogGapSlots(log)).toEqual([9, 13]);
  expect(findNodeWithGap(log, 13)).toBe(4);
  expect(findNodeWithGap(log, 9)).toBeNull();
});

describe('focus', () => {
  const move = (key: string, row = 2, slot = 10) => moveGridFocus({ row, slot }, key, { rows: 7, first: 8, columns: 10, last: 30 });

  test('arrow keys move by one cell and stay inside the grid', () => {
    expect(move('ArrowRight')).toEqual({ row: 2, slot: 11 });
    expect(move('ArrowLeft', 2, 1)).toEqual({ row: 2, slot: 1 });
    expect(move('ArrowUp', 0)).toEqual({ row: 0, slot: 10 });
    expect(move('ArrowDown', 6)).toEqual({ row: 6, slot: 10 });
  });

  test('Home, End and the page keys move by the visible range', () => {
    expect(move('Home')).toEqual({ row: 2, slot: 8 });
    expect(move('End')).toEqual({ row: 2, slot: 17 });
    expect(move('PageDown')).toEqual({ row: 2, slot: 20 });
    expect(move('PageUp')).toEqual({ row: 2, slot: 1 });
    expect(move('x')).toBeNull();
    expect(move('Tab')).toBeNull();
  });

  test('stops at the end of the log, and jumps to either end with Ctrl', () => {
    const log = { rows: 7, first: 24, columns: 10, last: 30 };
    expect(moveGridFocus({ row: 2, slot: 33 }, 'ArrowRight', log)).toEqual({ row: 2, slot: 33 });
    expect(moveGridFocus({ row: 2, slot: 28 }, 'PageDown', log)).toEqual({ row: 2, slot: 33 });
    expect(moveGridFocus({ row: 2, slot: 28 }, 'Home', log, true)).toEqual({ row: 0, slot: 1 });
    expect(moveGridFocus({ row: 2, slot: 28 }, 'End', log, true)).toEqual({ row: 6, slot: 30 });
    expect(moveGridFocus({ row: 2, slot: 28 }, 'ArrowRight', log, true)).toBeNull();
  });

  test('clamps to the nearest visible cell', () => {
    expect(nearestVisibleCell({ row: 9, slot: 2 }, 7, 8, 10)).toEqual({ row: 6, slot: 8 });
    expect(nearestVisibleCell({ row: 1, slot: 99 }, 7, 8, 10)).toEqual({ row: 1, slot: 17 });
  });

  test('rows below the second belong to nodes', () => {
    expect(nodeOfLogRow(0, [1, 2])).toBeNull();
    expect(nodeOfLogRow(1, [1, 2])).toBeNull();
    expect(nodeOfLogRow(3, [1, 2])).toBe(2);
  });
});
