// The totals of a run that a frame carries for the status strip and the metrics.
import type { Micros } from '../../base/index.ts';
import type { RecentMetrics } from '../metrics/counters.ts';
import type { ComparisonStats } from '../metrics/protocol-stats.ts';

export interface CountersViewModel {
  readonly messages: number;
  readonly phase1: number;
  readonly phase2: number;
  readonly acknowledged: number;
  readonly elections: number;
  /** Round trips so far: elections started (Phase 1) and slots chosen by a quorum of votes (Phase 2). */
  readonly phase1Rounds?: number;
  readonly phase2Rounds?: number;
  /** Number of commands in the chosen slots. Divisor for messages and round trips per command. */
  readonly commands?: number;
  readonly noops: number;
  /** Rule M2: how long the last membership change paused commands. Null or absent if there was no change. */
  readonly pauseMicros?: Micros | null;
  /** Statistics for the most recent responses since the last settings change. Null if there are too few. */
  readonly recent?: RecentMetrics | null;
  /** Statistics for the period before the settings change at `changedAt`, or null if there are none. */
  readonly before?: RecentMetrics | null;
  readonly changedAt?: Micros;
  readonly beside?: ComparisonStats;
}
