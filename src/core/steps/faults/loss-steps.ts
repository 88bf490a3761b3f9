// Says what the clients have lost: at a violation, when the last copy of an acknowledged write disappears, and when a result misses one.
import { USER_CLIENT_ID, type Slot } from '../../../base/index.ts';
import { isSameCommand, type Command } from '../../../consensus/index.ts';
import type { CoreClaim } from '../../claims/claim.ts';
import { nodeStateReaderOf, type Violation } from '../../sim/index.ts';
import { factsOf, findErasure, isSuccessfulWrite, type AcknowledgedCommand, type CommandRecord } from '../commands/facts.ts';
import { SurvivingCopies } from '../commands/surviving-copies.ts';
import { claim, toMessageRef, type Claims, type StepContext } from '../step-context.ts';
import type { ClientCommand } from '../../claims/parts.ts';
import { contentsOf } from '../commands/log-tracker.ts';
import { lastAcknowledgedSequence } from '../../sim/cluster/clients.ts';

/** The invariants that judge a reply. */
const REPLY_INVARIANTS: ReadonlySet<string> = new Set(['I8', 'I9', 'I10', 'I11']);

/** Returns the writes in the history whose clients were told that they are done. The user's come first. */
function listAcknowledgedWrites({ history }: StepContext): CommandRecord[] {
  const writes = history.commands().filter((record) => isSuccessfulWrite(record) === true && history.isAcknowledged(record.command));
  const rank = ({ command }: CommandRecord): number => (command.client === USER_CLIENT_ID ? 0 : 1);
  return writes.sort((a, b) => rank(a) - rank(b));
}

function claimLost(c: StepContext, writes: readonly CommandRecord[]): CoreClaim {
  for (const { command } of writes) c.memory.takeMilestone({ kind: 'write-lost', command });
  const copies = new SurvivingCopies(c.world);
  const isReplaced = writes.some(({ command }) => copies.hasRecordOf(command));
  return claim(c, 'write-lost', { writes: writes.map(({ command }) => command), ...(isReplaced && { isReplaced }) });
}

/** Says that the command is an acknowledged write that is lost, if that is established. */
export function claimIfLost(c: StepContext, command: Command): Claims {
  const write = listAcknowledgedWrites(c).find((known) => isSameCommand(known.command, command));
  return write !== undefined && new SurvivingCopies(c.world).isLost(write) ? [claimLost(c, [write])] : [];
}

/** Whether each acknowledged write of the whole run is in a log or precedes a checkpoint. After a violation, the latter proves nothing. */
function areAllWritesStored({ world, history }: StepContext, copies: SurvivingCopies): boolean {
  return world.sessions.every((state) => {
    const { id: session } = state;
    for (let sequence = copies.lastCheckpointedSequence(session) + 1; sequence <= lastAcknowledgedSequence(state); sequence++) {
      const record = history.command({ session, sequence });
      const changesNothing = record !== undefined && isSuccessfulWrite(record) === false;
      if (!changesNothing && !copies.isLogged({ session, sequence })) return false;
    }
    return true;
  });
}

/** Says what a violation has cost the clients or puts at risk, if anything. */
export function claimRisk(c: StepContext, { invariant, slot, nodes }: Violation): CoreClaim | undefined {
  const { world, record, history } = c;
  if (slot !== null) addEntriesInSlot(c, slot);
  const copies = new SurvivingCopies(world);
  const writes = listAcknowledgedWrites(c);
  const lost = writes.filter((write) => copies.isLost(write));
  if (lost.length > 0) return claimLost(c, lost);
  for (const flight of REPLY_INVARIANTS.has(invariant) ? record.sent : []) {
    const answered = flight.message.type === 'Reply' ? history.command(flight.message) : undefined;
    if (answered !== undefined) return claim(c, 'wrong-reply', { ...answered.command, message: toMessageRef(flight) });
  }

  const isInSlot = ({ entries }: CommandRecord): boolean => entries.some((entry) => entry.slot === slot);
  const isErased = ({ entries }: CommandRecord): boolean =>
    entries.some((entry) => nodes.some((node) => (findErasure(entry, node)?.cause ?? 'replaced') !== 'replaced'));
  const atRisk = writes.find(isInSlot) ?? writes.find((write) => isErased(write) || !copies.mayBeOnDisk(write));
  if (atRisk !== undefined) return claim(c, 'acknowledged-at-risk', atRisk.command);
  for (const { message } of world.flights()) {
    const answered = message.type === 'Reply' && message.result.ok !== false ? history.command(message) : undefined;
    if (answered === undefined || answered.command.operation.op === 'get' || history.isAcknowledged(answered.command)) continue;
    if (isInSlot(answered) || isErased(answered)) return claim(c, 'reply-at-risk', answered.command);
  }
  const isNoneAcknowledged = (writes.length === 0 && history.start === 0) || world.sessions.every(({ acknowledged }) => acknowledged === 0);
  return isNoneAcknowledged || areAllWritesStored(c, copies) ? undefined : claim(c, 'loss-unknown', {});
}

/** Completes the history with the slot's entries that the state still has, which can be of any age. */
function addEntriesInSlot({ world, checks, history }: StepContext, slot: Slot): void {
  const reader = nodeStateReaderOf(world);
  const stored = world.nodes.flatMap(({ node }) => [reader.vote(node, slot)?.entry, reader.chosen(node, slot)]);
  for (const entry of [checks.chosen(slot)?.entry, ...stored]) if (entry !== undefined) history.addEntry({ slot, entry });
}

const wasErased = ({ entries }: CommandRecord): boolean => entries.some(({ facts }) => facts.some(({ kind }) => kind === 'erased'));

/** Returns the step for acknowledged writes whose last copy is gone, or whose reply arrives after that. */
export function explainNewLoss(c: StepContext): Claims {
  const { history, world, record, memory } = c;
  const isLateReply = record.worldNotes.some((note) => note.kind === 'answered' && wasErased(history.command(note)!));
  // After a violation, an entry that a node copies as chosen can replace its vote for an acknowledged write.
  const copiesEntry = memory.isPastViolation && record.written.some((row) => contentsOf(world, row).stored?.ballot === null);
  if (history.diskLosses.length + history.replacements.length === 0 && !copiesEntry && !isLateReply) return [];
  // A checkpoint can include writes of any age.
  const losesCheckpoint = history.diskLosses.some(
    ({ rows, cause }) => cause !== 'unsynced' && rows.some((row) => world.rules.checkpointIn(row.record) > 0),
  );
  const copies = new SurvivingCopies(world);
  const lost = listAcknowledgedWrites(c).filter((write) => (losesCheckpoint || copiesEntry || wasErased(write)) && copies.isLost(write));
  const news = lost.filter(({ command }) => memory.takeMilestone({ kind: 'write-lost', command }));
  if (news.length > 0) return [claimLost(c, news)];
  const isUncertain = losesCheckpoint && lost.length === 0 && history.start > 0 && !areAllWritesStored(c, copies);
  return isUncertain ? [claim(c, 'loss-unknown', {})] : [];
}

/** Says that the result of `command` misses the write. The replying node had applied the log up to `appliedIndex`. */
export function claimMissedWrite(c: StepContext, command: ClientCommand, write: AcknowledgedCommand, appliedIndex: Slot): CoreClaim {
  const events = [write.acknowledgment.event, c.record.number];
  const copies = new SurvivingCopies(c.world);
  const isLost = copies.isLost(write);
  const isReplaced = isLost && copies.hasRecordOf(write.command);
  const chosen = write.entries.filter((entry) => factsOf(entry, 'chosen').length > 0);
  const isUnapplied = chosen.length > 0 && chosen.every(({ slot }) => slot > appliedIndex);
  return isUnapplied && !isLost && command.operation.op === 'get'
    ? claim(c, 'stale-read', { read: command, write: write.command }, events)
    : claim(c, 'missed-write', { command, write: write.command, isLost, ...(isReplaced && { isReplaced }) }, events);
}

export const claimPastViolation = (c: StepContext, { invariant, slot, event }: Violation): CoreClaim =>
  claim(c, 'went-on', { invariant, slot }, [event]);
