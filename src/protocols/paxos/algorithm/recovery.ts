// Rebuilds a node by replaying its disk records (rule D7). A node whose disk is damaged or lost does not vote (rules D7, D8).
import { spellNode, type NodeId, type Slot } from '../../../base/index.ts';
import { NO_BALLOT, NO_TAKEOVER_BACKOFF, type Ballot } from '../../../consensus/index.ts';
import { logFloorOf, restoreCheckpoint, type Checkpoint } from './checkpoint.ts';
import { SlotLog } from './log.ts';
import { StateMachine } from '../../../consensus/state-machine.ts';
import type { PaxosNode } from './node.ts';
import type { DiskRecord } from './records.ts';
import type { PaxosSettings } from './settings.ts';
import { NO_LEASE } from './extensions/leases.ts';
import { BUILT_IN_DECISIONS } from './decisions/built-in.ts';
import type { Decisions } from './decisions/decisions.ts';
import { decisionsOf } from './decisions/select.ts';
import type { PaxosNodeEffect } from './effects.ts';

/** Builds a restarted node from its records. `damage` is the reason why the disk cannot be trusted, or null. */
export function recoverNode(id: NodeId, settings: PaxosSettings, records: Iterable<DiskRecord>, damage: string | null): PaxosNode {
  const stored = [...records];
  const recoveryCalls: PaxosNodeEffect[] = [];
  const recovered = replay(stored, decisionsOf({ settings }), recoveryCalls);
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
    // The node never reuses a ballot on its disk, even if rule code has not restored it (rule D1).
    roundSeen: stored.reduce((round, r) => ('ballot' in r ? Math.max(round, r.ballot.round) : round), recovered.promised.round),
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
    ...(settings.oneValue && { oneValue: { wanted: null, isDirected: false, votesSeen: new Map(), decision: null } }),
  };
  if (recovered.checkpoint !== null) restoreCheckpoint(node, recovered.checkpoint);
  if (recoveryCalls.length > 0) node.recoveryCalls = recoveryCalls;
  return node;
}

export function reportRecovery(node: PaxosNode, applied: Slot, out: PaxosNodeEffect[]): void {
  const { replayed, promised, damage, recoveryCalls } = node;
  if (recoveryCalls !== undefined) {
    for (const call of recoveryCalls) out.push(call);
    delete node.recoveryCalls;
  }
  out.push({ kind: 'recover', replayed, promised, applied, damage });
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

export const beginDiskReplay = (): DiskReplayState => ({
  identity: null,
  promised: NO_BALLOT,
  log: new SlotLog(),
  commitIndex: 0,
  checkpoint: null,
  replayed: 0,
});

// Recovers the newest checkpoint and the later records (rule D7).
function replay(records: readonly DiskRecord[], decisions: Decisions, out: PaxosNodeEffect[]): DiskReplayState {
  const recovered = beginDiskReplay();
  decisions.restore(recovered, records, out);
  for (const r of records) replayLearnerState(recovered, r);
  if (recovered.checkpoint !== null) {
    recovered.log.truncate(logFloorOf(recovered.checkpoint));
    recovered.commitIndex = Math.max(recovered.commitIndex, recovered.checkpoint.index);
  }
  markChosenPrefix(recovered);
  return recovered;
}

/** Replays one record under the built-in rules. */
export function replayRecord(recovered: DiskReplayState, r: DiskRecord): void {
  BUILT_IN_DECISIONS.restore(recovered, [r], []);
  replayLearnerState(recovered, r);
}

function replayLearnerState(recovered: DiskReplayState, r: DiskRecord): void {
  recovered.replayed++;
  if (r.type === 'identity') {
    recovered.identity = r.node;
    return;
  }
  if (r.type === 'learned') recovered.log.setChosen(r.slot, r.entry);
  if (r.type === 'checkpoint' && r.checkpoint.index >= (recovered.checkpoint?.index ?? 0)) recovered.checkpoint = r.checkpoint;
  if (r.commitIndex > recovered.commitIndex) recovered.commitIndex = r.commitIndex;
}

// Up to a recorded commit index, a slot's chosen entry is the learned entry if there is one, and otherwise the last vote. The acceptor
// writes a learned entry before a different vote replaces the chosen one. A vote that a witness keeps below its checkpoint may be for an
// entry that was not chosen (rule W2).
function markChosenPrefix({ log, commitIndex, checkpoint }: DiskReplayState): void {
  for (let slot = (checkpoint?.index ?? 0) + 1; slot <= commitIndex; slot++) {
    const vote = log.vote(slot);
    if (log.chosen(slot) === undefined && vote !== undefined) log.setChosen(slot, vote.entry);
  }
}
