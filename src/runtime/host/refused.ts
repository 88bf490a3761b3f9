/** An expected error that rejects a request. Its message is shown to the user. */
export class Refused extends Error {
  override readonly name = 'Refused';
}

/** Checks by name, because each frozen engine has its own copy of the class. */
export const isRefused = (error: unknown): error is Refused => error instanceof Error && error.name === 'Refused';
