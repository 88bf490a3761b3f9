import { ok, errorResult, type Result } from '../../base/index.ts';
import { RuleCodeError } from '../../consensus/rule-code.ts';

/** An expected error that rejects a request. Its message is shown to the user. */
export class UserFacingError extends Error {
  override readonly name = 'Refused';
}

/** Rule code is user input too. */
export const isUserFacingError = (error: unknown): error is UserFacingError | RuleCodeError =>
  error instanceof UserFacingError || error instanceof RuleCodeError;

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
