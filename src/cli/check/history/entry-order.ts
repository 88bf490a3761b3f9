// The order of a history's entries is their order in time. Their `time` and `index` fields can state another order.
import type { HistoryValue } from './edn-values.ts';
import type { HistoryEntry, HistoryOperation } from './history-reader.ts';

export const ORDER_FIELDS = ['time', 'index'] as const;
export type OrderField = (typeof ORDER_FIELDS)[number];
export type Stamp = number | bigint;

/** Reads a number, a long integer that JSON has kept as a string, or a date. */
export function readStamp(value: HistoryValue | undefined): Stamp | undefined {
  if (typeof value === 'number' || typeof value === 'bigint') return value;
  if (typeof value === 'object' && value !== null && 'tag' in value) return readStamp(value.val);
  if (typeof value !== 'string') return undefined;
  if (/^-?\d+$/.test(value)) return BigInt(value);
  const stamp = /^\d{4}-\d\d-\d\d/.test(value) ? Date.parse(value) : Number.parseFloat(value);
  return Number.isNaN(stamp) ? undefined : stamp;
}

export interface Reordering {
  readonly operations: readonly HistoryOperation[];
  /** The first two adjacent entries whose field decreases. */
  readonly earlier: HistoryEntry;
  readonly later: HistoryEntry;
}

/** Returns the operations in the order of the field, or null if that is the order of the file. */
export function reorderBy(field: OrderField, operations: readonly HistoryOperation[]): Reordering | null {
  const entries = operations.flatMap(({ invocation, completion }) => (completion === null ? [invocation] : [invocation, completion]));
  const stamped = entries.sort((a, b) => a.position - b.position).filter((entry) => entry[field] !== undefined);
  const first = stamped.findIndex((entry, i) => i > 0 && entry[field]! < stamped[i - 1]![field]!);
  if (first < 0) return null;
  // Jepsen's index numbers the entries. Any other, such as a position in the store's log, says nothing about their order.
  if (field === 'index' && new Set(stamped.map(({ index }) => index)).size < entries.length) return null;
  // An entry without the field stays behind the entry before it, and a completion behind its invocation.
  let previous: Stamp = -Infinity;
  const stamps = new Map(entries.map((entry) => [entry, (previous = entry[field] ?? previous)]));
  for (const { invocation, completion } of operations)
    if (completion !== null && stamps.get(completion)! < stamps.get(invocation)!) stamps.set(completion, stamps.get(invocation)!);
  const sorted = [...stamps].sort(([, a], [, b]) => (a < b ? -1 : a > b ? 1 : 0));
  const moved = new Map(sorted.map(([entry], position) => [entry, { ...entry, position }]));
  const reordered = operations.map((operation) => ({
    ...operation,
    invocation: moved.get(operation.invocation)!,
    completion: operation.completion && moved.get(operation.completion)!,
  }));
  return {
    operations: reordered.sort((a, b) => a.invocation.position - b.invocation.position),
    earlier: stamped[first - 1]!,
    later: stamped[first]!,
  };
}
