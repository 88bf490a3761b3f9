// Predicates for the step sizes: event, delivery, newly chosen slot and phase start. The landmark predicate depends on event descriptions
// (`src/core/trace`), so the caller supplies it.
import type { AnyEventRecord } from '../sim/events.ts';
import { protocolReaderOf } from '../sim/reader.ts';
import type { AnyWorld } from '../sim/world.ts';

/** Tests an event. `world` is the state after the event. */
export type EventPredicate = (record: AnyEventRecord, world: AnyWorld) => boolean;

export const isAnyEvent: EventPredicate = () => true;

/** Matches the delivery of a message over the network. */
export const isDelivery: EventPredicate = ({ happening }) => happening.kind === 'deliver' && happening.flight.from !== happening.flight.to;

/** Matches an event in which a node is the first to learn that a slot is chosen. */
export function isSlotNewlyChosen(record: AnyEventRecord, world: AnyWorld): boolean {
  const reader = protocolReaderOf(world);
  const { actor, notes } = reader.common(record);
  return notes.some(
    (n) => n.kind === 'chosen' && world.nodes.every((other) => other.id === actor || reader.chosen(other.node, n.slot) === undefined),
  );
}

/** Matches the start of an election, a node becoming leader, or the first Accept of a ballot. */
export function isPhaseStart(record: AnyEventRecord, world: AnyWorld): boolean {
  const reader = protocolReaderOf(world);
  return reader.common(record).notes.some((n) => {
    if (n.kind === 'campaigned' || n.kind === 'elected') return true;
    if (n.kind !== 'propose') return false;
    // A leader votes in each slot that it proposes, in order. In its first slot, the previous slot's vote has a different ballot.
    const below = reader.vote(world.node(record.actor).node, n.slot - 1)?.ballot;
    return below === undefined || below.round !== n.ballot.round || below.node !== n.ballot.node;
  });
}
