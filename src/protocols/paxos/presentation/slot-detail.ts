// Describes one Multi-Paxos slot: the votes in each ballot, the chosen value, the reason for it, and which nodes know it.
import { formatNodeList, pluralize } from '../../../base/format.ts';
import type { NodeId, Slot } from '../../../base/units.ts';
import { compareBallots, formatBallot, type Vote } from '../../common/ballot.ts';
import { formatEntry, sameEntry } from '../../common/entry.ts';
import { isConfiguredWitness, configuredQuorumSize } from '../../../core/sim/quorums.ts';
import type { World } from '../../../core/sim/world.ts';
import type { SlotDetail } from '../../../core/view/frame.ts';
import { collectConfigurations, membersAtSlot } from './members.ts';
import { clusterLastSlot } from './paxos-extent.ts';
import { readStoredVotes, type StoredVotes } from './stored-votes.ts';
import { findChosenByQuorum } from '../../../core/sim/ground-truth.ts';
import type { ChosenValueLookup } from '../../../core/sim/invariant-checks.ts';
import { entryCommandName } from '../../../core/view/labels.ts';
import type { MultiPaxos } from '../simulation/multi-paxos.ts';

export function describePaxosSlot(world: World<MultiPaxos>, slot: Slot, checks: ChosenValueLookup | null): SlotDetail {
  const votes = world.nodes.map((n) => readStoredVotes(n, slot, slot));
  const truth = findChosenByQuorum(world, slot, checks);
  const ballots = votesByBallot(world, votes, slot);
  if (truth === null && (ballots.length === 0 || world.nodes.some((n) => slot <= n.node.log.floor)))
    return { slot, lines: [describeEmptySlot(world, slot)] };
  const lines = [
    describeOutcome(world, slot, truth, ballots),
    ...ballots.map(voteLine),
    describeOrigin(world, slot, truth),
    ...describeKnowledge(world, slot, truth),
    describeTruncation(world, slot),
    describeVoters(world, slot),
  ];
  return { slot, lines: lines.filter((l) => l !== '') };
}

interface BallotVotes extends Vote {
  readonly synced: NodeId[];
  readonly written: NodeId[];
}

function votesByBallot(world: World<MultiPaxos>, votes: readonly StoredVotes[], slot: Slot): BallotVotes[] {
  const found: BallotVotes[] = [];
  world.nodes.forEach((n, i) => {
    for (const v of votes[i]!.get(slot) ?? []) {
      let b = found.find((x) => compareBallots(x.ballot, v.ballot) === 0 && sameEntry(x.entry, v.entry));
      if (b === undefined) found.push((b = { ballot: v.ballot, entry: v.entry, synced: [], written: [] }));
      const list = v.synced ? b.synced : b.written;
      if (!list.includes(n.id)) list.push(n.id);
    }
  });
  return found.sort((a, b) => compareBallots(b.ballot, a.ballot));
}

function describeEmptySlot(world: World<MultiPaxos>, slot: Slot): string {
  const last = clusterLastSlot(world);
  if (slot > last) return `Nothing has been proposed in slot ${slot} yet. The highest known slot is ${last}.`;
  const floor = Math.max(...world.nodes.map((n) => n.node.log.floor));
  if (slot <= floor) return `Slot ${slot} is covered by a checkpoint at slot ${floor}, and has been truncated from the logs (D6).`;
  return `Slot ${slot} is a gap: no disk has a vote for it, although higher slots are in use. A leader fills a gap with a reported value or a no-op (L3).`;
}

// Rule D6: lists the nodes that have already truncated the slot.
function describeTruncation(world: World<MultiPaxos>, slot: Slot): string {
  const by = world.nodes.filter((n) => n.status !== 'crashed' && n.node.log.floor >= slot).map((n) => n.id);
  return by.length === 0 ? '' : `${formatNodeList(by)} ${by.length === 1 ? 'has' : 'have'} truncated this slot after a checkpoint.`;
}

// Describes which members vote in the slot (rules M1, M3). Returns '' if the membership has never changed.
function describeVoters(world: World<MultiPaxos>, slot: Slot): string {
  const all = collectConfigurations(world);
  if (all.length === 1 && all[0]!.slot === 0) return '';
  const c = all.findLast((x) => x.from <= slot) ?? all[0]!;
  const where = c.slot === 0 ? '' : ` The configuration was set in slot ${c.slot} and takes effect at slot ${c.from}.`;
  return `Members for this slot: ${formatNodeList(c.members)}.${where}`;
}

function describeOutcome(world: World<MultiPaxos>, slot: Slot, truth: Vote | null, ballots: readonly BallotVotes[]): string {
  const needed = configuredQuorumSize(world.config, 'phase2', membersAtSlot(world, slot).length);
  if (truth !== null) {
    const by = truth.ballot.node === 0 ? '' : ` in ballot ${formatBallot(truth.ballot)}`;
    return `${formatEntry(truth.entry)} is chosen${by}, because a quorum of ${needed} made its votes durable.`;
  }
  const maxVotes = Math.max(0, ...ballots.map((b) => b.synced.length));
  return `Nothing is chosen yet. The best ballot has ${pluralize(maxVotes, 'vote')} on disk and needs ${needed}.`;
}

function voteLine(b: BallotVotes): string {
  const parts = [];
  if (b.synced.length > 0) parts.push(`${formatNodeList(b.synced)} (on disk)`);
  if (b.written.length > 0) parts.push(`${formatNodeList(b.written)} (waiting for fsync)`);
  return `Ballot ${formatBallot(b.ballot)}: ${formatEntry(b.entry)}, with votes from ${parts.join('; ')}.`;
}

// Rules L3, L4: explains the value's origin, from the leader's state if available and otherwise from the entry itself.
function describeOrigin(world: World<MultiPaxos>, slot: Slot, truth: Vote | null): string {
  const leader = world.nodes.find((n) => n.status !== 'crashed' && n.node.leadership !== null);
  const reported = leader?.node.leadership?.reported.get(slot);
  if (leader !== undefined && reported !== undefined)
    return `n${leader.id} proposes ${formatEntry(reported.entry)} in ballot ${formatBallot(leader.node.ballot)}, because that value has the highest reported ballot (${formatBallot(reported.ballot)}, from ${formatNodeList(reported.by)}; rule L3).`;
  const entry = truth?.entry ?? leader?.node.leadership?.proposals.get(slot)?.entry;
  if (entry === undefined) return '';
  if (entry.type === 'noop')
    return 'The entry is a no-op. Phase 1 showed that nothing could have been chosen in this slot, so the leader filled the gap (L3).';
  if (entry.type === 'configuration') return `The entry changes the members to ${formatNodeList(entry.members)}.`;
  const [session, sequence] = entryCommandName(entry).split('#');
  return sequence === undefined ? '' : `The entry is request ${sequence} from ${session!}.`;
}

function describeKnowledge(world: World<MultiPaxos>, slot: Slot, truth: Vote | null): string[] {
  if (truth === null) return [];
  const up = world.nodes.filter((n) => n.status !== 'crashed');
  const knows = up.filter((n) => n.node.log.chosen(slot) !== undefined || n.node.log.floor >= slot).map((n) => n.id);
  const applied = up.filter((n) => n.node.appliedIndex >= slot && !isConfiguredWitness(world.config, n.id)).map((n) => n.id);
  if (knows.length === 0) return ['No running node knows that the slot is chosen.'];
  const known = `${formatNodeList(knows)} ${knows.length === 1 ? 'knows' : 'know'} that the slot is chosen`;
  return [
    applied.length === 0
      ? `${known}. No node has applied it.`
      : `${known}. ${formatNodeList(applied)} ${applied.length === 1 ? 'has' : 'have'} applied it.`,
  ];
}
