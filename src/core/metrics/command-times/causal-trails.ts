// Remembers which messages and fsyncs led to each event that still has an effect to come. It follows `EventRecord.cause`.
import type { EventNumber, Micros, NodeId } from '../../../base/index.ts';
import type { CommandId } from '../../../consensus/index.ts';
import { isEventDeferred } from '../../sim/event-facts.ts';
import type { AnyWorld, NormalizedEventRecord } from '../../sim/types.ts';

/** A message's time on the network, or an fsync. */
interface Leg {
  readonly kind: 'network' | 'fsync';
  readonly start: Micros;
  readonly end: Micros;
  /** Set for a client's request, and for a redirect. */
  readonly request: CommandId | null;
}

/** The legs that led to an event, oldest first. A trail starts at a timer or an input, unless it has `MAX_LEGS`. */
export type Trail = readonly Leg[];

export const MAX_LEGS = 32;
const PRUNING_INTERVAL = 256;
const NO_LEGS: Trail = [];

const extend = (trail: Trail, leg: Leg): Trail => [...(trail.length < MAX_LEGS ? trail : trail.slice(1)), leg];

/** Mutable; copy with `clone()`. */
export class CausalTrails {
  private byEvent = new Map<EventNumber, Trail>();
  /** When an fsync ended while its node was paused. */
  private deferredSyncEnds = new Map<NodeId, Micros>();

  /** Returns the trail of the event. */
  observe(record: NormalizedEventRecord, world: AnyWorld): Trail {
    const { happening, number, at } = record;
    if (number % PRUNING_INTERVAL === 0) this.prune(world, record.cause);
    if (isEventDeferred(record)) {
      if (happening.kind === 'sync') this.deferredSyncEnds.set(happening.node, at);
      return NO_LEGS;
    }
    const trail = this.findTrail(record);
    if (trail.length > 0) this.byEvent.set(number, trail);
    return trail;
  }

  clone(): CausalTrails {
    const copy = new CausalTrails();
    copy.byEvent = new Map(this.byEvent);
    copy.deferredSyncEnds = new Map(this.deferredSyncEnds);
    return copy;
  }

  private findTrail({ happening, cause, at }: NormalizedEventRecord): Trail {
    const earlier = (cause === null ? undefined : this.byEvent.get(cause)) ?? NO_LEGS;
    switch (happening.kind) {
      case 'deliver': {
        const { from, to, message, sentAt, arrivesAt } = happening.flight;
        if (from === to) return earlier;
        const request = message.type === 'Request' || message.type === 'Redirect' ? message : null;
        return extend(earlier, { kind: 'network', start: sentAt, end: Math.min(at, arrivesAt), request });
      }
      case 'sync': {
        const deferredEnd = this.deferredSyncEnds.get(happening.node) ?? 0;
        const end = deferredEnd > happening.began ? deferredEnd : at;
        return extend(earlier, { kind: 'fsync', start: happening.began, end, request: null });
      }
      case 'group':
        return earlier;
      case 'timer':
      case 'client':
      case 'input':
      case 'lose':
        return NO_LEGS;
    }
  }

  private prune({ agenda, nodes }: AnyWorld, current: EventNumber | null): void {
    const queued = nodes.flatMap(({ inbox, deferred }) => [...inbox, ...deferred].map(({ cause }) => cause));
    const needed = new Set([current, ...agenda.causes(), ...queued]);
    for (const event of this.byEvent.keys()) if (!needed.has(event)) this.byEvent.delete(event);
  }
}
