import { ok, errorResult, type Result } from '../../base/index.ts';

/** An expected error that rejects a request. Its message is shown to the user. */
export class UserFacingError extends Error {
  override readonly name = 'Refused';
}

/** Compares the error name instead of using `instanceof`, because each legacy engine bundles its own class. */
export const isUserFacingError = (error: unknown): error is UserFacingError => error instanceof Error && error.name === 'Refused';

/** Returns the result's value, or throws its error as a `UserFacingError`, after `prefix`. */
export function unwrapOrReject<T>(result: Result<T>, prefix = ''): T {
  if (!result.ok) throw new UserFacingError(prefix + result.error);
  return result.value;
}

/** The inverse of `unwrapOrReject`. Any other error propagates. */
export function catchRejection<T>(action: () => T): Result<T> {
  try {
    return ok(action());
  } catch (error) {
    if (!isUserFacingError(error)) throw error;
    return errorResult(error.message);
  }
}
