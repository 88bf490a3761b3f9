// Predicates for stepping by event, delivery, newly chosen slot or phase start. Stepping to the next major event depends on event
// descriptions (`src/core/trace`), so the caller supplies that predicate.
import type { AnyEventRecord } from '../sim/events.ts';
import { nodeStateReaderOf } from '../sim/reader.ts';
import type { AnyWorld } from '../sim/world.ts';

/** Tests an event. `world` is the state after the event. */
export type EventPredicate = (record: AnyEventRecord, world: AnyWorld) => boolean;

export const isAnyEvent: EventPredicate = () => true;

/** Matches the delivery of a message over the network. */
export const isDelivery: EventPredicate = ({ happening }) => happening.kind === 'deliver' && happening.flight.from !== happening.flight.to;

/** Matches an event in which a node is the first to learn that a slot is chosen. */
export function isSlotNewlyChosen(record: AnyEventRecord, world: AnyWorld): boolean {
  const reader = nodeStateReaderOf(world);
  const { actor, notes } = reader.common(record);
  return notes.some(
    (n) => n.kind === 'chosen' && world.nodes.every((other) => other.id === actor || reader.chosen(other.node, n.slot) === undefined),
  );
}

/** Matches the start of an election, a node becoming leader, or the first Accept of a ballot. */
export function isPhaseStart(record: AnyEventRecord, world: AnyWorld): boolean {
  const reader = nodeStateReaderOf(world);
  return reader.common(record).notes.some((n) => {
    if (n.kind === 'campaigned' || n.kind === 'elected') return true;
    if (n.kind !== 'propose') return false;
    // A leader votes in slot order, so this Accept is the first of its ballot if the previous slot has no vote in that ballot.
    const below = reader.vote(world.node(record.actor).node, n.slot - 1)?.ballot;
    return below === undefined || below.round !== n.ballot.round || below.node !== n.ballot.node;
  });
}
