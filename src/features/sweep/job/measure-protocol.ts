// Messages between the page and the measurement worker, which runs a sweep (one result per value, then `done`) or a protocol comparison.
// The page cancels by terminating the worker, and imports only the types in this file from it.
import type { Result } from '../../../base/result.ts';
import type { Micros } from '../../../base/units.ts';
import type { ProtocolComparison, ComparisonReport } from '../../compare/model/comparison.ts';
import type { Sweep, SweepPoint } from '../model/sweep.ts';

export type MeasureWorkerRequest = Sweep | ProtocolComparison;

export type MeasureWorkerMessage =
  /** Virtual time reached for the current value, and the time at which its run ends. */
  | { readonly type: 'progress'; readonly value: SweepPoint['value']; readonly at: Micros; readonly end: Micros }
  | { readonly type: 'point'; readonly point: SweepPoint }
  | { readonly type: 'done' }
  /** Number of finished runs in a comparison. A `report` message follows the last one. */
  | { readonly type: 'runs'; readonly runs: number }
  | { readonly type: 'report'; readonly report: Result<ComparisonReport> }
  | { readonly type: 'refused'; readonly error: string };
