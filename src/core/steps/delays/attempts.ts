// Finds the latest attempt to send something. Its fate, and not that of an earlier attempt, is the reason for a repetition.
import type { EventNumber, NodeId, Slot } from '../../../base/index.ts';
import type { AttemptFate } from '../../claims/delay-claims.ts';
import type { AnyInFlightMessage } from '../../sim/index.ts';
import { claim, toMessageRef, type Claims, type StepContext } from '../step-context.ts';
import { claimMessageIfLost, listMessagesQueuedAt } from './waits.ts';

interface Attempt {
  readonly flight: AnyInFlightMessage;
  /** A `doomed` message is still in flight, and will be lost. */
  readonly fate: AttemptFate | 'handled' | 'doomed';
  /** The event that has ended the flight. */
  readonly event?: EventNumber;
}

export const isCheckpointPart = ({ message: { type } }: AnyInFlightMessage): boolean =>
  type === 'InstallCheckpoint' || type === 'InstallSnapshot';

function fateInFlight({ memory }: StepContext, { id, fate, waits }: AnyInFlightMessage): Attempt['fate'] {
  if (waits === true) return 'held';
  if (fate !== 'arrive') return 'doomed';
  return memory.changedDeliveries.get(id) === 'delay' ? 'delayed' : 'in-flight';
}

/** Returns the matching message that was sent last before this event. Messages can finish in another order. */
export function findLatestAttempt(c: StepContext, matches: (flight: AnyInFlightMessage) => boolean): Attempt | undefined {
  const { world, memory, record } = c;
  const isAttempt = (flight: AnyInFlightMessage): boolean => flight.sentBy !== record.number && matches(flight);
  const finished = memory.messages.filter(({ flight, event }) => event > memory.lastUnrecordedLoss && isAttempt(flight));
  const queued = world.nodes.flatMap(({ id }) => listMessagesQueuedAt(world, id)).filter(isAttempt);
  const inFlight = world.flights().filter(isAttempt);
  const attempts: Attempt[] = [
    ...finished.map(({ flight, lossReason, event }): Attempt => ({ flight, fate: lossReason ?? 'handled', event })),
    ...queued.map((flight): Attempt => ({ flight, fate: 'queued' })),
    ...inFlight.map((flight) => ({ flight, fate: fateInFlight(c, flight) })),
  ];
  return attempts.sort((a, b) => a.flight.id - b.flight.id).at(-1);
}

/** Says why the attempt has had no effect, if that is established. */
export function claimAttempt(c: StepContext, attempt: Attempt | undefined): Claims {
  if (attempt === undefined) return [];
  const { flight, fate, event = c.record.number } = attempt;
  return fate === 'handled' || fate === 'doomed' ? [] : [claim(c, 'previous-attempt', { message: toMessageRef(flight), fate }, [event])];
}

/** Says why the entry of the slot, which the attempt carries, has not reached a node that lacks it, if that is established. */
export function claimEntryAttempt(c: StepContext, attempt: Attempt | undefined, slot: Slot): Claims {
  if (attempt === undefined) return [];
  const { flight, fate } = attempt;
  if (fate !== 'in-flight' && fate !== 'delayed' && fate !== 'held') return claimIfMissed(c, attempt);
  return [claim(c, 'entry-under-way', { message: toMessageRef(flight), slot, isHeld: fate === 'held', isDelayed: fate === 'delayed' })];
}

/** Says why the last checkpoint that `from` has sent to `to` has had no effect, if that is established. */
export function claimCheckpointAttempt(c: StepContext, from: NodeId, to: NodeId): Claims {
  const attempt = findLatestAttempt(c, (flight) => flight.from === from && flight.to === to && isCheckpointPart(flight));
  return attempt?.event === undefined ? claimAttempt(c, attempt) : claimIfMissed(c, attempt);
}

function claimIfMissed(c: StepContext, { flight }: Attempt): Claims {
  return claimMessageIfLost(
    c,
    c.memory.messages.findLast((finished) => finished.flight.id === flight.id),
  );
}
