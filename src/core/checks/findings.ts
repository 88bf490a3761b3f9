// Invariant titles and formatting helpers for violations. A violation is written for students: one summary sentence, then the two
// conflicting facts.
import { formatAddress, type EventNumber, type NodeId, type Slot } from '../../base/units.ts';
import type { Ballot } from '../../protocols/common/ballot.ts';
import { type OperationResult } from '../../protocols/common/entry.ts';
import type { Violation } from '../sim/events.ts';

/** Titles of the Multi-Paxos invariants I1–I13, which must hold after every event. */
export const PAXOS_CHECK_TITLES: Readonly<Record<string, string>> = {
  I1: 'One entry per slot is ever chosen.',
  I2: 'A ballot proposes one entry per slot, and belongs to one life of one node.',
  I3: 'No node votes or promises below a promise that it has sent.',
  I4: 'What a node has promised or voted for stays on its disk.',
  I5: 'After an entry is chosen, every higher ballot proposes it again.',
  I6: 'Every node applies the chosen entries, in order, without a gap, once each.',
  I7: 'Nodes that have applied the same slots have the same state.',
  I8: 'Each command takes effect at most once, and with the result that its client is told.',
  I9: 'An answered command is chosen, and stays so through every crash.',
  I10: 'No answer is older than what a client had been told before, and a stale one is a state that was.',
  I11: 'While a read is answered under a lease, no other node has completed a higher ballot since.',
  I12: 'A checkpoint holds chosen slots only, and a log is cut only below one that is synced.',
  I13: 'A quorum is counted over the members that govern the slot.',
};

/** Titles of the Raft invariants, which must hold after every event. */
export const RAFT_CHECK_TITLES: Readonly<Record<string, string>> = {
  R1: 'Election Safety: at most one leader in a term.',
  R2: 'Leader Append-Only: a leader never changes or removes an entry of its own log.',
  R3: 'Log Matching: two logs that have the same entry at an index are the same up to there.',
  R4: 'Leader Completeness: a committed entry is in the log of every leader of a later term.',
  R5: 'State Machine Safety: no two servers apply different entries at the same index.',
  I10: PAXOS_CHECK_TITLES.I10!,
};

/** Number of times that each invariant was checked. Mutable; copy with a spread. */
export type CheckCounts = Record<string, number>;

export const emptyCheckCounts = (): CheckCounts => ({
  I1: 0,
  I2: 0,
  I3: 0,
  I4: 0,
  I5: 0,
  I6: 0,
  I7: 0,
  I8: 0,
  I9: 0,
  I10: 0,
  I11: 0,
  I12: 0,
  I13: 0,
});

/** A violation without its event number, which `observe` adds. */
export type InvariantFinding = Omit<Violation, 'event'>;

export function makeFinding(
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
export const formatEncodedBallot = (code: number): string => (code === 0 ? 'none' : `${Math.floor(code / 128)}.n${code % 128}`);

/** Returns the node IDs in a bitmask, in ascending order. */
export function nodesInBitmask(mask: number): NodeId[] {
  const nodes: NodeId[] = [];
  for (let n = 1; n < 31; n++) if ((mask & (1 << n)) !== 0) nodes.push(n);
  return nodes;
}

/** Formats nodes as `n1, n2 and n3`, or `nobody` for an empty list. */
export function formatNodesOrNobody(nodes: readonly NodeId[]): string {
  if (nodes.length === 0) return 'nobody';
  const names = nodes.map(formatAddress);
  const last = names.pop()!;
  return names.length === 0 ? last : `${names.join(', ')} and ${last}`;
}

export const formatEventPrefix = (event: EventNumber): string => (event < 0 ? 'Before this run' : `At event ${event}`);

/** Formats a result as `version 3`, `version 3, value 4` or `version 2, refused`. */
export function formatOperationResult(r: OperationResult): string {
  const value = r.value === undefined ? '' : `, value ${r.value}`;
  const taken = r.ok === undefined ? '' : r.ok ? ', done' : ', refused';
  return `version ${r.version}${value}${taken}`;
}

export const ALL_CHECK_TITLES: Readonly<Record<string, string>> = { ...PAXOS_CHECK_TITLES, ...RAFT_CHECK_TITLES };
