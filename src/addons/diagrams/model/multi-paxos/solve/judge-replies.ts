// Compares the drawn replies with those that the acceptors must give.
import { phrase } from '../../../../../base/index.ts';
import { nameActors, nameBallot } from '../../solve/wording.ts';
import { describeLogMessage } from '../describe-log-sequence.ts';
import { isMessage, isSameExchange, listGrants, listMessages, type LogMessageEvent, type RequestEvent } from '../log-sequence.ts';
import { nameEntry, type Objection } from './objection.ts';
import type { Arrival, VotingHistory } from './voting-history.ts';

type PromiseEvent = LogMessageEvent<'Promise'>;

export function judgeGrant(reply: LogMessageEvent<'Promise' | 'Accepted'>, history: VotingHistory): Objection | null {
  const { log } = history;
  const { from, message } = reply;
  const arrivals = history.listArrivals(reply).filter(({ request }) => request.to === from);
  const granted = arrivals.filter(({ obstacle }) => obstacle === null);
  if (granted.length === 0) return explainMissingGrant(reply, arrivals[0], history);
  if (isMessage(reply, 'Promise')) {
    // A repeated Prepare gets another Promise, and the arrow may show any of them.
    const objections = granted.map((arrival) => findFalseVote(reply, arrival, history) ?? findOmittedVote(reply, arrival, history));
    return objections.includes(null) ? null : objections[0]!;
  }
  if (message.type !== 'Accepted' || message.value === null) return null;
  const proposal = history.findProposal(message.ballot, message.slot)!;
  if (proposal.value === message.value) return null;
  const reason = `${nameActors(log, from)} confirms ${message.value}, but line ${proposal.line} proposes ${nameEntry(log, proposal)}.`;
  return { rule: 'A3', reason, isContradiction: true };
}

const areDrawnAsLost = (copies: readonly RequestEvent[], { log }: VotingHistory): boolean =>
  copies.length > 0 && copies.every(({ delivery, line }) => delivery === 'lost' && !log.assumedLossLines.includes(line));

function explainMissingGrant(
  reply: LogMessageEvent<'Promise' | 'Accepted'>,
  arrival: Arrival | undefined,
  history: VotingHistory,
): Objection {
  const { log } = history;
  const rule = reply.message.type === 'Promise' ? 'A1' : 'A3';
  const name = nameActors(log, reply.from);
  if (arrival === undefined) {
    const copies = listMessages(log.events, 'Prepare', 'Accept').filter((each) => each.to === reply.from && isSameExchange(each, reply));
    return { rule, reason: `${name} answers a request that has not reached it.`, isContradiction: areDrawnAsLost(copies, history) };
  }
  const obstacle = arrival.obstacle!;
  const request = describeLogMessage(log, arrival.request.message);
  // Some systems run a separate Paxos, with its own promise, in each slot.
  const preparedSlots = new Set(listMessages(log.events, 'Prepare').flatMap(({ message }) => message.firstSlot ?? []));
  const [slot, promisedSlot] = [arrival.request, obstacle].map(({ message }) => ('slot' in message ? message.slot : message.firstSlot));
  const mayBeSeparate = preparedSlots.size > 0 && slot !== promisedSlot;
  return {
    rule,
    reason: `Line ${obstacle.line} has raised the promise of ${name} to ${nameBallot(log, obstacle.message.ballot)} in all slots, so it must reject ${request}.`,
    isContradiction: arrival.request.isInferred !== true && !mayBeSeparate,
    premises: [obstacle],
  };
}

function findFalseVote({ from, message }: PromiseEvent, { lastVotes }: Arrival, history: VotingHistory): Objection | null {
  const { log } = history;
  for (const reported of message.votes) {
    const actual = lastVotes.get(reported.slot);
    if (actual?.value === reported.value && (reported.ballot ?? actual.ballot) === actual.ballot) continue;
    const claim = `${nameActors(log, from)} reports ${nameEntry(log, reported)}`;
    const proposal = reported.ballot === null ? undefined : history.findProposal(reported.ballot, reported.slot);
    if (proposal !== undefined && proposal.value !== reported.value)
      return { rule: 'A2', reason: `${claim}, but line ${proposal.line} has ${nameEntry(log, proposal)}.`, isContradiction: true };
    const copies = listMessages(log.events, 'Accept').filter(
      (each) => each.to === from && each.message.ballot === reported.ballot && each.message.slot === reported.slot,
    );
    if (actual === undefined || areDrawnAsLost(copies, history))
      return { rule: 'A2', reason: `${claim}, but no such Accept has succeeded there.`, isContradiction: areDrawnAsLost(copies, history) };
    const isOutdated = proposal !== undefined && proposal.ballot! < (actual.ballot ?? -1);
    const reason = `${claim}, but it last ${phrase('voted for')} ${nameEntry(log, actual)} (line ${actual.line}).`;
    return { rule: 'A2', reason, isContradiction: isOutdated, premises: [actual.request] };
  }
  return null;
}

/** A Prepare need not cover the chosen slots, and its label may omit its first slot. It covers each slot in which its ballot proposes. */
function findOmittedVote(promise: PromiseEvent, { request, lastVotes }: Arrival, history: VotingHistory): Objection | null {
  const { log } = history;
  const { ballot, emptySlots, votes } = promise.message;
  const parts = listMessages(log.events, 'Promise').filter((other) => other.from === promise.from && isSameExchange(other, promise));
  const firstSlot = request.message.type === 'Prepare' ? request.message.firstSlot : null;
  for (const [slot, vote] of lastVotes) {
    const isDenied = emptySlots !== 'others' && emptySlots.includes(slot);
    const isOmitted = emptySlots === 'others' && !parts.some(({ message }) => message.votes.some((each) => each.slot === slot));
    if (!isDenied && (!isOmitted || slot < (firstSlot ?? 0))) continue;
    const accept = listMessages(log.events, 'Accept').find(({ message }) => message.ballot === ballot && message.slot === slot);
    const chosen = history.chosenValueOf(slot);
    if (!isDenied && chosen !== undefined && (accept?.message.value ?? chosen) === chosen) continue;
    const matters = accept !== undefined && (votes.length === 0 || accept.message.value !== vote.value);
    return {
      rule: 'A2',
      reason: `${nameActors(log, promise.from)} ${phrase('voted for')} ${nameEntry(log, vote)} (line ${vote.line}), and its Promise must report that.`,
      isContradiction: isDenied || matters,
      premises: [vote.request],
    };
  }
  return null;
}

export function judgeReject({ from, message }: LogMessageEvent<'Reject'>, { log, arrivals }: VotingHistory): Objection | null {
  const received = arrivals.filter(({ request }) => request.to === from);
  const candidates = received.filter(({ request }) => request.message.ballot === message.ballot);
  if (candidates.some(({ obstacle }) => obstacle !== null)) return null;
  const last = candidates.at(-1)?.request;
  // The Reject may answer a message that is not checked, such as a heartbeat.
  const isLastAnswered = last === undefined || last.isInferred === true || listGrants(log.events, last).length > 0;
  if (isLastAnswered && received.some(({ request }) => request.message.ballot > message.ballot)) return null;
  return {
    rule: last?.message.type === 'Accept' ? 'A3' : 'A1',
    reason: `${nameActors(log, from)} rejects ${nameBallot(log, message.ballot)}, but had promised no higher one when the request arrived.`,
    isContradiction: false,
  };
}
