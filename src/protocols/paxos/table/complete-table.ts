// Fills in a table's unknown promises and ballot owners, so that a run can start from the table.
import type { NodeId } from '../../../base/units.ts';
import type { LogTable } from '../../../core/table/log-table.ts';
import { NO_BALLOT, type Ballot } from '../../common/ballot.ts';
import type { Possibility } from './decide-possible.ts';
import { hasNode, listNodes, nodesWhere, setOfNode, type NodeSet } from './node-sets.ts';
import type { TableHistory } from './table-history.ts';
import { buildTableModel, NO_RANK, votersAt, type Rank, type TableModel } from './table-model.ts';
import { describeSeparateProposer, findBrokenRule } from './table-rules.ts';

/** Returns null if a run cannot start from the table. */
export function completeTable({ model, canStart, history }: Possibility): LogTable | null {
  const { lowestPromises } = model;
  // Released scenarios keep their disks: if every ballot has an owner, and the table passes the checks without a search when each omitted
  // promise is the node's highest vote, the run starts from exactly that state.
  if (model.ambiguousBallot === null && model.ballots.every((b) => !b.isListed || b.ballot.node > 0)) {
    const unraised = fillTable(model, assignOwners(model, null), lowestPromises);
    const unraisedModel = buildTableModel(unraised);
    if ((findBrokenRule(unraisedModel) ?? describeSeparateProposer(unraisedModel)) === null) return unraised;
  }
  if (!canStart) return null;
  const ballots = assignOwners(model, history);
  // Unknown promises are raised as far as the history needs, or without a history to the highest ballot that has a vote.
  const neededPromise = (node: NodeId): Rank => {
    if (history === null) return Math.max(...model.highestVotes);
    const joined = Math.max(NO_RANK, ...[...history.quorums].filter(([, quorum]) => hasNode(quorum, node)).map(([rank]) => rank));
    // A promise for an unlisted ballot is rounded up, so that the completed table has no new ballots.
    return joined === NO_RANK ? NO_RANK : model.ballots.findIndex((b, rank) => rank >= joined && b.isListed);
  };
  const highestOwnBallot = (node: NodeId): Rank => ballots.findLastIndex((ballot) => ballot.node === node);
  const promises = model.promises.map(
    (promise, i) => promise ?? Math.max(lowestPromises[i]!, neededPromise(i + 1), highestOwnBallot(i + 1)),
  );
  return fillTable(model, ballots, promises);
}

/** Returns the table with plain ballot numbers in the same order. The numbers leave room for the model's unlisted ballots. */
export const withPlainBallots = (model: TableModel): LogTable => {
  const ballots = model.ballots.map((_, rank) => ({ round: rank + 1, node: 0 }));
  return fillTable(model, ballots, model.promises);
};

// Returns the ballots by rank, with `NO_BALLOT` for unlisted ones. The preferred owner of a plain number is a voter in its quorum.
function assignOwners(model: TableModel, history: TableHistory | null): Ballot[] {
  return model.ballots.map(({ ballot, isListed, eligible }, rank) => {
    if (!isListed || ballot.node > 0) return isListed ? ballot : NO_BALLOT;
    const voters = model.slots.find((votes) => votes.ranks.includes(rank));
    const preferences: readonly NodeSet[] = [
      history?.quorums.get(rank) ?? 0,
      voters === undefined ? 0 : votersAt(voters, rank),
      nodesWhere(model.lowestPromises, (promise) => promise === rank),
      setOfNode(((ballot.round - 1) % model.nodes) + 1),
    ];
    const candidates = preferences.reduce((set, preferred) => ((set & preferred) === 0 ? set : set & preferred), eligible & model.replicas);
    return { round: ballot.round, node: listNodes(candidates)[0]! };
  });
}

function fillTable({ table, slots }: TableModel, ballots: readonly Ballot[], promises: TableModel['promises']): LogTable {
  const rows = table.rows.map((row, i) => ({
    ...row,
    promised: promises[i] === null ? null : (ballots[promises[i]!] ?? NO_BALLOT),
    entries: row.entries.map((entry, s) => (entry === null ? null : { ...entry, ballot: ballots[slots[s]!.ranks[i]!]! })),
  }));
  return { ...table, rows };
}
