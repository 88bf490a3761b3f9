/** An expected error that rejects a request. Its message is shown to the user. */
export class UserFacingError extends Error {
  override readonly name = 'Refused';
}

/** Compares the error name instead of using `instanceof`, because each legacy engine bundles its own class. */
export const isUserFacingError = (error: unknown): error is UserFacingError => error instanceof Error && error.name === 'Refused';
