// The drafts for what a proposer does in one event.
import { groupBy } from '../../../../base/index.ts';
import { compareBallots, ONE_VALUE_SLOT, sameBallot, sameEntry } from '../../../../consensus/index.ts';
import type { ModeClaim } from '../../../../core/claims/claim.ts';
import type { VoteReport } from '../../../../core/claims/one-value-claims.ts';
import { claim, deliveredMessages, oneFlightPerLink, sentMessages, toMessageRef } from '../../../../core/steps/step-context.ts';
import type { PaxosDecisionOfKind } from '../../algorithm/effects.ts';
import { claimVote } from './acceptor-drafts.ts';
import { groupOfMessage, groupOfVote, type Draft, type ModeClaims } from './draft.ts';
import { actorOf, hasUserCommand, notesOf, roundKey, toSlotEntry, type EventContext } from './event-context.ts';
import { claimProgress, claimUnreachableQuorum, toOptionalVote, toVote } from './state-claims.ts';

/** One sync can release the Prepare messages of several ballots, each of which gets a claim. */
export function claimBroadcasts(c: EventContext, type: 'Prepare' | 'Accept' | 'Decided'): ModeClaims {
  const flights = c.record.sent.filter(({ message, sentBy }) => message.type === type && sentBy === c.record.number);
  return [...groupBy(flights, groupOfMessage).values()].map((group) => {
    const { message } = group[0]!;
    const messages = oneFlightPerLink(group).map(toMessageRef);
    const entry = message.type === 'Accept' || message.type === 'Decided' ? message.entry : null;
    return claim(c, 'broadcast', { ballot: messages[0]!.ballot!, entry, messages });
  });
}

export function draftBallotStart(c: EventContext): Draft[] {
  return notesOf(c, 'candidate').map((note) => {
    const { ballot } = note;
    const { id: node, oneValue } = actorOf(c);
    const wanted = oneValue?.wanted ?? null;
    const key = roundKey(ballot, 0);
    c.openRounds.set(key, 0);
    if (c.hasCode)
      return { claims: [claim(c, 'ballot-started', { node, ballot, wanted })], group: `start ${key}`, functions: ['onPrepare'], note };
    const isAcceptor = node <= c.world.config.nodes;
    return { claims: [claim(c, 'attempt', { node, ballot, wanted: wanted!, isRetry: note.why === 'retry', isAcceptor })] };
  });
}

/** The first Prepare of a ballot leaves after an fsync. Its step also tells the start of the ballot. */
export function draftPrepares(c: EventContext): Draft[] {
  const prepares = claimBroadcasts(c, 'Prepare');
  if (!c.hasCode) return prepares.map((prepare) => ({ claims: [prepare], continuesAttempt: true }));
  const latest = prepares.at(-1);
  if (latest?.kind !== 'broadcast') return [];
  const group = `start ${roundKey(latest.ballot, 0)}`;
  return [{ claims: [latest], group, topic: group }];
}

/** Under the built-in rules, the step of the proposal names the promises instead. */
export function draftPhase1End(c: EventContext): Draft[] {
  return notesOf(c, 'lead').flatMap((note) => {
    c.openRounds.delete(roundKey(note.ballot, 0));
    const claims = [claim(c, 'phase-1-ended', { node: c.record.actor, ballot: note.ballot, senders: note.quorum })];
    return c.hasCode ? { claims, functions: ['isElected'], note } : [];
  });
}

/** Gives the built-in reason for a proposal: the votes that the promises have reported. */
function claimSelection(c: EventContext, note: PaxosDecisionOfKind<'propose'>): ModeClaim {
  const { id, oneValue } = actorOf(c);
  const candidacy = c.candidacies.get(id);
  const promises = candidacy && sameBallot(candidacy.ballot, note.ballot) ? [...candidacy.promises] : [];
  const reports = promises.map(([node, { votes }]): VoteReport => ({ node, vote: toOptionalVote(votes[0]) }));
  const [highest] = reports.flatMap(({ vote }) => vote ?? []).sort((a, b) => compareBallots(b.ballot, a.ballot));
  const basis = highest === undefined ? 'free' : sameEntry(highest.entry, note.entry) ? 'highest' : 'broken-rule';
  return claim(c, 'value-selected', { node: id, ...toVote(note), wanted: oneValue!.wanted!, reports, basis });
}

/** The commands of simulated clients get no steps, except in the first slot. */
export function draftProposals(c: EventContext): Draft[] {
  const notes = notesOf(c, 'propose').filter((n) => n.why !== 'new' || n.slot === ONE_VALUE_SLOT || hasUserCommand(c, [n]));
  const [note] = notes;
  if (note === undefined) return [];
  const { ballot } = note;
  for (const { slot } of notes) c.openRounds.set(roundKey(ballot, slot), slot);
  if (!c.hasCode) return [{ claims: [claimSelection(c, note), ...claimBroadcasts(c, 'Accept'), ...claimVote(c)] }];
  const messages = sentMessages(c, ({ message }) => message.type === 'Accept' && notes.some(({ slot }) => slot === message.slot));
  const claims = [claim(c, 'entries-proposed', { node: c.record.actor, ballot, entries: notes.map(toSlotEntry), messages })];
  return [{ claims, functions: ['valueToPropose', 'onAccept'], quotedFunction: 'valueToPropose', note }];
}

/** Explains a `send` input that selects no value. Its messages get a step when they arrive. */
export function draftFurtherSend(c: EventContext): Draft[] {
  const { happening } = c.record;
  if (c.hasCode || happening.kind !== 'input' || happening.input.kind !== 'send' || notesOf(c, 'propose').length > 0) return [];
  const sent: Draft = { claims: [...claimBroadcasts(c, 'Accept'), ...claimBroadcasts(c, 'Decided')], isDetail: true };
  const [vote] = notesOf(c, 'vote');
  return vote === undefined
    ? [sent]
    : [sent, { claims: claimVote(c), state: [claimProgress(c, vote)], group: groupOfVote(`Accept from ${c.record.actor}`, vote) }];
}

export function draftBallotEnd(c: EventContext): Draft[] {
  const { actor: node, at, happening } = c.record;
  const isTimeout = happening.kind === 'timer';
  return notesOf(c, 'step-down').map((note) => {
    const { ballot, seen } = note;
    if (c.hasCode)
      return {
        claims: [claim(c, 'ballot-abandoned', { node, ballot, seen: note.why === 'higher-ballot' ? seen : null, isTimeout })],
        note,
      };
    const [message] = deliveredMessages(c);
    const timer = c.world.node(node).timers.get('election');
    const ended = claim(c, 'attempt-ended', {
      node,
      ballot,
      phase: note.was === 'candidate' ? 1 : 2,
      preemption: message === undefined ? null : { message, seen },
      retry: timer === undefined ? null : { micros: timer.dueAt - at, isBackoff: notesOf(c, 'back-off').length > 0 },
    });
    return { claims: [ended], state: isTimeout ? claimUnreachableQuorum(c, node) : [], note };
  });
}
