// A table has no other sign of the cluster's size than its rows, but lecture notes often draw only some of the nodes.
import { pluralize } from '../../../base/index.ts';
import { MAX_TABLE_NODES, type LogTable, type TableRow } from '../../../core/table/log-table.ts';
import type { TableAnswer, TableSolver } from '../../../core/table/table-solver.ts';

/** The smallest cluster that tolerates a crash. */
const MIN_USUAL_NODES = 3;
const EMPTY_ROW: TableRow = { promised: null, entries: [] };

/** Returns the next odd size, if the table is possible with that many rows and empty logs in the added ones. */
function findPossibleSize(table: LogTable, solver: TableSolver): number | undefined {
  const { rows } = table;
  const size = rows.length + 1 + (rows.length % 2);
  if (size > MAX_TABLE_NODES || table.quorums !== undefined) return undefined;
  const larger = { ...table, rows: Array.from({ length: size }, (_, i) => rows[i] ?? EMPTY_ROW) };
  return solver.decide(larger, { kind: 'possible' }).verdict === 'yes' ? size : undefined;
}

/** Adds the assumed size of the cluster to the first answer, if it is unusually small or if a larger cluster could reach the table. */
export function withClusterSize([possible, ...others]: readonly TableAnswer[], table: LogTable, solver: TableSolver): TableAnswer[] {
  const finding = possible!.findings[0]!;
  const possibleSize = finding.verdict === 'no' ? findPossibleSize(table, solver) : undefined;
  if (possibleSize === undefined && table.rows.length >= MIN_USUAL_NODES) return [possible!, ...others];
  const summary = `${possible!.summary} Synod takes the ${pluralize(table.rows.length, 'row')} for the whole cluster.`;
  const consequence = possibleSize === undefined ? '' : ` In a cluster of ${possibleSize} nodes, these logs are possible.`;
  const reason = `${finding.reason}${consequence} If the cluster has more nodes, add a row for each, with “-” for an empty log.`;
  return [{ ...possible!, summary, findings: [{ ...finding, reason }] }, ...others];
}
