// Shrinks a non-linearizable history to a small counterexample. It ends at the earliest impossible reply, and starts as late as possible
// while remaining impossible from any prior state.
import { formatTime, nameOf, YOU } from '../../../base/units.ts';
import { printOperation, type OperationResult } from '../../../protocols/common/entry.ts';
import { linearize } from './linearize.ts';
import { ABSENT, type KeyState } from './model.ts';
import type { ClientOperation } from './operations.ts';

/** A part of one key's history that is not linearizable, regardless of earlier operations. */
export interface Window {
  readonly key: string;
  /** The operations in invocation order. `last` has the final reply. */
  readonly operations: readonly ClientOperation[];
  /** The operation whose reply no ordering can explain. */
  readonly last: ClientOperation;
  readonly says: string;
  readonly facts: readonly [string, string];
}

const fails = (operations: readonly ClientOperation[], initial: KeyState): boolean => {
  const verdict = linearize(operations, initial);
  return !verdict.linearizable && !verdict.gaveUp;
};

/** Requires operations on one key that are not linearizable from `initial`. */
export function smallestWindow(key: string, operations: readonly ClientOperation[], initial: KeyState = ABSENT): Window {
  const last = earliestBadAnswer(operations, initial);
  const until = upTo(operations, last.answered!);
  const since = latestBeginning(until);
  const inside = since === null ? until : from(until, since);
  const needed = withoutIdle(inside, since === null ? initial : null, last);
  return { key, operations: needed, last, ...explain(key, needed, last) };
}

// Returns the history as of `event`, treating later replies as not yet received.
function upTo(operations: readonly ClientOperation[], event: number): ClientOperation[] {
  const sent = operations.filter((o) => o.invoked < event);
  return sent.map((o) => (o.answered !== null && o.answered > event ? { ...o, answered: null, answeredAt: null, result: null } : o));
}

// Returns the operations that had not completed before `event`.
const from = (operations: readonly ClientOperation[], event: number): ClientOperation[] =>
  operations.filter((o) => o.answered === null || o.answered >= event);

// Extending a non-linearizable history never makes it linearizable, so binary search finds the earliest bad reply.
function earliestBadAnswer(operations: readonly ClientOperation[], initial: KeyState): ClientOperation {
  const answered = operations.filter((o) => o.answered !== null).sort((a, b) => a.answered! - b.answered!);
  let low = 0;
  let high = answered.length - 1;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (fails(upTo(operations, answered[middle]!.answered!), initial)) high = middle;
    else low = middle + 1;
  }
  return answered[low]!;
}

// Finds the latest event from which the history is non-linearizable for any prior state, or null if the contradiction needs the initial
// state.
function latestBeginning(operations: readonly ClientOperation[]): number | null {
  const events = operations.map((o) => o.answered ?? o.invoked).sort((a, b) => a - b);
  if (!fails(operations, null)) return null;
  let low = 0;
  let high = events.length - 1;
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    if (fails(from(operations, events[middle]!), null)) low = middle;
    else high = middle - 1;
  }
  return events[low]!;
}

// Removes operations that change nothing, one at a time, as long as the rest stays non-linearizable. A write with an unknown outcome is
// kept if a read returned its value.
function withoutIdle(operations: readonly ClientOperation[], initial: KeyState, last: ClientOperation): ClientOperation[] {
  let left = [...operations];
  for (const o of operations) {
    const idle = o.operation.op === 'get' || o.result?.ok === false || (o.result === null && !isShown(o, operations));
    if (!idle || (o.session === last.session && o.sequence === last.sequence)) continue;
    const without = left.filter((x) => x !== o);
    if (fails(without, initial)) left = without;
  }
  return left;
}

const isShown = ({ operation: o }: ClientOperation, operations: readonly ClientOperation[]): boolean =>
  (o.op === 'put' || o.op === 'cas') && operations.some((other) => other.operation.op === 'get' && other.result?.value === o.value);

function explain(key: string, operations: readonly ClientOperation[], last: ClientOperation): { says: string; facts: [string, string] } {
  const many = operations.length === 1 ? 'this operation' : `these ${operations.length} operations`;
  const others = operations.filter((o) => o.answered !== null && o !== last);
  const before = others.filter((o) => o.answered! < last.invoked).at(-1) ?? others.at(-1) ?? operations.find((o) => o !== last);
  return {
    says: `The clients’ history of ${key} is not linearizable: no order of ${many} explains ${last.client === YOU ? 'your last' : `${nameOf(last.client)}’s`} answer.`,
    facts: [before === undefined ? `Nothing had been written to ${key}.` : sentence(before), sentence(last)],
  };
}

/** Describes an operation: `c1 sent x=4 at 1.200 and was answered version 3 at 31.004.` */
export function sentence(o: ClientOperation): string {
  const you = o.client === YOU;
  const sent = `${you ? 'You' : nameOf(o.client)} sent ${printOperation(o.operation)} at ${formatTime(o.invokedAt)}`;
  return o.result === null
    ? `${sent} and ${you ? 'have' : 'has'} no answer: its outcome is unknown.`
    : `${sent} and ${you ? 'were' : 'was'} answered ${printResult(o.result)} at ${formatTime(o.answeredAt!)}.`;
}

export function printResult(r: OperationResult): string {
  const state = r.version === 0 ? 'absent' : `version ${r.version}`;
  const value = r.value === undefined ? state : `${r.value} (${state})`;
  return r.ok === false ? `“no”, ${value}` : value;
}
