// Multi-Paxos implementation of `ProtocolFrameBuilder` (protocol-view.ts): node cards and each node's log. Cost is
// proportional to the visible slots, not to the log length.
import { configurationForSlot, sameEntry, isWitness, formatBallot, sameBallot, type Entry } from '../../../consensus/index.ts';
import { activeConfigurations, requiredVotes } from '../algorithm/configuration.ts';
import {
  hasLostVolatileState,
  isConfiguredWitness,
  localTime,
  localToGlobalDuration,
  newestRecords,
  type Flight,
  type SimNode,
  type World,
} from '../../../core/sim/index.ts';
import { makeLogCell, toEntryRecord, EMPTY_CELL, CHECKPOINTED_CELL, LOG_GAP_CELL, toBallotViewModel } from '../../../core/view/labels.ts';
import { clusterLastSlot, collectConfigurations, findLeaderOrMostCaughtUp, membersAtSlot, nodeLastSlot } from './paxos-extent.ts';
import { lastSlotOnDisk, readRecoverableState, readStoredVotes, type StoredVote, type StoredVotes } from './stored-votes.ts';
import { isChangingMembers, membershipStatusOf } from '../simulation/paxos-reader.ts';
import type { ProtocolFrameBuilder } from '../../../core/view/protocol-view.ts';
import { findChangeWait, findPaxosWait, isSeparateProposer, standingOf } from './paxos-waits.ts';
import { wordWait } from '../../../core/claims/wait-claims.ts';
import { termsOf } from '../../../core/sim/protocol/protocol-catalog.ts';
import { isClient, type Slot } from '../../../base/index.ts';
import type { Reject } from '../algorithm/messages.ts';
import type { LogCellViewModel, NodeViewModel, MessageShape, CheckpointViewModel, LeaseViewModel } from '../../../core/view/frame.ts';
import { paxosAlgorithmOf, type MultiPaxos } from '../simulation/multi-paxos.ts';
import { listVotesWithQuorum, projectOneValueNode } from './one-value-view.ts';

type NodeExtras = Pick<NodeViewModel, 'membership' | 'witness' | 'unaware' | 'change' | 'checkpoint' | 'logFloor' | 'leases'>;

/** Builds display data for a Multi-Paxos node's membership, checkpoint and leases. Converts local times to simulation time. */
function buildNodeStatusDetails(world: World<MultiPaxos>, n: SimNode<MultiPaxos>): NodeExtras {
  const down = n.status === 'crashed';
  return {
    membership: standingOf(world, n),
    ...(isConfiguredWitness(world.config, n.id) ? { witness: true } : {}),
    ...(isUnawareOfRemoval(world, n) ? { unaware: true } : {}),
    change: down ? '' : describeChange(world, n),
    checkpoint: projectCheckpoint(n),
    logFloor: n.node.log.floor,
    leases: down ? [] : projectLeases(world, n),
  };
}

function describeChange(world: World<MultiPaxos>, n: SimNode<MultiPaxos>): string {
  const wait = findChangeWait(world, n);
  if (wait !== null) return wordWait(n.id, wait, termsOf(world.config));
  return isChangingMembers(n.node) ? 'The new configuration has not taken effect yet.' : '';
}

// Rules M3, A4: whether the node believes it is a member but is in neither the current configuration nor a later one. A new node can learn
// its configuration before that takes effect.
function isUnawareOfRemoval(world: World<MultiPaxos>, n: SimNode<MultiPaxos>): boolean {
  if (membershipStatusOf(n.node) !== 'member') return false;
  const next = Math.max(...world.nodes.map((x) => x.node.commitIndex)) + 1;
  if (membersAtSlot(world, next).includes(n.id)) return false;
  return !collectConfigurations(world).some((c) => c.from > next && c.members.includes(n.id));
}

function projectCheckpoint(n: SimNode<MultiPaxos>): CheckpointViewModel {
  const { checkpoint, taking, installing } = n.node;
  const timer = n.timers.get('checkpoint');
  const down = n.status === 'crashed';
  return {
    index: checkpoint?.index ?? 0,
    bytes: checkpoint?.bytes ?? 0,
    taking:
      taking === null || down
        ? null
        : { index: taking.index, bytes: taking.bytes, setAt: timer?.setAt ?? 0, until: timer === undefined ? null : timer.dueAt },
    installingFrom: down ? 0 : (installing?.from ?? 0),
  };
}

// Rules Q3, Q4: converts lease expiry from the node's clock to simulation time.
function projectLeases(world: World<MultiPaxos>, n: SimNode<MultiPaxos>): LeaseViewModel[] {
  const { node } = n;
  if (node.settings.leaseMicros === 0) return [];
  const now = localTime(n.clock, world.now);
  const leases: LeaseViewModel[] = [];
  const add = (what: LeaseViewModel['what'], owner: number, until: number): void => {
    if (until > now) leases.push({ what, node: owner, until: world.now + localToGlobalDuration(n.clock, until - now) });
  };
  if (node.leadership !== null) {
    add('leader', n.id, paxosAlgorithmOf(node.settings).leaderLeaseExpiry(node, node.leadership, now));
    for (const [holder, until] of node.holders) add('holder', holder, until);
  } else {
    add('follower', n.id, node.followerLease.until);
    const granted = paxosAlgorithmOf(node.settings).blockingLease(node, now);
    if (paxosAlgorithmOf(node.settings).isBoundByLease(node, n.id, now)) add('bound', granted.to, granted.until);
  }
  return leases;
}

/** Maximum number of log gaps listed in one UI update. */
const MAX_GAPS = 64;

// A separate proposer stores its proposals like votes, but they count in no quorum (rule E10), so its row shows none.
const votesIn = (n: SimNode<MultiPaxos>, slots: readonly Slot[]): StoredVotes =>
  isSeparateProposer(n) ? new Map() : readStoredVotes(n, slots[0]!, slots.at(-1)!);

export const PAXOS_FRAME_BUILDER: ProtocolFrameBuilder<MultiPaxos> = {
  card: (world, n) => ({
    ...nodeStateOf(n),
    ...(world.config.oneValue ? { oneValue: projectOneValueNode(world, n) } : buildNodeStatusDetails(world, n)),
  }),
  summary: nodeStateOf,
  votesWithQuorum: listVotesWithQuorum,
  record(r) {
    if (r.type === 'identity') return { kind: 'identity', label: 'identity', ballot: null };
    if (r.type === 'checkpoint') return { kind: 'checkpoint', label: 'checkpoint', ballot: null };
    if (r.type === 'promise') return { kind: 'ballot', label: `promise ${formatBallot(r.ballot)}`, ballot: toBallotViewModel(r.ballot) };
    return toEntryRecord(r.entry, r.type === 'vote' ? toBallotViewModel(r.ballot) : null);
  },
  recordContents(r) {
    if (r.type === 'identity') return {};
    const { commitIndex } = r;
    if (r.type === 'learned') return { commitIndex, stored: { slot: r.slot, entry: r.entry, ballot: null } };
    const promise = { ballot: r.ballot };
    if (r.type === 'vote') return { commitIndex, promise, stored: r };
    return r.type === 'checkpoint' ? { commitIndex, promise, checkpoint: r.checkpoint } : { commitIndex, promise };
  },
  storesOnlyProposals: isSeparateProposer,
  electorates: ({ node }, phase) =>
    activeConfigurations(node)
      .slice(0, phase === 'phase2' ? 1 : undefined)
      .map((c) => ({ members: c.members, needed: requiredVotes(node, c, phase) })),
  extent(world) {
    const reference = findLeaderOrMostCaughtUp(world);
    const commitIndex = reference?.node.commitIndex ?? Math.max(0, ...world.nodes.map((n) => readRecoverableState(n).commitIndex));
    return {
      last: clusterLastSlot(world),
      commitIndex,
      gaps: reference === null ? [] : gapsOf(reference),
      lacking: findMissingSlots(world),
    };
  },
  row: (n, slots) => rowOf(n, votesIn(n, slots), slots),
  checkpoint({ node, disk, status }) {
    const index = status === 'crashed' ? undefined : node.installing?.index;
    for (let i = disk.rows.length - 1; index !== undefined && i >= 0; i--) {
      const { record } = disk.rows.get(i)!;
      if (record.type === 'checkpoint' && record.checkpoint.index === index) return { ...record.checkpoint, isUnsynced: i >= disk.durable };
    }
    return node.checkpoint && { ...node.checkpoint, isUnsynced: false };
  },
  configurations: collectConfigurations,
  members: membersAtSlot,
  wait: findPaxosWait,
  flightShape: (world, f) => (f.message.type === 'Reject' ? rejectedPhase(world, f, f.message) : null),
};

type NodeStateFields = Pick<
  NodeViewModel,
  'role' | 'ballot' | 'promised' | 'leader' | 'commitIndex' | 'appliedIndex' | 'promises' | 'timeout'
>;

function nodeStateOf(n: SimNode<MultiPaxos>): NodeStateFields {
  return n.status === 'crashed' ? crashedNodeState(n) : runningNodeState(n);
}

function crashedNodeState(n: SimNode<MultiPaxos>): NodeStateFields {
  const disk = readRecoverableState(n);
  const promised = toBallotViewModel(disk.promised);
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

function runningNodeState(n: SimNode<MultiPaxos>): NodeStateFields {
  const { node } = n;
  const timer = n.timers.get('election') ?? n.timers.get('candidacy');
  // Rules A4, W1, E8: hide a timeout that cannot start an election.
  const showTimeout =
    timer !== undefined &&
    n.status === 'up' &&
    (node.oneValue !== undefined || (node.role !== 'leader' && paxosAlgorithmOf(node.settings).mayLead(node))) &&
    (node.ble === null || node.role === 'candidate');
  return {
    role: node.role,
    ballot: toBallotViewModel(node.role === 'follower' ? node.promised : node.ballot),
    promised: toBallotViewModel(node.promised),
    leader: node.leader,
    commitIndex: node.commitIndex,
    appliedIndex: node.appliedIndex,
    promises:
      node.candidacy === null
        ? null
        : {
            from: [...node.candidacy.promises.keys()],
            needed: node.settings.rules ? null : requiredVotes(node, configurationForSlot(node, node.commitIndex + 1), 'phase1'),
          },
    timeout: showTimeout ? { setAt: timer.setAt, dueAt: timer.dueAt } : null,
  };
}

function gapsOf(n: SimNode<MultiPaxos>): Slot[] {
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

function findMissingSlots(world: World<MultiPaxos>): readonly Slot[] {
  const lacking = new Set<Slot>();
  for (const n of world.nodes) {
    if (n.status === 'crashed') continue;
    const { log, appliedIndex } = n.node;
    const end = Math.min(effectiveLastSlot(n) - 1, appliedIndex + MAX_GAPS);
    for (let slot = appliedIndex + 1; slot <= end; slot++)
      if (log.chosen(slot) === undefined && log.vote(slot) === undefined) lacking.add(slot);
  }
  return [...lacking].sort((a, b) => a - b);
}

function rowOf(n: SimNode<MultiPaxos>, votes: StoredVotes, slots: readonly Slot[]): LogCellViewModel[] {
  if (hasLostVolatileState(n)) {
    const { commitIndex } = readRecoverableState(n);
    const checkpointIndex = storedCheckpointIndex(n);
    return slots.map((slot) => crashedNodeCell(n, votes.get(slot)?.[0], slot, commitIndex, checkpointIndex));
  }
  const lastSlot = effectiveLastSlot(n);
  return slots.map((slot) => runningNodeCell(n, votes.get(slot)?.[0], slot, lastSlot));
}

// A node with a damaged disk has stopped, so slots that it knew of but could not write are not shown as log gaps.
const effectiveLastSlot = (n: SimNode<MultiPaxos>): Slot => (n.status === 'damaged' ? lastSlotOnDisk(n) : nodeLastSlot(n));

function hasLearnedRecord({ disk }: SimNode<MultiPaxos>, slot: Slot): boolean {
  for (const record of newestRecords(disk)) if (record.type === 'learned' && record.slot === slot) return true;
  return false;
}

/** The last slot of the newest checkpoint on the disk, or 0. The node may have had a later one, which it has lost. */
function storedCheckpointIndex({ node, disk }: SimNode<MultiPaxos>): Slot {
  // The disk of a node that has never had a checkpoint can be too long to search for every frame.
  if (node.log.floor === 0 && node.checkpoint === null && !node.installing) return 0;
  for (const record of newestRecords(disk)) if (record.type === 'checkpoint') return record.checkpoint.index;
  return 0;
}

// A crashed node has only its disk. Its memory, including the state machine, is lost.
function crashedNodeCell(
  n: SimNode<MultiPaxos>,
  vote: StoredVote | undefined,
  slot: Slot,
  commitIndex: Slot,
  checkpointIndex: Slot,
): LogCellViewModel {
  const known = n.node.log.chosen(slot);
  const learned = slot <= commitIndex || (known !== undefined && vote === undefined && hasLearnedRecord(n, slot)) ? known : undefined;
  if (learned !== undefined) return makeLogCell('chosen', learned, ballotFor(learned, vote));
  if (vote !== undefined) return makeLogCell(vote.synced ? 'voted' : 'written', vote.entry, toBallotViewModel(vote.ballot));
  return slot <= checkpointIndex ? CHECKPOINTED_CELL : EMPTY_CELL;
}

function runningNodeCell(n: SimNode<MultiPaxos>, vote: StoredVote | undefined, slot: Slot, lastSlot: Slot): LogCellViewModel {
  if (slot <= n.node.log.floor) return CHECKPOINTED_CELL;
  const chosen = n.node.log.chosen(slot);
  if (chosen !== undefined)
    return makeLogCell(
      slot <= n.node.appliedIndex && !isWitness(n.node.settings, n.id) ? 'applied' : 'chosen',
      chosen,
      ballotFor(chosen, vote),
    );
  if (vote !== undefined) return makeLogCell(vote.synced ? 'voted' : 'written', vote.entry, toBallotViewModel(vote.ballot));
  // An installed checkpoint covers its slots before the log is truncated. The applied index is no substitute: with rule R3 off, it can be
  // past a gap.
  if (slot <= Math.max(n.node.checkpoint?.index ?? 0, n.node.installing?.index ?? 0)) return CHECKPOINTED_CELL;
  return slot < lastSlot ? LOG_GAP_CELL : EMPTY_CELL;
}

/** Returns the ballot of the node's own vote for this entry, or null if the node only learned the entry from others. */
const ballotFor = (entry: Entry, vote: StoredVote | undefined): LogCellViewModel['ballot'] =>
  vote !== undefined && sameEntry(vote.entry, entry) ? toBallotViewModel(vote.ballot) : null;

/** Number of recent slots searched for a vote in a given ballot. */
const VOTE_SEARCH_SLOTS = 32;

// A Reject does not identify the request it rejects. Classify it as Phase 2 if the recipient leads the rejected ballot or has voted in it,
// and otherwise as Phase 1.
function rejectedPhase(world: World<MultiPaxos>, f: Flight<MultiPaxos>, m: Reject): MessageShape {
  const node = isClient(f.to) ? undefined : world.nodes[f.to - 1]?.node;
  if (node === undefined) return 'phase1';
  if (node.role === 'leader' && sameBallot(node.ballot, m.refused)) return 'phase2';
  const last = node.log.lastVote();
  for (let slot = last; slot > Math.max(node.log.floor, last - VOTE_SEARCH_SLOTS); slot--) {
    const vote = node.log.vote(slot);
    if (vote !== undefined && sameBallot(vote.ballot, m.refused)) return 'phase2';
  }
  return 'phase1';
}
