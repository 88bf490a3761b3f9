// Converts the operations of a client history to calls on a key-value store. A single register is a store with one key.
import type { OperationResult } from '../../../addons/verification/model/specification/event-file.ts';
import type { KeyAction, KeyValueCall } from '../linearizability/key-value-calls.ts';
import { elementsOf, encodeValue, formatValue, nameOf, type HistoryValue } from './edn-values.ts';
import type { HistoryEntry, HistoryOperation } from './history-reader.ts';
import { HistoryFormatError } from './map-scanner.ts';

export interface HistoryCall extends KeyValueCall {
  readonly source: HistoryOperation;
  /** A failed call had no effect. Its actions are those that it attempted. */
  readonly hasFailed: boolean;
}

/** The key of a history without keys. No value has this encoding. */
export const REGISTER_KEY = '\0';

const FUNCTIONS = ['read', 'write', 'cas', 'get', 'put', 'append', 'delete', 'txn'];

/** Conventions that apply to a whole history. */
interface HistoryStyle {
  /** Each value is a tuple `[key value]`, as `jepsen.independent` writes them. */
  readonly hasTuples: boolean;
  /** The first operation that keeps the history from having tuples, although it has no other key. */
  readonly withoutTuple: HistoryOperation | undefined;
  /** Key-value stores with `get` commonly return the empty string for an absent key. */
  readonly emptyIsAbsent: boolean;
  readonly ignoreNilReads: boolean;
}

/** Throws `HistoryFormatError` for an operation that the store does not have. */
export function toHistoryCalls(operations: readonly HistoryOperation[], ignoreNilReads: boolean): readonly HistoryCall[] {
  const unsupported = operations.find(({ f }) => !FUNCTIONS.includes(f));
  if (unsupported !== undefined)
    throw new HistoryFormatError(
      unsupported.invocation.line,
      `f is ${unsupported.f}; expected an operation on a register or a key-value store (${FUNCTIONS.join(', ')})`,
    );
  const style: HistoryStyle = {
    hasTuples: operations.every(hasTupleValue),
    withoutTuple: operations.find((operation) => mayHaveTuple(operation) && !hasTupleValue(operation)),
    emptyIsAbsent: operations.some(({ f }) => f === 'get'),
    ignoreNilReads,
  };
  const keyed = operations.find(({ invocation }) => invocation.key !== undefined);
  return operations.map((source): HistoryCall => {
    const { f, invocation, completion } = source;
    if (keyed !== undefined && invocation.key === undefined && f !== 'txn')
      throw new HistoryFormatError(invocation.line, `key is missing; expected a key, as in line ${keyed.invocation.line}`);
    // The `edn` export marks a rejected compare-and-set as failed, but its reply still reports the current version.
    const reply = completion?.type === 'ok' || completion?.exported?.ok === false ? completion : null;
    const hasFailed = reply === null && completion?.type === 'fail';
    const call = { source, hasFailed, invoked: invocation.position, answered: reply?.position ?? Infinity };
    try {
      return { ...call, actions: invocation.exported === null ? jepsenActions(source, reply, style) : exportedActions(source, reply) };
    } catch (error) {
      // An operation may have failed because its arguments are malformed.
      if (hasFailed && error instanceof HistoryFormatError) return { ...call, actions: [] };
      throw error;
    }
  });
}

export const isRead = (f: string): boolean => f === 'read' || f === 'get';

const mayHaveTuple = ({ f, invocation }: HistoryOperation): boolean => invocation.key === undefined && f !== 'txn';

/** Returns the key and the argument in the invoked value, or null if it is no tuple. A cas is `[key [old new]]` or `[key old new]`. */
function readTuple(operation: HistoryOperation): [key: HistoryValue, argument: HistoryValue] | null {
  const [key, ...rest] = elementsOf(operation.invocation.value) ?? [];
  if (key === undefined || !mayHaveTuple(operation)) return null;
  if (operation.f !== 'cas') return rest.length === 1 ? [key, rest[0]!] : null;
  const values = rest.length === 1 ? elementsOf(rest[0]) : rest;
  return values?.length === 2 ? [key, [...values]] : null;
}

const hasTupleValue = (operation: HistoryOperation): boolean => readTuple(operation) !== null;

/** For a read that was invoked with a value in a history without tuples. If that value is a tuple, the cause is another operation. */
function makeMixedTuplesError(read: HistoryOperation, { withoutTuple }: HistoryStyle): HistoryFormatError {
  const { line, value } = read.invocation;
  if (withoutTuple === undefined || !hasTupleValue(read))
    return new HistoryFormatError(line, `value is ${formatValue(value)}; expected nil, or a tuple [key value] in every entry`);
  const { f, invocation } = withoutTuple;
  const form = f === 'cas' ? '[key [old new]]' : '[key value]';
  return new HistoryFormatError(
    invocation.line,
    `value is ${formatValue(invocation.value)}; expected a tuple ${form}, because the read in line ${line} has a key`,
  );
}

function pairOf(value: HistoryValue, line: number, expected: string): readonly [HistoryValue, HistoryValue] {
  const elements = elementsOf(value);
  if (elements?.length !== 2) throw new HistoryFormatError(line, `value is ${formatValue(value)}; expected ${expected}`);
  return [elements[0]!, elements[1]!];
}

function keyAndValueOf({ key, value, line }: HistoryEntry, { hasTuples }: HistoryStyle): readonly [string | null, HistoryValue] {
  if (!hasTuples) return [key === undefined ? null : encodeValue(key), value];
  const tuple = pairOf(value, line, 'a tuple [key value], as in the other entries');
  return [encodeValue(tuple[0]), tuple[1]];
}

/** `value` is null for an absent key. */
const readAction = (key: string, value: string | null): KeyAction => ({ operation: { op: 'get', key }, result: { value } });
const writeAction = (key: string, value: string | null): KeyAction => ({
  operation: value === null ? { op: 'delete', key } : { op: 'put', key, value },
  result: null,
});

const encodeStoredValue = (value: HistoryValue, { emptyIsAbsent }: HistoryStyle): string | null =>
  value === null || (value === '' && emptyIsAbsent) ? null : encodeValue(value);

/** A read with its result, inside or outside a transaction. */
const observedRead = (key: string, value: HistoryValue, style: HistoryStyle): KeyAction[] =>
  value === null && style.ignoreNilReads ? [] : [readAction(key, encodeStoredValue(value, style))];

function jepsenActions(source: HistoryOperation, reply: HistoryEntry | null, style: HistoryStyle): readonly KeyAction[] {
  const { f, invocation } = source;
  if (f === 'txn') return transactionActions(reply ?? invocation, reply !== null, style);
  const encode = (value: HistoryValue): string | null => encodeStoredValue(value, style);
  const [namedKey, argument] = keyAndValueOf(style.hasTuples ? { ...invocation, value: readTuple(source) } : invocation, style);
  const key = namedKey ?? REGISTER_KEY;
  if (isRead(f)) {
    if (reply === null) return [];
    const [repliedKey, value] = keyAndValueOf(reply, style);
    if (repliedKey !== null && repliedKey !== key)
      throw new HistoryFormatError(reply.line, `the key differs from the key that was invoked in line ${invocation.line}`);
    // Without this check, a history in which only some values are tuples would be read as one register.
    if (typeof argument === 'object' && argument !== null && encodeValue(argument) !== encodeValue(value))
      throw makeMixedTuplesError(source, style);
    return observedRead(key, value, style);
  }
  if (f === 'cas') {
    const [expected, value] = pairOf(argument, invocation.line, '[old new]');
    return [readAction(key, encode(expected)), writeAction(key, encode(value))];
  }
  if (f !== 'append') return [writeAction(key, f === 'delete' ? null : encode(argument))];
  if (typeof argument !== 'string')
    throw new HistoryFormatError(invocation.line, `value is ${formatValue(argument)}; expected a string to append`);
  return argument === '' ? [] : [{ operation: { op: 'append', key, value: argument }, result: null }];
}

function transactionActions({ value, line }: HistoryEntry, hasResults: boolean, style: HistoryStyle): readonly KeyAction[] {
  return (elementsOf(value) ?? [value]).flatMap((step): KeyAction[] => {
    const [f, key, argument] = elementsOf(step) ?? [];
    if (key === undefined || argument === undefined || (nameOf(f) !== 'read' && nameOf(f) !== 'write'))
      throw new HistoryFormatError(line, `the transaction contains ${formatValue(step)}; expected [:read key value] or [:write key value]`);
    if (nameOf(f) === 'write') return [writeAction(encodeValue(key), encodeStoredValue(argument, style))];
    return hasResults ? observedRead(encodeValue(key), argument, style) : [];
  });
}

/** Converts an operation of Synod's `history` or `edn` export, whose results have versions (docs/reference/exports.md). */
function exportedActions({ f, invocation }: HistoryOperation, reply: HistoryEntry | null): readonly KeyAction[] {
  const op = f === 'txn' ? invocation.exported!.op : f;
  // The `edn` export initializes each key with a transaction that has no `op`.
  if (op === null || reply?.exported?.isStale === true) return [];
  const { expect } = invocation.exported!;
  if ((op !== 'get' && op !== 'put' && op !== 'delete' && op !== 'cas') || (op === 'cas' && expect === undefined))
    throw new HistoryFormatError(invocation.line, `found ${op}; expected get, put, delete, or cas with expect, as in Synod’s exports`);
  const valueOf = (entry: HistoryEntry): string | null => {
    const value = f === 'txn' ? (elementsOf(elementsOf(entry.value)?.[0])?.[2] ?? null) : entry.value;
    return value === null || (typeof value !== 'string' && nameOf(value) === 'absent') ? null : encodeValue(value);
  };
  const resultOf = (entry: HistoryEntry): OperationResult => {
    const { version, ok } = entry.exported ?? {};
    return {
      value: op === 'get' ? valueOf(entry) : null,
      ...(version === undefined ? {} : { version }),
      ...(ok === undefined ? {} : { ok }),
    };
  };
  const operation = {
    op,
    key: encodeValue(invocation.key!),
    value: valueOf(invocation) ?? '',
    ...(expect === undefined ? {} : { expect }),
  } as const;
  return [{ operation, result: reply === null ? null : resultOf(reply) }];
}
