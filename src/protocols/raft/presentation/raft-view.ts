// Builds Raft view data (`ProtocolFrameBuilder`): server cards and each server's log. Colors identify terms.
import { majorityOf, nodeName, type Slot } from '../../../base/index.ts';
import { termsOf } from '../../../core/sim/protocol/protocol-catalog.ts';
import { raftTermToBallot, type Configuration } from '../../../consensus/index.ts';
import { countVotes, votersOf } from '../algorithm/configuration.ts';
import type { RaftServer } from '../algorithm/server.ts';
import { findCurrentLeader } from '../../../core/sim/protocol/reader.ts';
import { localTime, localToGlobalDuration } from '../../../core/sim/cluster/clock.ts';
import { diskRecords } from '../../../core/sim/cluster/disk.ts';
import { raftAlgorithmOf, type Raft } from '../simulation/raft.ts';
import { RAFT_STATE_READER } from '../simulation/raft-reader.ts';
import { hasLostVolatileState, type SimNode } from '../../../core/sim/cluster/sim-node.ts';
import type { World } from '../../../core/sim/types.ts';
import { makeLogCell, toEntryRecord, EMPTY_CELL, CHECKPOINTED_CELL, toBallotViewModel } from '../../../core/view/labels.ts';
import type { BallotViewModel, LogCellViewModel } from '../../../core/view/frame.ts';
import type { ProtocolNodeFields, ProtocolNodeSummary, ProtocolFrameBuilder } from '../../../core/view/protocol-view.ts';
import { wordWait, type Wait } from '../../../core/claims/wait-claims.ts';

type RaftNode = SimNode<Raft>;

const termFrame = (term: number): BallotViewModel | null => toBallotViewModel(raftTermToBallot(term));

/** Caches the state that each crashed server would recover. A crashed server's disk changes only through user input. */
const recoveryCache = new WeakMap<RaftServer, { readonly rows: number; readonly server: RaftServer }>();

/** Returns a server's state. For a server that has only its disk, recovers it from there. */
function serverOf(n: RaftNode): RaftServer {
  const { id, node, disk } = n;
  if (!hasLostVolatileState(n)) return node;
  const rows = disk.rows.length;
  // Recovery removes a torn record.
  const intactRecords = () => [...diskRecords(disk)].filter((_, i) => disk.rows.get(i)!.flaw !== 'torn');
  if (recoveryCache.get(node)?.rows !== rows)
    recoveryCache.set(node, { rows, server: raftAlgorithmOf(node.settings).recover(id, node.settings, intactRecords(), null) });
  return recoveryCache.get(node)!.server;
}

/** Returns the leader, or else the server with the highest commit index. */
const referenceServer = (world: World<Raft>): RaftServer =>
  findCurrentLeader(world)?.node ?? world.nodes.map(serverOf).reduce((a, b) => (b.commitIndex > a.commitIndex ? b : a));

/** Returns the first log index whose entry is written but not yet synced, or Infinity if there is none. */
function unsyncedFrom({ disk: { rows, durable } }: RaftNode): Slot {
  let from = Infinity;
  for (let i = durable; i < rows.length; i++) from = Math.min(from, RAFT_STATE_READER.voteIn(rows.get(i)!.record)?.slot ?? Infinity);
  return from;
}

function row(n: RaftNode, slots: readonly Slot[]): readonly LogCellViewModel[] {
  const { log, appliedIndex } = serverOf(n);
  const unsynced = unsyncedFrom(n);
  return slots.map((index) => {
    const held = log.get(index);
    if (held === undefined) return index <= log.floor ? CHECKPOINTED_CELL : EMPTY_CELL;
    return makeLogCell(index <= appliedIndex ? 'applied' : index < unsynced ? 'voted' : 'written', held.entry, termFrame(held.term));
  });
}

function summary(n: RaftNode): ProtocolNodeSummary {
  const { role, term, commitIndex, appliedIndex } = serverOf(n);
  return { role, promised: termFrame(term), commitIndex, appliedIndex: n.status === 'crashed' ? 0 : appliedIndex };
}

// Rule RM8: whether the server counts itself as a member, although a committed configuration has removed it.
function isUnawareOfRemoval(world: World<Raft>, s: RaftServer): boolean {
  const { log, commitIndex } = referenceServer(world);
  const latest = log.configuration();
  const isRemoved = latest.index <= commitIndex && latest.index > s.log.configuration().index && !votersOf(latest).includes(s.id);
  return isRemoved && RAFT_STATE_READER.membership(s) === 'member';
}

function card(world: World<Raft>, n: RaftNode): ProtocolNodeFields {
  const s = serverOf(n);
  const { candidacy, snapshot, taking } = s;
  const configuration = s.log.configuration();
  const timeout =
    n.status === 'up' && s.role !== 'leader' && raftAlgorithmOf(s.settings).mayCampaign(s) ? n.timers.get('election') : undefined;
  const serializeTimer = n.timers.get('checkpoint');
  const now = localTime(n.clock, world.now);
  const leaseLeft = RAFT_STATE_READER.leaseUntil(s, now) - now;
  return {
    ...summary(n),
    ballot: termFrame(s.term),
    votedFor: s.votedFor,
    ...(s.leadership !== null && { followers: RAFT_STATE_READER.followers!(s) }),
    leader: s.leader,
    promises:
      candidacy === null || candidacy.pre
        ? null
        : {
            from: votersOf(configuration).filter((id) => (candidacy.votes & (1 << id)) !== 0),
            needed: countVotes(configuration, candidacy.votes).needed,
          },
    timeout: timeout === undefined ? null : { setAt: timeout.setAt, dueAt: timeout.dueAt },
    membership: RAFT_STATE_READER.membership(s),
    ...(isUnawareOfRemoval(world, s) && { unaware: true }),
    change: wordWait(n.id, findChangeWait(s), termsOf(world.config)),
    checkpoint: {
      index: snapshot?.index ?? 0,
      bytes: snapshot?.bytes ?? 0,
      taking: taking && {
        index: taking.index,
        bytes: taking.bytes,
        setAt: serializeTimer?.setAt ?? 0,
        until: serializeTimer?.dueAt ?? null,
      },
      installingFrom: 0,
    },
    logFloor: s.log.floor,
    leases:
      s.leadership !== null && leaseLeft > 0
        ? [{ what: 'leader', node: n.id, until: world.now + localToGlobalDuration(n.clock, leaseLeft) }]
        : [],
  };
}

function findChangeWait(s: RaftServer): Wait | null {
  const l = s.leadership;
  if (l === null || raftAlgorithmOf(s.settings).isMembershipSettled(s, l)) return null;
  if (l.change === null) return { reason: 'change-commit', text: s.log.configuration().old === null ? 'new' : 'joint' };
  const needsOwnCommit = s.log.termAt(s.commitIndex) !== s.term && !s.settings.broken.has('change-before-commit');
  return { reason: needsOwnCommit ? 'change-own-term' : l.change.round ? 'change-catch-up' : 'change-replies', nodes: l.change.members };
}

function findServerWait(_world: World<Raft>, { node: s }: RaftNode): Wait | null {
  const { candidacy, leadership } = s;
  if (leadership?.transfer) return { reason: 'transfer', nodes: [leadership.transfer.to] };
  if (leadership !== null) {
    const slot = Math.max(s.commitIndex + 1, leadership.first);
    return findChangeWait(s) ?? (slot <= s.log.last() ? { reason: 'quorum', slot } : null);
  }
  if (candidacy === null) return s.leader === 0 && RAFT_STATE_READER.membership(s) !== 'removed' ? { reason: 'leader' } : null;
  const { count, needed } = countVotes(s.log.configuration(), candidacy.votes);
  return { reason: candidacy.pre ? 'pre-votes' : 'election', count: Math.max(1, needed - count) };
}

function configurations(world: World<Raft>): readonly Configuration[] {
  const { log } = referenceServer(world);
  const all = [log.configuration()];
  while (all[0]!.index > log.floor) all.unshift(log.configurationAt(all[0]!.index - 1));
  return all.map((c) => ({ slot: c.index, from: Math.max(1, c.index), members: votersOf(c) }));
}

export const RAFT_FRAME_BUILDER: ProtocolFrameBuilder<Raft> = {
  card,
  summary,
  record(r) {
    if (r.type === 'identity') return { kind: 'identity', label: 'identity', ballot: null };
    if (r.type === 'snapshot') return { kind: 'checkpoint', label: 'snapshot', ballot: null };
    if (r.type === 'append') return toEntryRecord(r.entry, termFrame(r.term));
    return {
      kind: 'ballot',
      label: r.votedFor === 0 ? `term ${r.term}` : `t${r.term}, vote ${nodeName(r.votedFor)}`,
      ballot: termFrame(r.term),
    };
  },
  recordContents(r) {
    if (r.type === 'identity') return {};
    const ballot = raftTermToBallot(r.term);
    if (r.type === 'append') return { stored: { slot: r.index, entry: r.entry, ballot }, deletesAfter: r.index };
    const promise = { ballot, votedFor: r.votedFor };
    return r.type === 'snapshot' ? { promise, checkpoint: r.snapshot, deletesAfter: r.last } : { promise };
  },
  electorates(n) {
    const { old, members } = serverOf(n).log.configuration();
    return (old === null ? [members] : [old, members]).map((side) => ({ members: side, needed: majorityOf(side.length) }));
  },
  // Rule RL3: a Raft log has no gaps.
  extent: (world) => ({
    last: Math.max(...world.nodes.map((n) => serverOf(n).log.last())),
    commitIndex: referenceServer(world).commitIndex,
    gaps: [],
    lacking: [],
  }),
  row,
  checkpoint(n) {
    const { snapshot } = serverOf(n);
    const { rows, durable } = n.disk;
    const unsynced = Array.from({ length: rows.length - durable }, (_, i) => rows.get(durable + i)!.record);
    return snapshot && { ...snapshot, isUnsynced: unsynced.some((r) => r.type === 'snapshot' && r.snapshot === snapshot) };
  },
  configurations,
  members: (world) => RAFT_STATE_READER.members(referenceServer(world)),
  wait: findServerWait,
};
