// A value leaves a node, lands in a cell, is chosen or is adopted in no virtual time. This file finds these moves by comparing two pictures
// that follow each other, and gives them screen time. The later picture is complete without them.
import type { NodeId, Slot } from '../../../base/index.ts';
import type { DiskCell } from '../disk-contents.ts';
import type { LogCellViewModel, LogViewModel } from '../frame.ts';
import { isKnownChosen } from '../labels.ts';
import { focusOfStep } from './board-frame.ts';
import type { BoardScene } from './board-scene.ts';
import { boardLogOf, cellAt, shownCellAt } from './log-content.ts';
import { listCarriedValues } from './message-chips.ts';
import { hasBackgroundClients, listVisibleMessages } from './visible-messages.ts';

type ValueChange =
  | { readonly kind: 'sent'; readonly flight: number }
  | { readonly kind: 'written'; readonly node: NodeId; readonly slot: Slot }
  /** The value moves from the cells of `sources` into the last row. A proposed no-op has none. */
  | { readonly kind: 'chosen' | 'proposed'; readonly slot: Slot; readonly sources: readonly NodeId[] };

/** `progress` is below 1. It is 0 while the move waits for its cause. */
export type ValueMove = ValueChange & { readonly progress: number };

/** A change and its screen times, in seconds. Between `foundAt` and `start`, it waits for its cause. */
export interface TimedChange {
  readonly change: ValueChange;
  readonly foundAt: number;
  readonly start: number;
  readonly end: number;
}

export type Picture = Pick<BoardScene, 'frame' | 'step'>;

const SECONDS: Readonly<Record<ValueChange['kind'], number>> = { sent: 0.3, written: 0.6, chosen: 0.9, proposed: 1.1 };
/** If two consecutive pictures are more events apart than this, the board changes without animation. */
const MAX_EVENTS_APART = 32;
/** The eye cannot follow values in more slots at once. */
const MAX_SLOTS = 3;

const isSameValue = (a: LogCellViewModel, b: LogCellViewModel): boolean => a.text === b.text && a.command === b.command;
const isSameVote = (a: LogCellViewModel, b: LogCellViewModel): boolean => isSameValue(a, b) && a.ballot?.text === b.ballot?.text;
const diskCellAt = (log: LogViewModel, node: NodeId, slot: Slot): DiskCell => shownCellAt({ step: null }, log, node, slot);
const isKnownToANode = (log: LogViewModel, slot: Slot): boolean => log.rows.some(({ node }) => isKnownChosen(cellAt(log, node, slot)));

/** Returns the slots that both pictures have. Among background clients, only the step's are followed. */
function listFollowedSlots(before: LogViewModel, after: Picture): Slot[] {
  const { first, count } = boardLogOf(after);
  const slots = hasBackgroundClients(after.frame) ? focusOfStep(after.step) : Array.from({ length: count }, (_, i) => first + i);
  return slots.filter((slot) => slot >= before.first && slot < before.first + before.count);
}

function findWrites(before: LogViewModel, after: LogViewModel, slot: Slot): ValueChange[] {
  return after.rows.flatMap(({ node }): ValueChange[] => {
    const cell = diskCellAt(after, node, slot);
    return cell.isUnsynced === true && !isSameVote(cell, diskCellAt(before, node, slot)) ? [{ kind: 'written', node, slot }] : [];
  });
}

function findChoice(before: LogViewModel, after: LogViewModel, slot: Slot): ValueChange[] {
  const chosen = cellAt(after, null, slot);
  if (!isKnownChosen(chosen) || isKnownChosen(cellAt(before, null, slot))) return [];
  const hasSyncedVote = (node: NodeId): boolean => {
    const cell = diskCellAt(after, node, slot);
    return cell.isUnsynced !== true && isSameVote(cell, chosen);
  };
  return [{ kind: 'chosen', slot, sources: after.rows.map(({ node }) => node).filter(hasSyncedVote) }];
}

function findProposals(before: Picture, { step }: Picture): ValueChange[] {
  const earlier = before.step?.event === step?.event ? before.step?.takeover?.proposals : undefined;
  return (step?.takeover?.proposals ?? [])
    .filter(({ slot }) => earlier?.some((proposal) => proposal.slot === slot) !== true)
    .map(({ slot, sources }) => ({ kind: 'proposed', slot, sources }));
}

function findDepartures(before: Picture, after: Picture): ValueChange[] {
  const listMessages = (picture: Picture) => listVisibleMessages({ ...picture, timeMicros: picture.frame.at });
  const earlier = new Set(listMessages(before).map(({ message }) => message.id));
  return listMessages(after)
    .filter(({ flight, role }) => role === 'named' && flight !== undefined && flight.sentAt >= before.frame.at)
    .filter(({ message }) => !earlier.has(message.id) && listCarriedValues(message).length > 0)
    .map(({ message }) => ({ kind: 'sent', flight: message.id }));
}

function findChanges(before: Picture, after: Picture): ValueChange[] {
  const [earlier, later] = [boardLogOf(before), boardLogOf(after)];
  const slots = listFollowedSlots(earlier, after);
  const inFewSlots = (find: typeof findWrites): ValueChange[] => {
    const bySlot = slots.map((slot) => find(earlier, later, slot)).filter((changes) => changes.length > 0);
    return bySlot.length > MAX_SLOTS ? [] : bySlot.flat();
  };
  return [...findProposals(before, after), ...inFewSlots(findWrites), ...inFewSlots(findChoice), ...findDepartures(before, after)];
}

/** Whether the later picture shows an effect of the change, so that its move must be over. */
function isEffectShown(change: ValueChange, before: Picture, after: Picture, newChanges: readonly ValueChange[]): boolean {
  switch (change.kind) {
    case 'sent':
      return !after.frame.flights.some(({ id }) => id === change.flight);
    case 'written':
      return newChanges.some((other) => other.kind === 'chosen' && other.slot === change.slot && other.sources.includes(change.node));
    case 'chosen':
      return isKnownToANode(boardLogOf(after), change.slot) && !isKnownToANode(boardLogOf(before), change.slot);
    case 'proposed':
      return after.step?.takeover === undefined || newChanges.some(({ kind }) => kind === 'written');
  }
}

/** Adds the changes of the picture that replaces `before` at the screen time `now`. */
export function addChanges(timed: readonly TimedChange[], before: Picture, after: Picture, now: number): TimedChange[] {
  const distance = after.frame.event - before.frame.event;
  const isJump = distance < 0 || distance > MAX_EVENTS_APART || after.frame.board?.load !== undefined;
  const newChanges = isJump ? [] : findChanges(before, after);
  const kept = timed.map((each) =>
    each.end > now && (isJump || isEffectShown(each.change, before, after, newChanges)) ? { ...each, end: now } : each,
  );
  // A new leader's requests leave once its proposals are in place.
  const proposedAt = now + (newChanges.some(({ kind }) => kind === 'proposed') ? SECONDS.proposed : 0);
  const added = newChanges.map((change) => {
    const start = change.kind === 'sent' ? proposedAt : now;
    return { change, start, end: start + SECONDS[change.kind], foundAt: now };
  });
  return [...kept, ...added];
}

/** Returns the moves that are under way at a screen time. */
export const listMovesAt = (timed: readonly TimedChange[], now: number): ValueMove[] =>
  timed
    .filter(({ foundAt, end }) => foundAt <= now && now < end)
    .map(({ change, start, end }) => ({ ...change, progress: now <= start ? 0 : (now - start) / (end - start) }));

/** Returns how far a part of a move has come, from 0 to 1. It starts and ends slowly. */
export function easeBetween(from: number, to: number, progress: number): number {
  const share = Math.max(0, Math.min(1, (progress - from) / (to - from)));
  return share * share * (3 - 2 * share);
}
