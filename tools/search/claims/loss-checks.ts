// Checks of the claims about what the clients have lost. They start from all replies that the clients have received in the whole run.
import type { Slot } from '../../../src/base/units.ts';
import type { CommandId, Entry } from '../../../src/consensus/entry.ts';
import type { Claim } from '../../../src/core/claims/claim.ts';
import type { LossClaims } from '../../../src/core/claims/loss-claims.ts';
import type { ClientCommand } from '../../../src/core/claims/parts.ts';
import { voteInRecord } from './choices.ts';
import { hasCommand, isSameCommand } from './client-checks.ts';
import { entryInRecord, rowsErasedIn } from './disk-checks.ts';
import { ensure, ensureEqual, ensureList } from './ensure.ts';
import { isAcknowledgedWrite, missesWrite, precedes } from './missed-writes.ts';
import { diskRowsOf, isAlive, type NodeView } from './nodes.ts';
import { violationOf } from './run-checks.ts';
import type { CommandRecord } from './run-record.ts';
import { entriesIn, type Checks, type Scene } from './scene.ts';

/** The invariants of both protocols that judge a reply to a client. */
const REPLY_INVARIANTS: readonly string[] = ['I8', 'I9', 'I10', 'I11'];

const includes = (commands: readonly CommandId[], command: CommandId): boolean => commands.some((c) => isSameCommand(c, command));
const commandsIn = (entry: Entry | undefined): readonly CommandId[] => (entry?.type === 'commands' ? entry.commands : []);

const acknowledgedWrites = (scene: Scene): CommandRecord[] => [...scene.run.commands.values()].filter((c) => isAcknowledgedWrite(c, scene));

function commandsOnDisk(node: NodeView, { run }: Scene): CommandId[] {
  const votes = new Map<Slot, Entry>();
  const commands: CommandId[] = [];
  for (const { record } of diskRowsOf(node).filter(({ flaw }) => flaw === undefined)) {
    const end = record.type === 'append' ? record.index : record.type === 'snapshot' ? record.last : Infinity;
    for (const slot of votes.keys()) if (slot > end) votes.delete(slot);
    if (record.type === 'learned') votes.delete(record.slot);
    const vote = voteInRecord(record);
    if (vote !== null) votes.set(vote.slot, vote.entry);
    else commands.push(...commandsIn(entryInRecord(record)?.entry), ...run.executions.inCheckpoint(record));
  }
  return [...commands, ...[...votes.values()].flatMap(commandsIn)];
}

/** The acknowledged writes that no disk has. */
function unstoredWrites(scene: Scene): CommandRecord[] {
  const stored = scene.nodes.flatMap((node) => commandsOnDisk(node, scene));
  return acknowledgedWrites(scene).filter((write) => !includes(stored, write));
}

/** The acknowledged writes that no disk, no running node and no message has. */
export function lostWrites(scene: Scene): CommandRecord[] {
  const { executions } = scene.run;
  const inMemory = scene.nodes.filter(isAlive).flatMap(({ id }) => executions.onNode(id, scene.count));
  const inFlight = scene.world.flights().flatMap(({ message }): CommandId[] => {
    if (message.type === 'Request') return [message];
    const entries = message.type === 'Promise' ? message.votes : entriesIn(message);
    return [...entries.flatMap(({ entry }) => commandsIn(entry)), ...executions.inCheckpoint(message)];
  });
  return unstoredWrites(scene).filter((write) => !includes(inMemory, write) && !includes(inFlight, write));
}

function ensureLost(writes: readonly CommandRecord[], isReplaced: boolean, scene: Scene): void {
  const rows = scene.nodes.flatMap((node) => diskRowsOf(node)).filter(({ flaw }) => flaw === undefined);
  const hasRecord = rows.some(({ record }) => writes.some((write) => hasCommand(entryInRecord(record)?.entry, write)));
  ensureEqual(isReplaced, hasRecord, 'a disk has a replaced record');
  const lost = lostWrites(scene);
  const executedLater = scene.nodes.flatMap(({ id }) =>
    isAlive(scene.run.events.at(-1)!.after[id - 1]!) ? scene.run.executions.onNode(id, Infinity) : [],
  );
  for (const write of writes) {
    ensure(lost.includes(write), 'the write is not acknowledged, or a copy of it exists');
    ensure(!includes(executedLater, write), 'the write is back at the end of the run');
  }
}

function ensureAtRisk(claim: Claim<'acknowledged-at-risk' | 'reply-at-risk'>, scene: Scene): void {
  const { slot, nodes } = violationOf(claim, scene);
  const isInSlot = slot !== null && scene.run.choices.inSlot(slot).some((p) => hasCommand(p.entry, claim));
  const erased = scene.past.flatMap((event) => nodes.flatMap((node) => rowsErasedIn(event, node, scene)));
  const isErased = erased.some(
    ({ record }) => hasCommand(entryInRecord(record)?.entry, claim) || includes(scene.run.executions.inCheckpoint(record), claim),
  );
  ensure(isInSlot || isErased || includes(unstoredWrites(scene), claim), 'the violation does not concern the write');
}

/** Returns the slot up to which the replying node had applied the log. */
function ensureMissed(claim: Claim<'missed-write' | 'stale-read'>, observerRef: ClientCommand, scene: Scene): Slot {
  const [observer, write] = [scene.command(observerRef), scene.command(claim.write)];
  ensure(observer.operation.key === write.operation.key, 'the keys differ');
  ensure(observer.answer?.event === scene.event.number, 'the client gets no first reply in this event');
  ensure(isAcknowledgedWrite(write, scene) && precedes(write, observer), 'the write was not acknowledged before the command');
  scene.ensureSupport(claim, ({ number }) => number === write.answer!.event);
  const { message } = observer.answer.reply;
  ensure(message.type === 'Reply', 'the answer is no Reply');
  ensure(missesWrite(observer, write, scene), 'the result reflects the write');
  return message.appliedIndex;
}

export const LOSS_CHECKS: Checks<keyof LossClaims> = {
  'write-lost'(claim, scene) {
    const writes = claim.writes.map((ref) => scene.command(ref));
    const requestIds = writes.map(({ requests }) => requests[0]!.id);
    scene.ensureSupport(claim);
    ensureList(requestIds, 'writes');
    ensureLost(writes, claim.isReplaced === true, scene);
  },
  'acknowledged-at-risk'(claim, scene) {
    ensure(isAcknowledgedWrite(scene.command(claim), scene), 'the client was not told that the write is done');
    ensureAtRisk(claim, scene);
  },
  'reply-at-risk'(claim, scene) {
    ensure(claim.operation.op !== 'get' && !scene.isAnswered(scene.command(claim)), 'the command is no write, or has its reply');
    const isInFlight = scene.world
      .flights()
      .some(({ message: m }) => m.type === 'Reply' && m.result.ok !== false && isSameCommand(m, claim));
    ensure(isInFlight, 'no reply that the write is done is in flight');
    ensureAtRisk(claim, scene);
  },
  'wrong-reply'(claim, scene) {
    const { invariant } = violationOf(claim, scene);
    scene.command(claim);
    const isSent = scene.event.messages.some(({ message: m }) => m.type === 'Reply' && isSameCommand(m, claim));
    ensure(isSent, 'the event sends no reply to the command');
    ensure(REPLY_INVARIANTS.includes(invariant), `${invariant} is not about replies`);
  },
  'loss-unknown'(claim, scene) {
    scene.ensureSupport(claim);
    const hasReply = [...scene.run.commands.values()].some((command) => scene.isAnswered(command));
    ensure(hasReply, 'no client has a reply');
  },
  'missed-write'(claim, scene) {
    ensureMissed(claim, claim.command, scene);
    if (claim.isLost) ensureLost([scene.command(claim.write)], claim.isReplaced === true, scene);
  },
  'stale-read'(claim, scene) {
    ensure(claim.read.operation.op === 'get', 'the command is no read');
    const appliedIndex = ensureMissed(claim, claim.read, scene);
    const isUnapplied = scene.run.choices.all().some((p) => p.slot > appliedIndex && hasCommand(p.entry, claim.write) && scene.isChosen(p));
    ensure(isUnapplied, 'the write is not chosen in a later slot');
  },
};
