// Replacements for spreading an array into a call. Arguments are passed on the stack, so `push(...items)` and `Math.max(...items)` throw a
// RangeError at about 120,000 items. Use these functions for arrays that grow with a run or a file.

export function appendAll<T>(target: T[], items: readonly T[]): void {
  for (const item of items) target.push(item);
}

/** Returns -Infinity for an empty array. */
export const maxOf = (values: readonly number[]): number => values.reduce((a, b) => Math.max(a, b), -Infinity);

/** Returns Infinity for an empty array. */
export const minOf = (values: readonly number[]): number => values.reduce((a, b) => Math.min(a, b), Infinity);

/** Groups integers into ranges of consecutive values, in ascending order: `[7, 3, 4, 5]` gives `[[3, 5], [7, 7]]`. */
export function toRanges(values: readonly number[]): [first: number, last: number][] {
  const ranges: [number, number][] = [];
  for (const value of values.toSorted((a, b) => a - b)) {
    const range = ranges.at(-1);
    if (range !== undefined && value <= range[1] + 1) range[1] = value;
    else ranges.push([value, value]);
  }
  return ranges;
}
