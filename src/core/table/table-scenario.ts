// Converts between a table of logs and the `holds` lines of a scenario.
import type { NodeId } from '../../base/units.ts';
import { DEFAULT_PROTOCOL, protocolInfoOf, type HasProtocolName } from '../../protocols/catalog.ts';
import { entriesOfLine, entriesToRanges, printHoldsLine, type HoldsLine } from './holds-line.ts';
import type { WorldConfig } from '../sim/config.ts';
import { quorumSettings } from '../sim/quorums.ts';
import type { LogTable, TableEntry, TableRow } from './log-table.ts';

/** True if the protocol's tables have terms and logs without gaps, false if they have ballots and votes. */
export const hasTerms = (table: HasProtocolName): boolean => !protocolInfoOf(table).supportsLogGaps;

/** Lists the table's quorum settings as cluster options, such as `quorum1=3`. */
export const quorumOptionsOf = ({ quorums }: Pick<LogTable, 'quorums'>): readonly string[] =>
  Object.entries(quorums ?? {}).flatMap(([name, value]) => (value === 0 ? [] : [`${name}=${value}`]));

const defaultClusterOptions = (table: LogTable): string =>
  [hasTerms(table) ? 'timeout=10s' : 'election=lazy', ...quorumOptionsOf(table)].join(' ');

/**
 * Returns the `cluster` and `holds` lines of a run that starts from the table. The run has exact timing and no clients. By default, nodes
 * wait for a `timeout` line to start an election; `clusterOptions` replaces the options that have this effect, and the quorum options.
 */
export function tableToScenario(table: LogTable, clusterOptions = defaultClusterOptions(table)): string {
  const protocol = table.protocol === DEFAULT_PROTOCOL ? '' : `protocol=${table.protocol}`;
  const cluster = ['cluster', table.rows.length, 'exact', protocol, clusterOptions].filter((word) => word !== '').join(' ');
  const lines = table.rows.map((row, i) => rowToHoldsLine(i + 1, row, hasTerms(table)));
  const declared = lines.filter((line) => line.promised !== null || line.votedFor !== undefined || line.ranges.length > 0);
  return [cluster, ...declared.map(printHoldsLine)].join('\n');
}

function rowToHoldsLine(node: NodeId, { entries, ...state }: TableRow, terms: boolean): HoldsLine {
  const ranges = entriesToRanges(entries.flatMap((entry, i) => (entry === null ? [] : [{ ...entry, slot: i + 1 }])));
  return { node, hasTerms: terms, ...state, ranges };
}

/** Builds the table that `holds` lines declare. `columnOf` maps a slot to its column, counting from 1. */
export function holdsLinesToTable(
  lines: readonly HoldsLine[],
  config: WorldConfig,
  columnOf: (slot: number) => number = (slot) => slot,
): LogTable {
  const { nodes, ...quorums } = quorumSettings(config);
  const rows = Array.from({ length: nodes }, (_, i): TableRow => {
    const line = lines.find((l) => l.node === i + 1);
    if (line === undefined) return { promised: null, entries: [] };
    const sparse: TableEntry[] = [];
    for (const { slot, ballot, value } of entriesOfLine(line)) sparse[columnOf(slot) - 1] = { ballot, value };
    const entries = Array.from(sparse, (entry: TableEntry | undefined) => entry ?? null);
    return { promised: line.promised, ...(line.votedFor === undefined ? {} : { votedFor: line.votedFor }), entries };
  });
  return { protocol: config.protocol, rows, ...(quorumOptionsOf({ quorums }).length === 0 ? {} : { quorums }) };
}
