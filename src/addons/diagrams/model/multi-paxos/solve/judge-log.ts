// Finds the first line of a Multi-Paxos diagram that the specification does not allow.
import { phrase, pluralize } from '../../../../../base/index.ts';
import type { ActorIndex } from '../../sequence.ts';
import { describeBorrowedBallot, describeChoiceRule, describeProposalRule, nameActors, nameBallot } from '../../solve/wording.ts';
import {
  isMessage,
  listGrants,
  listMessages,
  usesBorrowedBallot,
  type LogEvent,
  type LogMessageEvent,
  type RequestEvent,
  type SlotValue,
} from '../log-sequence.ts';
import { judgeGrant, judgeReject } from './judge-replies.ts';
import { findMissingRequest } from './missing-requests.ts';
import { describeNotedQuorum } from './noted-promises.ts';
import { nameEntry, type Objection } from './objection.ts';
import type { SlotProposal, VotingHistory } from './voting-history.ts';

export interface LineObjection extends Objection {
  readonly line: number;
  /** Absent for a vote from before the first line. */
  readonly event?: LogEvent;
}

/** Applies the events to a new history, up to the first objection. */
export function judgeLog(history: VotingHistory): LineObjection | null {
  const earlier = applyEarlierVotes(history);
  if (earlier !== null) return earlier;
  for (const event of history.log.events) {
    const objection = judgeEvent(event, history);
    if (objection !== null) return { ...objection, line: event.line, event };
    if (isMessage(event, 'Prepare', 'Accept') && event.delivery === 'immediate' && history.acceptors.includes(event.to))
      history.receive(event);
  }
  return null;
}

/** True if the drawn messages contradict each other whatever the unread lines say. */
export const isEstablished = ({ isContradiction, premises = [] }: Objection, history: VotingHistory): boolean =>
  isContradiction && premises.every((request) => history.isCertain(request));

function applyEarlierVotes(history: VotingHistory): LineObjection | null {
  const { log, acceptors } = history;
  for (const vote of log.earlierVotes.toSorted((a, b) => (a.ballot ?? -1) - (b.ballot ?? -1))) {
    for (const acceptor of acceptors) history.tryToPromise(acceptor, vote.ballot);
    if (history.tryToPropose(vote, [], acceptors) && history.tryToVote({ ...vote, request: null })) continue;
    const reason = `Synod finds no earlier run that leaves ${nameEntry(log, vote)} beside the other reported ${phrase('votes')}.`;
    return { line: vote.line, rule: 'A2', reason, isContradiction: false };
  }
  return null;
}

function judgeEvent(event: LogEvent, history: VotingHistory): Objection | null {
  if (event.kind === 'chosen') return judgeChoice(event, event, history);
  if (isMessage(event, 'Accept')) return judgeProposal(event, history);
  if (isMessage(event, 'Promise', 'Accepted')) return judgeGrant(event, history);
  if (isMessage(event, 'Reject')) return judgeReject(event, history);
  return isMessage(event, 'Decided') ? (judgeChoice(event.message, event, history) ?? judgeKnowledge(event, history)) : null;
}

/** An omitted reply may have arrived. A missing one is drawn as lost, or after `now`. */
function replyStatusOf(request: RequestEvent, now: LogEvent, { log }: VotingHistory): 'arrived' | 'omitted' | 'missing' {
  if (request.from === request.to) return 'arrived';
  const replies = listGrants(log.events, request).filter(({ to }) => to === request.from);
  if (replies.length === 0) return 'omitted';
  return replies.some((reply) => reply.delivery === 'immediate' && reply.line <= now.line) ? 'arrived' : 'missing';
}

/** Whether a majority is out of reach, even with the acceptors that no arrow addresses. */
function lacksMajority(supporters: number, requests: readonly RequestEvent[], history: VotingHistory): boolean {
  const { acceptors } = history;
  const drawn = requests.filter(({ isInferred, from, to, delivery }) => (isInferred !== true || from === to) && delivery !== 'delayed');
  const unaddressed = acceptors.filter((actor) => drawn.every(({ to }) => to !== actor)).length;
  return supporters + unaddressed < history.majority;
}

/** Lists the drawn Accepts because of which acceptors reject these requests. */
const listLosableObstacles = (requests: readonly RequestEvent[], { arrivals }: VotingHistory): RequestEvent[] =>
  arrivals.flatMap(({ request, obstacle }) =>
    requests.includes(request) && obstacle?.message.type === 'Accept' && obstacle.isInferred !== true ? obstacle : [],
  );

function judgeProposal(accept: LogMessageEvent<'Accept'>, history: VotingHistory): Objection | null {
  const { log, majority } = history;
  const { ballot, slot, value } = accept.message;
  const leader = nameActors(log, accept.from);
  if (usesBorrowedBallot(log, accept))
    return { rule: 'L1', reason: describeBorrowedBallot(log, accept.from, ballot), isContradiction: true };
  const earlier = history.findProposal(ballot, slot);
  if (earlier !== undefined) {
    if ((value ?? earlier.value) === earlier.value) return null;
    const reason = `${leader} has proposed ${nameEntry(log, earlier)} (line ${earlier.line}), so it cannot also propose ${value!} there.`;
    return { rule: 'L5', reason, isContradiction: true };
  }
  const prepares = listMessages(log.events, 'Prepare').filter(({ message }) => message.ballot === ballot);
  const granted = prepares.filter((prepare) => history.arrivals.some(({ request, obstacle }) => request === prepare && obstacle === null));
  const withStatus = (status: ReturnType<typeof replyStatusOf>): ActorIndex[] =>
    history.acceptors.filter((actor) => granted.some((each) => each.to === actor && replyStatusOf(each, accept, history) === status));
  const [arrived, omitted] = [withStatus('arrived'), withStatus('omitted')];
  const available = [...arrived, ...omitted];
  const highest = history.findHighestReport(ballot, slot, available);
  const proposal = { ballot, slot, value: value ?? highest?.value ?? `new${slot}`, line: accept.line };
  // A leader may use any majority of its promises. One that needs an omitted promise must respect all that it has.
  const isLegal = history.tryToPropose(proposal, [], arrived) || history.tryToPropose(proposal, arrived, omitted);
  const doubt = describeNotedQuorum(proposal, available, isLegal, history);
  if (isLegal && doubt !== undefined) history.notedPromises.push({ line: accept.line, reason: doubt });
  if (isLegal) return null;
  if (available.length < majority) {
    const reason = `${leader} has ${pluralize(available.length, 'promise')} for ${nameBallot(log, ballot)}, and needs ${majority}.`;
    return {
      rule: 'L1',
      reason,
      isContradiction: lacksMajority(available.length, prepares, history),
      premises: listLosableObstacles(prepares, history),
      missing: findMissingRequest(log, prepares, majority - available.length, accept.line),
    };
  }
  const received = history.findHighestReport(ballot, slot, arrived);
  const vote = received !== undefined && received.value !== value ? received : highest!;
  const isReported = listMessages(log.events, 'Promise').some(
    ({ message }) => message.ballot === ballot && message.votes.some((each) => each.slot === slot && each.value === vote.value),
  );
  const hasDrawnElection = prepares.some(({ isInferred }) => isInferred !== true);
  // Where the text begins in the middle of a run, the leader may have a higher vote of its own.
  const mayKnowMore = vote.request === null && available.some((actor) => !statesVotes(actor, accept, history));
  return {
    rule: 'L3',
    requiredValue: vote.value,
    reason: `${nameActors(log, vote.acceptor)} ${phrase('voted for')} ${nameEntry(log, vote)} (line ${vote.line}), but ${leader} proposes ${proposal.value}. ${describeProposalRule()}`,
    isContradiction: hasDrawnElection && !mayKnowMore && doubt === undefined,
    doubt,
    premises: isReported ? [] : [vote.request],
  };
}

const statesVotes = (acceptor: ActorIndex, accept: LogMessageEvent<'Accept'>, { log }: VotingHistory): boolean =>
  listMessages(log.events, 'Promise').some(
    ({ from, message }) => from === acceptor && message.ballot === accept.message.ballot && message.emptySlots === 'others',
  );

function judgeChoice({ slot, value }: SlotValue, now: LogEvent, history: VotingHistory): Objection | null {
  const { log } = history;
  const chosen = history.chosenValueOf(slot);
  if (chosen !== undefined && (value ?? chosen) === chosen) return null;
  if (chosen !== undefined) {
    const reason = `A majority ${phrase('voted for')} ${nameEntry(log, { slot, ballot: null, value: chosen })}, so ${value!} cannot be chosen there.`;
    return { rule: 'R1', reason, isContradiction: true };
  }
  const slotAccepts = listMessages(log.events, 'Accept').filter(({ message }) => message.slot === slot);
  const listAccepts = (proposal: SlotProposal): RequestEvent[] => slotAccepts.filter(({ message }) => message.ballot === proposal.ballot);
  const isOutOfReach = (proposal: SlotProposal): boolean => {
    // A note may announce the arrows below it.
    const counted = listAccepts(proposal).filter(({ line }) => now.kind === 'message' || line <= now.line);
    return lacksMajority(history.listVotes(proposal).length, counted, history);
  };
  const proposals = history.proposals.filter((proposal) => proposal.slot === slot);
  const latest = proposals.findLast((proposal) => proposal.value === (value ?? proposal.value));
  return {
    rule: 'R1',
    reason: `No majority has ${phrase('voted for')} ${nameEntry(log, { slot, ballot: null, value })}. ${describeChoiceRule()}`,
    isContradiction: proposals.every(isOutOfReach),
    missing: latest && findMissingRequest(log, listAccepts(latest), history.majority - history.listVotes(latest).length, now.line),
    premises: listLosableObstacles(slotAccepts, history),
  };
}

function judgeKnowledge(decided: LogMessageEvent<'Decided'>, history: VotingHistory): Objection | null {
  const isKnown = (proposal: SlotProposal): boolean =>
    history.listVotes(proposal).filter(({ request }) => request === null || replyStatusOf(request, decided, history) !== 'missing')
      .length >= history.majority;
  if (history.proposals.some((proposal) => proposal.slot === decided.message.slot && isKnown(proposal))) return null;
  const reason = `${nameActors(history.log, decided.from)} announces the entry before a majority’s Accepted replies have arrived.`;
  return { rule: 'R1', reason, isContradiction: false };
}
