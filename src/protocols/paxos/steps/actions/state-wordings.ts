// The sentences for the state of a run for one value.
import { byVocabulary, nodeName, phrase, pluralize, type NodeId } from '../../../../base/index.ts';
import { nameWantedValue, ONE_VALUE_SLOT } from '../../../../consensus/index.ts';
import type { OneValueStateClaims } from '../../../../core/claims/one-value-claims.ts';
import { agree, inBallot, joinClauses, nameBallot, nodesAndVerb } from '../../../../core/claims/parts.ts';
import { nameEntry } from '../../../../core/claims/entry-names.ts';
import { formatNodeNames } from '../../../../core/narration/narration-helpers.ts';
import { nameVote } from './action-wordings.ts';
import { lasting, temporary, type ClaimRows } from '../../../../core/claims/claim-row.ts';

const STATUS_CLAUSES = {
  up: '',
  paused: ', and is paused',
  crashed: ', and is down',
  damaged: ', but takes no part because of its disk',
} as const;

const describeRole = (nodes: readonly NodeId[], role: string): string[] =>
  nodes.length === 0 ? [] : [nodesAndVerb(nodes, `is the ${role}`, `are the ${role}s`)];

export const ONE_VALUE_STATE_CLAIMS = {
  roles: lasting('reason', 'built-in', ({ acceptors, proposers, learners }) => {
    const ownProposals = proposers.length === 0 ? ['an acceptor can also propose'] : [];
    const clauses = [...describeRole(proposers, 'proposer'), ...describeRole(acceptors, 'acceptor'), ...describeRole(learners, 'learner')];
    return { text: `${joinClauses([...clauses, ...ownProposals])}.` };
  }),
  'value-outcome': temporary(
    'detail',
    'neutral',
    (_claim, now) => now.isChosen(ONE_VALUE_SLOT),
    ({ chosen }, t) => ({
      text:
        chosen === null
          ? 'Nothing is chosen yet.'
          : `${nameEntry(chosen.entry)} was chosen${t.hidesBallots ? '' : ` ${inBallot(chosen.ballot, t)}`}.`,
    }),
  ),
  'conflicting-choice': lasting('event', 'neutral', ({ first, voters, ...vote }, t) => ({
    label: 'Two values',
    text: [
      `Both ${nameEntry(first)} and ${nameEntry(vote.entry)} are chosen.`,
      `${formatNodeNames(voters)}, a quorum, ${agree(voters, 'has', 'have')} ${phrase('voted for')} ${nameVote(vote, t)}, although ${nameEntry(first)} was chosen first.`,
    ],
    nodes: voters,
  })),
  'vote-count': temporary(
    'detail',
    'built-in',
    (_claim, now) => [now.isChosen(ONE_VALUE_SLOT), now.nodes.map(now.writtenRecords)],
    ({ nodes, needed, ...vote }, t) => {
      if (nodes.length >= needed)
        return {
          text: `${nameEntry(vote.entry)} will be chosen once ${pluralize(needed, 'acceptor has', 'acceptors have')} it on disk ${inBallot(vote.ballot, t)}.`,
        };
      const voters = nodes.length === 0 ? 'no acceptor holds' : `only ${nodesAndVerb(nodes, 'holds', 'hold')}`;
      return { text: `Nothing is chosen yet: ${voters} ${nameVote(vote, t)}, and a quorum is ${needed}.` };
    },
  ),
  'decisions-known': temporary(
    'detail',
    'neutral',
    (_claim, now) => now.nodes.map((id) => now.knowsChosen(id, ONE_VALUE_SLOT)),
    ({ decisions }) => {
      if (decisions.length === 0) return { text: 'No running node knows that a value is chosen.' };
      const clauses = decisions.map(({ entry, nodes, isChosen }) => {
        const subject =
          isChosen && decisions.length === 1 ? nodesAndVerb(nodes, 'knows', 'know') : nodesAndVerb(nodes, 'believes', 'believe');
        return `${subject} that ${nameEntry(entry)} is chosen`;
      });
      return { text: `${decisions.length > 1 ? 'The nodes disagree: ' : ''}${joinClauses(clauses)}.` };
    },
  ),
  'messages-held': temporary(
    'reason',
    'neutral',
    (_claim, now) => now.heldMessages(),
    ({ count }) => ({ text: `${pluralize(count, 'message has', 'messages have')} not been delivered.` }),
  ),
  'acceptors-available': lasting('reason', 'built-in', ({ node, nodes, needed }) => {
    const available =
      node === null
        ? `${pluralize(nodes.length, 'acceptor is', 'acceptors are')} running`
        : `${nodeName(node)} is connected to ${pluralize(nodes.length, 'running acceptor')}`;
    return {
      text: `${available}${node !== null && nodes.includes(node) ? ', counting itself' : ''}, ${nodes.length < needed ? 'but' : 'and'} a quorum is ${needed}.`,
    };
  }),
  'node-status': lasting('reason', 'neutral', ({ node, role, status }) => ({
    text: `${nodeName(node)} is ${role === 'acceptor' ? 'an' : 'a'} ${role}${STATUS_CLAUSES[status]}.`,
    nodes: [node],
  })),
  'acceptor-state': lasting('reason', 'neutral', ({ node, promised, vote, isFromDisk }, t) => {
    const promise = promised === null ? 'no promise' : `a promise for ${nameBallot(promised, t)}`;
    const lastVote = vote === null ? `no ${phrase('vote')}` : `${byVocabulary('a vote for', 'the accepted value')} ${nameVote(vote, t)}`;
    return {
      text: `${isFromDisk ? 'The disk of ' : ''}${nodeName(node)} holds ${promise}, and ${lastVote}.`,
      nodes: [node],
      slots: [ONE_VALUE_SLOT],
    };
  }),
  'proposer-state': lasting('reason', 'built-in', ({ node, wanted, attempt }, t) => {
    const wants = `${nodeName(node)} wants ${nameWantedValue(wanted, nameEntry)}`;
    if (attempt === null) return { text: `${wants}, and has no attempt in progress.` };
    const { ballot, entry, nodes, needed } = attempt;
    const activity = entry === null ? `is preparing ${nameBallot(ballot, t)}` : `has proposed ${nameVote({ ballot, entry }, t)}`;
    const counted = nodes.length === 0 ? 'none' : `${agree(nodes, 'that', 'those')} of ${formatNodeNames(nodes)}`;
    const replies = pluralize(needed, entry === null ? 'promise' : phrase('vote:counted'));
    return { text: [`${wants}, and ${activity}.`, `It needs ${replies}, and has counted ${counted}.`] };
  }),
  'node-decision': lasting('reason', 'neutral', ({ node, entry, isChosen }) => ({
    text:
      entry === null
        ? `${nodeName(node)} knows of no decision.`
        : `${nodeName(node)} ${isChosen ? 'knows' : 'believes'} that ${nameEntry(entry)} is chosen.`,
  })),
} satisfies ClaimRows<OneValueStateClaims>;
