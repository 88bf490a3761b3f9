// The sentence for each action, with or without rule code. The wording of a claim adds the built-in reason, if it has one.
import { formatDuration, nodeName, phrase, type NodeId } from '../../../../base/index.ts';
import { nameWantedValue, type Ballot, type Vote } from '../../../../consensus/index.ts';
import type { ClaimFields } from '../../../../core/claims/claim.ts';
import {
  inBallot,
  nameBallot,
  nameOtherBallot,
  nameReceivedMessage,
  nodesAndVerb,
  type MessageRef,
  type Vocabulary,
  type Wording,
} from '../../../../core/claims/parts.ts';
import { nameEntry } from '../../../../core/claims/entry-names.ts';

export const receiversOf = (messages: readonly MessageRef[]): NodeId[] => [...new Set(messages.map(({ to }) => to))];

/** `tea in ballot 3`. */
export const nameVote = ({ entry, ballot }: Vote, t: Vocabulary): string =>
  t.hidesBallots ? nameEntry(entry) : `${nameEntry(entry)} ${inBallot(ballot, t)}`;

export function wordBallotStart(
  claim: ClaimFields['ballot-started'] & { isRetry?: boolean; isAcceptor?: boolean },
  t: Vocabulary,
): Wording {
  const { node, ballot, wanted, isRetry = false, isAcceptor = false } = claim;
  const first = wanted === null ? 'starts an election' : `wants ${nameWantedValue(wanted, nameEntry)}, and starts an attempt`;
  const start = isRetry ? 'knows of no decision, so it tries again' : first;
  return {
    label: wanted === null ? 'Prepare' : isRetry ? 'Retry' : 'Attempt',
    text: `${nodeName(node)} ${start} with ${nameBallot(ballot, t)}${isAcceptor ? ', which it promises as an acceptor' : ''}.`,
    nodes: [node],
  };
}

export const describeBallotEnd = (node: NodeId, ballot: Ballot, reason: string | null, t: Vocabulary): string =>
  `${nodeName(node)} abandons ${t.hidesBallots ? 'its attempt' : nameBallot(ballot, t)}${reason === null ? '' : `, because ${reason}`}.`;

/** `message` is the one that has told the node of the ballot. */
export const describeHigherBallot = (seen: Ballot, message: MessageRef | null, t: Vocabulary): string =>
  `${message?.type === 'Reject' ? `${nameReceivedMessage(message)} reports` : 'it has seen'} ${nameOtherBallot('higher', seen, t)}`;

export const describeVotes = (nodes: readonly NodeId[], proposal: string): string =>
  `${nodesAndVerb(nodes, phrase('votes for'), phrase('vote for'))} ${proposal}.`;

export function wordReplySync({ reply, waits, writers, released = [] }: ClaimFields['reply-sync']): Wording {
  const nodes = [...new Set(writers.map(({ node }) => node))];
  if (!waits) return { text: `${nodesAndVerb(nodes, 'sends', 'send')} ${reply} before fsync.` };
  const describeWait = (isOver: boolean): string[] => {
    const group = nodes.filter((node) => released.includes(node) === isOver);
    if (group.length === 0) return [];
    const times = writers.flatMap(({ node, micros }) => (group.includes(node) ? [micros] : []));
    const bounds = times.every((micros) => micros !== null) ? [Math.min(...times), Math.max(...times)] : [];
    const duration = [...new Set(bounds.map((micros) => ` ${formatDuration(micros)}`))].join(' to');
    return [`${isOver ? nodesAndVerb(group, 'has waited', 'have waited') : nodesAndVerb(group, 'waits', 'wait')}${duration}`];
  };
  return { text: `${[true, false].flatMap(describeWait).join(', and ')} for fsync before sending ${reply}.` };
}
