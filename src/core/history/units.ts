// What "one step" can mean: an event, a delivery, a slot newly chosen, the beginning of a phase. Each is a question to an event and the world
// just after it. What is a landmark is for the wording to say (src/core/trace), so the caller brings that one.
import type { AnyRecord } from '../sim/events.ts';
import { readerOf } from '../sim/reader.ts';
import type { AnyWorld } from '../sim/world.ts';

/** Whether an event is of the kind looked for. `world`: just after it. */
export type Wanted = (record: AnyRecord, world: AnyWorld) => boolean;

export const isEvent: Wanted = () => true;

/** A message arrives over the network and is handled. */
export const isDelivery: Wanted = ({ happening }) => happening.kind === 'deliver' && happening.flight.from !== happening.flight.to;

/** Somebody learns that a slot is chosen which nobody knew to be chosen. */
export function isChoice(record: AnyRecord, world: AnyWorld): boolean {
  const read = readerOf(world);
  const { actor, notes } = read.common(record);
  return notes.some(
    (n) => n.kind === 'chosen' && world.nodes.every((other) => other.id === actor || read.chosen(other.node, n.slot) === undefined),
  );
}

/** Phase 1 begins (an election starts), Phase 2 begins (it leads), or the first Accept of its ballot leaves. */
export function isPhase(record: AnyRecord, world: AnyWorld): boolean {
  const read = readerOf(world);
  return read.common(record).notes.some((n) => {
    if (n.kind === 'candidate' || n.kind === 'lead') return true;
    if (n.kind !== 'propose') return false;
    // A leader votes in every slot that it proposes in, one after the other: the first is the one below which its vote is of another ballot.
    const below = read.vote(world.node(record.actor).node, n.slot - 1)?.ballot;
    return below === undefined || below.round !== n.ballot.round || below.node !== n.ballot.node;
  });
}
