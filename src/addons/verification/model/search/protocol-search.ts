// The hooks that a protocol gives the random search and the model checker. docs/development/model-checker.md explains why the model
// checker's hooks are sound.
import type { EventNumber, Micros, NodeId } from '../../../../base/index.ts';
import type { RunHeader } from '../../../../core/sim/inputs.ts';
import type { AnyProtocol, EventRecord, SimNode, World, WorldConfig, AnyWorld } from '../../../../core/sim/types.ts';
import type { ModelCheckerFault } from './bounds.ts';
import type { FaultInjector } from './fault-injector.ts';
import { ProtocolRegistry, type HasProtocolName } from '../../../../core/sim/protocol/protocol-registry.ts';

/** Counts how often one fuzzing run reaches each coverage point (a named protocol situation). */
export interface CoverageCounter<P extends AnyProtocol> {
  readonly counts: Record<string, number>;
  observe(record: EventRecord<P>, world: World<P>): void;
}

export interface IllegalAction {
  readonly event: EventNumber;
  /** The name of the violated precondition. */
  readonly precondition: string;
  readonly says: string;
}

/** Checks one run against the protocol's specification. Its arrays and plain objects must be immutable, because copies share them. */
export interface RunValidator<P extends AnyProtocol = AnyProtocol> {
  readonly firstIllegalAction: IllegalAction | null;
  observe(record: EventRecord<P>, world: World<P>): void;
  /** Frees the state of all but the last `keptSlots` chosen slots. */
  forgetHistory(keptSlots: number): void;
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
  makeRunValidator(header: RunHeader): RunValidator<P>;
  /** Given a seed's random configuration, returns the seed's fault injector and the overrides that its faults need. */
  planSeed(config: WorldConfig): { readonly config: Partial<WorldConfig>; readonly faults: Pick<FaultInjector, 'after'> };
  readonly liveness: LivenessGuarantees<P>;
  readonly explorer: ModelCheckerAdapter<P>;
}

/** The features that can occur in an exploration. */
export interface ExplorationScope {
  readonly timers: boolean;
  readonly forcedElections: boolean;
  /** Whether a node can stop or restart, so that only its disk counts. */
  readonly restarts: boolean;
  readonly leases: boolean;
  /** Whether a read that bypasses the log can be sent, is in flight, or is a client's last request. Nodes may hold older reads. */
  readonly reads: boolean;
  /** Whether the model checker can request a membership change. An earlier change may be under way in either case. */
  readonly changes: boolean;
}

/**
 * Decides which states the model checker merges. A key is a copy of the value in which the fields that no action in the scope reads are
 * overwritten with constants. All other fields are compared, including any that are added later.
 */
export interface StateAbstraction<P extends AnyProtocol = AnyProtocol> {
  nodeKey(node: P['node']): object;
  messageKey(message: P['message']): object;
  /** Whether the message, if it has no effect on the node now, also has no effect in every later state, also if rules are switched off. */
  staysIneffective(node: SimNode<P>, message: P['message']): boolean;
}

/**
 * Returns the new value of a timestamp. `ages` has one value of `now - timestamp` for each range that the protocol distinguishes, in
 * ascending order. `name` identifies the timestamp within its node.
 */
export type TimestampMapper = (name: string, timestamp: Micros | null, ages: readonly Micros[]) => Micros;

export interface ModelCheckerAdapter<P extends AnyProtocol = AnyProtocol> {
  /** Returns the reason why the model checker cannot start from this state, or null if it can. */
  explainUnexplorable?(world: World<P>): string | null;
  /** `world` is the starting state, and `inFlight` holds its undelivered messages. */
  makeAbstraction(world: World<P>, inFlight: readonly P['message'][], scope: ExplorationScope): StateAbstraction<P>;
  /** Replaces, in place, every timestamp that the node compares with its clock, except for the timestamps of leases. */
  mapTimestamps(node: P['node'], map: TimestampMapper): void;
  /** Whether the message is a heartbeat or a heartbeat reply. */
  keepsAlive(message: P['message']): boolean;
  /** The number of log slots that elections and membership changes consume in addition to the slots for client commands. */
  extraSlots(world: World<P>, faults: Readonly<Record<ModelCheckerFault, number>>): number;
}

/** The ages for a timestamp that is a deadline: just before it, and at it. */
export const DEADLINE_AGES: readonly Micros[] = [-1, 0];

export const PROTOCOL_SEARCHES = new ProtocolRegistry<ProtocolVerificationHooks<AnyProtocol>>('search adapter');

export const bugSearchAdapterOf = ({ protocol }: HasProtocolName): ProtocolVerificationHooks<AnyProtocol> =>
  PROTOCOL_SEARCHES.get(protocol);

export const modelCheckerAdapterFor = (world: AnyWorld): ModelCheckerAdapter => bugSearchAdapterOf(world.config).explorer;

/** Whether a crash can lose records that the disk has reported as synced. */
export const mayLoseSyncedRecords = ({ batteryFailed, unwritten }: SimNode<AnyProtocol>['disk']): boolean =>
  batteryFailed || unwritten.length > 0;
