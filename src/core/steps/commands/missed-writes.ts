// Decides from a command's result whether it misses a write that was acknowledged before the command was sent.
import { isOlderThanWrite } from '../../metrics/command-times/stale-reads.ts';
import type { CommandHistory } from './command-history.ts';
import { factsOf, precedes, type AcknowledgedCommand, type CommandRecord } from './facts.ts';
import { isSameCommand } from '../../../consensus/index.ts';

const valueOf = ({ command: { operation } }: CommandRecord): string | undefined => ('value' in operation ? operation.value : undefined);

/** Returns a write that the result of a read or of a successful compare-and-set misses, if that is established. */
export function findMissedWrite(history: CommandHistory, observer: AcknowledgedCommand): AcknowledgedCommand | undefined {
  const { op } = observer.command.operation;
  const { result } = observer.acknowledgment;
  const { version, value, ok } = result;
  if (op === 'cas' && ok === true)
    return findLatestWrites(history, observer).find((write) => version <= write.acknowledgment.result.version);
  if (op !== 'get') return undefined;
  return findLatestWrites(history, observer).find(
    (write) =>
      isOlderThanWrite(result, observer.absentKeyVersion, { value: valueOf(write), version: write.acknowledgment.result.version }) ||
      (valueOf(write) !== value && returnsOverwrittenValue(history, observer, write)),
  );
}

/** Returns the writes to the observer's key that precede it, except those that precede another of them. The newest comes first. */
function findLatestWrites(history: CommandHistory, observer: AcknowledgedCommand): AcknowledgedCommand[] {
  const writes = history.writesTo(observer.command.operation.key);
  const latest: AcknowledgedCommand[] = [];
  for (let i = writes.length - 1; i >= 0; i--) {
    const write = writes[i]!;
    if (latest.some((later) => precedes(write, later))) break;
    if (precedes(write, observer)) latest.push(write);
  }
  return latest;
}

/** Whether the read returns the value of a command that precedes `write`. Versions do not show that for a delete or a second execution. */
function returnsOverwrittenValue(history: CommandHistory, read: AcknowledgedCommand, write: AcknowledgedCommand): boolean {
  const { key } = read.command.operation;
  const { value, version } = read.acknowledgment.result;
  const isSource = (other: CommandRecord): boolean =>
    valueOf(other) === value && other.command.operation.key === key && versionsWrittenBy(other).includes(version);
  if (value === undefined || !history.writesTo(key).some((other) => isSource(other) && precedes(other, write))) return false;
  return history.commands().every((other) => !isSource(other) || precedes(other, write));
}

function versionsWrittenBy({ command, entries, acknowledgment }: CommandRecord): number[] {
  const outcomes = entries.flatMap((entry) => factsOf(entry, 'applied')).flatMap(({ results }) => results);
  const executions = outcomes.filter((outcome) => isSameCommand(outcome, command) && !outcome.repeated);
  return [...executions, ...(acknowledgment === null ? [] : [acknowledgment])].map(({ result }) => result.version);
}
