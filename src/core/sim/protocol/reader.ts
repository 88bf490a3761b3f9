// Protocol-independent, read-only views of a node and of the whole cluster, used by counters, scenario conditions, timeline markers and
// diagrams. Raft maps to Paxos terms: a term is a ballot without an owner, a log entry is a vote, and committed means chosen.
import type { Micros, NodeId, Slot } from '../../../base/index.ts';
import { compareBallots, type Ballot, type Command, type Entry, type Vote, type ProposerInput } from '../../../consensus/index.ts';
import type { StateMachineDump } from '../../../consensus/state-machine.ts';
import { protocolSimulationOf } from './protocol.ts';
import { localTime } from '../cluster/clock.ts';
import type {
  WorldConfig,
  EventRecord,
  ChosenValueLookup,
  NormalizedEventRecord,
  AnyProtocol,
  AnySimNode,
  SimNode,
  AnyWorld,
  World,
} from '../types.ts';

export type MembershipStatus = 'member' | 'learner' | 'removed';

/** A Raft leader's record of one follower's log. */
export interface FollowerIndexes {
  readonly node: NodeId;
  /** The next entry to send. */
  readonly nextIndex: Slot;
  /** The last entry that the follower has acknowledged. */
  readonly matchIndex: Slot;
}

export interface NodeStateReader<P extends AnyProtocol> {
  /** The node's own ballot if it is a leader or candidate, otherwise its promised ballot. */
  ballot(node: P['node']): Ballot;
  /** The promised ballot. The node rejects leaders with a lower ballot. */
  promised(node: P['node']): Ballot;
  /** The candidate that the node voted for in its current term, or 0. Defined only if a term has no owner. */
  votedFor?(node: P['node']): NodeId;
  /** A leader's record of each follower's log, in node order. Empty on other nodes. */
  followers?(node: P['node']): readonly FollowerIndexes[];
  /** The highest ballot round that the node has seen. Defined only if a `campaign` input may specify the round. */
  highestRound?(node: P['node']): number;
  /** The timer that limits how long the node waits for a leader or, as a candidate, for a quorum. */
  electionTimer?(node: P['node']): P['timer'];
  /** Explains why the node has just ignored a forced election or its election timer, as a clause: "it is a witness". */
  explainNoElection?(node: P['node']): string;
  /** Explains why the node cannot start a checkpoint now, as a clause, or returns null. Defined only if the protocol has checkpoints. */
  explainNoCheckpoint?(node: P['node']): string | null;
  /** Explains why the node cannot carry out the input, as a clause, or returns null. Defined only if the protocol has proposers. */
  explainRefusedProposerInput?(node: P['node'], input: ProposerInput): string | null;
  /** In Paxos for one value, the value that the node was last asked to propose. */
  wanted?(node: P['node']): Entry | null;
  /** Whether the node is a proposer that should keep trying by itself, because it knows no decision and is not directed. */
  seeksDecision?(node: P['node']): boolean;
  /** Whether the note reports that the node refused an operator's request, such as a transfer or a membership change. */
  isRefusal?(note: P['note']): boolean;
  /** The node's vote in the slot, whether or not it is chosen. */
  vote(node: P['node'], slot: Slot): Vote | undefined;
  /** The entry that the node knows to be chosen in the slot. */
  chosen(node: P['node'], slot: Slot): Entry | undefined;
  /** The entry that a quorum has chosen in the slot, or null. Only `checks` remembers past syncs. */
  findChosen(world: World<P>, slot: Slot, checks: ChosenValueLookup | null): Vote | null;
  /** The vote stored in a disk record, or null for other record types. */
  voteIn(record: P['record']): (Vote & { readonly slot: Slot }) | null;
  /** The open slots that the leader has passed without a proposal, in order. Only a rule switch causes them. */
  skippedSlots?(node: P['node']): readonly Slot[];
  /** The slot of a leader's next proposal. Defined only if it need not follow the end of the node's log. */
  nextSlot?(node: P['node']): Slot;
  /** Number of slots that the leader has proposed but does not yet know to be chosen. */
  openSlotCount(node: P['node']): number;
  /** On a leader, the last slot that it must get chosen to complete the log of earlier leaders. */
  lastRecoveredSlot?(node: P['node']): Slot | undefined;
  /** Number of requests waiting for a slot. */
  queuedRequestCount(node: P['node']): number;
  /** The oldest `limit` of those requests. */
  queuedRequests?(node: P['node'], limit: number): readonly Command[];
  /** The voting members for the next slot, according to this node. */
  members(node: P['node']): readonly NodeId[];
  membership(node: P['node']): MembershipStatus;
  /** Whether the node is a leader with a membership change that is not yet in effect. */
  isChangingMembers?(node: P['node']): boolean;
  /** The node's newest synced checkpoint. */
  checkpoint(node: P['node']): { readonly index: Slot; readonly bytes: number; readonly state?: StateMachineDump } | null;
  /** Local time until which the node may answer reads without contacting other nodes. */
  leaseUntil(node: P['node'], now: Micros): Micros;
  /** Converts the protocol-specific state changes in an event record to protocol-independent node events. */
  common(record: EventRecord<P>): NormalizedEventRecord;
}

/** Returns the node state reader for the protocol of a world or run header. */
export const nodeStateReaderOf = ({ config }: { readonly config: WorldConfig }): NodeStateReader<AnyProtocol> =>
  protocolSimulationOf(config).reader;

/** Returns the running or paused leader with the highest ballot, or null. */
export function findCurrentLeader<P extends AnyProtocol>(world: World<P>): SimNode<P> | null {
  const reader = nodeStateReaderOf(world);
  let best: SimNode<P> | null = null;
  for (const n of world.nodes) {
    if (n.status === 'crashed' || n.status === 'damaged' || n.node.role !== 'leader') continue;
    if (best === null || compareBallots(reader.ballot(n.node), reader.ballot(best.node)) > 0) best = n;
  }
  return best;
}

export const highestLogSlot = (world: AnyWorld): Slot => Math.max(...world.nodes.map((n) => n.node.log.last()));

/** Returns the entry that a quorum has chosen in the slot, whether or not any running node knows it, or null. */
export const findChosenByQuorum = (world: AnyWorld, slot: Slot, checks: ChosenValueLookup | null): Vote | null =>
  nodeStateReaderOf(world).findChosen(world, slot, checks);

/** Whether the node may serve reads locally, according to its own clock. */
export function holdsLease(world: AnyWorld, n: AnySimNode): boolean {
  const now = localTime(n.clock, world.now);
  return now < nodeStateReaderOf(world).leaseUntil(n.node, now);
}
