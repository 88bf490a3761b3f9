// A row of the table of calls: something that a user asks for, such as a command, and how to measure it.

/** The factor by which an input is larger than an ordinary one. */
export type Scale = 1 | 10;
export const SCALES: readonly Scale[] = [1, 10];

export interface Cost {
  /** User and system time of all threads. */
  readonly cpuSeconds: number;
  /** The peak resident memory, if it is known. */
  readonly memoryBytes?: number;
  /** The CPU time of the longest task on the page's main thread. */
  readonly longestTaskMillis?: number;
}

/** One version of Synod, and the inputs of one size. */
export interface CallContext {
  /** An installed package, with `lib` and `dist`. */
  readonly packageFolder: string;
  /** A temporary folder for the inputs and outputs of this version and size. */
  readonly folder: string;
  readonly scale: Scale;
  /** Selects the contents of the inputs. */
  readonly seed: number;
}

export interface TimedCall {
  /** The name by which `--only` selects the row. */
  readonly name: string;
  /** The call at the ordinary size, as Markdown. */
  readonly description: string;
  /** True if the call has no input that could be larger. */
  readonly hasOneSize?: boolean;
  /** True if the call needs a browser. Its row has the longest task in place of the memory. */
  readonly isInPage?: boolean;
  /** The target for the CPU time, relative to the baseline. */
  readonly maxRatio?: number;
  /** Makes the call once. Rejects if the call fails, as it does in a baseline that lacks the feature. */
  readonly measure: (context: CallContext) => Promise<Cost>;
}
