// Searches for an order of one key's operations, each placed between its call and its return, in which every result is correct. Uses the
// algorithm of Wing and Gong (1993) as refined by Lowe (2017): an operation is placed as late as a return allows, and each pair of placed
// set and resulting state is explored once.
import { makeRandomStream, nextUint32 } from '../../../base/index.ts';
import type { Operation, OperationResult } from '../../../consensus/index.ts';
import type { ClientOperation } from './client-history.ts';

/** A call or return in a doubly linked list, from which an operation's pair can be removed and restored. */
interface CallOrReturn {
  /** Index into the search's `operations` array. */
  readonly op: number;
  /** For a call, the matching return; null for a return. */
  readonly answer: CallOrReturn | null;
  before: CallOrReturn | null;
  after: CallOrReturn | null;
}

export interface LinearizationResult {
  readonly linearizable: boolean;
  /** True if the search exceeded `limit` attempts, so the result is unknown. */
  readonly gaveUp: boolean;
}

/** Default search limit, which takes a second or two to reach. */
const MAX_SEARCH_STEPS = 4_000_000;

/** All operations must be on the same key. An unanswered operation may take effect at any time after its call, or never. */
export function linearize(operations: readonly ClientOperation[], initial: KeyState, limit = MAX_SEARCH_STEPS): LinearizationResult {
  return new LinearizationSearch(operations, initial).run(limit);
}

class LinearizationSearch {
  /** The sentinel of the linked list of calls and returns that are not linearized yet. */
  private readonly head: CallOrReturn = { op: -1, answer: null, before: null, after: null };
  /** A random number for each operation. */
  private readonly hashes: Int32Array;
  /** The set of linearized operations, one bit each. */
  private readonly placedBits: Int32Array;
  /** The XOR of the `hashes` of the operations in `placedBits`. */
  private hash = 0;
  /** The key's state after the linearized operations. */
  private state: KeyState;
  /** The linearized calls in order, each with the state before it. */
  private readonly path: { readonly mark: CallOrReturn; readonly state: KeyState }[] = [];
  /** The visited search states, by `hash`. */
  private readonly tried = new Map<number, { readonly bits: Int32Array; readonly state: string }[]>();
  private readonly operations: readonly ClientOperation[];

  constructor(operations: readonly ClientOperation[], initial: KeyState) {
    this.operations = operations;
    this.state = initial;
    this.placedBits = new Int32Array((operations.length + 31) >> 5);
    const stream = makeRandomStream(1, 'linearizability');
    this.hashes = Int32Array.from(operations, () => nextUint32(stream) | 0);
    this.buildEventList();
  }

  run(limit: number): LinearizationResult {
    let mark = this.head.after;
    for (let tries = 0; mark !== null; tries++) {
      if (tries > limit) return { linearizable: false, gaveUp: true };
      if (mark.answer !== null) {
        mark = this.place(mark) ? this.head.after : mark.after;
        continue;
      }
      if (this.operations[mark.op]!.answered === null) break; // Only unanswered operations remain, and they may never have taken effect.
      const last = this.backtrack();
      if (last === null) return { linearizable: false, gaveUp: false };
      mark = last.after;
    }
    return { linearizable: true, gaveUp: false };
  }

  // Builds a linked list of calls and returns in event order. The returns of unanswered operations go last.
  private buildEventList(): void {
    const marks: { readonly at: number; readonly mark: CallOrReturn }[] = [];
    this.operations.forEach((o, op) => {
      const answer: CallOrReturn = { op, answer: null, before: null, after: null };
      marks.push({ at: o.invoked * 2 + 1, mark: { op, answer, before: null, after: null } });
      // A return sorts before a call at the same event, because the reply may have triggered that call.
      marks.push({ at: o.answered === null ? Number.MAX_SAFE_INTEGER : o.answered * 2, mark: answer });
    });
    marks.sort((a, b) => a.at - b.at || a.mark.op - b.mark.op);
    let last = this.head;
    for (const { mark } of marks) {
      last.after = mark;
      mark.before = last;
      last = mark;
    }
  }

  // Appends the operation to the linearization, unless its result is invalid or the resulting search state was already visited.
  private place(mark: CallOrReturn): boolean {
    const o = this.operations[mark.op]!;
    const next = applyToKeyState(this.state, o.operation, o.result);
    if (next === undefined) return false;
    this.toggle(mark.op);
    if (!this.isNew(next)) {
      this.toggle(mark.op);
      return false;
    }
    this.path.push({ mark, state: this.state });
    this.state = next;
    unlink(mark);
    unlink(mark.answer!);
    return true;
  }

  private backtrack(): CallOrReturn | null {
    const last = this.path.pop();
    if (last === undefined) return null;
    this.state = last.state;
    this.toggle(last.mark.op);
    relink(last.mark.answer!);
    relink(last.mark);
    return last.mark;
  }

  private toggle(op: number): void {
    this.placedBits[op >> 5]! ^= 1 << (op & 31);
    this.hash ^= this.hashes[op]!;
  }

  private isNew(state: KeyState): boolean {
    const text = serializeKeyState(state);
    const known = this.tried.get(this.hash) ?? [];
    if (known.some((k) => k.state === text && sameBits(k.bits, this.placedBits))) return false;
    known.push({ bits: this.placedBits.slice(), state: text });
    this.tried.set(this.hash, known);
    return true;
  }
}

function unlink(mark: CallOrReturn): void {
  mark.before!.after = mark.after;
  if (mark.after !== null) mark.after.before = mark.before;
}

function relink(mark: CallOrReturn): void {
  mark.before!.after = mark;
  if (mark.after !== null) mark.after.before = mark;
}

function sameBits(a: Int32Array, b: Int32Array): boolean {
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return false;
  return true;
}

// The sequential specification of one key, against which histories are checked (rule S4).

/** A key's value, if present, and its last assigned version. Null means that the state is unknown. */
export type KeyState = { readonly value: string | undefined; readonly version: number } | null;

export const ABSENT_KEY_STATE: KeyState = { value: undefined, version: 0 };

const serializeKeyState = (s: KeyState): string => (s === null ? '?' : `${s.version}${s.value === undefined ? '' : `=${s.value}`}`);

/**
 * Returns the state after the operation, or undefined if it could not have returned `result`. A null `result` is unknown and matches any
 * outcome.
 */
export function applyToKeyState(state: KeyState, o: Operation, result: OperationResult | null): KeyState | undefined {
  if (state === null) return inferKeyState(o, result);
  const present = state.value !== undefined;
  const visibleVersion = present ? state.version : 0;
  switch (o.op) {
    case 'get':
      return result === null || (result.version === visibleVersion && result.value === state.value) ? state : undefined;
    case 'put':
      return result === null || result.version === state.version + 1 ? { value: o.value, version: state.version + 1 } : undefined;
    case 'delete':
      if (result !== null && result.ok !== present) return undefined;
      return present ? { value: undefined, version: state.version + 1 } : state;
    default: {
      const matches = visibleVersion === o.expect;
      if (result !== null && (result.ok !== matches || result.version !== (matches ? state.version + 1 : visibleVersion))) return undefined;
      return matches ? { value: o.value, version: state.version + 1 } : state;
    }
  }
}

// Infers a key's state from an operation's result when the key's previous state is unknown.
function inferKeyState(o: Operation, result: OperationResult | null): KeyState | undefined {
  if (result === null) return null;
  if (o.op === 'get') return result.version === 0 ? null : { value: result.value, version: result.version };
  if (o.op === 'put' || (o.op === 'cas' && result.ok === true)) return { value: o.value, version: result.version };
  return null;
}
