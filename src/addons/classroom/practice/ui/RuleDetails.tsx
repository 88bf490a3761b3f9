// The specification's wording of a rule, collapsed so that the explanation of the actual situation comes first.
import { RuleText } from '../../../../ui/panels/rules/RuleText.tsx';
import { phrase, byVocabulary, perNotation } from '../../../../base/index.ts';

export const RuleDetails = ({ code }: { readonly code: string }) => (
  <details className="kit-note practice-rule">
    <summary>{`Specification: ${formatRuleLabel(code)} (rule ${code})`}</summary>
    <RuleText code={code} />
  </details>
);

// Short labels for the rules that exercises cover, by rule code.
const practiceRuleLabels = perNotation((): Readonly<Record<string, string>> => ({
  A1: 'when to promise',
  A2: 'what a promise reports',
  A3: `when to ${byVocabulary('vote', 'accept')}`,
  A5: 'which heartbeats to accept',
  D1: 'fsync before Prepare',
  D2: 'fsync before Promise',
  D3: 'fsync before Accepted',
  D4: 'Reject needs no fsync',
  D5: 'when to reply to a client',
  E1: `choosing a new ${phrase('ballot')}`,
  E2: 'when a candidate gives up',
  L1: 'when a candidate becomes leader',
  L3: 'what a new leader proposes',
  L4: 'which slot a new command gets',
  L5: `one entry per slot and ${phrase('ballot')}`,
  L7: 'when a leader steps down',
  R1: 'when a slot is known to be chosen',
  R2: 'how a follower learns that a slot is chosen',
  R3: 'applying entries in order',
  S2: 'duplicate commands',
}));

export const formatRuleLabel = (code: string): string => practiceRuleLabels()[code] ?? `rule ${code}`;
