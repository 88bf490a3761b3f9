/** An expected error that rejects a request. Its message is shown to the user. */
export class RejectedError extends Error {
  override readonly name = 'Refused';
}

/** Checks by name, because each frozen engine has its own copy of the class. */
export const isRejectedError = (error: unknown): error is RejectedError => error instanceof Error && error.name === 'Refused';
