import { pluralize } from '../../base/format.ts';
import { protocolUiTextsOf } from '../../protocols/catalog.ts';
import type { AnySimNode } from '../sim/sim-node.ts';
import type { AnyWorld } from '../sim/world.ts';

/** Describes why a node of any protocol cannot process events, or returns null if it can. */
export function describeWhyNodeIsBlocked(n: AnySimNode, world: AnyWorld): string | null {
  if (n.status === 'crashed') return 'Waits to be restarted.';
  if (n.status === 'paused')
    return n.deferred.length === 0
      ? 'Waits to be resumed.'
      : `Waits to be resumed; ${pluralize(n.deferred.length, 'event waits', 'events wait')} with it.`;
  if (n.status === 'damaged') return `Takes no part: ${n.node.damage ?? 'its disk cannot be trusted'}.`;
  if (n.readyAt > world.now) return 'Reads its log, and hears nothing meanwhile.';
  if (n.busyUntil > world.now && n.inbox.length > 0)
    return `Its processor is busy${n.node.taking === null ? '' : ` with a ${protocolUiTextsOf(world.config).checkpoint}`}; ${pluralize(n.inbox.length, 'event waits', 'events wait')} for it.`;
  return null;
}
