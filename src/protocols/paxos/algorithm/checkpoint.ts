// Checkpoints (rules C1–C7, D6, R5) are taken at an applied index, either independently or at an index set by the leader. The log is
// truncated only after the checkpoint is synced. A node whose next slot has been truncated receives the checkpoint instead.
import type { Address, Micros, NodeId, Slot } from '../../../base/index.ts';
import {
  compareBallots,
  nodeBit,
  nodeBitmask,
  configurationForSlot,
  isWitness,
  replyAfterCheckpointInstall,
  fixedTimerEffect,
  type Configuration,
} from '../../../consensus/index.ts';
import { isQuorum, activeMembers, governingConfiguration, newestConfiguration, activeReplicas } from './configuration.ts';
import { type PaxosNodeEffect, reportIgnoredMessage } from './effects.ts';
import type { CheckpointAtMessage, InstallCheckpoint, TruncateLogMessage } from './messages.ts';
import type { LeaderState, PaxosNode } from './node.ts';
import { usesCoordinatedCheckpoints } from './settings.ts';
import { StateMachine, type StateMachineDump, checkpointBytes } from '../../../consensus/state-machine.ts';
import { checkpointCostMicros } from '../../../consensus/node.ts';
import { hasOldBehavior } from '../../../consensus/old-behavior.ts';

/** Rule C2: a snapshot of the applied state. Immutable; shared by disk, memory and messages. */
export interface Checkpoint {
  /** The last slot included in the checkpoint. */
  readonly index: Slot;
  readonly state: StateMachineDump;
  /** The state's digest at `index`. */
  readonly digest: number;
  /** The configuration for the next slot, followed by those not yet in effect. */
  readonly configurations: readonly Configuration[];
  readonly retired: readonly NodeId[];
  /** Size on disk and on the network. */
  readonly bytes: number;
  /** Set if a witness has installed the checkpoint. It then replaces the log only up to this slot (rule W2). */
  readonly logFloor?: Slot;
}

/** Returns the last slot whose votes the checkpoint replaces, or 0 if there is no checkpoint. */
export const logFloorOf = (checkpoint: Pick<Checkpoint, 'index' | 'logFloor'> | null): Slot =>
  checkpoint?.logFloor ?? checkpoint?.index ?? 0;

/** Number of resend intervals for which a sent checkpoint is assumed to be in flight. */
export const OFFER_TICKS = 10;

/** Captures the node's applied state as a checkpoint (rules C1, C2). */
export function captureCheckpoint(node: PaxosNode): Checkpoint {
  const { broken } = node.settings;
  const machine = broken.has('checkpoint-past-chosen') ? node.machine.clone() : node.machine;
  const index = broken.has('checkpoint-past-chosen') ? applyUnchosenVotes(node, machine) : node.appliedIndex;
  const state = machine.dump(!broken.has('forget-sessions'));
  const next = configurationForSlot(node, index + 1);
  const configurations = node.configurations.filter((c) => c.from >= next.from);
  return { index, state, digest: machine.digest(), configurations, retired: node.retired, bytes: checkpointBytes(state) };
}

/** Rule W2: a witness stores only the index and the members of a checkpoint. */
function withoutState(checkpoint: Checkpoint): Checkpoint {
  const empty = new StateMachine();
  const state = empty.dump(true);
  return { ...checkpoint, state, digest: empty.digest(), bytes: checkpointBytes(state) };
}

// Rule W2: a witness truncates its log only up to an index that every replica has checkpointed. It knows the members at that index only if
// no configuration was applied later.
function takeWitnessCheckpoint(node: PaxosNode, out: PaxosNodeEffect[]): void {
  const index = Math.min(...activeReplicas(node).map((m) => node.replicaCheckpoints[m] ?? 0));
  if (index <= (node.checkpoint?.index ?? 0) || index > node.appliedIndex || index < newestConfiguration(node).slot) return;
  beginCheckpoint(node, out, { ...captureCheckpoint(node), index, configurations: node.configurations });
}

// A witness may hold the only second copy of an entry, so installing a checkpoint discards none of its votes (rule W2). The floor includes
// the checkpoints that are still being saved, because they will truncate the log first.
function withWitnessLogFloor(node: PaxosNode, checkpoint: Checkpoint): Checkpoint {
  const logFloor = Math.max(node.log.floor, logFloorOf(node.taking), logFloorOf(node.installing));
  return hasOldBehavior(node.settings, 'witness-discards-entries') ? checkpoint : { ...checkpoint, logFloor };
}

const activeWitnesses = (node: PaxosNode): readonly NodeId[] => activeMembers(node).filter((m) => isWitness(node.settings, m));

// Deliberate bug, enabled by the `checkpoint-past-chosen` switch: applies voted entries as if they were chosen.
function applyUnchosenVotes(node: PaxosNode, machine: PaxosNode['machine']): Slot {
  let slot = node.appliedIndex;
  for (let vote = node.log.vote(slot + 1); vote !== undefined; vote = node.log.vote(slot + 1)) {
    if (vote.entry.type === 'commands') for (const c of vote.entry.commands) machine.apply(c, true);
    slot++;
  }
  return slot;
}

/**
 * Rules C3, C4: starts a checkpoint if the leader has requested an index or enough slots have been applied. `applied` is true if this step
 * applied an entry.
 */
export function takeDueCheckpoint(node: PaxosNode, applied: boolean, out: PaxosNodeEffect[]): void {
  const { checkpointEvery, checkpointMode, checkpointWaitMicros } = node.settings;
  if (node.leadership?.checkpointRound) abandonObsoleteRound(node, node.leadership, out);
  if (checkpointEvery === 0 || node.taking !== null || node.installing !== null) return;
  if (isWitness(node.settings, node.id)) return takeWitnessCheckpoint(node, out);
  const last = node.checkpoint?.index ?? 0;
  const coordinated = usesCoordinatedCheckpoints(node.settings);
  if (coordinated && node.checkpointAt > last && node.appliedIndex >= node.checkpointAt) return beginCheckpoint(node, out);
  if (!applied || node.appliedIndex - last < checkpointEvery) return;
  if (coordinated) return announceCheckpointIndex(node, out);
  if (checkpointMode !== 'idle') return beginCheckpoint(node, out);
  // Rule C5: wait until the node has been idle for a while, but no longer than `checkpointWaitMicros`.
  const idleMicros = Math.max(1, checkpointWaitMicros >> 3);
  out.push(fixedTimerEffect('checkpoint-idle', idleMicros));
  if (node.checkpointPutOff) return;
  node.checkpointPutOff = true;
  out.push(fixedTimerEffect('checkpoint-bound', checkpointWaitMicros));
}

// The members stop reporting to a round when coordinated checkpoints are turned off, so it might never end (rule C4).
function abandonObsoleteRound(node: PaxosNode, l: LeaderState, out: PaxosNodeEffect[]): void {
  const { settings } = node;
  if ((usesCoordinatedCheckpoints(settings) && settings.checkpointEvery > 0) || hasOldBehavior(settings, 'keep-checkpoint-round')) return;
  l.checkpointRound = null;
  out.push({ kind: 'cancel', timer: 'checkpoint-bound' });
}

// A deferral ends with its deadline timer, so that the next due checkpoint sets a new deadline (rule C5).
function endDeferral(node: PaxosNode): void {
  if (!hasOldBehavior(node.settings, 'lose-checkpoint-deadline')) node.checkpointPutOff = false;
}

/** Rule C7: returns the reason why the node cannot start a checkpoint on request, as a clause, or null. */
export function explainNoCheckpoint(node: PaxosNode): string | null {
  if (isWitness(node.settings, node.id)) return 'it is a witness, which has no state';
  if (node.taking !== null || node.installing !== null) return 'it is still saving one';
  if (node.appliedIndex === 0) return 'it has not applied an entry yet';
  if (node.appliedIndex <= (node.checkpoint?.index ?? 0)) return 'it has applied nothing since its last one';
  if (!usesCoordinatedCheckpoints(node.settings)) return null;
  if (node.settings.checkpointEvery === 0) return 'coordinated checkpoints are turned off while their interval is 0';
  if (node.leadership === null) return 'only the leader starts a coordinated checkpoint';
  return node.leadership.checkpointRound === null ? null : 'it is still waiting for the other nodes to save the last one';
}

/** Rule C7: starts a checkpoint at once, without waiting for the interval or for an idle moment. */
export function onCheckpointRequest(node: PaxosNode, out: PaxosNodeEffect[]): void {
  if (explainNoCheckpoint(node) !== null) return;
  if (usesCoordinatedCheckpoints(node.settings)) announceCheckpointIndex(node, out);
  else beginCheckpoint(node, out);
}

/** Rule C5: starts a deferred checkpoint once the node is idle or the deadline has passed. */
export function onCheckpointDue(node: PaxosNode, out: PaxosNodeEffect[]): void {
  if (node.taking === null && node.appliedIndex > (node.checkpoint?.index ?? 0)) beginCheckpoint(node, out);
}

// Rule C5: in blocking mode, the node does nothing else while it serializes.
function beginCheckpoint(node: PaxosNode, out: PaxosNodeEffect[], checkpoint: Checkpoint = captureCheckpoint(node)): void {
  const { checkpointMode } = node.settings;
  const cost = checkpointCostMicros(node, checkpoint);
  node.taking = checkpoint;
  node.checkpointPutOff = false;
  out.push({ kind: 'cancel', timer: 'checkpoint-idle' });
  if (!node.leadership?.checkpointRound) out.push({ kind: 'cancel', timer: 'checkpoint-bound' });
  out.push({ kind: 'checkpoint', index: checkpoint.index, digest: checkpoint.digest, bytes: checkpoint.bytes, stage: 'begun' });
  if (checkpointMode === 'blocking') out.push({ kind: 'busy', micros: cost });
  out.push(fixedTimerEffect('checkpoint', cost));
}

/** Writes the checkpoint to disk once serialization has finished. */
export function onCheckpointTimer(node: PaxosNode, out: PaxosNodeEffect[]): void {
  const checkpoint = node.taking;
  if (checkpoint === null) return;
  writeCheckpoint(node, checkpoint, out);
  out.push({ kind: 'checkpoint', index: checkpoint.index, digest: checkpoint.digest, bytes: checkpoint.bytes, stage: 'written' });
}

// Rule D6: the log is truncated only after the checkpoint is synced, unless the `truncate-early` rule switch is on.
function writeCheckpoint(node: PaxosNode, checkpoint: Checkpoint, out: PaxosNodeEffect[]): void {
  const record = { type: 'checkpoint', checkpoint, ballot: node.promised, commitIndex: node.commitIndex } as const;
  out.push({ kind: 'write', record, then: [{ to: node.id, message: { type: 'CheckpointSaved', checkpoint } }] });
  if (!node.settings.broken.has('truncate-early')) return;
  node.checkpoint = checkpoint;
  truncate(node, logFloorOf(checkpoint), out);
}

/** Handles a checkpoint becoming durable: truncates the log (rule C3), or notifies the leader (rule C4) or the sender (rule C6). */
export function onCheckpointSaved(node: PaxosNode, checkpoint: Checkpoint, out: PaxosNodeEffect[]): void {
  if (node.taking?.index === checkpoint.index) node.taking = null;
  if (checkpoint.index <= (node.checkpoint?.index ?? 0) && !node.settings.broken.has('truncate-early')) return;
  // Rule F4: a thrifty leader sends Accepts only to a quorum, so other nodes lag. Keep one more checkpoint interval of log for them.
  const truncateAt =
    node.settings.thrifty && node.role === 'leader' && node.installing === null ? (node.checkpoint?.index ?? 0) : checkpoint.index;
  node.checkpoint = checkpoint;
  out.push({ kind: 'checkpoint', index: checkpoint.index, digest: checkpoint.digest, bytes: checkpoint.bytes, stage: 'saved' });
  const { installing } = node;
  const installed = installing !== null && installing.index <= checkpoint.index;
  if (installed) {
    out.push({ kind: 'send', to: installing.from, message: { type: 'Installed', index: checkpoint.index } });
    node.installing = null;
  }
  if (isWitness(node.settings, node.id)) return truncate(node, logFloorOf(checkpoint), out);
  for (const to of activeWitnesses(node)) out.push({ kind: 'send', to, message: { type: 'CheckpointDone', index: checkpoint.index } });
  if (!usesCoordinatedCheckpoints(node.settings) || installed) {
    truncate(node, truncateAt, out);
    countTowardOpenRound(node, checkpoint.index, out);
  } else if (node.role === 'leader') recordMemberCheckpoint(node, node.id, checkpoint.index, out);
  else if (node.leader !== 0) out.push({ kind: 'send', to: node.leader, message: { type: 'CheckpointDone', index: checkpoint.index } });
  takeDueCheckpoint(node, true, out); // Entries applied in the meantime may make the next checkpoint due.
}

// Any checkpoint of the leader counts toward its round, including one that it has installed (rule C4).
function countTowardOpenRound(node: PaxosNode, index: Slot, out: PaxosNodeEffect[]): void {
  if (!node.leadership?.checkpointRound) return;
  if (!hasOldBehavior(node.settings, 'keep-checkpoint-round')) recordMemberCheckpoint(node, node.id, index, out);
}

/** Rule D6: requires a durable checkpoint that covers `index`. */
function truncate(node: PaxosNode, index: Slot, out: PaxosNodeEffect[]): void {
  if (index <= node.log.floor) return;
  node.log.truncate(index);
  out.push({ kind: 'truncate', index });
}

// Rule C4: the leader announces the index at which all nodes take a checkpoint.
function announceCheckpointIndex(node: PaxosNode, out: PaxosNodeEffect[]): void {
  const l = node.leadership;
  if (l === null || l.checkpointRound !== null) return;
  const index = node.appliedIndex;
  l.checkpointRound = { index, done: nodeBitmask(activeWitnesses(node)) }; // Rule W2: a coordinated checkpoint does not wait for witnesses.
  node.checkpointAt = index;
  out.push({ kind: 'name-checkpoint', index });
  for (const to of configurationForSlot(node, index + 1).members)
    if (to !== node.id && !isWitness(node.settings, to))
      out.push({ kind: 'send', to, message: { type: 'CheckpointAt', ballot: l.ballot, index } });
  out.push(fixedTimerEffect('checkpoint-bound', node.settings.checkpointWaitMicros));
  beginCheckpoint(node, out);
}

/** Rule C4: records the index announced by the leader. The checkpoint is taken once that index is applied. */
export function onCheckpointAtMessage(node: PaxosNode, m: CheckpointAtMessage): void {
  if (compareBallots(m.ballot, node.promised) >= 0) node.checkpointAt = Math.max(node.checkpointAt, m.index);
}

/** Handles CheckpointDone on the leader (rule C4) or on a witness (rule W2). */
export function onCheckpointDone(node: PaxosNode, from: Address, index: Slot, out: PaxosNodeEffect[]): void {
  if (!isWitness(node.settings, node.id)) return recordMemberCheckpoint(node, from, index, out);
  node.replicaCheckpoints = { ...node.replicaCheckpoints, [from]: Math.max(index, node.replicaCheckpoints[from] ?? 0) };
}

/**
 * Records a member's checkpoint, reported by CheckpointDone or HeartbeatAck, and truncates the log as soon as all members have reported
 * (rule C4). These are the current members, because earlier ones may have been switched off.
 */
export function recordMemberCheckpoint(node: PaxosNode, from: Address, index: Slot, out: PaxosNodeEffect[]): void {
  const l = node.leadership;
  const round = l?.checkpointRound;
  if (!l || !round || index < round.index) return;
  round.done |= nodeBit(from);
  if (governingConfiguration(node).members.every((m) => (round.done & nodeBit(m)) !== 0)) endRound(node, l, round.index, out);
}

/** After the checkpoint deadline, reports from a quorum suffice to truncate the log. With fewer, the leader waits (rule C4). */
export function onCheckpointDeadline(node: PaxosNode, out: PaxosNodeEffect[]): void {
  const l = node.leadership;
  const round = l?.checkpointRound;
  if (!l || !round) {
    onCheckpointDue(node, out);
    return endDeferral(node);
  }
  if (isQuorum(node, governingConfiguration(node), round.done, 'phase2')) return endRound(node, l, round.index, out);
  out.push(fixedTimerEffect('checkpoint-bound', node.settings.checkpointWaitMicros));
}

function endRound(node: PaxosNode, l: LeaderState, index: Slot, out: PaxosNodeEffect[]): void {
  l.checkpointRound = null;
  out.push({ kind: 'cancel', timer: 'checkpoint-bound' });
  endDeferral(node);
  for (const to of governingConfiguration(node).members)
    if (to !== node.id) out.push({ kind: 'send', to, message: { type: 'Truncate', ballot: l.ballot, index } });
  truncate(node, Math.min(index, node.checkpoint?.index ?? 0), out);
  takeDueCheckpoint(node, true, out);
}

/** Rules C4, D6: truncates the log, but never beyond this node's own checkpoint. */
export function onTruncate(node: PaxosNode, m: TruncateLogMessage, out: PaxosNodeEffect[]): void {
  if (compareBallots(m.ballot, node.promised) < 0) return;
  truncate(node, Math.min(m.index, logFloorOf(node.checkpoint)), out);
}

/** Rule R5: sends the checkpoint in place of a truncated slot, unless the same checkpoint is probably still in flight. */
export function offerCheckpoint(node: PaxosNode, to: Address, source: Checkpoint, now: Micros, out: PaxosNodeEffect[]): void {
  if (isWitness(node.settings, node.id)) return reportIgnoredMessage('CatchUpRequest', 'witness', out);
  const checkpoint = isWitness(node.settings, to) ? withoutState(source) : source;
  const offer = node.offers.get(to);
  if (offer !== undefined && offer.index === checkpoint.index && now - offer.at < OFFER_TICKS * node.settings.resendMicros)
    return reportIgnoredMessage('CatchUpRequest', 'repeated', out);
  node.offers.set(to, { index: checkpoint.index, at: now });
  out.push({ kind: 'offer', to, index: checkpoint.index, bytes: checkpoint.bytes });
  out.push({ kind: 'send', to, message: { type: 'InstallCheckpoint', checkpoint } });
}

/**
 * Rule C6: replaces the state, sessions, configuration and log prefix, immediately in memory and as one record on disk. Votes above the
 * checkpoint's index are kept.
 */
export function installCheckpoint(node: PaxosNode, from: Address, m: InstallCheckpoint, out: PaxosNodeEffect[]): boolean {
  if (m.checkpoint.index <= node.appliedIndex) {
    reportIgnoredMessage('InstallCheckpoint', 'stale', out);
    out.push({ kind: 'send', to: from, message: { type: 'Installed', index: node.appliedIndex } });
    return false;
  }
  const checkpoint = isWitness(node.settings, node.id) ? withWitnessLogFloor(node, m.checkpoint) : m.checkpoint;
  restoreCheckpoint(node, checkpoint);
  node.installing = { from, index: checkpoint.index, logFloor: logFloorOf(checkpoint) };
  node.taking = null;
  out.push({ kind: 'cancel', timer: 'checkpoint' });
  out.push({ kind: 'install', index: checkpoint.index, digest: checkpoint.digest, from, members: newestConfiguration(node).members });
  out.push({ kind: 'busy', micros: checkpointCostMicros(node, checkpoint) });
  writeCheckpoint(node, checkpoint, out);
  replyAfterCheckpointInstall(node, out);
  return true;
}

/** Loads a checkpoint into the node, on installation and on recovery (rule D7). */
export function restoreCheckpoint(node: PaxosNode, checkpoint: Checkpoint): void {
  node.machine.load(checkpoint.state);
  node.appliedIndex = checkpoint.index;
  node.commitIndex = Math.max(node.commitIndex, checkpoint.index);
  node.configurations = checkpoint.configurations;
  node.retired = checkpoint.retired;
}
