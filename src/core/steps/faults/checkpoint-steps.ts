// Explains checkpoints that are lost, delayed or wrong.
import { groupBy, type NodeId, type Slot } from '../../../base/index.ts';
import type { CommandId } from '../../../consensus/index.ts';
import type { ClaimFields, CoreClaim } from '../../claims/claim.ts';
import { diskRowsBetween } from '../../sim/cluster/disk.ts';
import { nodeStateReaderOf, type AnyWorld, type DiskRow } from '../../sim/index.ts';
import { claim, commandsOf, deliveredMessages, isWitnessNode, type Claims, type StepContext } from '../step-context.ts';
import { isCheckpointPart } from '../delays/attempts.ts';
import { listMessagesQueuedAt } from '../delays/waits.ts';

/** How many of a checkpoint's last slots are compared with the chosen entries. */
const MAX_COMPARED_SLOTS = 16;

function syncedRowsOf(world: AnyWorld, node: NodeId): DiskRow[] {
  const { disk } = world.node(node);
  return diskRowsBetween(disk, 0, disk.durable).filter(({ flaw }) => flaw === undefined);
}

const newestCheckpointIn = (world: AnyWorld, rows: readonly DiskRow[]): Slot =>
  rows.reduce((slot, { record }) => Math.max(slot, world.rules.checkpointIn(record)), 0);

export const syncedCheckpointOf = (world: AnyWorld, node: NodeId): Slot => newestCheckpointIn(world, syncedRowsOf(world, node));

/** Whether the disk really has the slot's checkpoint, with its state. A retried fsync or a failed battery can mislead the node. */
export function hasSyncedCheckpoint(c: StepContext, node: NodeId, slot: Slot): boolean {
  const { world } = c;
  const { unwritten } = world.node(node).disk;
  const isCheckpoint = ({ lsn, record }: DiskRow): boolean => world.rules.checkpointIn(record) === slot && !unwritten.includes(lsn);
  return !isWitnessNode(c, node) && syncedRowsOf(world, node).some(isCheckpoint);
}

/** Call when the acting node has saved its checkpoint of the slot. */
export function claimCheckpoint(c: StepContext, slot: Slot, values: ClaimFields['checkpoint']['values']): CoreClaim {
  const { id, node } = c.world.node(c.record.actor);
  const { appliedIndex } = node;
  const isTruncated = node.log.floor >= slot;
  const others = isTruncated && c.world.config.checkpointPolicy === 'own' ? c.protocol.electorates(c, id, 'phase2')[0]!.members : [];
  const notAwaited = others.filter((other) => other !== id && !isWitnessNode(c, other) && syncedCheckpointOf(c.world, other) < slot);
  return claim(c, 'checkpoint', {
    node: id,
    slot,
    values,
    isTruncated,
    ...(notAwaited.length > 0 && { notAwaited }),
    ...(appliedIndex < slot && { appliedIndex }),
  });
}

/** Call for every event, before its steps are found. */
export function recordLostCheckpoints({ world, history, memory, record }: StepContext): void {
  for (const { node, rows, cause } of history.diskLosses) {
    const slot = newestCheckpointIn(world, rows);
    if (cause === 'wipe' || cause === 'damage') memory.lostCheckpoints.delete(node);
    else if (slot > 0) memory.lostCheckpoints.set(node, { slot, event: record.number });
  }
}

/** Says that the node has lost a checkpoint that covered the slot, if it has. */
export function claimErasedCheckpoint(c: StepContext, node: NodeId, slot: Slot): Claims {
  const lost = c.memory.lostCheckpoints.get(node);
  return lost === undefined || lost.slot < slot ? [] : [claim(c, 'checkpoint-erased', { node, slot: lost.slot }, [lost.event])];
}

/** Names the checkpoints that a crash or a power failure interrupts before they are written. */
export function claimInterruptedCheckpoints(c: StepContext): Claims {
  const { world, history, memory } = c;
  const interrupted = history.diskLosses.flatMap(({ node, rows }) => {
    const slot = memory.checkpointInProgressBefore(node);
    if (slot === undefined) return [];
    const wasWritten = Math.max(newestCheckpointIn(world, rows), syncedCheckpointOf(world, node)) >= slot;
    return wasWritten ? [] : [{ node, slot }];
  });
  return [...groupBy(interrupted, ({ slot }) => slot)].map(([slot, group]) =>
    claim(c, 'checkpoint-interrupted', { nodes: group.map(({ node }) => node), slot }),
  );
}

/** Call for a crash or a power failure. */
export function claimTruncatedRecords(c: StepContext): Claims {
  const { world, history } = c;
  if (!world.config.switches.includes('truncate-early')) return [];
  const losses = history.diskLosses.filter(({ node, rows }) => {
    const slot = newestCheckpointIn(world, rows);
    return slot > 0 && !syncedRowsOf(world, node).some(({ record }) => world.rules.isCovered(record, slot));
  });
  return losses.length === 0 ? [] : [claim(c, 'truncated-records-lost', { nodes: losses.map(({ node }) => node) })];
}

/** Call when the acting node ignores a message because it has sent its checkpoint. That needs a step if the checkpoint is gone. */
export function explainWithheldCheckpoint(c: StepContext): Claims {
  const { world, memory } = c;
  const [message] = deliveredMessages(c);
  if (message === undefined) return [];
  const { from: to, to: node } = message;
  const receiver = world.node(to);
  if (receiver.status !== 'up' || receiver.node.appliedIndex >= world.node(node).node.log.floor) return [];
  const isInFlight = [...world.flights(), ...listMessagesQueuedAt(world, to)].some(
    (flight) => flight.to === to && isCheckpointPart(flight),
  );
  if (isInFlight || !memory.takeTopic({ kind: 'checkpoint-withheld', node: to })) return [];
  return [claim(c, 'checkpoint-withheld', { node, to, messages: [message] })];
}

/** Call when the acting node sends `to` a checkpoint. Says so if `to` had no chance to copy the entries after the previous one. */
export function claimTruncationDuringInstall(c: StepContext, to: NodeId): Claims {
  const { world, memory, record } = c;
  const { happening, actor: node } = record;
  const install = memory.installs.get(to);
  if (install?.from !== node || happening.kind !== 'deliver' || happening.flight.from !== to) return [];
  const { slot, event, savedAt } = install;
  const { sentBy, sentAt } = happening.flight;
  const wasSentDuringInstall = event <= sentBy && sentAt <= (savedAt ?? Infinity);
  const isStillBehind = world.node(to).node.appliedIndex === slot && slot < world.node(node).node.log.floor;
  const hasRestarted = (memory.restarts.get(to) ?? -1) > event;
  return wasSentDuringInstall && isStillBehind && !hasRestarted
    ? [claim(c, 'truncated-during-install', { node, to, slot }, [event, record.number])]
    : [];
}

/** Call when the acting node handles a late checkpoint of the slot. Says whether it is outdated, and whether later entries survive it. */
export function explainLateCheckpoint(c: StepContext, slot: Slot): Claims {
  const { id: node, status, node: state } = c.world.node(c.record.actor);
  if (status !== 'up') return [];
  const { appliedIndex, log } = state;
  const isInstalled = c.memory.installs.get(node)?.event === c.record.number;
  const isOutdated = !isInstalled && slot <= appliedIndex;
  // The node's own checkpoint can have replaced some of the later entries.
  const keepsEntries = (isInstalled || isOutdated) && log.floor <= slot && slot < log.last();
  return [
    ...(isOutdated ? [claim(c, 'checkpoint-outdated', { node, slot, appliedIndex })] : []),
    ...(keepsEntries ? [claim(c, 'later-entries-kept', { node, slot })] : []),
  ];
}

/** Explains a chosen entry that a node does not apply, because its checkpoint includes an entry that was not chosen. */
export function explainSkippedEntry(c: StepContext): Claims {
  const { world, checks, memory } = c;
  const { switches } = world.config;
  // The session table shows which commands a state includes.
  if (!switches.includes('checkpoint-past-chosen') || switches.includes('forget-sessions') || switches.includes('no-dedup')) return [];
  for (const { id, status, node } of world.nodes) {
    const checkpoint = nodeStateReaderOf(world).checkpoint(node)?.index ?? 0;
    if (status !== 'up' || node.appliedIndex < checkpoint || isWitnessNode(c, id)) continue;
    const isMissing = ({ session, sequence }: CommandId): boolean => (node.machine.session(session)?.sequence ?? 0) < sequence;
    for (let slot = Math.max(0, checkpoint - MAX_COMPARED_SLOTS) + 1; slot <= checkpoint; slot++) {
      const chosen = checks.chosen(slot);
      if (chosen === undefined || !commandsOf([chosen]).some(isMissing)) continue;
      if (memory.takeMilestone({ kind: 'entry-skipped', node: id, checkpoint }))
        return [claim(c, 'entry-skipped', { node: id, slot, entry: chosen.entry })];
    }
  }
  return [];
}
