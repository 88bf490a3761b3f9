import { READ_INVARIANT_TITLE } from '../../../core/checks/findings.ts';

/** Titles of the Raft invariants, which must hold after every event. */
export const RAFT_CHECK_TITLES: Readonly<Record<string, string>> = {
  R1: 'Election Safety: a term has at most one leader.',
  R2: 'Leader Append-Only: a leader never overwrites or deletes an entry in its own log.',
  R3: 'Log Matching: if two logs have an entry with the same index and term, they are identical up to that index.',
  R4: 'Leader Completeness: a committed entry is in the log of every leader of a later term.',
  R5: 'State Machine Safety: no two servers apply different entries at the same index.',
  I10: READ_INVARIANT_TITLE,
};
