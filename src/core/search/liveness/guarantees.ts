import type { NodeId } from '../../../base/units.ts';
import type { WorldConfig } from '../../sim/config.ts';
import type { AnyProtocol } from '../../sim/protocol.ts';

/** A leadership transfer or a membership change that has not ended. */
type OpenOperation =
  | { readonly kind: 'transfer'; readonly to: NodeId }
  /** An operator can still cancel a `requested` change. A `proposed` change is in the log. */
  | { readonly kind: 'requested'; readonly members: readonly NodeId[] }
  | { readonly kind: 'proposed' };

/** The liveness guarantees of a protocol, as stated in its specification. */
export interface LivenessGuarantees<P extends AnyProtocol = AnyProtocol> {
  /** False if elections are part of normal operation. */
  hasStableLeader(config: WorldConfig): boolean;
  /**
   * The links that must work for the cluster to make progress. `all`: each node is either fully connected or fully disconnected. `quorum`:
   * the links within one quorum. `hub`: the links between one node and a quorum.
   */
  requiredLinks(config: WorldConfig): 'all' | 'quorum' | 'hub';
  /** The members of each configuration of which the node, as a leader, needs a quorum. */
  configurationsInForce(node: P['node']): readonly (readonly NodeId[])[];
  openOperation(node: P['node']): OpenOperation | null;
}
