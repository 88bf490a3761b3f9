// Checks a client history for linearizability and describes the verdict.
import { pluralize, formatInteger } from '../../../base/index.ts';
import { checkPartition, MAX_LINKED_KEYS, partitionByKey, type KeyPartition } from '../linearizability/key-value-calls.ts';
import { SEARCH_LIMITS, type SearchVerdict } from '../linearizability/linearization-search.ts';
import { describeViolation, formatKeys, MAX_KEYS_SHOWN } from './describe-violation.ts';
import { encodeValue, type HistoryValue } from './edn-values.ts';
import { ORDER_FIELDS, reorderBy } from './entry-order.ts';
import { toHistoryCalls, type HistoryCall } from './history-calls.ts';
import type { ParsedHistory } from './history-reader.ts';
import { HistoryFormatError } from './map-scanner.ts';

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

const VERDICT_SENTENCES: Readonly<Record<HistoryVerdict['kind'], string>> = {
  linearizable: 'The history is linearizable.',
  violation: 'The history is not linearizable.',
  undecided: 'The result is undecided.',
};

/**
 * Throws `HistoryFormatError` if the verdict depends on whether the order of the entries or their fields are right. Jepsen's own histories
 * often have a few entries out of order, which rarely matter.
 */
export function checkHistory(history: ParsedHistory, options: HistoryCheckOptions): HistoryVerdict {
  let verdict = checkInOrder(history, options);
  for (const field of ORDER_FIELDS) {
    const reordering = verdict.kind === 'undecided' ? null : reorderBy(field, history.operations);
    if (reordering === null) continue;
    const other = checkInOrder({ ...history, operations: reordering.operations }, options);
    if (other.kind === 'undecided') verdict = verdict.kind === 'linearizable' ? other : verdict;
    else if (other.kind !== verdict.kind) {
      const { earlier, later } = reordering;
      const [holds, fails] = other.kind === 'violation' ? ['the file', field] : [field, 'the file'];
      throw new HistoryFormatError(
        later.line,
        `${field} is lower than in line ${earlier.line}. The history is linearizable in the order of ${holds}, but not in the order of ${fails}. Sort the entries by ${field}, or remove that field if it does not give their order`,
      );
    }
  }
  return verdict;
}

function checkInOrder(history: ParsedHistory, { initial, ignoreNilReads }: HistoryCheckOptions): HistoryVerdict {
  const allCalls = toHistoryCalls(history.operations, ignoreNilReads);
  const calls = allCalls.filter((call) => !call.hasFailed);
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
    ...violations.slice(0, MAX_KEYS_SHOWN).flatMap(({ partition, call }) => describeViolation(partition, call, allCalls, initialValue)),
    ...(violations.length > MAX_KEYS_SHOWN ? [`Violations on other keys: ${formatInteger(violations.length - MAX_KEYS_SHOWN)}.`] : []),
    ...undecided.slice(0, MAX_KEYS_SHOWN).map(describeUndecided),
    ...(undecided.length > MAX_KEYS_SHOWN ? [`Other undecided keys: ${formatInteger(undecided.length - MAX_KEYS_SHOWN)}.`] : []),
    describeTotals(history, calls, partitions),
  ];
  return { kind, lines };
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
