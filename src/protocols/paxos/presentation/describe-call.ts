// Describes a call of rule code with the ballots and values that the board shows. Steps and event descriptions share these phrases.
import { byVocabulary, formatWordList, groupBy, nodeName, phrase, pluralize, type Slot } from '../../../base/index.ts';
import { formatBallot, type Ballot, type Vote } from '../../../consensus/index.ts';
import type { CodeBallot, CodeReply, CodeVote, RuleCall } from '../../../consensus/rule-code.ts';
import { joinClauses, type SlotVote } from '../../../core/claims/parts.ts';
import { nameEntry } from '../../../core/claims/entry-names.ts';
import type { NodeCall } from '../../../core/claims/rule-code-claims.ts';
import { formatSlotRanges } from '../../../core/narration/narration-helpers.ts';
import type { RulePropertyId } from '../../../core/rule-code/properties.ts';
import { fromCodeBallot } from '../algorithm/decisions/code-call.ts';

const MAX_NAMED_VOTES = 3;

/** Paxos for one value has no slots to name. */
interface Mode {
  readonly oneValue?: boolean;
}

interface CallContext extends NodeCall, Mode {
  /** Limits the description of an acceptor's result to the part that this property is about. */
  readonly property?: RulePropertyId;
}

export interface CallDescription {
  /** Completes "The function receives …". */
  readonly input: string;
  /** What the function did, as a verb phrase such as "returns true". */
  readonly action: string;
}

export const nameBallotNumber = (ballot: Ballot): string => `${phrase('ballot')} ${formatBallot(ballot)}`;
export const namePromise = (ballot: Ballot): string => (ballot.round === 0 ? 'no promise' : `a promise for ${nameBallotNumber(ballot)}`);
export const inSlot = (slot: Slot | null, { oneValue }: Mode): string => (slot === null || oneValue === true ? '' : ` in slot ${slot}`);

/** `x=1 in slot 1 (ballot 1.n1)`. */
export const nameProposal = ({ entry, ballot, slot }: Vote & { readonly slot: Slot | null }, mode: Mode): string =>
  `${nameEntry(entry)}${inSlot(slot, mode)} (${nameBallotNumber(ballot)})`;

export function nameVotes(votes: readonly (SlotVote | (Vote & { readonly slot: null }))[], mode: Mode): string {
  if (votes.length === 0) return `no ${phrase('vote')}`;
  const noun = votes.length === 1 ? byVocabulary('a vote for', 'the accepted value') : byVocabulary('votes for', 'the accepted values');
  return `${noun} ${formatWordList(
    votes.map((vote) => nameProposal(vote, mode)),
    MAX_NAMED_VOTES,
  )}`;
}

const nameCodeBallot = (ballot: CodeBallot): string => nameBallotNumber(fromCodeBallot(ballot));
const nameCodePromise = (ballot: CodeBallot): string => namePromise(fromCodeBallot(ballot));
const decodeVote = ({ ballot, value }: CodeVote, c: CallContext): Vote => ({
  ballot: fromCodeBallot(ballot),
  entry: c.entriesByValue[value]!,
});
const nameCodeVote = (vote: CodeVote | null, c: CallContext): string =>
  nameVotes(vote === null ? [] : [{ ...decodeVote(vote, c), slot: null }], c);

function describeReply({ name, args, result }: RuleCall<'onPrepare' | 'onAccept'>, { node, property }: CallContext): string {
  const toOwn =
    fromCodeBallot(args[1].ballot).node === node ? ` to ${nodeName(node)}’s own ${name === 'onPrepare' ? 'Prepare' : 'Accept'}` : '';
  if (result.reply === null) return `sends no reply${toOwn}`;
  if (result.reply === 'reject') return `replies Reject${toOwn}`;
  const reply = `replies ${result.reply === 'promise' ? 'Promise' : 'Accepted'}${toOwn}`;
  const namesSync = property === undefined || property === 'prepare-waits-for-fsync' || property === 'accept-waits-for-fsync';
  return namesSync ? `${reply} ${result.waitsForSync ? 'after' : 'without waiting for'} fsync` : reply;
}

function describePrepare(call: RuleCall<'onPrepare'>, c: CallContext): CallDescription {
  const {
    args: [node, m],
    result,
  } = call;
  const { property } = c;
  const nameAll = (votes: typeof node.votes): string =>
    nameVotes(
      votes.map((vote) => ({ ...decodeVote(vote, c), slot: vote.slot })),
      c,
    );
  const isAboutVotes = property === 'prepare-reports-votes';
  const actions = [describeReply(call, c)];
  if (result.reply === 'promise' && (isAboutVotes || property === undefined)) actions.push(`reports ${nameAll(result.reported)}`);
  if (!isAboutVotes && property !== 'prepare-waits-for-fsync')
    actions.push(`leaves ${nodeName(c.node)}’s memory with ${nameCodePromise(result.promised)}`);
  return {
    input: `a Prepare for ${nameCodeBallot(m.ballot)}, while ${nodeName(c.node)} has ${isAboutVotes ? nameAll(node.votes) : nameCodePromise(node.promised)}`,
    action: formatWordList(actions),
  };
}

function describeAccept(call: RuleCall<'onAccept'>, c: CallContext): CallDescription {
  const {
    args: [node, m],
    result,
  } = call;
  const { property } = c;
  const isAboutVote = property === 'accept-records-vote' || property === 'accept-keeps-vote';
  const isAboutPromise =
    property === 'accept-keeps-promise' ||
    property === 'accept-raises-promise' ||
    (property === 'accept-is-answered' && result.reply === 'accepted');
  const before = [nameCodePromise(node.promised), ...(node.vote === null ? [] : [nameCodeVote(node.vote, c)])];
  const after = [
    ...(isAboutPromise || property === undefined ? [nameCodePromise(result.promised)] : []),
    ...(isAboutVote || property === undefined || (property === 'accept-respects-promise' && result.reply !== 'accepted')
      ? [nameCodeVote(result.vote, c)]
      : []),
  ];
  return {
    input: `an Accept for ${nameProposal({ ...decodeVote(m, c), slot: c.slot }, c)}, while ${nodeName(c.node)} has ${formatWordList(before)}`,
    action: describeReply(call, c) + (after.length === 0 ? '' : `, and leaves ${nodeName(c.node)}’s memory with ${formatWordList(after)}`),
  };
}

/** `n1 and n2`, or `n1, and from n2 twice`. */
function nameSenders(replies: readonly CodeReply[], current: CodeBallot): string {
  const senders = [...groupBy(replies, ({ from, ballot }) => `${from} ${ballot}`).values()].map((copies) => {
    const { from, ballot } = copies[0]!;
    const remarks = [...(copies.length > 1 ? ['twice'] : []), ...(ballot === current ? [] : [`for the earlier ${nameCodeBallot(ballot)}`])];
    return remarks.length === 0 ? nodeName(from) : `${nodeName(from)} ${remarks.join(' ')}`;
  });
  const isPlain = senders.length === replies.length && replies.every(({ ballot }) => ballot === current);
  return isPlain ? formatWordList(senders) : joinClauses(senders.map((sender, i) => (i === 0 ? sender : `from ${sender}`)));
}

function describeQuorumCall(
  { name, args: [ballot, replies, size], result }: RuleCall<'isElected' | 'isChosen'>,
  c: CallContext,
): CallDescription {
  const input = `${name === 'isElected' ? 'Promise' : 'Accepted'} from ${nameSenders(replies, ballot)}`;
  if (c.property === undefined) return { input, action: `returns ${result}` };
  return {
    input: `${input}, out of ${pluralize(size, 'acceptor')}`,
    action: `returns ${result} for ${nameCodeBallot(ballot)}${inSlot(c.slot, c)}`,
  };
}

function describeSelection({ args: [votes], result }: RuleCall<'valueToPropose'>, c: CallContext): CallDescription {
  const reports = [...groupBy(votes, (vote) => nameProposal({ ...decodeVote(vote, c), slot: null }, c))].map(
    ([proposal, equal]) => `${proposal} from ${formatWordList(equal.map(({ from }) => nodeName(from)))}`,
  );
  const entry = c.entriesByValue[result]!;
  const value = c.oneValue === true && entry.type === 'noop' ? 'NOOP, which stands for the proposer’s own value' : nameEntry(entry);
  return {
    input: votes.length === 0 ? `no ${phrase('vote')}` : joinClauses(reports),
    action: `returns ${value}${c.oneValue === true ? '' : ` for slot ${c.slot}`}`,
  };
}

function describeRestore({ args: [node, record], result }: RuleCall<'restore'>, c: CallContext): CallDescription {
  const content = record.type === 'vote' ? nameVotes([{ ...decodeVote(record, c), slot: c.slot! }], c) : nameCodePromise(record.ballot);
  const nameState = ({ promised, vote }: typeof node): string =>
    c.property === 'restores-vote' ? nameCodeVote(vote, c) + inSlot(c.slot, c) : nameCodePromise(promised);
  return {
    input: `${record.type === 'checkpoint' ? 'a checkpoint with' : 'the record of'} ${content}, while ${nodeName(c.node)} has ${nameState(node)}`,
    action: `leaves ${nodeName(c.node)}’s memory with ${nameState(result)}`,
  };
}

export function describeCall(c: CallContext): CallDescription {
  const { call } = c;
  switch (call.name) {
    case 'onPrepare':
      return describePrepare(call, c);
    case 'onAccept':
      return describeAccept(call, c);
    case 'isElected':
    case 'isChosen':
      return describeQuorumCall(call, c);
    case 'valueToPropose':
      return describeSelection(call, c);
    case 'isMyVoteChosen':
      return {
        input: `${nameCodeVote(call.args[0], c)} and the leader’s ${nameCodeBallot(call.args[1])}`,
        action: `returns ${call.result} for slot ${c.slot}`,
      };
    case 'applyThrough': {
      const [applied, chosen] = call.args;
      const state = applied === 0 ? 'nothing' : `the log up to slot ${applied}`;
      return {
        input: `${formatSlotRanges(chosen)} as chosen, while ${nodeName(c.node)} has applied ${state}`,
        action: `returns ${call.result}`,
      };
    }
    case 'isDuplicate':
      return {
        input: `a client’s command number ${call.args[0]}, while the last one that ${nodeName(c.node)} executed has number ${call.args[1]}`,
        action: `returns ${call.result}`,
      };
    case 'restore':
      return describeRestore(call, c);
  }
}
