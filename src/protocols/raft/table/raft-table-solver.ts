// The table solver of Raft.
import { memoizeByObject, nodeName } from '../../../base/index.ts';
import type { LogTable } from '../../../core/table/log-table.ts';
import { no, type TableClaim, type TableDecision, type TableSolver } from '../../../core/table/table-solver.ts';
import { raftTermToBallot } from '../../../consensus/index.ts';
import { decideCommitted } from './decide-committed.ts';
import { decideElected, decideKept, decideLost } from './decide-future.ts';
import { decidePossible, type Possibility } from './decide-possible.ts';
import { writeDemonstration } from './demonstrate.ts';
import { formatIndex } from './phrases.ts';
import { highestTermOf, prefixOf, readServers } from './table-logs.ts';

export const RAFT_TABLE_SOLVER: TableSolver = { decide, demonstrate, complete };

// Callers decide many claims about one table.
const serversOf = memoizeByObject(readServers);
const possibilityOf = memoizeByObject((table: LogTable): Possibility => decidePossible(table, serversOf(table)));

function decide(table: LogTable, claim: TableClaim, isQuick = false): TableDecision {
  if (claim.kind === 'possible') return possibilityOf(table).decision;
  if (claim.kind === 'noOp') return no('A Raft log has no gaps to fill.');
  const servers = serversOf(table);
  const logs = servers.map((s) => s.log);
  if (claim.node !== null && logs[claim.node - 1] === undefined) return no(`The table has no server ${nodeName(claim.node)}.`);
  if (claim.kind === 'elected') return decideElected(logs, claim.node);
  if (claim.node === null) return decideKept(logs, null, claim.slot);
  const log = logs[claim.node - 1]!;
  if (claim.slot < 1 || claim.slot > log.length) return no(`${nodeName(claim.node)} has no entry at ${formatIndex(log, claim.slot)}.`);
  const entry = prefixOf(log, claim.slot);
  if (claim.kind === 'chosen') return decideCommitted(servers, entry, () => possibilityOf(table).history, isQuick);
  return claim.kind === 'lost' ? decideLost(logs, entry) : decideKept(logs, entry, claim.slot);
}

function complete(table: LogTable): LogTable | null {
  const { decision, history } = possibilityOf(table);
  if (history === null) return decision.verdict === 'no' ? null : withHighestTerm(table);
  const rows = table.rows.map((row, i) => {
    const { term, votedFor } = history.states[i]!;
    return { ...row, promised: raftTermToBallot(term), votedFor };
  });
  return { ...table, rows };
}

/** Completes a table for which the solver found no history. A server that has voted for itself cannot help elect a second leader of its term. */
function withHighestTerm(table: LogTable): LogTable {
  const term = raftTermToBallot(highestTermOf(serversOf(table)));
  return { ...table, rows: table.rows.map((row, i) => ({ votedFor: i + 1, ...row, promised: row.promised ?? term })) };
}

function demonstrate(table: LogTable, claim: TableClaim): string | null {
  const { decision, history } = possibilityOf(table);
  if (claim.kind === 'noOp' || decision.verdict === 'no' || decide(table, claim).verdict !== 'yes') return null;
  return writeDemonstration(table, serversOf(table), history, claim);
}
