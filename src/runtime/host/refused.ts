// The refusal of a request.

/** Its message is a sentence for the person: why the request cannot be done. */
export class Refused extends Error {
  override readonly name = 'Refused';
}

/** By its name: a frozen engine has a class of its own. */
export const isRefused = (error: unknown): error is Refused => error instanceof Error && error.name === 'Refused';
