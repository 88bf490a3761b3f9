// Hosts a pure protocol node: feeds it inputs and performs its requested sends, writes and timers on the simulated CPU, disk and clock.
import { AssertionFailure, randomBetween, randomChance, type EventNumber, type Micros } from '../../../base/index.ts';
import { termsOf } from '../protocol/protocol-catalog.ts';
import { EVENT_TIE_BREAK_ORDER, type ScheduledEvent as ScheduledOf } from '../event-queue.ts';
import { repliesBeforeSync } from '../config/config.ts';
import {
  beginSync,
  completeDiskSync,
  crashDisk,
  decideWhenToSync,
  diskRecords,
  diskRowsBetween,
  dropUnsyncedRows,
  findCheckpointedRows,
  hasFailedBattery,
  holdUntilSync,
  isBlockedBySync,
  sampleSyncLatency,
  truncateCheckpointedRows,
  writeDiskRow,
  type CrashOutcome,
} from './disk.ts';
import type { EventTrigger, AnySimNode, AnyWorld, AnyProtocol, NodeEffect, NodeInput, OutgoingMessage } from '../types.ts';
import { localTime, localToGlobalDuration } from './clock.ts';
import { nodeSettingsOf } from '../config/node-settings.ts';
import { hasOldBehavior } from '../../../consensus/old-behavior.ts';

type Scheduled = ScheduledOf<AnyProtocol>;
type TimerName = AnyProtocol['timer'];

const INCONSISTENT_LOG = 'its log is inconsistent, probably because a failed battery has lost synced records';

/** Earliest time at which the node can act: now, or when it finishes replaying its log. */
const actsAt = (n: AnySimNode, now: Micros): Micros => Math.max(now, n.readyAt);

/** Passes one input to a node, performs the sends, writes and timer changes that it requests, and accounts for the CPU time. */
export function stepNodeAndRunEffects(world: AnyWorld, n: AnySimNode, input: NodeInput<AnyProtocol>): void {
  if (input.kind === 'message') n.busyUntil = Math.max(n.busyUntil, world.now) + world.config.receiveMicros;
  for (const effect of stepNode(world, n, input)) {
    if (n.status === 'damaged' && n.disk.full) break; // A full disk stopped the node partway through its effects.
    executeEffect(world, n, effect);
  }
  maybeSync(world, n);
}

// On earlier engines, a failed battery can leave a log that fails a node's assertion. That stops the node instead of the simulator. It must
// not stop any sooner, because a released run keeps its events up to that point.
function stepNode(world: AnyWorld, n: AnySimNode, input: NodeInput<AnyProtocol>): readonly NodeEffect<AnyProtocol>[] {
  const now = localTime(n.clock, actsAt(n, world.now));
  try {
    return world.rules.step(n.node, input, now);
  } catch (error) {
    const isExpected = hasOldBehavior(world.config, 'lose-checkpoint-keep-truncation') && hasFailedBattery(world);
    if (!(error instanceof AssertionFailure && isExpected)) throw error;
    if (input.kind !== 'start') crashNode(world, n, { keeps: 0, tears: false });
    n.node = world.rules.recover(n.id, nodeSettingsOf(world), diskRecords(n.disk), INCONSISTENT_LOG);
    n.status = 'damaged';
    return world.rules.step(n.node, { kind: 'start', isNew: false }, now);
  }
}

function executeEffect(world: AnyWorld, n: AnySimNode, e: NodeEffect<AnyProtocol>): void {
  switch (e.kind) {
    case 'send':
      return sendFrom(world, n, e);
    case 'busy':
      n.busyUntil = Math.max(n.busyUntil, world.now) + e.micros;
      return;
    case 'write':
      if (n.disk.full) return stopOnFullDisk(world, n);
      if (e.record !== null) world.recorder.addRow(writeDiskRow(n.disk, e.record, e.lazy === true));
      if (e.then.length > 0) holdOrSend(world, n, e.then);
      return;
    case 'timer':
      return setTimer(world, n, e.timer, localToGlobalDuration(n.clock, randomBetween(world.timerStream, e.min, e.max)));
    case 'cancel':
      n.timers.delete(e.timer);
      return dropFiredTimer(n, e.timer);
    case 'truncate':
      world.note({ kind: 'truncated', node: n.id, lsns: truncateCheckpointedRows(world.rules, n.disk, e.index) });
      return world.recorder.addNote(e, n.id);
    default:
      return world.recorder.addNote(e, n.id);
  }
}

/** Removes the rows that a restarted node's checkpoint covers, which remain if it crashed before its truncation (rule D7). */
export function finishTruncation(world: AnyWorld, n: AnySimNode): void {
  const index = n.node.log.floor;
  if (n.status !== 'up' || index === 0 || findCheckpointedRows(world.rules, n.disk, index).length === 0) return;
  if (!hasOldBehavior(world.config, 'skip-recovery-truncation')) executeEffect(world, n, { kind: 'truncate', index });
}

export function crashNode(world: AnyWorld, n: AnySimNode, outcome: CrashOutcome): void {
  const unsyncedRows = n.disk.rows.length - n.disk.durable;
  const { lost, torn } = crashDisk(n.disk, world.config, world.faultStream, outcome);
  n.status = 'crashed';
  n.timers.clear();
  n.deferred = [];
  n.inbox = [];
  const lostSyncedRows = lost.length - unsyncedRows;
  world.note({ kind: 'crashed', node: n.id, lost, torn, ...(lostSyncedRows > 0 && { lostSyncedRows }) });
  if (lostSyncedRows > 0) loseOwnMessages(world, n);
}

// A node's message to itself reports a sync. If the node restarts at the same instant, it must not hear of a sync that the crash has undone.
function loseOwnMessages({ agenda, config }: AnyWorld, n: AnySimNode): void {
  if (hasOldBehavior(config, 'lose-checkpoint-keep-truncation')) return;
  for (const flight of agenda.localMessages().filter(({ to }) => to === n.id)) agenda.loseLocalMessage(flight);
}

function holdOrSend(world: AnyWorld, n: AnySimNode, sends: readonly OutgoingMessage<AnyProtocol>[]): void {
  const { disk } = n;
  // Unsafe sync policies send promises and votes before the sync. A checkpoint notification delays no client, so it always waits.
  const early = repliesBeforeSync(world.config) && !sends.some((o) => world.rules.isOwnCheckpoint(o.message));
  if (disk.durable === disk.rows.length || early) {
    for (const outgoing of sends) sendFrom(world, n, outgoing);
    return;
  }
  holdUntilSync(disk, sends);
  world.recorder.held += sends.length;
}

// Sending costs CPU time. The message leaves when the CPU is done.
function sendFrom(world: AnyWorld, n: AnySimNode, { to, message }: OutgoingMessage<AnyProtocol>): void {
  if (to !== n.id) n.busyUntil = Math.max(n.busyUntil, world.now) + world.config.sendMicros;
  world.send(n.id, to, message, Math.max(n.busyUntil, world.now));
}

// Stops a node after a failed write. Its memory is ahead of its disk, so no action that depends on the write may run.
function stopOnFullDisk(world: AnyWorld, n: AnySimNode): void {
  n.status = 'damaged';
  n.node = { ...n.node, damage: `its disk is full: ${termsOf(world.config).diskFullEffect}` };
  n.timers.clear();
  n.inbox = [];
  const lost = dropUnsyncedRows(n.disk);
  world.note({ kind: 'disk-full', node: n.id });
  world.note({ kind: 'crashed', node: n.id, lost, torn: false });
}

function maybeSync(world: AnyWorld, n: AnySimNode): void {
  const ready = decideWhenToSync(n.disk, world.config);
  if (ready === 'no') return;
  // Like an event loop, a node first handles the events that are already queued. Otherwise each blocking sync would cover only one record.
  const handlesInboxFirst = world.config.blockingSync && n.inbox.length > 0;
  if (ready === 'now' && !handlesInboxFirst) startSync(world, n);
  else if (n.disk.groupDueAt === null) {
    n.disk.groupDueAt = ready === 'now' ? estimateInboxEnd(world, n) : world.now + world.config.groupMicros;
    n.groupTag = world.agenda.schedule(n.disk.groupDueAt, EVENT_TIE_BREAK_ORDER.other, world.events, { kind: 'group', node: n.id });
  }
}

// The sync starts at this time at the latest, so that an inbox that never empties cannot postpone it forever.
const estimateInboxEnd = ({ now, config }: AnyWorld, n: AnySimNode): Micros =>
  Math.max(now, n.busyUntil) + n.inbox.length * (config.receiveMicros + config.sendMicros) + 1;

function startSync(world: AnyWorld, n: AnySimNode): void {
  const { config } = world;
  const latency = sampleSyncLatency(world.rules, n.disk, config, n.id, world.diskStream);
  const stall = randomChance(world.stallStream, config.stallPpm) ? config.stallMicros : 0;
  const sync = beginSync(n.disk, config, actsAt(n, world.now), latency + stall, world.events);
  n.syncTag = world.agenda.schedule(sync.dueAt, EVENT_TIE_BREAK_ORDER.sync, world.events, { kind: 'sync', node: n.id });
  world.note({ kind: 'sync-begins', node: n.id, upTo: sync.upTo, dueAt: sync.dueAt });
  if (config.blockingSync) scheduleWake(world, n);
}

/** Starts a sync when the group commit interval expires. */
export function onGroupCommitDue(world: AnyWorld, n: AnySimNode, s: Scheduled): void {
  if (deferIfPaused(world, n, s)) return;
  n.disk.groupDueAt = null;
  if (n.disk.sync === null && n.disk.durable < n.disk.rows.length) startSync(world, n);
}

/** Completes a sync and sends the messages that were waiting for it. */
export function onSyncComplete(world: AnyWorld, n: AnySimNode, s: Scheduled): Extract<EventTrigger<AnyProtocol>, { kind: 'sync' }> {
  const { upTo, began } = n.disk.sync!;
  if (deferIfPaused(world, n, s)) return { kind: 'sync', node: n.id, upTo, rows: 0, began };
  if (n.disk.failsNextSync) failSync(world, n);
  if (n.status === 'crashed') return { kind: 'sync', node: n.id, upTo: n.disk.rows.get(n.disk.durable - 1)?.lsn ?? 0, rows: 0, began };
  const { rows, released } = completeDiskSync(n.disk);
  for (const outgoing of released) sendFrom(world, n, outgoing);
  if (world.config.blockingSync) scheduleWake(world, n);
  maybeSync(world, n);
  return { kind: 'sync', node: n.id, upTo, rows, began };
}

// Linux marks the pages of a failed fsync as clean, so a second fsync succeeds without writing them. The node must stop (rules D9, RP3).
function failSync(world: AnyWorld, n: AnySimNode): void {
  const { disk } = n;
  const lsns = diskRowsBetween(disk, disk.durable, disk.sync!.covers).map((row) => row.lsn);
  const isRetried = world.config.switches.includes('retry-fsync');
  disk.failsNextSync = false;
  world.note({ kind: 'sync-failed', node: n.id, lsns, isRetried });
  if (isRetried) disk.unwritten = [...disk.unwritten, ...lsns];
  else crashNode(world, n, { keeps: 0, tears: false });
}

/** Delays the sync in progress, or the next sync, by `micros`. */
export function stallSync(world: AnyWorld, n: AnySimNode, micros: Micros): void {
  const { sync } = n.disk;
  if (sync === null) {
    n.disk.stall += micros;
    return;
  }
  const dueAt = Math.max(world.now, sync.dueAt) + micros; // If the node is paused, the sync's due time may already be in the past.
  n.disk.sync = { ...sync, dueAt };
  n.syncTag = world.agenda.schedule(dueAt, EVENT_TIE_BREAK_ORDER.sync, sync.cause, { kind: 'sync', node: n.id });
}

// Postponing a timer keeps its queue entry, which is rescheduled when it becomes due (see `EventQueue.settle`).
function setTimer(world: AnyWorld, n: AnySimNode, timer: TimerName, after: Micros): void {
  dropFiredTimer(n, timer);
  const { events: cause } = world;
  const now = actsAt(n, world.now);
  const dueAt = now + after;
  const old = n.timers.get(timer);
  if (old !== undefined && old.queuedAt <= dueAt) {
    old.setAt = now;
    old.dueAt = dueAt;
    old.cause = cause;
    return;
  }
  const tag = world.agenda.schedule(dueAt, EVENT_TIE_BREAK_ORDER.other, cause, { kind: 'timer', node: n.id, timer });
  n.timers.set(timer, { setAt: now, dueAt, cause, tag, queuedAt: dueAt });
}

// Drops a fired timer that is still waiting for the CPU, because it was reset or canceled.
function dropFiredTimer(n: AnySimNode, timer: TimerName): void {
  if (n.inbox.length > 0) n.inbox = n.inbox.filter((s) => s.what.kind !== 'timer' || s.what.timer !== timer);
}

function fireTimer(world: AnyWorld, n: AnySimNode, timer: TimerName): void {
  stepNodeAndRunEffects(world, n, { kind: 'timer', timer, held: n.disk.held });
}

export function onNodeTimer(world: AnyWorld, n: AnySimNode, timer: TimerName, s: Scheduled): void {
  if (deferIfPaused(world, n, s)) return;
  n.timers.delete(timer);
  if (!queueIfBusy(world, n, s)) fireTimer(world, n, timer);
}

/** Fires a running timer before it is due. Its entry in the event queue becomes stale. */
export function fireTimerEarly(world: AnyWorld, n: AnySimNode, timer: TimerName): void {
  n.timers.delete(timer);
  fireTimer(world, n, timer);
}

/** Handles an arriving message, or queues it if the node is busy or paused. */
export function onMessageArrived(world: AnyWorld, n: AnySimNode, s: Scheduled): void {
  if (s.what.kind !== 'deliver' || deferIfPaused(world, n, s) || queueIfBusy(world, n, s)) return;
  stepNodeAndRunEffects(world, n, { kind: 'message', from: s.what.flight.from, message: s.what.flight.message });
}

// Queues the event in FIFO order if the node's CPU is busy or a sync blocks the node. Returns true if it was queued.
function queueIfBusy(world: AnyWorld, n: AnySimNode, s: Scheduled): boolean {
  if (n.busyUntil <= world.now && n.inbox.length === 0 && !isBlockedBySync(n.disk, world.config)) return false;
  n.inbox.push(s);
  world.note({ kind: 'busy', node: n.id, waiting: n.inbox.length });
  if (n.inbox.length === 1) scheduleWake(world, n);
  return true;
}

/** Schedules the next event of the inbox, replacing any earlier schedule. A blocked node has no schedule until its sync completes. */
export function scheduleWake(world: AnyWorld, n: AnySimNode): void {
  const isDue = n.inbox.length > 0 && !isBlockedBySync(n.disk, world.config);
  const at = Math.max(world.now, n.busyUntil);
  n.wakeTag = isDue ? world.agenda.schedule(at, EVENT_TIE_BREAK_ORDER.other, world.events, { kind: 'wake', node: n.id }) : -1;
}

/** Handles the oldest message or timer in the node's inbox, and returns it as the event's trigger. */
export function onNodeWake(world: AnyWorld, n: AnySimNode): EventTrigger<AnyProtocol> {
  const s = n.inbox.shift()!;
  const { what } = s;
  if (!deferIfPaused(world, n, s)) {
    if (what.kind === 'deliver') stepNodeAndRunEffects(world, n, { kind: 'message', from: what.flight.from, message: what.flight.message });
    else if (what.kind === 'timer') fireTimer(world, n, what.timer);
  }
  if (n.inbox.length > 0) scheduleWake(world, n);
  return what as EventTrigger<AnyProtocol>; // The cast is safe because the inbox holds only messages and timers.
}

// Defers the event until resume if the node is paused. Returns true if it was deferred.
function deferIfPaused(world: AnyWorld, n: AnySimNode, s: Scheduled): boolean {
  if (n.status !== 'paused') return false;
  n.deferred.push(s);
  world.note({ kind: 'deferred', node: n.id });
  return true;
}

/** Reschedules the events that were deferred while the node was paused. */
export function rescheduleDeferredEvents(world: AnyWorld, n: AnySimNode, deferred: readonly Scheduled[]): void {
  for (const d of deferred) {
    const sequence = world.agenda.schedule(world.now, d.rank, d.cause, d.what);
    if (d.what.kind === 'timer') retag(world, n, d.what.timer, sequence, d.cause);
    else if (d.what.kind === 'sync') n.syncTag = sequence;
    else if (d.what.kind === 'group') n.groupTag = sequence;
  }
}

// Links a timer to its new event queue entry. Recreates the timer if it had already fired and was waiting for the CPU.
function retag(world: AnyWorld, n: AnySimNode, timer: TimerName, tag: number, cause: EventNumber): void {
  const t = n.timers.get(timer);
  if (t !== undefined) t.tag = tag;
  else n.timers.set(timer, { setAt: world.now, dueAt: world.now, cause, tag, queuedAt: world.now });
}
