import type { CommonSettings, DisabledRules } from '../../../consensus/settings.ts';

export interface RaftSettings extends CommonSettings {
  /** Disabled rules. Empty for correct Raft. */
  readonly broken: DisabledRules<RaftRuleSwitch>;
}

/** Maps each switch name to a one-sentence description of the broken rule. */
export const RAFT_RULE_SWITCHES = {
  'vote-twice': 'A server can vote for more than one candidate in a term (rule RE3 off).',
  'any-log': 'A server votes for a candidate whose log is behind its own (rule RE4 off).',
  'longest-log-wins': 'A server compares logs by length alone, and ignores the term of the last entry (rule RE4 off).',
  'forget-vote': 'A server keeps its vote only in memory, so it can vote again in the same term after a restart (rule RP1 off).',
  'always-truncate':
    'A follower deletes its unapplied entries after the preceding entry, even if they match the new entries (rule RL3 off).',
  'no-consistency-check': 'A server appends entries without checking that the preceding entry matches (rule RL3 off).',
  'commit-earlier-terms':
    'A new leader skips its no-op if its log has entries, and commits entries from earlier terms once a majority stores them (rule RC2 off).',
  'trust-heartbeat-commit': 'A follower believes a heartbeat’s commit index for entries that were not checked to match (rule RC3 off).',
  'read-without-quorum': 'A leader serves a read without confirming its leadership with a majority (rule RR1 off).',
  'no-joint-consensus': 'A leader changes several members in one step, without a joint configuration (rule RM3 off).',
  'overlapping-changes': 'A leader starts a membership change before the previous change is committed (rule RM4 off).',
  'change-before-commit': 'A new leader changes the membership before committing an entry from its own term (rule RM5 off).',
  'lease-after-transfer': 'A leader keeps serving reads under its lease after sending TimeoutNow (rule RT3 off).',
  'retry-fsync': 'A server retries a failed fsync and trusts the result, although its records were never written (rule RP3 off).',
} as const;

export type RaftRuleSwitch = keyof typeof RAFT_RULE_SWITCHES;
