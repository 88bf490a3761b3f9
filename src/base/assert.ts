// Assertions stay enabled in production, so that a bug stops the engine at the event that exposes it.

/** Thrown when an internal invariant is violated. */
export class AssertionFailure extends Error {
  override readonly name = 'AssertionFailure';
}

/**
 * Checks an invariant. `values` is appended to the error message as JSON.
 * @throws AssertionFailure if `condition` is false.
 */
export function assert(condition: boolean, assumption: string, values?: unknown): asserts condition {
  if (condition) return;
  throw new AssertionFailure(values === undefined ? assumption : `${assumption}: ${JSON.stringify(values)}`);
}

/** Exhaustiveness check for a case that the types rule out. */
export function assertNever(value: never): never {
  throw new AssertionFailure(`unexpected value: ${JSON.stringify(value)}`);
}
