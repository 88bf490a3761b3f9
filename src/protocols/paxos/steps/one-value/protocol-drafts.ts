// The drafts for what proposers, acceptors and learners do in one event.
import { groupBy } from '../../../../base/index.ts';
import {
  compareBallots,
  formatBallot,
  ONE_VALUE_SLOT,
  sameBallot,
  sameEntry,
  valueOfEntry,
  type Vote,
} from '../../../../consensus/index.ts';
import { nodesInBitmask } from '../../../../core/checks/findings.ts';
import type { VoteReport } from '../../../../core/claims/one-value-claims.ts';
import type { LossReason } from '../../../../core/claims/parts.ts';
import type { Flight } from '../../../../core/sim/types.ts';
import { deliveredMessages, onePerLink, toMessageRef, type Claims } from '../../../../core/steps/step-context.ts';
import type { PaxosDecisionKind, PaxosDecisionOfKind } from '../../algorithm/effects.ts';
import type { Message } from '../../algorithm/messages.ts';
import type { PaxosNode } from '../../algorithm/node.ts';
import type { ChosenEntry } from '../../checks/choice-tracker.ts';
import type { MultiPaxos } from '../../simulation/multi-paxos.ts';
import type { Draft, EventContext } from './draft.ts';
import {
  claimDecisions,
  claimNow,
  claimOutcome,
  claimProgress,
  claimUnreachableQuorum,
  countedVotersOf,
  findConflictingChoices,
  isChosenValue,
  listDecisions,
  toOptionalVote,
  toVote,
} from './state-claims.ts';
import { diskRowsBetween } from '../../../../core/sim/disk.ts';
import { configuredQuorumSize } from '../../../../core/sim/quorums.ts';

const findNote = <K extends PaxosDecisionKind>({ record }: EventContext, kind: K): PaxosDecisionOfKind<K> | undefined =>
  record.notes.find((note): note is PaxosDecisionOfKind<K> => note.kind === kind);

const actorOf = ({ world, record }: EventContext): PaxosNode => world.node(record.actor).node;

const groupOfVote = (name: string, { ballot, entry }: Vote): string => `${name} ${formatBallot(ballot)} ${valueOfEntry(entry)}`;

/** The fates of all copies of one request form one step. So do the losses of the replies to one node. */
export function groupOfMessage({ message, from, to }: Flight<MultiPaxos>): string {
  if (message.type === 'Accept' || message.type === 'Decided') return groupOfVote(`${message.type} from ${from}`, message);
  return message.type === 'Prepare' ? `Prepare ${formatBallot(message.ballot)}` : `${message.type} to ${to}`;
}

const claimProgressOf = (c: EventContext, message: Message): Claims => (message.type === 'Accept' ? [claimProgress(c, message)] : []);

export function claimAttempt(c: EventContext): Claims {
  const note = findNote(c, 'candidate');
  if (note === undefined) return [];
  const { id, oneValue } = actorOf(c);
  const isAcceptor = id <= c.world.config.nodes;
  return [claimNow(c, 'attempt', { node: id, ballot: note.ballot, wanted: oneValue!.wanted!, isRetry: note.why === 'retry', isAcceptor })];
}

/** One sync can release the Prepare messages of several ballots, each of which gets a claim. */
export function claimBroadcasts(c: EventContext, type: 'Prepare' | 'Accept' | 'Decided'): Claims {
  const flights = c.record.sent.filter(({ message, sentBy }) => message.type === type && sentBy === c.record.number);
  return [...groupBy(flights, groupOfMessage).values()].map((group) => {
    const { message } = group[0]!;
    const messages = onePerLink(group).map(toMessageRef);
    const entry = message.type === 'Accept' || message.type === 'Decided' ? message.entry : null;
    return claimNow(c, 'broadcast', { ballot: messages[0]!.ballot!, entry, messages });
  });
}

function claimVote(c: EventContext): Claims {
  const vote = c.record.written.map(({ record }) => record).find((record) => record.type === 'vote');
  const messages = deliveredMessages(c).filter(({ type }) => type === 'Accept');
  return vote === undefined ? [] : [claimNow(c, 'votes-cast', { ...toVote(vote), nodes: [c.record.actor], messages })];
}

export function draftProposal(c: EventContext): Draft[] {
  const note = findNote(c, 'propose');
  if (note === undefined) return [];
  const { id, oneValue } = actorOf(c);
  const candidacy = c.candidacies.get(id);
  const promises = candidacy && sameBallot(candidacy.ballot, note.ballot) ? [...candidacy.promises] : [];
  const reports = promises.map(([node, { votes }]): VoteReport => ({ node, vote: toOptionalVote(votes[0]) }));
  const [highest] = reports.flatMap(({ vote }) => vote ?? []).sort((a, b) => compareBallots(b.ballot, a.ballot));
  const basis = highest === undefined ? 'free' : sameEntry(highest.entry, note.entry) ? 'highest' : 'broken-rule';
  const selected = claimNow(c, 'value-selected', { node: id, ...toVote(note), wanted: oneValue!.wanted!, reports, basis });
  return [{ actions: [selected, ...claimBroadcasts(c, 'Accept'), ...claimVote(c)] }];
}

/** Explains a `send` input that selects no value. Its messages get a step when they arrive. */
export function draftFurtherSend(c: EventContext): Draft[] {
  const { happening } = c.record;
  if (happening.kind !== 'input' || happening.input.kind !== 'send' || findNote(c, 'propose') !== undefined) return [];
  const sent: Draft = { actions: [...claimBroadcasts(c, 'Accept'), ...claimBroadcasts(c, 'Decided')], isDetail: true };
  const vote = findNote(c, 'vote');
  return vote === undefined
    ? [sent]
    : [sent, { actions: claimVote(c), state: [claimProgress(c, vote)], group: groupOfVote(`Accept from ${c.record.actor}`, vote) }];
}

function claimAttemptEnd(c: EventContext): Claims {
  const note = findNote(c, 'step-down');
  if (note === undefined) return [];
  const { actor, at } = c.record;
  const [message] = deliveredMessages(c);
  const timer = c.world.node(actor).timers.get('election');
  return [
    claimNow(c, 'attempt-ended', {
      node: actor,
      ballot: note.ballot,
      phase: note.was === 'candidate' ? 1 : 2,
      preemption: message === undefined ? null : { message, seen: note.seen },
      retry: timer === undefined ? null : { micros: timer.dueAt - at, isBackoff: findNote(c, 'back-off') !== undefined },
    }),
  ];
}

export function draftTimeout(c: EventContext): Draft[] {
  return [{ actions: claimAttemptEnd(c), state: claimUnreachableQuorum(c, c.record.actor) }];
}

function claimAnswer(c: EventContext, flight: Flight<MultiPaxos>): Claims {
  const message = toMessageRef(flight);
  const refusal = findNote(c, 'refuse');
  if (refusal !== undefined) {
    const entry = flight.message.type === 'Accept' ? flight.message.entry : null;
    return [claimNow(c, 'requests-rejected', { ballot: refusal.ballot, entry, rejections: [{ message, promised: refusal.promised }] })];
  }
  const promise = findNote(c, 'promise');
  if (promise === undefined || sameBallot(promise.ballot, promise.previous)) return claimVote(c);
  const reports = [{ node: flight.to, vote: toOptionalVote(actorOf(c).log.vote(ONE_VALUE_SLOT)) }];
  return [claimNow(c, 'promises-made', { ballot: promise.ballot, reports, messages: [message] })];
}

function draftLearning(c: EventContext, note: PaxosDecisionOfKind<'chosen'>, flight: Flight<MultiPaxos>): Draft {
  const { from, to } = flight;
  const source = note.how === 'quorum' ? 'Accepted' : 'Decided';
  const learners = [{ node: to, senders: source === 'Decided' ? [from] : countedVotersOf(actorOf(c), note.ballot) }];
  const isChosen = isChosenValue(c, note.entry);
  const learned = claimNow(c, 'decision-learned', { ...toVote(note), source, learners, isChosen, messages: deliveredMessages(c) });
  const state = listDecisions(c).length > 1 ? claimDecisions(c) : isChosen ? [] : [claimOutcome(c)];
  return {
    actions: [learned, ...claimBroadcasts(c, 'Decided')],
    state,
    group: source === 'Decided' ? groupOfMessage(flight) : groupOfVote(source, note),
  };
}

export function draftDelivery(c: EventContext, flight: Flight<MultiPaxos>): Draft[] {
  const { message } = flight;
  const answer = message.type === 'Prepare' || message.type === 'Accept' ? claimAnswer(c, flight) : [];
  const ended = claimAttemptEnd(c);
  if (answer.length > 0) return [{ actions: [...answer, ...ended], state: claimProgressOf(c, message), group: groupOfMessage(flight) }];
  if (ended.length > 0) return [{ actions: ended }];
  const chosen = findNote(c, 'chosen');
  return chosen === undefined ? draftRoutineDelivery(c, flight) : [draftLearning(c, chosen, flight)];
}

/** A message that decides nothing gets a step only if an input has changed its delivery, or if it is counted for the wrong ballot. */
function draftRoutineDelivery(c: EventContext, flight: Flight<MultiPaxos>): Draft[] {
  const message = toMessageRef(flight);
  const isDetail = c.delivery === 'deliver';
  const counted = findNote(c, 'promised') ?? findNote(c, 'count');
  if (counted !== undefined) {
    const { ballot, count, needed } = counted;
    const actions = [claimNow(c, 'reply-counted', { message, ballot, count, needed }), ...claimBroadcasts(c, 'Decided')];
    if (actions.length > 1 || !sameBallot(ballot, message.ballot!)) return [{ actions }];
    return c.delivery === undefined || findNote(c, 'propose') !== undefined ? [] : [{ actions, isDetail }];
  }
  if (c.delivery === undefined || c.record.worldNotes.some(({ kind }) => kind === 'busy')) return [];
  const why = findNote(c, 'ignore')?.why;
  const { status } = c.world.node(flight.to);
  const reasonIfUp = why === 'stale' || why === 'directed' ? why : 'repeated';
  const reason = status === 'paused' ? 'queued' : status === 'damaged' ? status : reasonIfUp;
  return [{ actions: [claimNow(c, 'message-unused', { message, reason })], isDetail }];
}

export function draftLoss(c: EventContext, flight: Flight<MultiPaxos>, why: LossReason): Draft[] {
  if (flight.from === flight.to) return [];
  const lost = claimNow(c, 'messages-lost', { losses: [{ message: toMessageRef(flight), why }] });
  return [{ actions: [lost], state: claimProgressOf(c, flight.message), group: groupOfMessage(flight) }];
}

/** Explains a sync that completes a quorum for another value than the chosen one. */
function draftConflictingChoice(c: EventContext): Draft[] {
  const { happening } = c.record;
  if (happening.kind !== 'sync') return [];
  const { disk } = c.world.node(happening.node);
  const synced = diskRowsBetween(disk, disk.durable - happening.rows, disk.durable);
  const ballots = synced.flatMap(({ record }) => (record.type === 'vote' && !isChosenValue(c, record.entry) ? record.ballot : []));
  if (ballots.length === 0) return [];
  const needed = configuredQuorumSize(c.world.config, 'phase2');
  return findConflictingChoices(c)
    .filter(({ ballot, voters }) => voters.length === needed && ballots.some((other) => sameBallot(other, ballot)))
    .map((choice) => ({ actions: [claimNow(c, 'conflicting-choice', choice)] }));
}

export function draftChoice(c: EventContext): Draft[] {
  const chosen = c.checks.chosen(ONE_VALUE_SLOT) as ChosenEntry | undefined;
  if (chosen?.event !== c.record.number) return draftConflictingChoice(c);
  const fields = { ...toVote(chosen), voters: nodesInBitmask(chosen.voters), acceptors: c.world.config.nodes };
  return [{ actions: [claimNow(c, 'value-chosen', fields)], state: claimDecisions(c) }];
}
