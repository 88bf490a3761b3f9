// False beliefs about Raft that several topics target.
import type { Misconception } from '../question.ts';

export const LONGEST_LOG: Misconception = {
  belief: 'The longest log wins',
  correction: 'A voter first compares the terms of the last entries. Length matters only if these terms are equal.',
};

export const BEST_LOG_ONLY: Misconception = {
  belief: 'Only the most up-to-date log can win',
  correction: 'A candidate’s log must be at least as up to date as the logs of a majority, not of every server.',
};

export const ANY_SERVER: Misconception = {
  belief: 'Any server can be elected',
  correction: 'A higher term does not earn a vote. A server refuses a candidate whose log is less up to date than its own.',
};

export const OLD_TERM_MAJORITY: Misconception = {
  belief: 'An old-term entry on a majority is committed',
  correction:
    'Copies on a majority commit an entry only in the entry’s own term. An older entry is committed together with an entry of the leader’s term.',
};

export const ALL_SERVERS: Misconception = {
  belief: 'Every server must store the entry',
  correction: 'A majority is enough for an entry of the leader’s term, and for all entries before it.',
};

export const LENGTHS_ONLY: Misconception = {
  belief: 'Any entry at the index counts as a copy',
  correction: 'An entry with the same index but another term is a different entry, and does not count as a copy.',
};
