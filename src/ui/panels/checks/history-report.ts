// Formats the client history check result and lays out its operations as bars.
import { maxOf, minOf, pluralize, formatInteger, formatAddress, type Micros, type Terms } from '../../../base/index.ts';
import type { HistoryOperation, LinearizabilityReport, NonlinearizableWindow } from '../../../runtime/host/protocol.ts';

export function classifyHistoryReport({ window, undecided, operations }: LinearizabilityReport): keyof typeof VERDICTS {
  if (window !== null) return 'not';
  if (undecided.length > 0) return 'undecided';
  return operations === 0 ? 'empty' : 'linearizable';
}

const VERDICTS = {
  linearizable: 'Linearizable',
  not: 'Not linearizable',
  undecided: 'Undecided',
  empty: 'No client requests yet',
} as const;

export const formatHistoryResult = (report: LinearizabilityReport): string => VERDICTS[classifyHistoryReport(report)];

/** Describes which operations were checked and which were excluded. */
export function describeCheckedOperations(
  { operations, keys, unknown, stale, forgotten, undecided, event }: LinearizabilityReport,
  t: Terms,
): string {
  if (operations === 0) return `No request was sent up to event ${formatInteger(event)}.`;
  const parts = [`${pluralize(operations, 'operation')} on ${pluralize(keys, 'key')}, up to event ${formatInteger(event)}.`];
  if (unknown > 0)
    parts.push(
      `${unknown === 1 ? 'One has' : `${formatInteger(unknown)} have`} no reply, so ${unknown === 1 ? 'it' : 'each'} may have taken effect at any later time, or not at all.`,
    );
  if (stale > 0)
    parts.push(
      `${pluralize(stale, 'stale read was', 'stale reads were')} skipped, because stale reads may return old values (${t.rules.staleRead}).`,
    );
  if (forgotten > 0)
    parts.push(
      `${pluralize(forgotten, 'older operation is', 'older operations are')} no longer stored, so only later operations were checked.`,
    );
  if (undecided.length > 0) parts.push(`There are too many concurrent operations on ${undecided.join(', ')} to check.`);
  return parts.join(' ');
}

export interface OperationTimeRange {
  readonly from: Micros;
  readonly until: Micros;
}

/** Returns the time range of the operations in a non-linearizable part of the history, padded at both ends. */
export function operationTimeRange({ operations }: Pick<NonlinearizableWindow, 'operations'>): OperationTimeRange {
  const times = operations.flatMap((o) => (o.answeredAt === null ? [o.invokedAt] : [o.invokedAt, o.answeredAt]));
  const [first, last] = [minOf(times), maxOf(times)];
  const padding = Math.max(1, Math.round((last - first) * 0.04));
  return { from: Math.max(0, first - padding), until: last + padding };
}

/** Position of an operation's bar, in percent of the time range. `isPending` means that the operation has no response. */
interface OperationBar {
  readonly left: number;
  readonly width: number;
  readonly isPending: boolean;
}

export function layoutOperationBars(
  { operations }: Pick<NonlinearizableWindow, 'operations'>,
  { from, until }: OperationTimeRange,
): readonly OperationBar[] {
  const toPercent = (t: Micros): number => ((t - from) * 100) / (until - from);
  return operations.map(({ invokedAt, answeredAt }) => {
    const left = Math.min(98, toPercent(invokedAt));
    const right = answeredAt === null ? 100 : toPercent(answeredAt);
    return { left, width: Math.max(2, right - left), isPending: answeredAt === null };
  });
}

/** Example: `c1 x? → 1 (version 1)`. An operation without a response is labeled "unknown". */
export const formatOperationLabel = ({ client, operation, told }: HistoryOperation): string =>
  `${formatAddress(client)} ${operation} → ${told === '' ? 'unknown' : told}`;
