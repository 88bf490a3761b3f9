// Checkpoints (rules C1–C6, D6, R5) are taken at an applied index, either independently or at an index set by the leader. The log is
// truncated only after the checkpoint is synced. A node whose next slot has been truncated receives the checkpoint instead.
import type { Address, Micros, NodeId, Slot } from '../../base/units.ts';
import { compareBallots } from '../../consensus/ballot.ts';
import { nodeBit, nodeBitmask, configurationForSlot, type Configuration } from '../../consensus/members.ts';
import { isQuorum, activeMembers, newestConfiguration, activeReplicas } from './configuration.ts';
import { type PaxosNodeEffect, reportIgnoredMessage } from './effects.ts';
import type { CheckpointAtMessage, InstallCheckpoint, TruncateLogMessage } from './messages.ts';
import type { PaxosNode } from './node.ts';
import { isWitness } from '../../consensus/quorums.ts';
import { replyAfterCheckpointInstall } from '../../consensus/replies.ts';
import { usesCoordinatedCheckpoints } from './settings.ts';
import { StateMachine, type StateMachineDump, checkpointBytes } from '../../consensus/state-machine.ts';
import { fixedTimerEffect } from '../../consensus/effects.ts';
import { checkpointCostMicros } from '../../consensus/node.ts';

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
}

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
  truncate(node, checkpoint.index, out);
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
  const installed = node.installing !== null && node.installing.index <= checkpoint.index;
  if (installed) {
    out.push({ kind: 'send', to: node.installing!.from, message: { type: 'Installed', index: checkpoint.index } });
    node.installing = null;
  }
  if (isWitness(node.settings, node.id)) return truncate(node, checkpoint.index, out);
  for (const to of activeWitnesses(node)) out.push({ kind: 'send', to, message: { type: 'CheckpointDone', index: checkpoint.index } });
  if (!usesCoordinatedCheckpoints(node.settings) || installed) truncate(node, truncateAt, out);
  else if (node.role === 'leader') recordMemberCheckpoint(node, node.id, checkpoint.index, out);
  else if (node.leader !== 0) out.push({ kind: 'send', to: node.leader, message: { type: 'CheckpointDone', index: checkpoint.index } });
  takeDueCheckpoint(node, true, out); // Entries applied in the meantime may make the next checkpoint due.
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
 * Rule C4: records a member's checkpoint, reported by CheckpointDone or HeartbeatAck. Truncates the log as soon as all members have
 * reported.
 */
export function recordMemberCheckpoint(node: PaxosNode, from: Address, index: Slot, out: PaxosNodeEffect[]): void {
  const round = node.leadership?.checkpointRound;
  if (round === undefined || round === null || index < round.index) return;
  round.done |= nodeBit(from);
  const { members } = configurationForSlot(node, round.index + 1);
  if (members.every((m) => (round.done & nodeBit(m)) !== 0)) endRound(node, out);
}

/** Rule C4: after the checkpoint deadline, reports from a quorum suffice to truncate the log. With fewer, the leader waits. */
export function onCheckpointDeadline(node: PaxosNode, out: PaxosNodeEffect[]): void {
  const round = node.leadership?.checkpointRound;
  if (round === undefined || round === null) return onCheckpointDue(node, out);
  if (isQuorum(node, configurationForSlot(node, round.index + 1), round.done, 'phase2')) return endRound(node, out);
  out.push(fixedTimerEffect('checkpoint-bound', node.settings.checkpointWaitMicros));
}

function endRound(node: PaxosNode, out: PaxosNodeEffect[]): void {
  const l = node.leadership!;
  const { index } = l.checkpointRound!;
  l.checkpointRound = null;
  out.push({ kind: 'cancel', timer: 'checkpoint-bound' });
  for (const to of configurationForSlot(node, index + 1).members)
    if (to !== node.id) out.push({ kind: 'send', to, message: { type: 'Truncate', ballot: l.ballot, index } });
  truncate(node, Math.min(index, node.checkpoint?.index ?? 0), out);
  takeDueCheckpoint(node, true, out);
}

/** Rules C4, D6: truncates the log, but never beyond this node's own checkpoint. */
export function onTruncate(node: PaxosNode, m: TruncateLogMessage, out: PaxosNodeEffect[]): void {
  if (compareBallots(m.ballot, node.promised) < 0) return;
  truncate(node, Math.min(m.index, node.checkpoint?.index ?? 0), out);
}

/** Rule R5: sends the checkpoint in place of a truncated slot, unless the same checkpoint is probably still in flight. */
export function offerCheckpoint(node: PaxosNode, to: Address, now: Micros, out: PaxosNodeEffect[], source = node.checkpoint!): void {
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
  const { checkpoint } = m;
  if (checkpoint.index <= node.appliedIndex) {
    reportIgnoredMessage('InstallCheckpoint', 'stale', out);
    out.push({ kind: 'send', to: from, message: { type: 'Installed', index: node.appliedIndex } });
    return false;
  }
  restoreCheckpoint(node, checkpoint);
  node.installing = { from, index: checkpoint.index };
  node.taking = null;
  out.push({ kind: 'cancel', timer: 'checkpoint' });
  out.push({ kind: 'install', index: checkpoint.index, digest: checkpoint.digest, from, members: node.configurations.at(-1)!.members });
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
