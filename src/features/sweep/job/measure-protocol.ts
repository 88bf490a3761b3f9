// What the page and the worker that measures say to one another: a sweep, told value by value until `done`, or a comparison of protocols.
// To end one that is under way, the page ends the worker. The page imports this file's types and nothing else of the worker.
import type { Result } from '../../../base/result.ts';
import type { Micros } from '../../../base/units.ts';
import type { Comparison, Report } from '../../compare/model/comparison.ts';
import type { Sweep, SweepPoint } from '../model/sweep.ts';

export type ToMeasure = Sweep | Comparison;

export type FromMeasure =
  /** Of the value at hand, the virtual time reached, and to which it goes. */
  | { readonly type: 'progress'; readonly value: SweepPoint['value']; readonly at: Micros; readonly end: Micros }
  | { readonly type: 'point'; readonly point: SweepPoint }
  | { readonly type: 'done' }
  /** Of a comparison: how many runs are finished, and at last its report. */
  | { readonly type: 'runs'; readonly runs: number }
  | { readonly type: 'report'; readonly report: Result<Report> }
  | { readonly type: 'refused'; readonly error: string };
