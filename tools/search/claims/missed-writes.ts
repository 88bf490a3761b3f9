// Decides from the replying node's executions whether a result misses an acknowledged write.
import type { CommandId } from '../../../src/consensus/entry.ts';
import { ensure } from './ensure.ts';
import type { Execution } from './executions.ts';
import type { CommandRecord } from './run-record.ts';
import type { Scene } from './scene.ts';

const isExecutionOf = (execution: Execution, { session, sequence }: CommandId): boolean =>
  execution.session === session && execution.sequence === sequence;

export const isAcknowledgedWrite = (command: CommandRecord, scene: Scene): boolean =>
  scene.isAnswered(command) && command.operation.op !== 'get' && (command.operation.op !== 'cas' || command.answer!.result.ok === true);

export const lastWriteTo = (key: string, state: readonly Execution[]): Execution | undefined =>
  state.findLast(({ operation, result }) => operation.op !== 'get' && operation.key === key && result.ok !== false);

export const precedes = (earlier: CommandRecord | undefined, later: CommandRecord): boolean =>
  (earlier?.answer?.event ?? Infinity) < later.requests[0]!.sentIn;

/** Returns what the replying node had executed before it computed the command's result. */
function stateBehindReply(observer: CommandRecord, scene: Scene): Execution[] {
  const { from, message, id, copyOf } = observer.answer!.reply;
  ensure(message.type === 'Reply', 'the answer is no Reply');
  const { sentIn } = scene.run.messages.get(copyOf ?? id)!;
  const applied = scene.run.executions.onNode(from, sentIn + 1).filter(({ slot }) => slot <= message.appliedIndex);
  const own = applied.findLastIndex((execution) => isExecutionOf(execution, observer));
  return own < 0 ? applied : applied.slice(0, own);
}

export function missesWrite(observer: CommandRecord, write: CommandRecord, scene: Scene): boolean {
  const state = stateBehindReply(observer, scene);
  const source = lastWriteTo(observer.operation.key, state);
  return !state.some((execution) => isExecutionOf(execution, write)) || precedes(source && scene.run.command(source), write);
}

/** Whether the command's reply has told its client of a write: its own, or the one whose value it has read. */
export function isKnownResult(command: CommandRecord, scene: Scene): boolean {
  if (command.operation.op !== 'get') return isAcknowledgedWrite(command, scene);
  const message = scene.isAnswered(command) ? command.answer!.reply.message : null;
  return message?.type === 'Reply' && message.mode !== 'stale' && message.result.value !== undefined;
}

/** Whether the read misses the write that the reply to `earlier` has made known. */
export function missesResult(read: CommandRecord, earlier: CommandRecord, scene: Scene): boolean {
  if (earlier.operation.op !== 'get') return missesWrite(read, earlier, scene);
  const source = lastWriteTo(earlier.operation.key, stateBehindReply(earlier, scene));
  // A leader that replies early can return a value that it has not applied, so only the versions can be compared.
  if (source?.result.version !== earlier.answer!.result.version) return read.answer!.result.version <= earlier.answer!.result.version;
  return !stateBehindReply(read, scene).some((execution) => isExecutionOf(execution, source));
}

export function ensureStaleRead(read: CommandRecord, scene: Scene): void {
  ensure(read.operation.op === 'get', 'the command is no read');
  const isEarlier = (other: CommandRecord): boolean =>
    other.operation.key === read.operation.key && isKnownResult(other, scene) && precedes(other, read);
  ensure(
    [...scene.run.commands.values()].some((other) => isEarlier(other) && missesResult(read, other, scene)),
    'the result reflects every earlier write',
  );
}
