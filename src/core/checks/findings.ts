// Formatting helpers for violations. A violation is written for students: one summary sentence, then the two
// conflicting facts.
import { formatEventNumber, formatWordList, formatAddress, type EventNumber, type NodeId, type Slot } from '../../base/index.ts';
import { formatBallot, formatEntry, type Ballot, type Entry, type OperationResult } from '../../consensus/index.ts';
import type { Violation } from '../sim/types.ts';

/** Title of invariant I10, which `ReadChecker` checks for every protocol. */
export const READ_INVARIANT_TITLE =
  'Linearizable reads: a read returns a state that the log produced and, unless it is a stale read, reflects every earlier reply.';

/** Number of times that each invariant was checked. Mutable; copy with a spread. */
export type InvariantCheckCounts = Record<string, number>;

/** An invariant violation without its event number, which the checker's `observe` method adds. */
export type InvariantFinding = Omit<Violation, 'event'>;

export function makeInvariantFinding(
  invariant: string,
  nodes: readonly NodeId[],
  slot: Slot | null,
  says: string,
  first: string,
  second: string,
): InvariantFinding {
  return { invariant, nodes: [...new Set(nodes)], slot, says, facts: [first, second] };
}

/** Encodes a ballot as an order-preserving number: round × 128 + node. */
export const encodeBallot = (b: Ballot): number => b.round * 128 + b.node;

/** Formats an encoded ballot, such as `3.n2`. */
export const formatEncodedBallot = (code: number): string =>
  formatBallot({ round: Math.floor(code / 128), node: ownerOfEncodedBallot(code) });

export const ownerOfEncodedBallot = (code: number): NodeId => code % 128;

export function nodesInBitmask(mask: number): NodeId[] {
  const nodes: NodeId[] = [];
  for (let n = 1; n < 31; n++) if ((mask & (1 << n)) !== 0) nodes.push(n);
  return nodes;
}

/** Formats nodes as `n1, n2 and n3`, or `no node` for an empty list. */
export const formatNodesOrNobody = (nodes: readonly NodeId[]): string => formatWordList(nodes.map(formatAddress)) || 'no node';

/** Formats an entry as `x=4` or `a no-op`. It is never shortened, because two conflicting values can differ only at their end. */
export const formatEntryInFinding = (entry: Entry): string => (entry.type === 'noop' ? 'a no-op' : formatEntry(entry));

export const formatViolationLine = (v: Violation): string =>
  `Event ${formatEventNumber(v.event)} breaks ${v.invariant}: ${v.says} ${v.facts.join(' ')}`;

export const formatEventPrefix = (event: EventNumber): string => (event < 0 ? 'Before this run,' : `At event ${formatEventNumber(event)},`);

/** Formats a result as `version 3`, `version 3, value 4` or `version 2, failed`. */
export function formatOperationResult(r: OperationResult): string {
  const value = r.value === undefined ? '' : `, value ${r.value}`;
  const taken = r.ok === undefined ? '' : r.ok ? ', succeeded' : ', failed';
  return `version ${r.version}${value}${taken}`;
}
