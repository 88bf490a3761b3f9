// Raft settings, and rule switches that show which invariant check detects each bug.
import type { CommonSettings, DisabledRules } from '../../common/settings.ts';

export interface RaftSettings extends CommonSettings {
  /** Disabled rules. Empty for correct Raft. */
  readonly broken: DisabledRules<RaftSwitchName>;
}

/** Maps each switch name to a one-sentence description of the broken rule. */
export const RAFT_SWITCHES = {
  'vote-twice': 'A server votes again in a term in which it has voted (rule RE3 off).',
  'any-log': 'A server votes for a candidate whose log is behind its own (rule RE4 off).',
  'no-consistency-check': 'A server takes entries without looking at the one before them (rule RL3 off).',
  'commit-earlier-terms':
    'A new leader appends no entry of its own, and commits entries of earlier terms once a majority holds them (rule RC2 off).',
  'read-without-quorum': 'A leader answers a read without asking a majority whether it still leads (rule RR1 off).',
  'no-joint-consensus': 'A leader changes several members in one step, without a joint configuration (rule RM3 off).',
  'overlapping-changes': 'A leader begins a change of members before the last one is committed (rule RM4 off).',
  'change-before-commit': 'A new leader changes the members before it has committed an entry of its own term (rule RM5 off).',
  'lease-after-transfer': 'A leader still answers reads under its lease after it has sent TimeoutNow (rule RT3 off).',
} as const;

export type RaftSwitchName = keyof typeof RAFT_SWITCHES;
