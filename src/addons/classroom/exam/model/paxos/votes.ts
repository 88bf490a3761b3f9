// Ways to count the votes in a slot. Misconceptions and explanations use these counts, but correct answers come from the solver.
import { majorityOf, type NodeId, type Slot } from '../../../../../base/index.ts';
import type { TableEntry, TableRow } from '../../../../../core/table/log-table.ts';
import { compareBallots, sameBallot } from '../../../../../consensus/index.ts';
import { countWhere } from '../sampling.ts';

export const NO_OP = 'no-op';

export const votesIn = (rows: readonly TableRow[], slot: Slot): TableEntry[] =>
  rows.map((row) => row.entries[slot - 1] ?? null).filter((vote) => vote !== null);

export const highestVote = (votes: readonly TableEntry[]): TableEntry | undefined =>
  votes.find((vote) => votes.every((other) => compareBallots(vote.ballot, other.ballot) >= 0));

export const countSameValue = (votes: readonly TableEntry[], { value }: TableEntry): number =>
  countWhere(votes, (vote) => vote.value === value);

export const countSameBallot = (votes: readonly TableEntry[], { ballot }: TableEntry): number =>
  countWhere(votes, (vote) => sameBallot(vote.ballot, ballot));

/** Returns a vote that a majority of `nodes` acceptors cast in one ballot. */
export const majorityVote = (votes: readonly TableEntry[], nodes: number): TableEntry | undefined =>
  votes.find((vote) => countSameBallot(votes, vote) >= majorityOf(nodes));

/** Returns the acceptors that have a vote in the slot that passes the test. */
export const nodesWhere = (rows: readonly TableRow[], slot: Slot, test: (vote: TableEntry) => boolean): NodeId[] =>
  rows.flatMap((row, index) => (votesIn([row], slot).some(test) ? [index + 1] : []));
