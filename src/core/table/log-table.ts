// A table of logs, as an exam prints it: one row for each node, one column for each slot. A scenario declares one with `holds` lines.
import type { NodeId, Slot } from '../../base/index.ts';
import { protocolInfoOf, termsOf } from '../sim/protocol/protocol-catalog.ts';
import type { Ballot, QuorumSettings } from '../../consensus/index.ts';
import type { SlotEntry } from '../sim/protocol/table-disks.ts';
import { entriesOfLine, entriesToRanges, printHoldsLine, type HoldsLine } from './holds-line.ts';
import type { WorldConfig } from '../sim/types.ts';
import { quorumSettings } from '../sim/config/quorums.ts';
import { DEFAULT_PROTOCOL, type ProtocolName, type HasProtocolName } from '../sim/protocol/protocol-registry.ts';

/** The size of the largest cluster that a run can start with. */
export const MAX_TABLE_NODES = 9;
export const MAX_TABLE_SLOTS = 200;

export type TableEntry = Omit<SlotEntry, 'slot'>;

export interface TableRow {
  /** The highest promise, or the current term. Null means unknown; `NO_BALLOT` means that the node has promised nothing. */
  readonly promised: Ballot | null;
  /** Raft only: the vote in the current term. Absent means unknown; null means that the server has not voted. */
  readonly votedFor?: NodeId | null;
  /** Element 0 is slot 1. Null is a slot without a vote, which a Raft log cannot contain. Rows may differ in length. */
  readonly entries: readonly (TableEntry | null)[];
}

export interface LogTable {
  readonly protocol: ProtocolName;
  /** Element 0 is node n1. */
  readonly rows: readonly TableRow[];
  /** Paxos only: flexible quorum sizes and witnesses. Absent means majorities and no witnesses. */
  readonly quorums?: Pick<QuorumSettings, 'quorum1' | 'quorum2' | 'witnesses'>;
  /** Paxos only: every node knows that the slots up to this one are chosen. Their entries are null, and are not displayed. */
  readonly chosenPrefix?: Slot;
  /** Present if the table's text starts at slot 0. Slots in code and in runs still count from 1; see `writtenSlotOf`. */
  readonly countsFromZero?: true;
}

type SlotNumbering = Pick<LogTable, 'chosenPrefix' | 'countsFromZero'>;

/** Returns the number that the table's headings and answers give to a slot. */
export const writtenSlotOf = ({ countsFromZero }: SlotNumbering, slot: Slot): number => (countsFromZero ? slot - 1 : slot);

/** True if the protocol's tables have terms and logs without gaps, false if they have ballots and votes. */
export const hasTerms = (table: HasProtocolName): boolean => !protocolInfoOf(table).supportsLogGaps;

export const firstSlotOf = ({ chosenPrefix = 0 }: SlotNumbering): Slot => chosenPrefix + 1;

/** Returns the written number of a column of entries, counting the columns from 0. */
export const slotNumberOfColumn = (table: SlotNumbering, column: number): number => writtenSlotOf(table, firstSlotOf(table) + column);

/** Lists the slots from the first one after the chosen prefix to the end of the longest log. */
export function listTableSlots(table: LogTable): Slot[] {
  const lastSlot = Math.max(0, ...table.rows.map((row) => row.entries.length));
  return Array.from({ length: lastSlot }, (_, i) => i + 1).slice(table.chosenPrefix);
}

/** Returns '' if the table starts at slot 1. */
export function describeChosenPrefix(table: SlotNumbering): string {
  const { chosenPrefix = 0 } = table;
  if (chosenPrefix === 0) return '';
  const [first, last] = [writtenSlotOf(table, 1), writtenSlotOf(table, chosenPrefix)];
  return `${first === last ? `Slot ${first} is` : `Slots ${first}–${last} are`} assumed to be chosen, and known to every node.`;
}

/** Makes a run from the table state how it numbers the slots, if the table numbers them otherwise. */
export function withSlotShiftLine(table: LogTable, scenario: string): string {
  if (table.countsFromZero !== true) return scenario;
  const slot = termsOf(table).slot.singular;
  return `about The table’s ${slot} 0 is ${slot} 1 in this run, and so on.\n${scenario}`;
}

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
  const lines = table.rows.map((row, i) => rowToHoldsLine(i + 1, row, table));
  const declared = lines.filter(
    (line) => line.promised !== null || line.votedFor !== undefined || line.ranges.length > 0 || line.checkpoint !== undefined,
  );
  return [cluster, ...declared.map(printHoldsLine)].join('\n');
}

function rowToHoldsLine(node: NodeId, { entries, ...state }: TableRow, table: LogTable): HoldsLine {
  const ranges = entriesToRanges(entries.flatMap((entry, i) => (entry === null ? [] : [{ ...entry, slot: i + 1 }])));
  return { node, hasTerms: hasTerms(table), ...state, ...(table.chosenPrefix && { checkpoint: table.chosenPrefix }), ranges };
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
  const chosenPrefix = lines[0]?.checkpoint;
  return {
    protocol: config.protocol,
    rows,
    ...(chosenPrefix && { chosenPrefix }),
    ...(quorumOptionsOf({ quorums }).length === 0 ? {} : { quorums }),
  };
}
