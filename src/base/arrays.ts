// Replacements for spreading an array into a call. Arguments are passed on the stack, so `push(...items)` and `Math.max(...items)` throw a
// RangeError at about 120,000 items. Use these functions for arrays that grow with a run or a file.

export function appendAll<T>(target: T[], items: readonly T[]): void {
  for (const item of items) target.push(item);
}

/** Returns -Infinity for an empty array. */
export const maxOf = (values: readonly number[]): number => values.reduce((a, b) => Math.max(a, b), -Infinity);

/** Returns Infinity for an empty array. */
export const minOf = (values: readonly number[]): number => values.reduce((a, b) => Math.min(a, b), Infinity);
