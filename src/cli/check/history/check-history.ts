// Checks a client history for linearizability and describes the verdict.
import { formatWordList, pluralize } from '../../../base/format.ts';
import { formatInteger } from '../../../base/units.ts';
import {
  checkPartition,
  isReadOnlyAction,
  MAX_LINKED_KEYS,
  partitionByKey,
  type KeyPartition,
} from '../linearizability/key-value-calls.ts';
import { SEARCH_LIMITS, type SearchVerdict } from '../linearizability/linearization-search.ts';
import { encodeValue, formatEncodedValue, formatValue, type HistoryValue } from './edn-values.ts';
import { isRead, REGISTER_KEY, toHistoryCalls, type HistoryCall } from './history-calls.ts';
import type { ParsedHistory } from './history-reader.ts';

export interface HistoryCheckOptions {
  /** The value of every key at the start. Null means absent. */
  readonly initial: HistoryValue;
  readonly ignoreNilReads: boolean;
}

export interface HistoryVerdict {
  readonly kind: SearchVerdict<never>['kind'];
  /** Human-readable lines that state the verdict and its reasons. */
  readonly lines: readonly string[];
}

const MAX_KEYS_SHOWN = 5;
const VERDICT_SENTENCES: Readonly<Record<HistoryVerdict['kind'], string>> = {
  linearizable: 'The history is linearizable.',
  violation: 'The history is not linearizable.',
  undecided: 'The result is undecided.',
};

export function checkHistory(history: ParsedHistory, { initial, ignoreNilReads }: HistoryCheckOptions): HistoryVerdict {
  const calls = toHistoryCalls(history.operations, ignoreNilReads);
  const partitions = partitionByKey(calls);
  const initialValue = initial === null || initial === '' ? undefined : encodeValue(initial);
  const violations: { readonly partition: KeyPartition<HistoryCall>; readonly call: HistoryCall }[] = [];
  const undecided: KeyPartition<HistoryCall>[] = [];
  for (const partition of partitions) {
    const verdict = checkPartition(partition, initialValue);
    if (verdict.kind === 'violation') violations.push({ partition, call: verdict.call });
    else if (verdict.kind === 'undecided') undecided.push(partition);
  }
  violations.sort((a, b) => a.call.answered - b.call.answered);
  const kind = violations.length > 0 ? 'violation' : undecided.length > 0 ? 'undecided' : 'linearizable';
  const lines = [
    VERDICT_SENTENCES[kind],
    ...violations.slice(0, MAX_KEYS_SHOWN).flatMap(({ partition, call }) => describeViolation(partition, call, initialValue)),
    ...(violations.length > MAX_KEYS_SHOWN ? [`Violations on other keys: ${formatInteger(violations.length - MAX_KEYS_SHOWN)}.`] : []),
    ...undecided.slice(0, MAX_KEYS_SHOWN).map(describeUndecided),
    ...(undecided.length > MAX_KEYS_SHOWN ? [`Other undecided keys: ${formatInteger(undecided.length - MAX_KEYS_SHOWN)}.`] : []),
    describeTotals(history, calls, partitions),
  ];
  return { kind, lines };
}

function formatKeys({ keys }: KeyPartition<HistoryCall>): string {
  if (keys.length > 1) return `Keys ${formatWordList(keys.map(formatEncodedValue), MAX_KEYS_SHOWN)}`;
  return keys[0] === REGISTER_KEY ? 'Register' : `Key ${formatEncodedValue(keys[0]!)}`;
}

function formatCall({ source: { process, f, invocation, completion }, answered }: HistoryCall): string {
  const { value, exported } = isRead(f) || f === 'txn' ? (completion ?? invocation) : invocation;
  const version = completion?.exported?.version;
  const lines =
    answered === Infinity || completion!.line === invocation.line
      ? `line ${invocation.line}`
      : `lines ${invocation.line} and ${completion!.line}`;
  const operation = exported?.op ?? f;
  return `${operation} ${formatValue(value)}${version === undefined ? '' : ` with version ${version}`} by process ${formatValue(process)} (${lines})`;
}

function describeViolation(partition: KeyPartition<HistoryCall>, call: HistoryCall, initialValue: string | undefined): readonly string[] {
  const writes = partition.calls.filter((other) => !other.actions.every(isReadOnlyAction));
  const lastWrite = writes
    .filter((other) => other.answered < call.invoked)
    .sort((a, b) => a.answered - b.answered)
    .at(-1);
  const [first] = call.actions;
  const readValue = first!.operation.op === 'get' && call.source.invocation.exported === null ? first!.result?.value : undefined;
  const hint =
    readValue === null && call.source.f === 'read'
      ? 'Knossos accepts a read of nil in any state. To do the same, pass --ignore-nil-reads.'
      : typeof readValue === 'string' && lastWrite === undefined && initialValue === undefined
        ? `Keys start absent. If they start with ${formatEncodedValue(readValue)}, pass that value with --initial.`
        : null;
  return [
    `${formatKeys(partition)}: no order of the operations explains ${formatCall(call)}.`,
    lastWrite === undefined
      ? '  No write had completed when it began.'
      : `  The last write completed before it began: ${formatCall(lastWrite)}.`,
    ...(hint === null ? [] : [`  ${hint}`]),
  ];
}

const describeUndecided = (partition: KeyPartition<HistoryCall>): string =>
  partition.keys.length > MAX_LINKED_KEYS
    ? `${formatKeys(partition)}: undecided, because transactions link more than ${MAX_LINKED_KEYS} keys.`
    : `${formatKeys(partition)}: undecided, because the search reached its limit of about ${formatInteger(SEARCH_LIMITS.states)} states or ${formatInteger(SEARCH_LIMITS.states * SEARCH_LIMITS.stepsPerState)} steps. Use fewer concurrent operations per key.`;

function describeTotals(history: ParsedHistory, calls: readonly HistoryCall[], partitions: readonly KeyPartition<HistoryCall>[]): string {
  const keys = partitions.reduce((sum, partition) => sum + partition.keys.length, 0);
  const failed = history.operations.length - calls.length;
  const unknown = calls.filter((call) => call.answered === Infinity).length;
  const skipped = history.skippedLines === 0 ? '' : ` Skipped ${pluralize(history.skippedLines, 'line')} without an operation.`;
  return `Read ${pluralize(history.operations.length, 'operation')} on ${pluralize(keys, 'key')}: ${formatInteger(failed)} failed, ${formatInteger(unknown)} with an unknown outcome.${skipped}`;
}
