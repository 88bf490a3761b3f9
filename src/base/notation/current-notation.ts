// The notation in which this thread writes its sentences.
import { DEFAULT_NOTATION, printNotation, type Notation } from './notation.ts';

let current: Notation = {};

/** The page sets its own notation and that of its workers, and a CLI command sets it for what it displays. */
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

/** Calls a synchronous function that writes text for storage or for a program. */
export const withDefaultNotation = <T>(run: () => T): T => withNotation(DEFAULT_NOTATION, run);

/** Takes the place of a constant that contains names or phrases. The value is created once for each notation. */
export function perNotation<T extends object>(create: () => T): () => T {
  const valuesByLine = new Map<string, T>();
  let latest: { readonly notation: Notation; readonly value: T } | null = null;
  return () => {
    if (latest?.notation !== current) {
      const line = printNotation({ ...DEFAULT_NOTATION, ...current });
      if (!valuesByLine.has(line)) valuesByLine.set(line, create());
      latest = { notation: current, value: valuesByLine.get(line)! };
    }
    return latest.value;
  };
}
