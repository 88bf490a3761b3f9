// Short labels for the rules that exercises cover, by rule code.
import { formatWordList } from '../../../base/format.ts';

export const PRACTICE_RULE_LABELS: Readonly<Record<string, string>> = {
  A1: 'when to promise',
  A2: 'what a promise reports',
  A3: 'when to vote',
  A5: 'whose heartbeat counts',
  D1: 'the disk before a Prepare',
  D2: 'the disk before a Promise',
  D3: 'the disk before an Accepted',
  D4: 'a refusal waits for nothing',
  D5: 'when a client is answered',
  E1: 'the ballot of an election',
  E2: 'when a candidate gives up',
  L1: 'when a candidate leads',
  L3: 'what a new leader proposes',
  L4: 'where a new command goes',
  L5: 'one entry for a slot and ballot',
  L7: 'when a leader gives up',
  R1: 'when a slot is chosen',
  R2: 'what a follower may take for chosen',
  R3: 'in which order entries are applied',
  S2: 'commands that come twice',
};

const formatRuleLabel = (code: string): string => `${PRACTICE_RULE_LABELS[code] ?? 'a rule'} (${code})`;
export const formatRuleLabels = (codes: readonly string[]): string => formatWordList(codes.map(formatRuleLabel));
