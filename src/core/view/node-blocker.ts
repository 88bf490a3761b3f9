import { pluralize } from '../../base/format.ts';
import { protocolUiTextsOf } from '../../protocols/catalog.ts';
import type { AnySimNode } from '../sim/sim-node.ts';
import type { AnyWorld } from '../sim/world.ts';

/** Describes why a node of any protocol cannot process events, or returns null if it can. */
export function describeWhyNodeIsBlocked(n: AnySimNode, world: AnyWorld): string | null {
  if (n.status === 'crashed') return 'Down until it is restarted.';
  if (n.status === 'paused')
    return n.deferred.length === 0
      ? 'Paused until it is resumed.'
      : `Paused until it is resumed, with ${pluralize(n.deferred.length, 'event')} queued.`;
  if (n.status === 'damaged') return `Stopped because ${n.node.damage ?? 'its disk cannot be trusted'}.`;
  if (n.readyAt > world.now) return 'Replaying its log. It receives no messages until it has finished.';
  if (n.busyUntil > world.now && n.inbox.length > 0)
    return `Its CPU is busy${n.node.taking === null ? '' : ` with a ${protocolUiTextsOf(world.config).checkpoint}`}; ${pluralize(n.inbox.length, 'event is', 'events are')} queued.`;
  return null;
}
