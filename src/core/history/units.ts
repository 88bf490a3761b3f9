// Predicates for the step sizes: event, delivery, newly chosen slot and phase start. The landmark predicate depends on event descriptions
// (`src/core/trace`), so the caller supplies it.
import type { AnyRecord } from '../sim/events.ts';
import { readerOf } from '../sim/reader.ts';
import type { AnyWorld } from '../sim/world.ts';

/** Tests an event. `world` is the state after the event. */
export type Wanted = (record: AnyRecord, world: AnyWorld) => boolean;

export const isEvent: Wanted = () => true;

/** Matches the delivery of a message over the network. */
export const isDelivery: Wanted = ({ happening }) => happening.kind === 'deliver' && happening.flight.from !== happening.flight.to;

/** Matches an event in which a node is the first to learn that a slot is chosen. */
export function isChoice(record: AnyRecord, world: AnyWorld): boolean {
  const read = readerOf(world);
  const { actor, notes } = read.common(record);
  return notes.some(
    (n) => n.kind === 'chosen' && world.nodes.every((other) => other.id === actor || read.chosen(other.node, n.slot) === undefined),
  );
}

/** Matches the start of an election, a node becoming leader, or the first Accept of a ballot. */
export function isPhase(record: AnyRecord, world: AnyWorld): boolean {
  const read = readerOf(world);
  return read.common(record).notes.some((n) => {
    if (n.kind === 'candidate' || n.kind === 'lead') return true;
    if (n.kind !== 'propose') return false;
    // A leader votes in each slot that it proposes, in order. In its first slot, the previous slot's vote has a different ballot.
    const below = read.vote(world.node(record.actor).node, n.slot - 1)?.ballot;
    return below === undefined || below.round !== n.ballot.round || below.node !== n.ballot.node;
  });
}
