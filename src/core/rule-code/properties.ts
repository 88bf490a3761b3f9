// The properties that Check requires of rule code.
import type { RuleFunctionName } from '../../consensus/rule-code.ts';

export interface RuleProperty {
  readonly functionName: RuleFunctionName;
  /** Without a safety property, a run can lose or corrupt data. Without a progress property, it can stall. */
  readonly kind: 'safety' | 'progress';
  readonly description: string;
  /** Set if a safe textbook variant lacks the property. Only Synod's leader needs it, so its absence is not a mistake about Paxos. */
  readonly isSynodSpecific?: true;
}

const safety = (functionName: RuleFunctionName, description: string): RuleProperty => ({ functionName, kind: 'safety', description });
const progress = (functionName: RuleFunctionName, description: string): RuleProperty => ({ functionName, kind: 'progress', description });
const synodSpecific = (functionName: RuleFunctionName, description: string): RuleProperty => ({
  ...progress(functionName, description),
  isSynodSpecific: true,
});

export const RULE_PROPERTIES = {
  'prepare-keeps-promise': safety('onPrepare', 'A Prepare must never lower the promised ballot.'),
  'prepare-records-promise': safety('onPrepare', 'An acceptor that promises a ballot must remember it.'),
  'prepare-reports-votes': safety('onPrepare', 'A promise must report the acceptor’s vote in every slot, unchanged.'),
  'prepare-waits-for-fsync': safety('onPrepare', 'A promise must be on disk before it is sent, even if it repeats an earlier one.'),
  'prepare-is-answered': progress('onPrepare', 'A Prepare with a higher ballot must get a promise for that ballot.'),
  'accept-respects-promise': safety('onAccept', 'An acceptor must not accept a ballot below its promise.'),
  'accept-keeps-promise': safety('onAccept', 'An Accept must never lower the promised ballot.'),
  'accept-records-vote': safety('onAccept', 'An acceptor that replies Accepted must store the ballot and the value as its vote.'),
  'accept-keeps-vote': safety('onAccept', 'An Accept that is not accepted must not erase a vote, replace a later vote, or invent one.'),
  'accept-raises-promise': safety('onAccept', 'After a vote, the acceptor must refuse lower ballots, which could replace that vote.'),
  'accept-waits-for-fsync': safety('onAccept', 'A vote must be on disk before Accepted is sent, even if it repeats an earlier one.'),
  'accept-is-answered': progress('onAccept', 'An acceptor must accept a ballot that is equal to or above its promise.'),
  'accept-needs-no-prepare': synodSpecific(
    'onAccept',
    'Accepting only the promised ballot is safe, but Synod needs more than this textbook rule. Its Accept also goes to acceptors that missed the Prepare, so they must accept a higher ballot too.',
  ),
  'accept-is-answered-again': synodSpecific(
    'onAccept',
    'Answering an Accept only once is safe, but Synod needs more than this textbook rule. It repeats an Accept whose reply is lost, so the acceptor must reply Accepted again.',
  ),
  'elected-by-quorum': safety('isElected', 'The nodes that elect a leader must overlap every set of nodes that can choose a value.'),
  'elected-ignores-duplicates': safety('isElected', 'Two promises from one node must count as one.'),
  'elected-ignores-old-ballots': safety('isElected', 'A promise for an earlier ballot must not count.'),
  'elected-when-enough': progress(
    'isElected',
    'An election must not wait for more nodes than safety needs, because the others may be down.',
  ),
  'proposes-reported-value': safety(
    'valueToPropose',
    'If any vote is reported, the leader must propose a reported value, because it may be chosen.',
  ),
  'proposes-highest-vote': safety('valueToPropose', 'Of the reported votes, the leader must propose the one with the highest ballot.'),
  'chosen-by-quorum': safety('isChosen', 'The nodes that choose a value must overlap every set of nodes that can elect a leader.'),
  'chosen-ignores-duplicates': safety('isChosen', 'Two Accepted messages from one node must count as one.'),
  'chosen-ignores-old-ballots': safety('isChosen', 'An Accepted message for an earlier ballot must not count.'),
  'chosen-when-enough': progress(
    'isChosen',
    'Choosing a value must not wait for more nodes than safety needs, because the others may be down.',
  ),
  'distrusts-old-vote': safety(
    'isMyVoteChosen',
    'A vote from a ballot below the leader’s must not count as chosen, because its value may differ.',
  ),
  'apply-stops-at-gap': safety('applyThrough', 'A node must not apply past a slot that it does not know to be chosen.'),
  'apply-advances': progress('applyThrough', 'A node must apply the next slot once it is chosen.'),
  'executes-new-command': safety('isDuplicate', 'A new command must be executed, or its client gets a wrong reply or none.'),
  'skips-last-command': safety('isDuplicate', 'A retry of a client’s last command must not be executed again.'),
  'skips-earlier-command': safety('isDuplicate', 'A late copy of a client’s earlier command must not be executed.'),
  'restores-promise': safety('restore', 'A restart must restore the highest promised ballot.'),
  'restores-checkpoint-promise': safety('restore', 'A restart must restore the promise in a checkpoint, which replaces earlier records.'),
  'restores-vote': safety('restore', 'A restart must restore the last vote of each slot, with its ballot and value.'),
  'restores-vote-promise': safety('restore', 'After a restart, the acceptor must still refuse ballots below its votes.'),
} as const;

export type RulePropertyId = keyof typeof RULE_PROPERTIES;

export const RULE_PROPERTY_IDS = Object.keys(RULE_PROPERTIES) as readonly RulePropertyId[];

export const SYNC_PROPERTIES: readonly RulePropertyId[] = ['prepare-waits-for-fsync', 'accept-waits-for-fsync'];

/** Paxos for one value never calls these functions. */
export const LOG_FUNCTIONS: readonly RuleFunctionName[] = ['isMyVoteChosen', 'applyThrough', 'isDuplicate'];

const ONE_VALUE_DESCRIPTIONS: Partial<Record<RulePropertyId, string>> = {
  'prepare-reports-votes': 'A promise must report every vote in node.votes, unchanged.',
  'elected-by-quorum': 'The acceptors that complete Phase 1 must overlap every set of acceptors that can choose a value.',
  'elected-when-enough': 'Phase 1 must not wait for more acceptors than safety needs, because the others may be down.',
  'proposes-reported-value': 'If any vote is reported, the proposer must propose a reported value, because it may be chosen.',
  'proposes-highest-vote': 'Of the reported votes, the proposer must propose the one with the highest ballot.',
  'chosen-by-quorum': 'The acceptors that choose a value must overlap every set of acceptors that can complete Phase 1.',
  'restores-vote': 'A restart must restore the last vote, with its ballot and value.',
};

export const describeProperty = (id: RulePropertyId, oneValue: boolean): string =>
  (oneValue ? ONE_VALUE_DESCRIPTIONS[id] : undefined) ?? RULE_PROPERTIES[id].description;

/** Lists the properties whose condition is true. */
export const listViolated = (conditions: Partial<Record<RulePropertyId, boolean>>): readonly RulePropertyId[] =>
  RULE_PROPERTY_IDS.filter((id) => conditions[id] === true);
