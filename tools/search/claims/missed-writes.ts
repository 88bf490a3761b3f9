// Decides from the replying node's executions whether a result misses an acknowledged write.
import { ensure } from './ensure.ts';
import type { Execution } from './executions.ts';
import type { CommandRecord } from './run-record.ts';
import type { Scene } from './scene.ts';

const isExecutionOf = (execution: Execution, { session, sequence }: CommandRecord): boolean =>
  execution.session === session && execution.sequence === sequence;

export const isAcknowledgedWrite = (command: CommandRecord, scene: Scene): boolean =>
  scene.isAnswered(command) && command.operation.op !== 'get' && (command.operation.op !== 'cas' || command.answer!.result.ok === true);

export const lastWriteTo = (key: string, state: readonly Execution[]): Execution | undefined =>
  state.findLast(({ operation, result }) => operation.op !== 'get' && operation.key === key && result.ok !== false);

export const precedes = (earlier: CommandRecord | undefined, later: CommandRecord): boolean =>
  (earlier?.answer?.event ?? Infinity) < later.requests[0]!.sentIn;

export function missesWrite(observer: CommandRecord, write: CommandRecord, scene: Scene): boolean {
  const { from, message, id, copyOf } = observer.answer!.reply;
  ensure(message.type === 'Reply', 'the answer is no Reply');
  const { sentIn } = scene.run.messages.get(copyOf ?? id)!;
  const applied = scene.run.executions.onNode(from, sentIn + 1).filter(({ slot }) => slot <= message.appliedIndex);
  const own = applied.findLastIndex((execution) => isExecutionOf(execution, observer));
  const state = own < 0 ? applied : applied.slice(0, own);
  const source = lastWriteTo(observer.operation.key, state);
  return !state.some((execution) => isExecutionOf(execution, write)) || precedes(source && scene.run.command(source), write);
}

export function ensureStaleRead(read: CommandRecord, scene: Scene): void {
  ensure(read.operation.op === 'get', 'the command is no read');
  const isEarlierWrite = (write: CommandRecord): boolean =>
    write.operation.key === read.operation.key && isAcknowledgedWrite(write, scene) && precedes(write, read);
  ensure(
    [...scene.run.commands.values()].some((write) => isEarlierWrite(write) && missesWrite(read, write, scene)),
    'the result reflects every earlier write',
  );
}
