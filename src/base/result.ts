// Result type for expected failures, such as invalid user input, files or stored rows.

export interface Ok<T> {
  readonly ok: true;
  readonly value: T;
}
export interface Refusal {
  readonly ok: false;
  /** A one-sentence message for the user: the location, the value found and the value expected. */
  readonly error: string;
}
export type Result<T> = Ok<T> | Refusal;

export const ok = <T>(value: T): Ok<T> => ({ ok: true, value });
export const refuse = (error: string): Refusal => ({ ok: false, error });
