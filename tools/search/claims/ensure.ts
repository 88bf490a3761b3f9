// The assertions with which a check rejects a claim.
import { isDeepStrictEqual } from 'node:util';

/** Thrown by a check, with the reason why the claim is false. It is not an `Error`, because stack traces would slow down planted errors. */
export class Rejection {
  readonly reason: string;

  constructor(reason: string) {
    this.reason = reason;
  }
}

export const isEqual = (a: unknown, b: unknown): boolean => a === b || isDeepStrictEqual(a, b);

export function reject(reason: string): never {
  const rejection: unknown = new Rejection(reason);
  throw rejection;
}

/** Returns the reason why `check` rejects its claim, or null. */
export function findRejection(check: () => void): string | null {
  try {
    check();
    return null;
  } catch (error) {
    if (error instanceof Rejection) return error.reason;
    throw error;
  }
}

/** `reason` says what is the case if the condition is false. */
export function ensure(condition: unknown, reason: string): asserts condition {
  if (!condition) reject(reason);
}

export function ensureEqual(claimed: unknown, actual: unknown, name: string): void {
  if (!isEqual(claimed, actual)) reject(`${name}: claimed ${JSON.stringify(claimed)}, found ${JSON.stringify(actual)}`);
}

export const sortedSet = (numbers: Iterable<number>): number[] => [...new Set(numbers)].sort((a, b) => a - b);

/** The claimed numbers must be the actual ones, in any order and each once. */
export const ensureSameSet = (claimed: readonly number[], actual: Iterable<number>, name: string): void =>
  ensureEqual(
    claimed.toSorted((a, b) => a - b),
    sortedSet(actual),
    name,
  );

/** For a list that a sentence spells out: it has at least one item, and none twice. */
export function ensureList(claimed: readonly (number | string)[], name: string): void {
  ensure(claimed.length > 0, `${name}: the list is empty`);
  ensure(new Set(claimed).size === claimed.length, `${name}: the list has a duplicate`);
}

/** Returns the numbers from `first` to `last`, inclusive. */
export const range = (first: number, last: number): number[] => Array.from({ length: Math.max(0, last - first + 1) }, (_, i) => first + i);
