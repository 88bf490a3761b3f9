// For each event that still has scheduled effects, keeps the messages and fsyncs that led to it. It follows `EventRecord.cause`.
import type { EventNumber, Micros, NodeId } from '../../../base/index.ts';
import type { CommandId } from '../../../consensus/index.ts';
import { isEventDeferred } from '../../sim/event-facts.ts';
import type { AnyWorld, NormalizedEventRecord } from '../../sim/types.ts';

/** A message's time on the network, or an fsync. */
interface Interval {
  readonly kind: 'network' | 'fsync';
  readonly start: Micros;
  readonly end: Micros;
  /** Set for a client's request, and for a redirect. */
  readonly request: CommandId | null;
}

/** The intervals that led to an event, oldest first. A path starts at a timer or an input, unless it was truncated to `MAX_PATH_LENGTH`. */
export type CausalPath = readonly Interval[];

export const MAX_PATH_LENGTH = 32;
const PRUNING_INTERVAL = 256;
const EMPTY_PATH: CausalPath = [];

const extend = (path: CausalPath, interval: Interval): CausalPath => [...(path.length < MAX_PATH_LENGTH ? path : path.slice(1)), interval];

/** Mutable; copy with `clone()`. */
export class CausalPaths {
  private byEvent = new Map<EventNumber, CausalPath>();
  /** When an fsync ended while its node was paused. */
  private deferredSyncEnds = new Map<NodeId, Micros>();

  /** Records the event, and returns the messages and fsyncs that led to it. */
  observe(record: NormalizedEventRecord, world: AnyWorld): CausalPath {
    const { happening, number, at } = record;
    if (number % PRUNING_INTERVAL === 0) this.prune(world, record.cause);
    if (isEventDeferred(record)) {
      if (happening.kind === 'sync') this.deferredSyncEnds.set(happening.node, at);
      return EMPTY_PATH;
    }
    const path = this.findPath(record);
    if (path.length > 0) this.byEvent.set(number, path);
    return path;
  }

  clone(): CausalPaths {
    const copy = new CausalPaths();
    copy.byEvent = new Map(this.byEvent);
    copy.deferredSyncEnds = new Map(this.deferredSyncEnds);
    return copy;
  }

  private findPath({ happening, cause, at }: NormalizedEventRecord): CausalPath {
    const earlier = (cause === null ? undefined : this.byEvent.get(cause)) ?? EMPTY_PATH;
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
        return EMPTY_PATH;
    }
  }

  private prune({ agenda, nodes }: AnyWorld, current: EventNumber | null): void {
    const queued = nodes.flatMap(({ inbox, deferred }) => [...inbox, ...deferred].map(({ cause }) => cause));
    const needed = new Set([current, ...agenda.causes(), ...queued]);
    for (const event of this.byEvent.keys()) if (!needed.has(event)) this.byEvent.delete(event);
  }
}
