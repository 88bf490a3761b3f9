// Waiting times that all protocols share, so that a setting means the same in each. Rule IDs are given for Multi-Paxos, then for Raft.
import type { Micros } from '../base/index.ts';
import type { CommonSettings } from './settings.ts';

/** Rules E6, RE7: a node counts as responsive for two election timeouts after a reply, the longest that a follower waits for a leader. */
export const responsiveMicros = (s: Pick<CommonSettings, 'electionTimeoutMicros'>): Micros => 2 * s.electionTimeoutMicros;

const MAX_RESEND_DOUBLINGS = 3;

/** Rules L6, RL2: the number of resend intervals to wait after `resends` unanswered resends: 1, 1, 2, 4, 8, 8 and so on. */
export const resendBackoffIntervals = (resends: number): number => 1 << Math.min(Math.max(0, resends - 1), MAX_RESEND_DOUBLINGS);

/** Rules H3, RT4: the wait before the next attempt to make the preferred leader lead. Immutable. */
export interface TakeoverBackoff {
  readonly failures: number;
  /** The earliest time for the next takeover attempt, on this node's clock. */
  readonly retryAt: Micros;
}

export const NO_TAKEOVER_BACKOFF: TakeoverBackoff = { failures: 0, retryAt: 0 };

const FIRST_TAKEOVER_RETRY_TIMEOUTS = 10;
/** Keeps the retry time a safe integer. */
const MAX_TAKEOVER_DOUBLINGS = 20;

/** Each attempt interrupts the clients, so the wait doubles with each failure: 10, 20, 40 election timeouts and so on. */
export const addFailedTakeover = ({ failures }: TakeoverBackoff, s: CommonSettings, now: Micros): TakeoverBackoff => ({
  failures: failures + 1,
  retryAt: now + FIRST_TAKEOVER_RETRY_TIMEOUTS * s.electionTimeoutMicros * (1 << Math.min(failures, MAX_TAKEOVER_DOUBLINGS)),
});
