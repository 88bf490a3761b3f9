// Explains why no order of the calls explains a reply. A call is named as the cause only if a search without it explains that reply.
import { formatWordList } from '../../../base/index.ts';
import { checkPartition, isReadOnlyAction, type KeyPartition } from '../linearizability/key-value-calls.ts';
import { formatEncodedValue, formatValue } from './edn-values.ts';
import { isRead, REGISTER_KEY, type HistoryCall } from './history-calls.ts';

/** The maximum number of keys that a report names. */
export const MAX_KEYS_SHOWN = 5;
/** Limits of the searches for a cause. Beyond them, no cause is named. */
const MAX_STATES = 50_000;
const MAX_SUSPECTED_WRITES = 3;

/** Whether these calls can explain the reply. Null if the search reached its limit. */
type ExplanationTest = (calls: readonly HistoryCall[], initial?: string) => boolean | null;

/** `allCalls` includes the failed calls. */
export function describeViolation(
  partition: KeyPartition<HistoryCall>,
  call: HistoryCall,
  allCalls: readonly HistoryCall[],
  initialValue: string | undefined,
): readonly string[] {
  const calls = partition.calls.filter((other) => other.invoked < call.answered).sort((a, b) => a.answered - b.answered);
  const explains: ExplanationTest = (changed, initial = initialValue) => {
    const verdict = checkPartition({ keys: partition.keys, calls: changed }, initial, MAX_STATES);
    return verdict.kind === 'violation' ? verdict.call.answered > call.answered : verdict.kind === 'linearizable' || null;
  };
  const heading = `${formatKeys(partition)}: no order of the operations explains ${formatCall(call)}.`;
  const failedWrite = findFailedWrite(
    call,
    calls,
    allCalls.filter(({ actions }) => actions.every((a) => partition.keys.includes(a.operation.key))),
    explains,
  );
  if (failedWrite !== undefined) return [heading, `  A write that would explain it was reported as failed: ${formatCall(failedWrite)}.`];
  const lastWrite = calls.findLast((other) => other.answered < call.invoked && !isReadOnly(other));
  const isLastWriteRead = lastWrite !== undefined && writesValueReadBy(call, lastWrite);
  const overwrite = isLastWriteRead ? findOverwrite(call, calls, explains) : undefined;
  const read = findConflictingRead(call, calls, explains);
  const lateWrite = partition.calls.find((other) => writesValueReadBy(call, other));
  const [first] = call.actions;
  const readValue = first!.operation.op === 'get' && call.source.invocation.exported === null ? first!.result?.value : undefined;
  const readsNil =
    (call.source.f === 'read' || call.source.f === 'txn') &&
    call.source.invocation.exported === null &&
    call.actions.some(({ result }) => result?.value === null);
  const details = [
    lastWrite === undefined
      ? 'No write had completed when it began.'
      : `The last write completed before it began: ${formatCall(lastWrite)}.`,
    overwrite !== undefined && `It could be explained without this other write: ${formatCall(overwrite)}.`,
    read !== undefined && `It conflicts with an earlier result: ${formatCall(read)}.`,
    lateWrite !== undefined &&
      lateWrite.invoked > call.answered &&
      `The first write of that value began after it completed: ${formatCall(lateWrite)}.`,
    readsNil && 'Knossos accepts a read of nil in any state. To do the same, pass --ignore-nil-reads.',
    typeof readValue === 'string' &&
      lastWrite === undefined &&
      initialValue === undefined &&
      explains(calls, readValue) === true &&
      `Keys start absent. If they start with ${formatEncodedValue(readValue)}, pass that value with --initial.`,
  ];
  return [heading, ...details.flatMap((line) => (line === false ? [] : `  ${line}`))];
}

const isReadOnly = ({ actions }: HistoryCall): boolean => actions.every(isReadOnlyAction);

const writesValueReadBy = (reader: HistoryCall, { actions }: HistoryCall): boolean =>
  reader.actions.some(({ operation: read, result }) =>
    actions.some(({ operation: { op, key, value } }) => {
      if (read.op !== 'get' || op === 'get' || key !== read.key) return false;
      return op === 'append' ? result?.value?.includes(value!) === true : (op === 'delete' ? null : value) === result?.value;
    }),
  );

function findFailedWrite(
  call: HistoryCall,
  calls: readonly HistoryCall[],
  candidates: readonly HistoryCall[],
  explains: ExplanationTest,
): HistoryCall | undefined {
  return candidates
    .filter((other) => (other.hasFailed || isReadOnly(other)) && other.invoked < call.answered && writesValueReadBy(call, other))
    .slice(-MAX_SUSPECTED_WRITES)
    .findLast((failed) => {
      const actions = failed.actions.map((action) => (action.result?.ok === false ? { ...action, result: null } : action));
      return explains([...calls.filter((other) => other !== failed), { ...failed, actions, answered: Infinity }]);
    });
}

/** Finds a write of another value that completed before the call began, and without which the reply can be explained. */
function findOverwrite(call: HistoryCall, calls: readonly HistoryCall[], explains: ExplanationTest): HistoryCall | undefined {
  return calls
    .filter((other) => other.answered < call.invoked && !isReadOnly(other) && !writesValueReadBy(call, other))
    .slice(-MAX_SUSPECTED_WRITES)
    .findLast((write) => explains(calls.filter((other) => other !== write)));
}

/** Finds the latest read such that the reply cannot be explained even without all earlier reads. `calls` are in reply order. */
function findConflictingRead(call: HistoryCall, calls: readonly HistoryCall[], explains: ExplanationTest): HistoryCall | undefined {
  const reads = calls.filter((other) => other.answered < call.answered && isReadOnly(other));
  const explainsWithout = (count: number): boolean | null => {
    const removed = new Set(reads.slice(0, count));
    return explains(calls.filter((other) => !removed.has(other)));
  };
  if (reads.length === 0 || explainsWithout(reads.length) !== true) return undefined;
  let [low, high] = [0, reads.length];
  while (high - low > 1) {
    // The conflicting read is usually among the last, so the search moves back in growing steps before it bisects.
    const middle = Math.max((low + high) >> 1, 2 * high - reads.length - 1);
    const isExplained = explainsWithout(middle);
    if (isExplained === null) return undefined;
    if (isExplained) high = middle;
    else low = middle;
  }
  return reads[low];
}

export function formatKeys({ keys }: KeyPartition<HistoryCall>): string {
  if (keys.length > 1) return `Keys ${formatWordList(keys.map(formatEncodedValue), MAX_KEYS_SHOWN)}`;
  return keys[0] === REGISTER_KEY ? 'Register' : `Key ${formatEncodedValue(keys[0]!)}`;
}

function formatCall({ source: { process, f, invocation, completion }, answered, hasFailed }: HistoryCall): string {
  const { value, exported } = isRead(f) || f === 'txn' ? (completion ?? invocation) : invocation;
  const version = completion?.exported?.version;
  const lines =
    (answered === Infinity && !hasFailed) || completion!.line === invocation.line
      ? `line ${invocation.line}`
      : `lines ${invocation.line} and ${completion!.line}`;
  const operation = exported?.op ?? f;
  return `${operation} ${formatValue(value)}${version === undefined ? '' : ` with version ${version}`} by process ${formatValue(process)} (${lines})`;
}
