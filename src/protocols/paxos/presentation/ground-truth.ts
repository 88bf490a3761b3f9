// Computes the log grid's "In fact" row: the slots chosen by durable votes, even if no running node knows it. A slot is chosen once a
// quorum has durable votes for it in one ballot; later votes do not undo that.
import type { Slot } from '../../../base/units.ts';
import { compareBallots, sameBallot, type Ballot, type Vote } from '../../common/ballot.ts';
import { sameEntry, type Entry } from '../../common/entry.ts';
import { isUnsafeConfig } from '../../../core/sim/config.ts';
import { configuredQuorumSize } from '../../../core/sim/quorums.ts';
import type { SimNode } from '../../../core/sim/sim-node.ts';
import type { World } from '../../../core/sim/world.ts';
import { configurationAtSlot } from './members.ts';
import type { StoredVotes } from './stored-votes.ts';
import type { ChosenValueLookup } from '../../../core/sim/invariant-checks.ts';
import type { MultiPaxos } from '../simulation/multi-paxos.ts';
import { findChosenInHistory } from '../simulation/paxos-reader.ts';
import { paxosAlgorithmOf } from '../simulation/paxos-algorithm.ts';

export interface SlotGroundTruth {
  readonly entry: Entry;
  /** The lowest ballot in which the slot was chosen, among the votes still on disk. */
  readonly ballot: Ballot | null;
  /** Whether any node has applied the slot. */
  readonly applied: boolean;
}

/** Returns the value chosen in a slot, or null. `votes` has one item per node, in the world's order. */
export function findChosenValueInSlot(
  world: World<MultiPaxos>,
  votes: readonly StoredVotes[],
  slot: Slot,
  counted: ChosenValueLookup | null = null,
): SlotGroundTruth | null {
  const configuration = configurationAtSlot(world, slot);
  const { members } = configuration;
  const tally = tallyOf(
    votes.filter((_, i) => members.includes(world.nodes[i]!.id)),
    slot,
  ).filter((t) => !paxosAlgorithmOf(world.config).isVoteOfOldMembers(t, slot, configuration, world.config));
  const needed = configuredQuorumSize(world.config, 'phase2', members.length);
  const quorums = tally.filter((t) => t.count >= needed);
  const first = quorums.reduce<Tally | null>((low, t) => (low === null || compareBallots(t.ballot, low.ballot) < 0 ? t : low), null);
  if (first !== null) return { entry: first.entry, ballot: first.ballot, applied: isApplied(world, slot) };
  const known = findChosenInHistory(world.config, slot, counted);
  if (known !== null) return { ...known, applied: isApplied(world, slot) };
  return inferFromLearned(world, tally, slot);
}

interface Tally extends Vote {
  count: number;
}

function tallyOf(votes: readonly StoredVotes[], slot: Slot): Tally[] {
  const tally: Tally[] = [];
  for (const node of votes) {
    for (const v of node.get(slot) ?? []) {
      if (!v.synced) continue;
      const same = tally.find((t) => sameBallot(t.ballot, v.ballot) && sameEntry(t.entry, v.entry));
      if (same === undefined) tally.push({ ...v, count: 1 });
      else same.count++;
    }
  }
  return tally;
}

// The votes may be too old to scan or on a lost disk. If a node learned the slot, a quorum existed, provided that no safety rule is
// disabled.
function inferFromLearned(world: World<MultiPaxos>, tally: readonly Tally[], slot: Slot): SlotGroundTruth | null {
  if (isUnsafeConfig(world.config)) return null;
  const informedNode = world.nodes.find((n) => n.status !== 'crashed' && n.node.log.chosen(slot) !== undefined);
  const entry = informedNode?.node.log.chosen(slot) ?? knownBeforeCrash(world, slot);
  if (entry === undefined) return null;
  const largestTally = tally
    .filter((t) => sameEntry(t.entry, entry))
    .reduce<Tally | null>((a, t) => (a === null || t.count > a.count ? t : a), null);
  return { entry, ballot: largestTally?.ballot ?? null, applied: isApplied(world, slot) };
}

// A slot stays chosen even if every node that learned it has crashed.
const knownBeforeCrash = (world: World<MultiPaxos>, slot: Slot): Entry | undefined =>
  world.nodes.find((n) => n.status === 'crashed' && n.node.log.chosen(slot) !== undefined)?.node.log.chosen(slot);

const isApplied = (world: World<MultiPaxos>, slot: Slot): boolean => world.nodes.some((n) => hasApplied(n, slot));

/** Whether the node had applied the slot when it was last running. */
const hasApplied = (n: SimNode<MultiPaxos>, slot: Slot): boolean => n.node.appliedIndex >= slot;
