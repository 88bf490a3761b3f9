// Counts the votes on the disks, so that tests can confirm a statement about them without the invariant checks.
import type { Slot } from '../../../base/index.ts';
import { compareBallots, configurationForSlot, sameBallot, sameEntry, type Configuration, type Vote } from '../../../consensus/index.ts';
import { syncedVotes } from '../../../core/sim/cluster/disk.ts';
import { configuredQuorumSize } from '../../../core/sim/config/quorums.ts';
import type { World } from '../../../core/sim/types.ts';
import type { MultiPaxos } from './multi-paxos.ts';
import { PAXOS_STATE_READER } from './paxos-reader.ts';

/** Returns the configuration that governs the slot, according to the node with the highest applied index. */
function actualConfigurationAt(world: World<MultiPaxos>, slot: Slot): Configuration {
  let best = world.nodes[0]!.node;
  for (const { node } of world.nodes) if (node.appliedIndex > best.appliedIndex) best = node;
  return configurationForSlot(best, slot);
}

/** Returns the entry chosen by a quorum of synced votes in one ballot, with the lowest such ballot, or null. */
export function findChosenOnDisks(world: World<MultiPaxos>, slot: Slot): Vote | null {
  const configuration = actualConfigurationAt(world, slot);
  if (configuration.from > slot) return findChosenByFormerMembers(world, slot);
  const { members } = configuration;
  const voters = world.nodes.filter((n) => members.includes(n.id));
  const quorum = configuredQuorumSize(world.config, 'phase2', members.length);
  // Fast path: a vote is in memory before it is on disk, so skip the disk scan if too few nodes have one in memory.
  if (voters.filter((n) => n.node.log.vote(slot) !== undefined).length < quorum) return null;
  const tally = new Map<string, Vote & { readonly count: number }>();
  for (const n of voters)
    for (const vote of syncedVotes(n.disk, slot, PAXOS_STATE_READER)) {
      const { ballot, entry } = vote;
      const key = `${ballot.round}.${ballot.node}`;
      const known = tally.get(key) ?? { ballot, entry, count: 0 };
      tally.set(key, { ...known, count: known.count + 1 });
    }
  const chosen = [...tally.values()].filter((t) => t.count >= quorum);
  return chosen.sort((a, b) => compareBallots(a.ballot, b.ballot))[0] ?? null;
}

// Nodes discard a configuration once all its slots are applied, so the applied entry shows which votes chose the slot.
function findChosenByFormerMembers({ nodes }: World<MultiPaxos>, slot: Slot): Vote | null {
  const entry = nodes.find((n) => n.node.log.chosen(slot) !== undefined)?.node.log.chosen(slot);
  if (entry === undefined) return null;
  const votes = nodes.flatMap((n) => syncedVotes(n.disk, slot, PAXOS_STATE_READER)).filter((v) => sameEntry(v.entry, entry));
  const voters = ({ ballot }: Vote): number => votes.filter((v) => sameBallot(v.ballot, ballot)).length;
  return votes.toSorted((a, b) => voters(b) - voters(a) || compareBallots(a.ballot, b.ballot))[0] ?? null;
}
