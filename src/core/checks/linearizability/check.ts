// Invariant I10: checks that the client history is linearizable. Keys are independent, so each is checked separately (locality, Herlihy and
// Wing 1990).
import { appendAt, formatAddress, formatTime, partitionPoint, USER_CLIENT_ID } from '../../../base/index.ts';
import { formatOperation, type OperationResult } from '../../../consensus/index.ts';
import type { ClientHistory, ClientOperation } from './client-history.ts';
import { ABSENT_KEY_STATE, linearize, type KeyState } from './linearize.ts';

export interface LinearizabilityResult {
  /** Number of operations in the history, including the stale reads that the check skips, and how many have an unknown outcome. */
  readonly operations: number;
  readonly unknown: number;
  readonly keys: number;
  /** A counterexample for the first non-linearizable key in sorted order, or null. */
  readonly window: NonLinearizableWindow | null;
  /** Keys for which the search exceeded its limit. */
  readonly undecided: readonly string[];
}

/** Checks the retained history. If older operations were discarded, each key starts in an unknown state. */
export function checkLinearizability(history: ClientHistory): LinearizabilityResult {
  return checkOperationsLinearizable(history.operations(), history.forgotten > 0 ? null : ABSENT_KEY_STATE);
}

/** Checks `operations` for linearizability, excluding stale reads. `initial` is the starting state of every key. */
export function checkOperationsLinearizable(
  operations: readonly ClientOperation[],
  initial: KeyState = ABSENT_KEY_STATE,
): LinearizabilityResult {
  const byKey = new Map<string, ClientOperation[]>();
  for (const o of operations) if (o.mode !== 'stale') appendAt(byKey, o.operation.key, o);
  const undecided: string[] = [];
  let window: NonLinearizableWindow | null = null;
  for (const key of [...byKey.keys()].sort()) {
    const verdict = linearize(byKey.get(key)!, initial);
    if (verdict.gaveUp) undecided.push(key);
    else if (!verdict.linearizable) window ??= shrinkCounterexample(key, byKey.get(key)!, initial);
  }
  const unknown = operations.filter((o) => o.answered === null).length;
  return { operations: operations.length, unknown, keys: byKey.size, window, undecided };
}

// Shrinks a non-linearizable history to a small counterexample. It ends at the earliest impossible reply, and starts as late as possible
// while remaining impossible from any prior state.

/** A part of one key's history that is not linearizable, regardless of earlier operations. */
export interface NonLinearizableWindow {
  readonly key: string;
  /** The operations in invocation order. `last` has the final reply. */
  readonly operations: readonly ClientOperation[];
  /** The operation whose reply no ordering can explain. */
  readonly last: ClientOperation;
  readonly says: string;
  readonly facts: readonly [string, string];
}

const isNonLinearizable = (operations: readonly ClientOperation[], initial: KeyState): boolean => {
  const verdict = linearize(operations, initial);
  return !verdict.linearizable && !verdict.gaveUp;
};

/** Requires operations on one key that are not linearizable from `initial`. */
function shrinkCounterexample(
  key: string,
  operations: readonly ClientOperation[],
  initial: KeyState = ABSENT_KEY_STATE,
): NonLinearizableWindow {
  const last = findEarliestBadReply(operations, initial);
  const until = historyUpTo(operations, last.answered!);
  const since = findLatestStart(until);
  const inside = since === null ? until : historyFrom(until, since);
  const needed = dropIrrelevantOperations(inside, since === null ? initial : null, last);
  return { key, operations: needed, last, ...explain(key, needed, last) };
}

// Returns the history as of `event`, treating later replies as not yet received.
function historyUpTo(operations: readonly ClientOperation[], event: number): ClientOperation[] {
  const sent = operations.filter((o) => o.invoked < event);
  return sent.map((o) => (o.answered !== null && o.answered > event ? { ...o, answered: null, answeredAt: null, result: null } : o));
}

// Returns the operations that had not completed before `event`.
const historyFrom = (operations: readonly ClientOperation[], event: number): ClientOperation[] =>
  operations.filter((o) => o.answered === null || o.answered >= event);

// Extending a non-linearizable history never makes it linearizable, so binary search finds the earliest bad reply.
function findEarliestBadReply(operations: readonly ClientOperation[], initial: KeyState): ClientOperation {
  const answered = operations.filter((o) => o.answered !== null).sort((a, b) => a.answered! - b.answered!);
  return answered[
    partitionPoint(answered.length - 1, (i) => !isNonLinearizable(historyUpTo(operations, answered[i]!.answered!), initial))
  ]!;
}

// Finds the latest start event such that the remaining history is non-linearizable from any state. Null if there is no such event.
function findLatestStart(operations: readonly ClientOperation[]): number | null {
  const events = operations.map((o) => o.answered ?? o.invoked).sort((a, b) => a - b);
  if (!isNonLinearizable(operations, null)) return null;
  return events[partitionPoint(events.length - 1, (i) => isNonLinearizable(historyFrom(operations, events[i + 1]!), null))]!;
}

// Removes operations that leave the key unchanged, one at a time, while the history stays non-linearizable. Keeps an unanswered or failed write if a read returned its value.
function dropIrrelevantOperations(operations: readonly ClientOperation[], initial: KeyState, last: ClientOperation): ClientOperation[] {
  let remaining = [...operations];
  for (const o of operations) {
    const hasNoEffect = o.operation.op === 'get' || ((o.result === null || o.result.ok === false) && !wasValueRead(o, operations));
    if (!hasNoEffect || (o.session === last.session && o.sequence === last.sequence)) continue;
    const without = remaining.filter((x) => x !== o);
    if (isNonLinearizable(without, initial)) remaining = without;
  }
  return remaining;
}

const wasValueRead = ({ operation: o }: ClientOperation, operations: readonly ClientOperation[]): boolean =>
  (o.op === 'put' || o.op === 'cas') && operations.some((other) => other.operation.op === 'get' && other.result?.value === o.value);

function explain(key: string, operations: readonly ClientOperation[], last: ClientOperation): { says: string; facts: [string, string] } {
  const countText = operations.length === 1 ? 'this operation' : `these ${operations.length} operations`;
  const others = operations.filter((o) => o.answered !== null && o !== last);
  const failedWrite = others.findLast((o) => o.result?.ok === false && wasValueRead(o, [last]));
  const before =
    failedWrite ?? others.filter((o) => o.answered! < last.invoked).at(-1) ?? others.at(-1) ?? operations.find((o) => o !== last);
  return {
    says: `The history of ${key} is not linearizable: no order of ${countText} explains ${last.client === USER_CLIENT_ID ? 'your last' : `${formatAddress(last.client)}’s`} result.`,
    facts: [before === undefined ? `Nothing had been written to ${key}.` : describeClientOperation(before), describeClientOperation(last)],
  };
}

/** Describes an operation: `c1 sent x=4 at 1.200 and received version 3 at 31.004.` */
export function describeClientOperation(o: ClientOperation): string {
  const you = o.client === USER_CLIENT_ID;
  const sent = `${you ? 'You' : formatAddress(o.client)} sent ${formatOperation(o.operation)} at ${formatTime(o.invokedAt)}`;
  return o.result === null
    ? `${sent} and ${you ? 'have' : 'has'} no reply, so the outcome is unknown.`
    : `${sent} and received ${formatClientResult(o.result)} at ${formatTime(o.answeredAt!)}.`;
}

export function formatClientResult(r: OperationResult): string {
  const state = r.version === 0 ? 'absent' : `version ${r.version}`;
  const value = r.value === undefined ? state : `${r.value} (${state})`;
  return r.ok === false ? `“failed”, ${value}` : value;
}
