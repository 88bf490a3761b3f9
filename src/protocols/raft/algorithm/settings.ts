import type { CommonSettings, DisabledRules } from '../../../consensus/settings.ts';

export interface RaftSettings extends CommonSettings {
  /** Disabled rules. Empty for correct Raft. */
  readonly broken: DisabledRules<RaftRuleSwitch>;
}

/** Maps each switch name to its `RuleSwitchText`. */
export const RAFT_RULE_SWITCHES = {
  'vote-twice': { bug: 'A server can vote for more than one candidate in a term', rule: 'rule RE3' },
  'any-log': { bug: 'A server votes for a candidate whose log is behind its own', rule: 'rule RE4' },
  'longest-log-wins': { bug: 'A server compares logs by length alone, and ignores the term of the last entry', rule: 'rule RE4' },
  'forget-vote': { bug: 'A server keeps its vote only in memory, so it can vote again in the same term after a restart', rule: 'rule RP1' },
  'always-truncate': {
    bug: 'A follower deletes its unapplied entries after the preceding entry, even if they match the new entries',
    rule: 'rule RL3',
  },
  'no-consistency-check': { bug: 'A server appends entries without checking that the preceding entry matches', rule: 'rule RL3' },
  'commit-earlier-terms': {
    bug: 'A new leader skips its no-op if its log has entries, and commits entries from earlier terms once a majority stores them',
    rule: 'rule RC2',
  },
  'trust-heartbeat-commit': {
    bug: 'A follower believes a heartbeat’s commit index for entries that were not checked to match',
    rule: 'rule RC3',
  },
  'read-without-quorum': { bug: 'A leader serves a read without confirming its leadership with a majority', rule: 'rule RR1' },
  'no-joint-consensus': { bug: 'A leader changes several members in one step, without a joint configuration', rule: 'rule RM3' },
  'overlapping-changes': { bug: 'A leader starts a membership change before the previous change is committed', rule: 'rule RM4' },
  'change-before-commit': { bug: 'A new leader changes the membership before committing an entry from its own term', rule: 'rule RM5' },
  'lease-after-transfer': { bug: 'A leader keeps serving reads under its lease after sending TimeoutNow', rule: 'rule RT3' },
  'retry-fsync': {
    bug: 'A server retries a failed fsync and trusts the result, although its records were never written',
    rule: 'rule RP3',
  },
} as const;

export type RaftRuleSwitch = keyof typeof RAFT_RULE_SWITCHES;
