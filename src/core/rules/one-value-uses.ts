// The rules and lines that the claims of Paxos for one value establish.
import type { NodeId } from '../../base/index.ts';
import { formatBallot } from '../../consensus/index.ts';
import type { Claim } from '../claims/claim.ts';
import type { OneValueEventClaims } from '../claims/one-value-claims.ts';
import { nameEntry } from '../claims/entry-names.ts';
import { formatNodeNames } from '../narration/narration-helpers.ts';
import type { RuleName, RuleUse } from './rule.ts';

const ruleUseAt = (nodes: readonly NodeId[], rule: RuleName, executed: RuleUse['executed'] = {}): RuleUse => ({
  rule,
  title: `The rule at ${formatNodeNames([...new Set(nodes)])}`,
  executed,
});

const SENDING_RULES: Readonly<Record<string, RuleName>> = { Prepare: 'campaign', Accept: 'propose', Decided: 'commit' };
const RECEIVING_RULES: Readonly<Record<string, RuleName>> = {
  Prepare: 'vote',
  Promise: 'propose',
  Accept: 'accept',
  Accepted: 'commit',
  Reject: 'step-down',
  Decided: 'learn',
};

export const ONE_VALUE_RULE_USES: {
  readonly [K in Exclude<keyof OneValueEventClaims, 'messages-lost' | 'deliveries-changed' | 'reply-sync'>]: (claim: Claim<K>) => RuleUse;
} = {
  attempt: ({ node, ballot }) => ruleUseAt([node], 'campaign', { ballot: formatBallot(ballot) }),
  broadcast: ({ messages }) =>
    ruleUseAt([messages[0]!.from], SENDING_RULES[messages[0]!.type]!, { send: formatNodeNames(messages.map(({ to }) => to)) }),
  'promises-made': ({ ballot, reports }) =>
    ruleUseAt(
      reports.map(({ node }) => node),
      'vote',
      { grant: formatBallot(ballot) },
    ),
  'requests-rejected'({ ballot, entry, rejections }) {
    const comparisons = new Set(rejections.map(({ promised }) => `${formatBallot(ballot)} < ${formatBallot(promised)}`));
    const nodes = rejections.map(({ message }) => message.to);
    return ruleUseAt(nodes, entry === null ? 'vote' : 'accept', { outdated: [...comparisons].join(', ') });
  },
  'value-selected': ({ node, entry, reports, basis }) =>
    ruleUseAt([node], 'propose', {
      wait: formatNodeNames(reports.map((report) => report.node)),
      highest: basis === 'highest' && '',
      adopt: basis !== 'free' && nameEntry(entry),
      own: basis === 'free' && nameEntry(entry),
    }),
  'votes-cast': ({ nodes, ballot, entry }) => ruleUseAt(nodes, 'accept', { write: `${formatBallot(ballot)}, ${nameEntry(entry)}` }),
  'value-chosen': () => ({ rule: 'commit', title: 'The rule by which a node finds out', executed: {} }),
  'decision-learned': ({ learners, source, entry }) =>
    ruleUseAt(
      learners.map(({ node }) => node),
      RECEIVING_RULES[source]!,
      { wait: '', chosen: nameEntry(entry) },
    ),
  'attempt-ended': ({ node, ballot, preemption, retry }) =>
    ruleUseAt([node], 'step-down', {
      preempted: preemption !== null && `${formatBallot(preemption.seen)} > ${formatBallot(ballot)}`,
      timeout: preemption === null && '',
      backoff: retry?.isBackoff === true && '',
    }),
  'reply-counted': ({ message, count }) => ruleUseAt([message.to], RECEIVING_RULES[message.type]!, { wait: `${count} so far` }),
  'message-unused': ({ message }) => ruleUseAt([message.to], RECEIVING_RULES[message.type]!),
};
