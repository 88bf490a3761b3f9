// Abstracts a cluster to the set of hazards that hold in it. A hazard is a disagreement between nodes that a protocol must resolve safely.
// Hazards ignore node IDs, values and times, so that similar clusters have the same abstract state.
import type { NodeId, Slot } from '../../../base/units.ts';
import { sameEntry, type Entry } from '../../../protocols/common/entry.ts';
import type { InvariantChecks } from '../../checks/invariant-checks.ts';
import { localTime } from '../../sim/clock.ts';
import { nodeStateReaderOf } from '../../sim/reader.ts';
import type { AnySimNode } from '../../sim/sim-node.ts';
import type { AnyWorld } from '../../sim/world.ts';
import { excludesInitialMembers, hasOutdatedConfiguration, newestAppliedConfiguration } from '../configurations.ts';

/** A bitmask of hazards. */
export type AbstractState = number;

const HAZARD = {
  /** A slot is chosen above an unchosen slot. */
  gap: 1 << 0,
  /** A node stores a configuration entry that is not chosen. */
  unchosenConfiguration: 1 << 1,
  /** Two nodes store different entries in an unchosen slot. */
  conflictingVotes: 1 << 2,
  /** A leader lacks an unchosen entry that another node stores. */
  hiddenVote: 1 << 3,
  /** A majority of the newest configuration lacks the last chosen entry, which follows that configuration's entry. */
  chosenInMinority: 1 << 4,
  /** A majority of one node's configuration can be disjoint from a majority of the newest configuration. */
  disjointMajorities: 1 << 5,
  /** The nodes with an outdated configuration are a majority of that configuration. */
  outdatedMajority: 1 << 6,
  outdatedLeader: 1 << 7,
  severalLeaders: 1 << 8,
  /** A leader lacks the last chosen entry. */
  staleLeader: 1 << 9,
  /** A node holds a lease while a node other than its own leader leads. */
  contestedLease: 1 << 10,
  /** A follower holds a lease and lacks the last chosen entry. */
  staleLeaseHolder: 1 << 11,
  /** A message is held whose sender is not the leader of its receiver. */
  lateMessage: 1 << 12,
  allMembersReplaced: 1 << 13,
  /** The last chosen slot was chosen before its predecessor. */
  filledGap: 1 << 14,
} as const;

/** Number of unchosen slots that are compared between nodes. */
const MAX_COMPARED_SLOTS = 4;

export function countHazards(state: AbstractState): number {
  let count = 0;
  for (let bits = state; bits !== 0; bits &= bits - 1) count++;
  return count;
}

export function abstractStateOf(world: AnyWorld, checks: InvariantChecks): AbstractState {
  const reader = nodeStateReaderOf(world);
  const leaders = world.nodes.filter((n) => n.status === 'up' && n.node.role === 'leader');
  const lastSlot = checks.lastChosen();
  const lastEntry = checks.chosen(lastSlot)?.entry;
  const isStale = ({ node }: AnySimNode): boolean =>
    lastEntry !== undefined && node.commitIndex < lastSlot && !isSameVote(reader.vote(node, lastSlot)?.entry, lastEntry);
  let state = logHazards(world, checks, leaders) | membershipHazards(world, leaders, lastSlot, isStale);
  if ((checks.chosen(lastSlot - 1)?.event ?? 0) > (checks.chosen(lastSlot)?.event ?? Infinity)) state |= HAZARD.filledGap;
  if (leaders.length > 1) state |= HAZARD.severalLeaders;
  if (leaders.some(isStale)) state |= HAZARD.staleLeader;
  if (world.agenda.held().some((f) => world.nodes[f.to - 1]?.node.leader !== f.from)) state |= HAZARD.lateMessage;
  if (world.config.leaseMicros === 0) return state;
  for (const n of world.nodes) {
    const now = localTime(n.clock, world.now);
    if (n.status !== 'up' || reader.leaseUntil(n.node, now) <= now) continue;
    if (leaders.some((leader) => leader.id !== n.node.leader)) state |= HAZARD.contestedLease;
    if (n.node.role !== 'leader' && isStale(n)) state |= HAZARD.staleLeaseHolder;
  }
  return state;
}

const isSameVote = (vote: Entry | undefined, entry: Entry): boolean => vote !== undefined && sameEntry(vote, entry);

function logHazards(world: AnyWorld, checks: InvariantChecks, leaders: readonly AnySimNode[]): AbstractState {
  const reader = nodeStateReaderOf(world);
  let firstOpen: Slot = 1 + world.nodes.reduce((max, n) => Math.max(max, n.node.commitIndex), 0);
  while (checks.chosen(firstOpen) !== undefined) firstOpen++;
  let state = checks.lastChosen() > firstOpen ? HAZARD.gap : 0;
  for (let slot = firstOpen; slot < firstOpen + MAX_COMPARED_SLOTS; slot++) {
    if (checks.chosen(slot) !== undefined) continue;
    let first: Entry | undefined;
    for (const { node } of world.nodes) {
      const entry = reader.vote(node, slot)?.entry;
      if (entry === undefined) continue;
      first ??= entry;
      if (entry.type === 'configuration') state |= HAZARD.unchosenConfiguration;
      if (!sameEntry(first, entry)) state |= HAZARD.conflictingVotes;
      if (leaders.some((leader) => !isSameVote(reader.vote(leader.node, slot)?.entry, entry))) state |= HAZARD.hiddenVote;
    }
  }
  return state;
}

const isMajority = (members: readonly NodeId[], includes: (id: NodeId) => boolean): boolean =>
  2 * members.filter(includes).length > members.length;

/** Majorities can be disjoint if the two minorities together can hold all common members. */
const allowsDisjointMajorities = (a: readonly NodeId[], b: readonly NodeId[]): boolean =>
  a.filter((id) => b.includes(id)).length <= ((a.length - 1) >> 1) + ((b.length - 1) >> 1);

function membershipHazards(
  world: AnyWorld,
  leaders: readonly AnySimNode[],
  lastSlot: Slot,
  isStale: (n: AnySimNode) => boolean,
): AbstractState {
  const reader = nodeStateReaderOf(world);
  const newest = newestAppliedConfiguration(world);
  let state = excludesInitialMembers(world, newest.members) ? HAZARD.allMembersReplaced : 0;
  if (newest.slot === 0) return state;
  if (lastSlot > newest.slot && isMajority(newest.members, (id) => isStale(world.node(id)))) state |= HAZARD.chosenInMinority;
  const outdated = world.nodes.filter((n) => hasOutdatedConfiguration(world, n, newest));
  for (const n of outdated) {
    const members = reader.members(n.node);
    if (!members.includes(n.id)) continue;
    if (leaders.includes(n)) state |= HAZARD.outdatedLeader;
    if (allowsDisjointMajorities(members, newest.members)) state |= HAZARD.disjointMajorities;
    if (isMajority(members, (id) => outdated.includes(world.node(id)))) state |= HAZARD.outdatedMajority;
  }
  return state;
}
