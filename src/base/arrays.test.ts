import { expect, it } from 'vitest';
import { toRanges } from './arrays.ts';

it('groups unsorted and repeated integers into ranges', () => {
  expect(toRanges([])).toEqual([]);
  expect(toRanges([10, 4, 3, 9, 4, 7])).toEqual([
    [3, 4],
    [7, 7],
    [9, 10],
  ]);
});
