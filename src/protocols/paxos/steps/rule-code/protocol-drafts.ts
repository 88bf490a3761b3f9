// The drafts for what proposers, acceptors and learners do in one event.
import { USER_CLIENT_ID } from '../../../../base/index.ts';
import { ONE_VALUE_SLOT, sameBallot, sameEntry } from '../../../../consensus/index.ts';
import { nodesInBitmask } from '../../../../core/checks/findings.ts';
import type { SlotEntry } from '../../../../core/claims/parts.ts';
import type { RequestAnswer } from '../../../../core/claims/rule-code-claims.ts';
import {
  claim,
  commandsOf,
  deliveredMessages,
  mayBeForgotten,
  sentMessages,
  toMessageRef,
  type Claims,
} from '../../../../core/steps/step-context.ts';
import { isHandled } from '../../../../core/steps/step-memory.ts';
import type { Message } from '../../algorithm/messages.ts';
import type { ChosenEntry } from '../../checks/choice-tracker.ts';
import { claimDecisions, listDecisions } from '../one-value/state-claims.ts';
import { notesOf, roundKey, type Draft, type EventContext } from './draft.ts';

const toSlotEntry = ({ slot, entry }: SlotEntry): SlotEntry => ({ slot, entry });

const hasUserCommand = ({ world }: EventContext, entries: readonly SlotEntry[]): boolean =>
  commandsOf(entries).some(({ session }) => world.session(session)?.client === USER_CLIENT_ID);

export function draftProtocol(c: EventContext): Draft[] {
  const { notes, noteActors } = c.record;
  if (noteActors !== null) return [];
  const answer = draftAnswer(c);
  const drafts = [
    ...answer,
    ...[...draftStepDown(c, answer[0]?.group), ...draftLearning(c)].sort((a, b) => notes.indexOf(a.note!) - notes.indexOf(b.note!)),
    ...draftCandidacy(c),
    ...draftPrepares(c),
    ...draftElection(c),
    ...draftProposals(c),
    ...draftChoices(c),
  ];
  return drafts.length > 0 ? drafts : draftOtherDelivery(c);
}

function draftCandidacy(c: EventContext): Draft[] {
  const node = c.record.actor;
  return notesOf(c, 'candidate').map((note) => {
    const key = roundKey(note.ballot, 0);
    c.openRounds.set(key, 0);
    const wanted = c.world.node(node).node.oneValue?.wanted ?? null;
    return {
      claims: [claim(c, 'ballot-started', { node, ballot: note.ballot, wanted })],
      group: `start ${key}`,
      functions: ['onPrepare'],
      note,
    };
  });
}

function draftPrepares(c: EventContext): Draft[] {
  const { sent, number, happening } = c.record;
  const prepare = sent.findLast(({ message, sentBy }) => message.type === 'Prepare' && sentBy === number)?.message;
  if (prepare?.type !== 'Prepare' || (happening.kind === 'input' && 'flight' in happening.input)) return [];
  const { ballot } = prepare;
  const messages = sentMessages(c, ({ message }) => message.type === 'Prepare' && sameBallot(message.ballot, ballot));
  const group = `start ${roundKey(ballot, 0)}`;
  return [{ claims: [claim(c, 'broadcast', { ballot, entry: null, messages })], group, topic: group }];
}

/** Returns the acceptor's reply that the event sends, or holds for an fsync. */
function findReply({ record, world }: EventContext): Extract<Message, { type: RequestAnswer['reply'] }> | undefined {
  const held = record.held === 0 ? [] : world.node(record.actor).disk.held.flatMap(({ sends }) => sends);
  return [...record.sent, ...held.slice(-record.held)]
    .map(({ message }) => message)
    .find((message) => message.type === 'Promise' || message.type === 'Accepted' || message.type === 'Reject');
}

function draftAnswer(c: EventContext): Draft[] {
  const { happening, written } = c.record;
  if (happening.kind !== 'deliver' || !isHandled(c.record)) return [];
  const { message: request, to } = happening.flight;
  if (request.type !== 'Prepare' && request.type !== 'Accept') return [];
  const { ballot } = request;
  const proposal = request.type === 'Accept' ? toSlotEntry(request) : null;
  const group = roundKey(ballot, proposal?.slot ?? 0);
  if (!c.isWatched && !c.openRounds.has(group)) return [];
  const reply = findReply(c);
  const answer: RequestAnswer = {
    message: toMessageRef(happening.flight),
    reply: reply?.type ?? null,
    promised: c.world.node(to).node.promised,
    reported: reply?.type === 'Promise' ? reply.votes : [],
    writesVote:
      proposal !== null &&
      written.some(({ record }) => record.type === 'vote' && sameBallot(record.ballot, ballot) && sameEntry(record.entry, proposal.entry)),
  };
  return [
    {
      claims: [claim(c, 'request-answered', { ballot, proposal, answers: [answer] })],
      group,
      ...(!c.isWatched && { topic: JSON.stringify([group, to, answer.reply, answer.reported]) }),
      functions: [proposal === null ? 'onPrepare' : 'onAccept'],
    },
  ];
}

function draftStepDown(c: EventContext, group: string | undefined): Draft[] {
  return notesOf(c, 'step-down').map((note) => ({
    claims: [
      claim(c, 'ballot-abandoned', {
        node: c.record.actor,
        ballot: note.ballot,
        seen: note.why === 'higher-ballot' ? note.seen : null,
        isTimeout: c.record.happening.kind === 'timer',
      }),
    ],
    ...(group !== undefined && { group }),
    note,
  }));
}

function draftElection(c: EventContext): Draft[] {
  return notesOf(c, 'lead').map((note) => {
    c.openRounds.delete(roundKey(note.ballot, 0));
    const claims = [claim(c, 'phase-1-ended', { node: c.record.actor, ballot: note.ballot, senders: note.quorum })];
    return { claims, functions: ['isElected'], note };
  });
}

/** The commands of simulated clients get no steps, except in the first slot. */
function draftProposals(c: EventContext): Draft[] {
  const notes = notesOf(c, 'propose').filter((n) => n.why !== 'new' || n.slot === ONE_VALUE_SLOT || hasUserCommand(c, [n]));
  const [note] = notes;
  if (note === undefined) return [];
  const { ballot } = note;
  for (const { slot } of notes) c.openRounds.set(roundKey(ballot, slot), slot);
  const messages = sentMessages(c, ({ message }) => message.type === 'Accept' && message.slot === note.slot);
  const claims = [claim(c, 'entries-proposed', { node: c.record.actor, ballot, entries: notes.map(toSlotEntry), messages })];
  return [{ claims, functions: ['valueToPropose', 'onAccept'], quotedFunction: 'valueToPropose', note }];
}

function draftChoices(c: EventContext): Draft[] {
  return [...new Set(c.openRounds.values())].flatMap((slot) => {
    const chosen = slot === 0 ? undefined : (c.checks.chosen(slot) as ChosenEntry | undefined);
    if (chosen?.event !== c.record.number) return [];
    const { ballot, entry, voters } = chosen;
    return { claims: [claim(c, 'entry-chosen', { slot, ballot, entry, voters: nodesInBitmask(voters) })], group: roundKey(ballot, slot) };
  });
}

function claimIfNotChosen(c: EventContext, { slot, entry }: SlotEntry): Claims {
  const first = c.checks.chosen(slot)?.entry ?? null;
  const mayBeRight = first === null ? mayBeForgotten(c, slot) : sameEntry(first, entry);
  return mayBeRight ? [] : [claim(c, 'not-first-chosen', { slot, entry, first })];
}

function claimApplication(c: EventContext, learned: readonly SlotEntry[]): Claims {
  if (c.world.config.oneValue) return [];
  const node = c.record.actor;
  const applied = notesOf(c, 'apply');
  const waiting = learned.find(({ slot }) => slot > c.world.node(node).node.appliedIndex);
  if (applied.length === 0) return waiting === undefined ? [] : [claim(c, 'unapplied', { node, slot: waiting.slot })];
  const skipped = applied.flatMap((note) => commandsOf([note]).filter((_, i) => note.results[i]!.repeated));
  const replies = sentMessages(c, ({ message }) => message.type === 'Reply');
  return [claim(c, 'entries-applied', { node, entries: applied.map(toSlotEntry), skipped, replies })];
}

/** A follower that learns from the commit index gets a step only if another entry is chosen. */
function draftLearning(c: EventContext): Draft[] {
  const { record, world, openRounds } = c;
  const notes = notesOf(c, 'chosen');
  const [note] = notes;
  if (note === undefined) return [];
  const entries = notes.map(toSlotEntry);
  const objections = entries.flatMap((entry) => claimIfNotChosen(c, entry)).slice(0, 1);
  const endsRound = notes.filter((n) => n.how === 'quorum' && openRounds.delete(roundKey(n.ballot, n.slot))).length > 0;
  const isConflict = objections.some((objection) => objection.kind === 'not-first-chosen' && objection.first !== null);
  if (!endsRound && !isConflict && !world.config.oneValue && !(note.how === 'catch-up' && hasUserCommand(c, entries))) return [];
  const source = record.happening.kind === 'deliver' ? record.happening.flight.message.type : null;
  const learned = claim(c, 'treated-as-chosen', { nodes: [record.actor], entries, source });
  const disagreement = world.config.oneValue && listDecisions(c).length > 1 ? claimDecisions(c) : [];
  const doubts = disagreement.length > 0 ? disagreement : objections;
  const arrival = deliveredMessages(c).map((message) => ({ ...claim(c, 'message-received', { message }), isImplied: true as const }));
  return [
    {
      claims: [learned, ...doubts, ...claimApplication(c, entries), ...arrival],
      ...(note.how === 'decided' && doubts.length === 0 && { group: `decided ${roundKey(note.ballot, note.slot)}` }),
      ...(isConflict && { topic: JSON.stringify(entries), repeatsTopic: endsRound || world.config.oneValue }),
      functions: ['isChosen', 'isMyVoteChosen', 'applyThrough', 'isDuplicate'],
      ...(!isConflict && { quotedFunction: note.how === 'quorum' ? 'isChosen' : 'isMyVoteChosen' }),
      note,
    },
  ];
}

/** Shows a message that an input has redirected, and one that the code declines to act on. */
function draftOtherDelivery(c: EventContext): Draft[] {
  const [message] = isHandled(c.record) ? deliveredMessages(c) : [];
  const [note] = notesOf(c, 'rule-call');
  if (message === undefined || message.to === USER_CLIENT_ID) return [];
  const isRetry = note?.call.name === 'isDuplicate' && note.call.result && message.from === USER_CLIENT_ID;
  const isDistrusted = note?.call.name === 'isMyVoteChosen' && !note.call.result && c.world.config.clients === 0;
  if (!c.isWatched && !isRetry && !isDistrusted) return [];
  return [
    {
      claims: [claim(c, 'message-received', { message })],
      ...(note && { functions: [note.call.name], quotedFunction: note.call.name }),
      ...(!c.isWatched && { topic: JSON.stringify([message.to, note]) }),
    },
  ];
}
