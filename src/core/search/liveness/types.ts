import type { NodeId } from '../../../base/units.ts';
import type { WorldConfig } from '../../sim/config.ts';
import type { AnyEventRecord } from '../../sim/events.ts';
import type { InputJournalEntry, SimulationInput } from '../../sim/inputs.ts';
import type { AnyProtocol } from '../../sim/protocol.ts';
import type { AnyWorld } from '../../sim/world.ts';

/** The run that the liveness check continues. */
export interface LivenessRun {
  readonly world: AnyWorld;
  readonly journal: readonly InputJournalEntry[];
  /** Executes the next event. Returns null if none is scheduled or an invariant has failed. */
  step(): AnyEventRecord | null;
  /** Journals and applies an input. Does nothing after an invariant has failed. */
  apply(input: SimulationInput): void;
}

/** A leadership transfer or a membership change that has not ended. */
export type OpenOperation =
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
  openOperation(node: P['node']): OpenOperation | null;
}
