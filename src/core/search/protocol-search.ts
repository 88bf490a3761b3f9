import type { NodeId } from '../../base/index.ts';
import type { WorldConfig, EventRecord, AnyProtocol, World } from '../sim/types.ts';
import type { FaultInjector } from './fault-injector.ts';
import type { ModelCheckerAdapter } from './protocol-adapter.ts';

/** Counts how often one fuzzing run reaches each coverage point (a named protocol situation). */
export interface CoverageCounter<P extends AnyProtocol> {
  readonly counts: Record<string, number>;
  observe(record: EventRecord<P>, world: World<P>): void;
}

/** An option, or one value of an option, that the search tries to combine with every other option. */
export interface SearchOption {
  readonly name: string;
  /** The coverage point that shows that the option took effect in a run. */
  readonly point: string;
  /** Defined if runs without the option can also reach `point`. */
  isConfigured?(config: WorldConfig): boolean;
  /** The options that cannot take effect together with this option. */
  readonly excludes?: readonly string[];
}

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

/** A protocol's hooks for the fuzzer and the model checker. Each protocol exports its hooks from its `search.ts`. */
export interface ProtocolVerificationHooks<P extends AnyProtocol> {
  readonly coveragePoints: readonly string[];
  readonly options: readonly SearchOption[];
  makeCoverageCounter(): CoverageCounter<P>;
  /** Given a seed's random configuration, returns the seed's fault injector and the overrides that its faults need. */
  planSeed(config: WorldConfig): { readonly config: Partial<WorldConfig>; readonly faults: Pick<FaultInjector, 'after'> };
  readonly liveness: LivenessGuarantees<P>;
  readonly explorer: ModelCheckerAdapter<P>;
}
