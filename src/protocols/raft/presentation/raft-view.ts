// Builds Raft view data (`ProtocolFrameBuilder`): server cards, each server's log, and the entries actually committed. Colors identify
// terms.
import type { Slot } from '../../../base/units.ts';
import { formatNodeList, pluralize } from '../../../base/format.ts';
import { raftTermToBallot } from '../../common/ballot.ts';
import type { Configuration } from '../../common/members.ts';
import { countVotes, votersOf } from '../algorithm/configuration.ts';
import type { RaftServer } from '../algorithm/server.ts';
import { findChosenByQuorum, findCurrentLeader } from '../../../core/sim/ground-truth.ts';
import { localTime, localToGlobalDuration } from '../../../core/sim/clock.ts';
import { diskRecords } from '../../../core/sim/disk.ts';
import type { Raft } from '../simulation/raft.ts';
import { RAFT_STATE_READER } from '../simulation/raft-reader.ts';
import type { SimNode } from '../../../core/sim/sim-node.ts';
import type { World } from '../../../core/sim/world.ts';
import { makeLogCell, EMPTY_CELL, CHECKPOINTED_CELL } from '../../../core/view/log-cells.ts';
import type { BallotViewModel, LogCellViewModel, SlotDetail } from '../../../core/view/frame.ts';
import type { ProtocolNodeFields, ProtocolFrameBuilder } from '../../../core/view/protocol-view.ts';
import type { ChosenValueLookup } from '../../../core/sim/invariant-checks.ts';
import { describeWhyNodeIsBlocked } from '../../../core/view/node-blocker.ts';
import { toBallotViewModel } from '../../../core/view/labels.ts';
import { raftAlgorithmOf } from '../simulation/raft-algorithm.ts';

type RaftNode = SimNode<Raft>;

const termFrame = (term: number): BallotViewModel | null => toBallotViewModel(raftTermToBallot(term));

/** Caches the state that each crashed server would recover. A crashed server's disk changes only through user input. */
const recoveryCache = new WeakMap<RaftServer, { readonly rows: number; readonly server: RaftServer }>();

/** Returns a server's state. For a crashed server, recovers it from the disk. */
function serverOf({ id, status, node, disk }: RaftNode): RaftServer {
  if (status !== 'crashed') return node;
  const rows = disk.rows.length;
  if (recoveryCache.get(node)?.rows !== rows)
    recoveryCache.set(node, { rows, server: raftAlgorithmOf(node.settings).recover(id, node.settings, diskRecords(disk), null) });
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

function truthAt(world: World<Raft>, index: Slot, checks: ChosenValueLookup | null): LogCellViewModel {
  const committed = findChosenByQuorum(world, index, checks);
  const isApplied = world.nodes.some((n) => n.node.appliedIndex >= index);
  if (committed !== null) return makeLogCell(isApplied ? 'applied' : 'chosen', committed.entry, toBallotViewModel(committed.ballot));
  return world.nodes.some((n) => index <= n.node.log.floor) ? CHECKPOINTED_CELL : EMPTY_CELL;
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
    role: s.role,
    ballot: termFrame(s.term),
    promised: termFrame(s.term),
    votedFor: s.votedFor,
    ...(s.leadership !== null && { followers: RAFT_STATE_READER.followers!(s) }),
    leader: s.leader,
    commitIndex: s.commitIndex,
    appliedIndex: n.status === 'crashed' ? 0 : s.appliedIndex,
    promises:
      candidacy === null || candidacy.pre
        ? null
        : {
            from: votersOf(configuration).filter((id) => (candidacy.votes & (1 << id)) !== 0),
            needed: countVotes(configuration, candidacy.votes).needed,
          },
    timeout: timeout === undefined ? null : { setAt: timeout.setAt, dueAt: timeout.dueAt },
    waitsFor: describeWhyNodeIsBlocked(n, world) ?? describeServerWait(n),
    membership: RAFT_STATE_READER.membership(s),
    change: describeMembershipWait(s),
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

function describeMembershipWait(s: RaftServer): string {
  const l = s.leadership;
  if (l === null || raftAlgorithmOf(s.settings).isMembershipSettled(s, l)) return '';
  const needsOwnCommit = s.log.termAt(s.commitIndex) !== s.term && !s.settings.broken.has('change-before-commit');
  if (l.change !== null && needsOwnCommit) return 'Waiting to commit an entry of the current term first.';
  if (l.change !== null)
    return `Waiting for ${l.change.round ? 'the new servers to catch up' : 'a majority of the new members to respond'}.`;
  return `Waiting for the ${s.log.configuration().old === null ? 'new' : 'joint'} configuration to be committed.`;
}

function describeServerWait({ node: s, disk }: RaftNode): string {
  const { candidacy, leadership } = s;
  if (leadership?.transfer) return `Waiting for n${leadership.transfer.to} to take over.`;
  if (leadership !== null) {
    const next = Math.max(s.commitIndex + 1, leadership.first);
    return describeMembershipWait(s) || (next <= s.log.last() ? `Waiting for a majority to store index ${next}.` : '');
  }
  if (disk.held.some((h) => h.sends.length > 0)) return 'Waiting for the fsync of its latest write.';
  if (candidacy === null) return s.leader === 0 ? 'Waiting for a leader.' : '';
  const { count, needed } = countVotes(s.log.configuration(), candidacy.votes);
  return `Waiting for ${pluralize(needed - count, candidacy.pre ? 'more pre-vote' : 'more vote')}.`;
}

function configurations(world: World<Raft>): readonly Configuration[] {
  const { log } = referenceServer(world);
  const all = [log.configuration()];
  while (all[0]!.index > log.floor) all.unshift(log.configurationAt(all[0]!.index - 1));
  return all.map((c) => ({ slot: c.index, from: Math.max(1, c.index), members: votersOf(c) }));
}

function describeCommitStatus(state: LogCellViewModel['state'], entry: string): string {
  if (state === 'folded') return 'The entry is committed and is covered by a snapshot.';
  if (state === 'empty')
    return 'Nothing is committed here yet. A majority must store this entry or a later entry on disk during that entry’s own term (RC1, RC2).';
  return state === 'applied' ? `${entry} is committed.` : `${entry} is committed, but no server has applied it yet.`;
}

function indexDetail(world: World<Raft>, index: Slot, checks: ChosenValueLookup | null): SlotDetail {
  const holders = new Map<string, number[]>();
  for (const n of world.nodes) {
    const { state, text, ballot } = row(n, [index])[0]!;
    if (ballot === null) continue;
    const key = `${text} (term ${ballot.round}) is ${state === 'written' ? 'waiting for fsync on' : 'in the log of'}`;
    holders.set(key, [...(holders.get(key) ?? []), n.id]);
  }
  const { state, text } = truthAt(world, index, checks);
  const summary = state === 'empty' && holders.size === 0 ? 'No server has an entry here.' : describeCommitStatus(state, text);
  return { slot: index, lines: [summary, ...[...holders].map(([description, nodes]) => `${description} ${formatNodeList(nodes)}.`)] };
}

export const RAFT_FRAME_BUILDER: ProtocolFrameBuilder<Raft> = {
  card,
  // Rule RL3: a Raft log has no gaps.
  extent: (world) => ({
    last: Math.max(...world.nodes.map((n) => serverOf(n).log.last())),
    commitIndex: referenceServer(world).commitIndex,
    gaps: [],
    lacking: [],
  }),
  row,
  truth: (world, slots, checks) => slots.map((index) => truthAt(world, index, checks)),
  configurations,
  members: (world) => RAFT_STATE_READER.members(referenceServer(world)),
  slot: indexDetail,
};
