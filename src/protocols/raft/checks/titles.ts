import { READ_INVARIANT_TITLE } from '../../../core/checks/findings.ts';

/** Titles of the Raft invariants, which must hold after every event. */
export const RAFT_CHECK_TITLES: Readonly<Record<string, string>> = {
  R1: 'Election Safety: at most one leader in a term.',
  R2: 'Leader Append-Only: a leader never changes or removes an entry of its own log.',
  R3: 'Log Matching: two logs that have the same entry at an index are the same up to there.',
  R4: 'Leader Completeness: a committed entry is in the log of every leader of a later term.',
  R5: 'State Machine Safety: no two servers apply different entries at the same index.',
  I10: READ_INVARIANT_TITLE,
};
