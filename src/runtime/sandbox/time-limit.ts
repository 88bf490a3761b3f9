// Limits the total time of many calls of rule code. Time depends on the machine, so exceeding this limit is never a verdict on the code.

// The library is type-checked without the globals of Node or a browser.
declare const performance: { now(): number };

let activeLimit: { readonly deadline: number; isExceeded: boolean } | null = null;

/** The sandbox calls this before it runs code. */
export function enforceTimeLimit(): void {
  if (activeLimit === null || performance.now() < activeLimit.deadline) return;
  activeLimit.isExceeded = true;
  throw new Error('Rule code exceeded its time limit.');
}

/** Returns null if `work` was interrupted, even if it caught the error. */
export function runWithTimeLimit<T>(millis: number, work: () => T): T | null {
  const limit = { deadline: performance.now() + millis, isExceeded: false };
  activeLimit = limit;
  try {
    const result = work();
    return limit.isExceeded ? null : result;
  } catch (error) {
    if (limit.isExceeded) return null;
    throw error;
  } finally {
    activeLimit = null;
  }
}
