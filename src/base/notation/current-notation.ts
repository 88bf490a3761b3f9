import type { Notation } from './notation.ts';

let current: Notation = {};

/** The notation of this thread. The page sets its own and that of its workers, and a CLI command sets it for what it displays. */
export const currentNotation = (): Notation => current;

export function setCurrentNotation(notation: Notation): void {
  current = notation;
}

/** Calls a synchronous function with another current notation. */
export function withNotation<T>(notation: Notation, run: () => T): T {
  const outer = current;
  current = notation;
  try {
    return run();
  } finally {
    current = outer;
  }
}

/** Calls a synchronous function that writes text for storage or for a program, which always has the default notation. */
export const withDefaultNotation = <T>(run: () => T): T => withNotation({}, run);
