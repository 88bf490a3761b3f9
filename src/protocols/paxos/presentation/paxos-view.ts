// Multi-Paxos implementation of `ProtocolView` (protocol-view.ts): node cards, each node's log, and the ground truth. Cost is proportional
// to the visible slots, not to the log length.
import type { Slot } from '../../../base/units.ts';
import { governing, mayLead, neededOf } from '../algorithm/configuration.ts';
import { sameEntry, type Entry } from '../../common/entry.ts';
import { isWitness } from '../algorithm/quorums.ts';
import type { MultiPaxos } from '../simulation/multi-paxos.ts';
import type { SimNode } from '../../../core/sim/sim-node.ts';
import type { World } from '../../../core/sim/world.ts';
import { cell, EMPTY, FOLDED, GAP } from '../../../core/view/cells.ts';
import type { CellFrame, NodeFrame } from '../../../core/view/frame.ts';
import { heardOf, lastHeard, referenceNode } from './paxos-extent.ts';
import { projectExtras } from '../../../core/view/project-extras.ts';
import type { ProtocolView } from '../../../core/view/protocol-view.ts';
import { slotDetail } from '../../../core/view/slot-detail.ts';
import { diskKnowledge, lastSlotOnDisk, storedVotes, type StoredVote, type StoredVotes } from '../../../core/view/stored-votes.ts';
import { configurationsOf, membersOf } from '../../../core/view/members.ts';
import { truthOf, type ChoicesSeen } from '../../../core/view/truth.ts';
import { waitsFor } from '../../../core/view/waits-for.ts';
import { ballotFrame } from '../../../core/view/words.ts';

/** Maximum number of gaps listed in a frame. */
const MAX_GAPS = 64;

const votesIn = (n: SimNode, slots: readonly Slot[]): StoredVotes => storedVotes(n, slots[0]!, slots.at(-1)!);

export const PAXOS_VIEW: ProtocolView<MultiPaxos> = {
  card: (world, n) => ({
    ...(n.status === 'crashed' ? downMemory(n) : upMemory(n)),
    waitsFor: waitsFor(n, world),
    ...projectExtras(world, n),
  }),
  extent(world) {
    const reference = referenceNode(world);
    const commitIndex = reference?.node.commitIndex ?? Math.max(0, ...world.nodes.map((n) => diskKnowledge(n).commitIndex));
    return { last: lastHeard(world), commitIndex, gaps: reference === null ? [] : gapsOf(reference), lacking: lackingOf(world) };
  },
  row: (n, slots) => rowOf(n, votesIn(n, slots), slots),
  truth(world, slots, checks) {
    const votes = world.nodes.map((n) => votesIn(n, slots));
    return slots.map((slot) => truthCell(world, votes, slot, checks));
  },
  configurations: configurationsOf,
  members: membersOf,
  slot: slotDetail,
};

type Memory = Pick<NodeFrame, 'role' | 'ballot' | 'promised' | 'leader' | 'commitIndex' | 'appliedIndex' | 'promises' | 'timeout'>;

function downMemory(n: SimNode): Memory {
  const disk = diskKnowledge(n);
  const promised = ballotFrame(disk.promised);
  return {
    role: 'follower',
    ballot: promised,
    promised,
    leader: 0,
    commitIndex: disk.commitIndex,
    appliedIndex: 0,
    promises: null,
    timeout: null,
  };
}

function upMemory(n: SimNode): Memory {
  const { node } = n;
  const timer = n.timers.get('election') ?? n.timers.get('candidacy');
  // A4, W1, E8: hide a timeout that cannot start an election.
  const timed =
    timer !== undefined && node.role !== 'leader' && n.status === 'up' && mayLead(node) && (node.ble === null || node.role === 'candidate');
  return {
    role: node.role,
    ballot: ballotFrame(node.role === 'follower' ? node.promised : node.ballot),
    promised: ballotFrame(node.promised),
    leader: node.leader,
    commitIndex: node.commitIndex,
    appliedIndex: node.appliedIndex,
    promises:
      node.candidacy === null
        ? null
        : { from: [...node.candidacy.promises.keys()], needed: neededOf(node, governing(node, node.commitIndex + 1), 'phase1') },
    timeout: timed ? { setAt: timer.setAt, dueAt: timer.dueAt } : null,
  };
}

function gapsOf(n: SimNode): Slot[] {
  const gaps: Slot[] = [];
  const { log, commitIndex } = n.node;
  let open: Slot[] = [];
  for (let slot = commitIndex + 1; slot <= Math.min(log.last(), commitIndex + MAX_GAPS * 4); slot++) {
    if (log.chosen(slot) === undefined) open.push(slot);
    else {
      gaps.push(...open);
      open = [];
    }
  }
  return gaps.slice(0, MAX_GAPS);
}

function lackingOf(world: World): readonly Slot[] {
  const lacking = new Set<Slot>();
  for (const n of world.nodes) {
    if (n.status === 'crashed') continue;
    const { log, appliedIndex } = n.node;
    const end = Math.min(gapsEnd(n, heardBy(n)), appliedIndex + MAX_GAPS);
    for (let slot = appliedIndex + 1; slot <= end; slot++)
      if (log.chosen(slot) === undefined && log.vote(slot) === undefined) lacking.add(slot);
  }
  return [...lacking].sort((a, b) => a - b);
}

function truthCell(world: World, votes: readonly StoredVotes[], slot: Slot, checks: ChoicesSeen | null): CellFrame {
  const truth = truthOf(world, votes, slot, checks);
  if (truth === null) return world.nodes.some((n) => slot <= n.node.log.floor) ? FOLDED : EMPTY;
  return cell(truth.applied ? 'applied' : 'chosen', truth.entry, truth.ballot === null ? null : ballotFrame(truth.ballot));
}

function rowOf(n: SimNode, votes: StoredVotes, slots: readonly Slot[]): CellFrame[] {
  const down = n.status === 'crashed';
  const disk = down ? diskKnowledge(n) : null;
  const heard = down ? 0 : heardBy(n);
  return slots.map((slot) => {
    const vote = votes.get(slot)?.[0];
    if (disk !== null) return downCell(n, vote, slot, disk.commitIndex);
    return upCell(n, vote, slot, heard);
  });
}

// A damaged node has stopped, so slots that it heard of but could not write are not gaps.
const heardBy = (n: SimNode): Slot => (n.status === 'damaged' ? lastSlotOnDisk(n) : heardOf(n));

/** Returns the last slot at which a missing entry counts as a gap. */
const gapsEnd = (n: SimNode, heard: Slot): Slot => Math.max(heard - 1, n.node.behind?.upTo ?? 0);

// A crashed node has only its disk. Its memory, including the state machine, is lost.
function downCell(n: SimNode, vote: StoredVote | undefined, slot: Slot, commitIndex: Slot): CellFrame {
  const learned = slot <= commitIndex ? n.node.log.chosen(slot) : undefined;
  if (learned !== undefined) return cell('chosen', learned, ballotFor(learned, vote));
  if (vote !== undefined) return cell('voted', vote.entry, ballotFrame(vote.ballot));
  return slot <= n.node.log.floor ? FOLDED : EMPTY;
}

function upCell(n: SimNode, vote: StoredVote | undefined, slot: Slot, heard: Slot): CellFrame {
  if (slot <= n.node.log.floor) return FOLDED;
  const chosen = n.node.log.chosen(slot);
  if (chosen !== undefined)
    return cell(slot <= n.node.appliedIndex && !isWitness(n.node.settings, n.id) ? 'applied' : 'chosen', chosen, ballotFor(chosen, vote));
  if (vote !== undefined) return cell(vote.synced ? 'voted' : 'written', vote.entry, ballotFrame(vote.ballot));
  if (slot <= n.node.appliedIndex) return FOLDED; // Covered by an installed checkpoint but not yet truncated.
  return slot <= gapsEnd(n, heard) ? GAP : EMPTY;
}

/** Returns the ballot of the node's own vote for this entry, or null if the node only learned the entry from others. */
const ballotFor = (entry: Entry, vote: StoredVote | undefined): CellFrame['ballot'] =>
  vote !== undefined && sameEntry(vote.entry, entry) ? ballotFrame(vote.ballot) : null;
