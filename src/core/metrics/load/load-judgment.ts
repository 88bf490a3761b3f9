// What a `LoadSummary` remembers between two judgments. The judge itself loads on demand, because a run without clients never calls it.
import { LazyPart } from '../../../base/lazy-part.ts';
import type { judgeLoad } from './judge-load.ts';
import type { LoadReport } from './load-report.ts';

export const LOAD_JUDGE = new LazyPart<typeof judgeLoad>('judge of the load');

export interface LoadJudgment {
  readonly report: LoadReport | null;
  /** Set from an input until the next report. */
  readonly isOutdated: boolean;
  /** Whether the last bin has established a state. */
  readonly isConfirmed: boolean;
  /** The first bin that began after the last input. */
  readonly inputBin: number;
  /** The first bin after the last input, outage or shrinking queue. Earlier bins are no evidence of a steady state. */
  readonly steadyBin: number;
  /** Whether retries have been reported in the current overload. If they then come and go, the report is only updated. */
  readonly hasRetried: boolean;
}

export const INITIAL_LOAD_JUDGMENT: LoadJudgment = {
  report: null,
  isOutdated: true,
  isConfirmed: false,
  inputBin: 0,
  steadyBin: 0,
  hasRetried: false,
};

/** Call after an input in the bin `binNumber`. */
export const restartJudgment = (judgment: LoadJudgment, binNumber: number): LoadJudgment => ({
  ...judgment,
  isOutdated: true,
  inputBin: binNumber + 1,
  steadyBin: binNumber + 1,
  hasRetried: false,
});
