// A ballot identifies a period of leadership: an immutable (round, node) pair, ordered by round and then by node. In Paxos each ballot
// has an owner and is displayed as `3.n2`. In a protocol with terms, the ballot has no owner and is displayed as `t3`.
import { currentNotation, formatBallotIn, type NodeId, type Notation, type Slot } from '../base/index.ts';
import type { Entry } from './entry.ts';

export interface Ballot {
  readonly round: number;
  /** The node that owns the ballot; 0 in `NO_BALLOT` and for a Raft term. */
  readonly node: NodeId;
}

/** Lower than every valid ballot. */
export const NO_BALLOT: Ballot = { round: 0, node: 0 };

export const compareBallots = (a: Ballot, b: Ballot): number => a.round - b.round || a.node - b.node;

export const higherBallot = (a: Ballot, b: Ballot): Ballot => (compareBallots(a, b) >= 0 ? a : b);

export const sameBallot = (a: Ballot, b: Ballot): boolean => a.round === b.round && a.node === b.node;

/** Represents a Raft term as a ballot with no owner, for code that displays or compares both. */
export const raftTermToBallot = (term: number): Ballot => ({ round: term, node: 0 });

const writeBallot = (b: Ballot, notation: Notation): string =>
  b.round === 0 ? 'none' : b.node === 0 ? `t${b.round}` : formatBallotIn(notation, b.round, b.node);

/** Formats a ballot for display: `3.n2` in the default notation, a Raft term as `t3`, and `NO_BALLOT` as `none`. */
export const formatBallot = (ballot: Ballot): string => writeBallot(ballot, currentNotation());

/** Writes a ballot in the default notation, for text that is stored or compared. */
export const spellBallot = (ballot: Ballot): string => writeBallot(ballot, {});

/** An entry that a node stores in a slot, with the ballot or term in which it was proposed. */
export interface Vote {
  readonly ballot: Ballot;
  readonly entry: Entry;
  /** Only in Multi-Paxos of engine 5: the slot of the configuration under which the entry was proposed, unless that is the initial one. */
  readonly configuration?: Slot;
}
