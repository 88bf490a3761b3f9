// Rebuilds a node by replaying its disk records (rule D7). A node whose disk is damaged or lost does not vote (rules D7, D8).
import { spellNode } from '../../base/index.ts';
import type { NodeId, Slot } from '../../base/units.ts';
import { compareBallots, NO_BALLOT, type Ballot } from '../../consensus/ballot.ts';
import { restoreCheckpoint, type Checkpoint } from './checkpoint.ts';
import { SlotLog } from '../../protocols/paxos/algorithm/log.ts';
import { StateMachine } from '../../consensus/state-machine.ts';
import type { PaxosNode } from './node.ts';
import type { DiskRecord } from './records.ts';
import type { PaxosSettings } from './settings.ts';
import { NO_TAKEOVER_BACKOFF } from '../../consensus/timeouts.ts';
import { NO_LEASE } from './leases.ts';

/** Builds a restarted node from its records. `damage` is the reason why the disk cannot be trusted, or null. */
export function recoverNode(id: NodeId, settings: PaxosSettings, records: Iterable<DiskRecord>, damage: string | null): PaxosNode {
  const recovered = replay(records);
  const node: PaxosNode = {
    id,
    settings,
    damage: damage ?? identityDamage(id, settings, recovered.identity),
    replayed: recovered.replayed,
    promised: recovered.promised,
    log: recovered.log,
    role: 'follower',
    ballot: NO_BALLOT,
    leader: 0,
    leaderBallot: NO_BALLOT,
    expecting: false,
    heardAt: null,
    preVote: null,
    ble: null,
    reached: 0,
    takeover: NO_TAKEOVER_BACKOFF,
    roundSeen: recovered.promised.round,
    commitIndex: recovered.commitIndex,
    appliedIndex: 0,
    machine: new StateMachine(),
    attempts: 0,
    candidacy: null,
    leadership: null,
    queue: [],
    waiting: new Map(),
    behind: null,
    configurations: [{ from: 1, slot: 0, members: settings.members }],
    retired: [],
    removedBy: 0,
    informedMembers: 0,
    checkpoint: recovered.checkpoint,
    taking: null,
    installing: null,
    checkpointAt: 0,
    checkpointPutOff: false,
    replicaCheckpoints: {},
    offers: new Map(),
    bound: NO_LEASE,
    displacedLease: NO_LEASE,
    barredUntil: 0,
    holders: new Map(),
    followerLease: { until: 0, upTo: 0, ballot: NO_BALLOT },
    reads: [],
  };
  if (recovered.checkpoint !== null) restoreCheckpoint(node, recovered.checkpoint);
  return node;
}

// Rule D8: a disk without an identity record is lost or wiped, and is never treated as a new node's disk.
function identityDamage(id: NodeId, settings: PaxosSettings, identity: NodeId | null): string | null {
  if (identity === id || settings.broken.has('amnesia')) return null;
  return identity === null ? 'its disk is empty: what it had promised is lost' : `its disk is ${spellNode(identity)}’s`;
}

/** State accumulated while replaying disk records. Mutable; do not share. */
export interface DiskReplayState {
  identity: NodeId | null;
  promised: Ballot;
  readonly log: SlotLog;
  commitIndex: Slot;
  checkpoint: Checkpoint | null;
  replayed: number;
}

const beginDiskReplay = (): DiskReplayState => ({
  identity: null,
  promised: NO_BALLOT,
  log: new SlotLog(),
  commitIndex: 0,
  checkpoint: null,
  replayed: 0,
});

// Rule D7: recovers the newest checkpoint and the later records. `promised` is the highest ballot in any record.
function replay(records: Iterable<DiskRecord>): DiskReplayState {
  const recovered = beginDiskReplay();
  for (const r of records) replayRecord(recovered, r);
  if (recovered.checkpoint !== null) {
    recovered.log.truncate(recovered.checkpoint.index);
    recovered.commitIndex = Math.max(recovered.commitIndex, recovered.checkpoint.index);
  }
  markChosenPrefix(recovered.log, recovered.commitIndex);
  return recovered;
}

export function replayRecord(recovered: DiskReplayState, r: DiskRecord): void {
  recovered.replayed++;
  if (r.type === 'identity') {
    recovered.identity = r.node;
    return;
  }
  if (r.type === 'vote') recovered.log.setVote(r.slot, r);
  if (r.type === 'learned') recovered.log.setChosen(r.slot, r.entry);
  else if (compareBallots(r.ballot, recovered.promised) > 0) recovered.promised = r.ballot;
  if (r.type === 'checkpoint' && r.checkpoint.index >= (recovered.checkpoint?.index ?? 0)) recovered.checkpoint = r.checkpoint;
  if (r.commitIndex > recovered.commitIndex) recovered.commitIndex = r.commitIndex;
}

// Up to a recorded commit index, a slot's chosen entry is the learned entry if there is one, and otherwise the last vote. The acceptor
// writes a learned entry before a different vote replaces the chosen one.
function markChosenPrefix(log: SlotLog, commitIndex: Slot): void {
  for (let slot = log.floor + 1; slot <= commitIndex; slot++) {
    const vote = log.vote(slot);
    if (log.chosen(slot) === undefined && vote !== undefined) log.setChosen(slot, vote.entry);
  }
}
