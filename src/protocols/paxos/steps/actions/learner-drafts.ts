// The drafts for an entry that becomes chosen, and for a node that learns of it.
import { ONE_VALUE_SLOT, sameBallot, sameEntry } from '../../../../consensus/index.ts';
import { nodesInBitmask } from '../../../../core/checks/findings.ts';
import type { SlotEntry } from '../../../../core/claims/parts.ts';
import { diskRowsBetween } from '../../../../core/sim/cluster/disk.ts';
import { configuredQuorumSize } from '../../../../core/sim/config/quorums.ts';
import type { Flight } from '../../../../core/sim/types.ts';
import { claim, commandsOf, deliveredMessages, mayBeForgotten, sentMessages } from '../../../../core/steps/step-context.ts';
import type { PaxosDecisionOfKind } from '../../algorithm/effects.ts';
import type { ChosenEntry } from '../../checks/choice-tracker.ts';
import type { MultiPaxos } from '../../simulation/multi-paxos.ts';
import { groupOfMessage, groupOfVote, type Draft, type ModeClaims } from './draft.ts';
import { actorOf, hasUserCommand, notesOf, roundKey, toSlotEntry, type EventContext } from './event-context.ts';
import { claimBroadcasts } from './proposer-drafts.ts';
import {
  claimDecisions,
  claimOutcome,
  countedVotersOf,
  findConflictingChoices,
  isChosenValue,
  listDecisions,
  toVote,
} from './state-claims.ts';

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
    .map((choice) => ({ claims: [claim(c, 'conflicting-choice', choice)] }));
}

export function draftChoices(c: EventContext): Draft[] {
  const slots = c.hasCode ? [...new Set(c.openRounds.values())].filter((slot) => slot > 0) : [ONE_VALUE_SLOT];
  return slots.flatMap((slot) => {
    const chosen = c.checks.chosen(slot) as ChosenEntry | undefined;
    if (chosen?.event !== c.record.number) return c.hasCode ? [] : draftConflictingChoice(c);
    const choice = { ...toVote(chosen), voters: nodesInBitmask(chosen.voters) };
    return c.hasCode
      ? { claims: [claim(c, 'entry-chosen', { slot, ...choice })], group: roundKey(chosen.ballot, slot) }
      : { claims: [claim(c, 'value-chosen', { ...choice, acceptors: c.world.config.nodes })], state: claimDecisions(c) };
  });
}

function claimIfNotChosen(c: EventContext, { slot, entry }: SlotEntry): ModeClaims {
  const first = c.checks.chosen(slot)?.entry ?? null;
  const mayBeRight = first === null ? mayBeForgotten(c, slot) : sameEntry(first, entry);
  return mayBeRight ? [] : [claim(c, 'not-first-chosen', { slot, entry, first })];
}

function claimApplication(c: EventContext, learned: readonly SlotEntry[]): ModeClaims {
  if (c.world.config.oneValue) return [];
  const node = c.record.actor;
  const applied = notesOf(c, 'apply');
  const waiting = learned.find(({ slot }) => slot > c.world.node(node).node.appliedIndex);
  if (applied.length === 0) return waiting === undefined ? [] : [claim(c, 'unapplied', { node, slot: waiting.slot })];
  const skipped = applied.flatMap((note) => commandsOf([note]).filter((_, i) => note.results[i]!.repeated));
  const replies = sentMessages(c, ({ message }) => message.type === 'Reply');
  return [claim(c, 'entries-applied', { node, entries: applied.map(toSlotEntry), skipped, replies })];
}

/** Gives the built-in reason for a decision: the messages that the node has counted. */
function draftBuiltInLearning(c: EventContext, note: PaxosDecisionOfKind<'chosen'>, flight: Flight<MultiPaxos>): Draft {
  const { from, to } = flight;
  const source = note.how === 'quorum' ? 'Accepted' : 'Decided';
  const learners = [{ node: to, senders: source === 'Decided' ? [from] : countedVotersOf(actorOf(c), note.ballot) }];
  const isChosen = isChosenValue(c, note.entry);
  const learned = claim(c, 'decision-learned', { ...toVote(note), source, learners, isChosen, messages: deliveredMessages(c) });
  const state = listDecisions(c).length > 1 ? claimDecisions(c) : isChosen ? [] : [claimOutcome(c)];
  return {
    claims: [learned, ...claimBroadcasts(c, 'Decided')],
    state,
    note,
    group: source === 'Decided' ? groupOfMessage(flight) : groupOfVote(source, note),
  };
}

/** A follower that learns from the commit index gets a step only if another entry is chosen. */
export function draftLearning(c: EventContext): Draft[] {
  const { record, world, openRounds } = c;
  const notes = notesOf(c, 'chosen');
  const [note] = notes;
  if (note === undefined) return [];
  const endsRound = notes.filter((n) => n.how === 'quorum' && openRounds.delete(roundKey(n.ballot, n.slot))).length > 0;
  if (!c.hasCode) return record.happening.kind === 'deliver' ? [draftBuiltInLearning(c, note, record.happening.flight)] : [];
  const entries = notes.map(toSlotEntry);
  const objections = entries.flatMap((entry) => claimIfNotChosen(c, entry)).slice(0, 1);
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
