// A snapshot holds the state machine and session table at an applied index, and replaces the log through that index (rules RS1, RS2).
import type { Address, NodeId, Slot } from '../../base/units.ts';
import { checkpointBytes, type StateMachineDump } from '../../consensus/state-machine.ts';
import type { RaftConfiguration } from './configuration.ts';
import type { RaftEffect } from './effects.ts';
import type { InstallSnapshot, RaftOutgoingMessage } from './messages.ts';
import { voteToPersist, type RaftServer } from './server.ts';
import { replyAfterCheckpointInstall } from '../../consensus/replies.ts';
import { acknowledgeAppend, makeAppendReply } from './replies.ts';
import { fixedTimerEffect } from '../../consensus/effects.ts';
import { checkpointCostMicros } from '../../consensus/node.ts';

/** Immutable, because the disk, the server's memory and messages share the same object. */
export interface RaftSnapshot {
  /** Index and term of the last entry that the snapshot covers. */
  readonly index: Slot;
  readonly term: number;
  /** Rule RM1: the latest configuration among the covered entries. */
  readonly configuration: RaftConfiguration;
  readonly state: StateMachineDump;
  /** The state's digest at `index`. */
  readonly digest: number;
  /** Size on disk and on the network. */
  readonly bytes: number;
}

/** Rule RS1: starts a snapshot once enough entries have been applied since the last one. Each server decides independently. */
export function takeDueSnapshot(s: RaftServer, out: RaftEffect[]): void {
  const { checkpointEvery, checkpointMode } = s.settings;
  if (checkpointEvery === 0 || s.taking !== null || s.appliedIndex - (s.snapshot?.index ?? 0) < checkpointEvery) return;
  const index = s.appliedIndex;
  const state = s.machine.dump();
  const snapshot: RaftSnapshot = {
    index,
    term: s.log.termAt(index)!,
    configuration: s.log.configurationAt(index),
    state,
    digest: s.machine.digest(),
    bytes: checkpointBytes(state),
  };
  s.taking = snapshot;
  const cost = checkpointCostMicros(s, snapshot);
  out.push({ kind: 'checkpoint', index, digest: snapshot.digest, bytes: snapshot.bytes, stage: 'begun' });
  if (checkpointMode === 'blocking') out.push({ kind: 'busy', micros: cost });
  out.push(fixedTimerEffect('checkpoint', cost));
}

/** Writes the snapshot to disk once serialization has finished. */
export function onSnapshotTimer(s: RaftServer, out: RaftEffect[]): void {
  const { taking } = s;
  if (taking === null) return;
  writeSnapshot(s, taking, [], out);
  out.push({ kind: 'checkpoint', index: taking.index, digest: taking.digest, bytes: taking.bytes, stage: 'written' });
}

function writeSnapshot(s: RaftServer, snapshot: RaftSnapshot, then: readonly RaftOutgoingMessage[], out: RaftEffect[]): void {
  const record = { type: 'snapshot', snapshot, last: s.log.last(), term: s.term, votedFor: voteToPersist(s) } as const;
  out.push({ kind: 'write', record, then: [...then, { to: s.id, message: { type: 'SnapshotSaved', snapshot } }] });
}

/** Rule RS1: the log is compacted only after the snapshot is synced. */
export function onSnapshotSaved(s: RaftServer, snapshot: RaftSnapshot, out: RaftEffect[]): void {
  if (s.taking?.index === snapshot.index) s.taking = null;
  if (snapshot.index < (s.snapshot?.index ?? 0)) return;
  s.snapshot = snapshot;
  s.log.compact(snapshot.index);
  out.push({ kind: 'checkpoint', index: snapshot.index, digest: snapshot.digest, bytes: snapshot.bytes, stage: 'saved' });
  out.push({ kind: 'truncate', index: snapshot.index });
}

/** Rule RS2: treats the covered entries as committed. Later entries are kept only if the log matches the snapshot. */
export function installSnapshot(s: RaftServer, from: Address, m: InstallSnapshot, out: RaftEffect[]): void {
  const { snapshot } = m;
  const { index, term, digest } = snapshot;
  if (index <= s.commitIndex) return acknowledgeAppend(s, from, m, index, out);
  if (s.log.termAt(index) !== term) s.log.replace(index, term, snapshot.configuration);
  s.machine.load(snapshot.state);
  s.snapshot = snapshot;
  s.commitIndex = s.appliedIndex = index;
  s.taking = null;
  out.push({ kind: 'cancel', timer: 'checkpoint' });
  out.push({ kind: 'install', index, digest, from: from as NodeId });
  out.push({ kind: 'busy', micros: checkpointCostMicros(s, snapshot) });
  writeSnapshot(s, snapshot, [{ to: from, message: makeAppendReply(s, m, index, null) }], out);
  replyAfterCheckpointInstall(s, out);
}
