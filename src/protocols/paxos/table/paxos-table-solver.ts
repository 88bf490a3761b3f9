// The table solver of Multi-Paxos.
import { memoizeByObject, nodeName, phrase, spellNode, type NodeId } from '../../../base/index.ts';
import { MAX_TABLE_NODES, tableToScenario, type LogTable } from '../../../core/table/log-table.ts';
import { spellTableBallot } from '../../../core/table/table-value.ts';
import { no, undecided, type TableClaim, type TableDecision, type TableSolver } from '../../../core/table/table-solver.ts';
import { NO_BALLOT, type Ballot } from '../../../consensus/index.ts';
import { decideChosen, findVisibleChoice } from './decide-chosen.ts';
import { decideElected, decideLost, decideNoOp, decideProposed } from './decide-future.ts';
import { checkWitnesses, decidePossible, describeSeparateProposer, findBrokenRule, type Possibility } from './decide-possible.ts';
import { clusterOptions, commandText, electionLines, expectTableLines, historyLines, proposalLines } from './history-scenario.ts';
import { buildTableModel, NO_RANK, votersAt, votesInSlot, type Rank, type TableModel } from './table-model.ts';
import { hasNode, listNodes, nodesWhere, setOfNode, setOfNodes, type NodeSet } from './node-sets.ts';
import type { TableHistory } from './table-history.ts';

export const PAXOS_TABLE_SOLVER: TableSolver = { decide, demonstrate, complete };

// Callers decide many claims about one table.
const modelOf = memoizeByObject((table: LogTable): TableModel => buildTableModel(table));
const possibilityOf = memoizeByObject((table: LogTable): Possibility => decidePossible(modelOf(table)));

/** Returns the reason why the claims other than `possible` cannot be decided for this table, or null. */
const obstacleOf = memoizeByObject((table: LogTable): string | null => {
  const model = modelOf(table);
  const { quorum1, quorum2, nodes } = model;
  if (quorum1 + quorum2 <= nodes)
    return `Quorums of ${quorum1} (Phase 1) and ${quorum2} (Phase 2) among ${nodes} nodes need not intersect, so a leader can miss a chosen value.`;
  return model.ambiguousBallot === null ? (checkWitnesses(model)?.reason ?? null) : possibilityOf(table).decision.reason;
});

function decide(table: LogTable, claim: TableClaim, isQuick = false): TableDecision {
  if (table.rows.length > MAX_TABLE_NODES)
    return undecided(`The table has ${table.rows.length} nodes, and the solver handles at most ${MAX_TABLE_NODES}.`);
  if (claim.kind === 'possible') return possibilityOf(table).decision;
  const obstacle = obstacleOf(table);
  if (obstacle !== null) return undecided(obstacle);
  const model = modelOf(table);
  const searchesTable = !isQuick && possibilityOf(table).history !== null;
  if (claim.kind === 'elected') return decideElected(model, claim.node, claim.round, searchesTable);
  const votes = votesInSlot(model, claim.slot);
  if (claim.kind === 'noOp') return decideNoOp(model, votes, claim.election);
  if (claim.node === null) return decideProposed(model, votes, null, null);
  const value = votes.values[claim.node - 1] ?? null;
  if (value === null) return no(`${nodeName(claim.node)} has no ${phrase('vote')} in slot ${votes.writtenSlot}.`);
  if (claim.kind === 'proposed') return decideProposed(model, votes, value, claim.node);
  return (claim.kind === 'chosen' ? decideChosen : decideLost)(model, votes, value, searchesTable);
}

function complete(table: LogTable): LogTable | null {
  return table.rows.length > MAX_TABLE_NODES ? null : completeTable(possibilityOf(table));
}

function demonstrate(table: LogTable, claim: TableClaim): string | null {
  const decision = decide(table, claim);
  if (decision.verdict !== 'yes') return null;
  const { model } = possibilityOf(table);
  if (describeSeparateProposer(model) !== null) return demonstrateRenumbered(model, claim);
  const completed = complete(table);
  return completed === null ? null : `${demonstrationLines(model, completed, claim, decision).join('\n')}\n`;
}

// The engine cannot give the ballots their owners, so the run uses other ballots in the same order.
function demonstrateRenumbered(model: TableModel, claim: TableClaim): string | null {
  const scenario = claim.kind === 'elected' && claim.round !== undefined ? null : demonstrate(withPlainBallots(model), claim);
  if (scenario === null) return null;
  const rounds = model.ballots.flatMap(({ ballot, isListed }, rank) =>
    isListed ? [`${spellTableBallot(ballot)} is round ${rank + 1}`] : [],
  );
  const about =
    'about This run renumbers the ballots of the table in the same order, because a candidate in Synod promises its own ballot.';
  return `${about}\n# Ballot ${rounds.join(', ')}.\n${scenario}`;
}

function demonstrationLines(model: TableModel, completed: LogTable, claim: TableClaim, decision: TableDecision): string[] {
  const start = tableToScenario(completed, clusterOptions(model));
  if (claim.kind === 'possible')
    return (
      historyLines(model) ?? [
        '# The solver found no run of Synod from empty disks, so this run starts at the table.',
        start,
        ...expectTableLines(completed),
      ]
    );
  const quorum = setOfNodes(decision.quorum);
  if (claim.kind === 'noOp') return [start, ...proposalLines(model, quorum, claim.slot, { avoided: null, leader: claim.election?.leader })];
  if (claim.kind === 'elected')
    return [start, ...electionLines(model, claim.node, quorum, claim.round), `expect leader ${spellNode(claim.node)}`];
  const votes = votesInSlot(model, claim.slot);
  const value = claim.node === null ? null : votes.values[claim.node - 1]!;
  if (claim.kind !== 'chosen')
    return [start, ...proposalLines(model, quorum, claim.slot, { avoided: value, endsAtChoice: claim.kind === 'lost' })];
  const expectation = `expect chosen ${claim.slot} ${commandText(value!)} in fact`;
  if (findVisibleChoice(model, votes, value!) !== undefined) return [start, expectation];
  // The disks lack the overwritten votes that chose the value. Without a run that casts these votes, the next leader chooses it again.
  const history = historyLines(model);
  return history === null ? [start, ...proposalLines(model, model.quorums[0]!, claim.slot, { avoided: value })] : [...history, expectation];
}

// Fills in a table's unknown promises and ballot owners, so that a run can start from the table.

/** Returns null if a run cannot start from the table. */
function completeTable({ model, canStart, history }: Possibility): LogTable | null {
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
const withPlainBallots = (model: TableModel): LogTable => {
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
