// Ballots: (round, node), ordered by round and then by node, printed `3.n2`. Values, never changed.
import type { NodeId } from '../../../base/units.ts';

export interface Ballot {
  readonly round: number;
  /** The node that owns it; 0 in `NO_BALLOT` and in a term of Raft. */
  readonly node: NodeId;
}

/** Below every ballot that anyone may use. */
export const NO_BALLOT: Ballot = { round: 0, node: 0 };

/** Negative, zero or positive, as a is below, equal to or above b. */
export const compareBallots = (a: Ballot, b: Ballot): number => a.round - b.round || a.node - b.node;

export const higherBallot = (a: Ballot, b: Ballot): Ballot => (compareBallots(a, b) >= 0 ? a : b);

export const sameBallot = (a: Ballot, b: Ballot): boolean => a.round === b.round && a.node === b.node;

/** A term of Raft, for code that shows and compares both: a ballot that no node owns. */
export const termBallot = (term: number): Ballot => ({ round: term, node: 0 });

/** `3.n2`, `t3` for a term, or `none`. */
export const printBallot = (b: Ballot): string => (b.round === 0 ? 'none' : b.node === 0 ? `t${b.round}` : `${b.round}.n${b.node}`);
