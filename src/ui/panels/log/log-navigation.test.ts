import { describe, expect, test } from 'vitest';
import { findNodeWithGap, listLogGapSlots, nextLogGapSlot } from './log-gaps.ts';
import { clampFirstSlot, firstSlotToReveal, moveCellFocus } from './log-navigation.ts';

const WINDOW = { first: 8, count: 10, start: 1, last: 30 };

describe('scrolling the visible slots', () => {
  test('stops at the checkpoint and at the end of the log', () => {
    expect([1, 12, 99].map((first) => clampFirstSlot({ ...WINDOW, start: 5 }, first))).toEqual([5, 12, 21]);
    expect(clampFirstSlot({ ...WINDOW, start: 28 }, 99)).toBe(28);
  });

  test('reveals a hidden slot with the smallest shift', () => {
    expect([7, 8, 17, 18].map((slot) => firstSlotToReveal(WINDOW, slot))).toEqual([7, 8, 8, 9]);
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
      { node: 1, cells: [cell('voted'), cell('voted')], disk: {} as never },
      { node: 4, cells: [cell('voted'), cell('gap')], disk: {} as never },
    ],
  };
  expect(listLogGapSlots(log)).toEqual([9, 13]);
  expect(findNodeWithGap(log, 13)).toBe(4);
  expect(findNodeWithGap(log, 9)).toBeNull();
});

describe('focus', () => {
  const move = (key: string, row = 2, slot = 10, ctrlKey = false) => moveCellFocus({ row, slot }, { key, ctrlKey }, WINDOW, 7);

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
    expect(move('PageDown', 2, 28)).toEqual({ row: 2, slot: 30 });
    expect(move('Home', 2, 28, true)).toEqual({ row: 0, slot: 1 });
    expect(move('End', 2, 28, true)).toEqual({ row: 6, slot: 30 });
    expect(move('ArrowRight', 2, 28, true)).toBeNull();
  });
});
