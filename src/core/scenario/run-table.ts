// Reads a table of logs from a run: the logs at its end, or the table that its scenario declares.
import { errorResult, nodeName, ok, type Result } from '../../base/index.ts';
import { protocolSimulationOf } from '../sim/protocol/protocol.ts';
import { replayJournal } from '../history/replay-journal.ts';
import { makeAnyWorld, nodeStateReaderOf, type DiskRow, type SimulationInput } from '../sim/index.ts';
import { MAX_TABLE_SLOTS, type LogTable, holdsLinesToTable } from '../table/log-table.ts';
import type { FlattenedRun } from '../trace/exports/replay-events.ts';
import type { ScenarioDirective } from './directive.ts';
import { disksToHoldsLines, storedStateToHoldsLine } from './initial-disks.ts';
import { parseScenarioWithoutDisks } from './parse-scenario.ts';
import { readScenario } from './scenario-json.ts';
import { erasesRecords, traitsOf } from '../sim/input-kinds.ts';
import { describeInput } from '../narration/describe-input.ts';
import { termsOf } from '../sim/protocol/protocol-catalog.ts';

/** A table assumes fixed members and disks that keep every synced record. */
const isUnsupported = (input: SimulationInput): boolean => traitsOf(input).subject === 'members' || erasesRecords(input);

const EVENTS_PER_YIELD = 1_000;

/**
 * Replays the run and returns the synced state of every node, including crashed nodes. The table includes the entries that checkpoints
 * have discarded. Yields regularly, so that the caller can stay responsive.
 */
export function* runToTable({ header, journal, events }: FlattenedRun): Generator<void, Result<LogTable>> {
  const { config, disks } = header;
  const unsupported = journal.find(({ event, input }) => event < events && isUnsupported(input));
  if (unsupported !== undefined)
    return errorResult(`The run has the action “${describeInput(unsupported.input, termsOf(config))}”, which a table cannot express.`);
  const initialLines = disks === undefined ? [] : disksToHoldsLines(disks, config, true);
  if (initialLines === null) return errorResult('The run starts from the disks of an earlier run, so its complete logs are unknown.');
  const tooLong = errorResult(`The logs have more than ${MAX_TABLE_SLOTS} slots, which is the limit of a table. Choose an earlier event.`);
  const reader = nodeStateReaderOf(header);
  const isPastLimit = ({ record }: DiskRow): boolean => (reader.voteIn(record)?.slot ?? 0) > MAX_TABLE_SLOTS;
  const world = makeAnyWorld(header);
  const histories = world.nodes.map((_, i): DiskRow[] => [...(disks?.[i] ?? [])]);
  // The entries of later checkpoints are in the histories.
  const checkpoint = initialLines[0]?.checkpoint;
  if ((checkpoint ?? 0) >= MAX_TABLE_SLOTS || histories.some((rows) => rows.some(isPastLimit))) return tooLong;
  const dropUnsynced = (node: number): void => {
    const { rows, durable } = world.node(node).disk;
    let synced = durable;
    while (synced > 0 && rows.get(synced - 1)!.flaw !== undefined) synced--;
    const history = histories[node - 1]!;
    while (history.length > 0 && history.at(-1)!.lsn > (rows.get(synced - 1)?.lsn ?? 0)) history.pop();
  };
  for (const { actor, written, worldNotes } of replayJournal(world, journal, events)) {
    if (written.some(isPastLimit)) return tooLong;
    if (worldNotes.some((note) => note.kind === 'sync-failed' && note.isRetried))
      return errorResult('The run retries a failed fsync, which a table cannot express.');
    histories[actor - 1]?.push(...written);
    for (const note of worldNotes) if (note.kind === 'crashed') dropUnsynced(note.node);
    if (world.events % EVENTS_PER_YIELD === 0) yield;
  }
  for (const { id } of world.nodes) dropUnsynced(id);
  const states = protocolSimulationOf(config).tableDisks!.fromDisks(histories);
  const lines = states.map((state) => storedStateToHoldsLine({ ...state, checkpoint }, config));
  return ok(holdsLinesToTable(lines, config));
}

const PASSIVE_DIRECTIVES: readonly ScenarioDirective['kind'][] = ['head', 'cluster', 'holds', 'show', 'expect', 'trace', 'open-here'];

/**
 * Returns the table of a text or JSON scenario's `holds` lines. Omitted promises stay unknown, and the table may be impossible. Returns
 * null if the scenario has actions, which change the logs.
 */
export function scenarioToTable(text: string): Result<LogTable | null> {
  const read = readScenario(text, parseScenarioWithoutDisks);
  if (!read.ok) return read;
  const directives = read.value.blocks.flatMap((block) => block.steps.map((step) => step.directive));
  if (!directives.every(({ kind }) => PASSIVE_DIRECTIVES.includes(kind))) return ok(null);
  const lines = directives.flatMap((directive) => (directive.kind === 'holds' ? [directive.held] : []));
  const tooLong = lines.find(
    (line) => (line.checkpoint ?? 0) >= MAX_TABLE_SLOTS || line.ranges.some(({ lastSlot }) => lastSlot > MAX_TABLE_SLOTS),
  );
  if (tooLong !== undefined)
    return errorResult(`The log of ${nodeName(tooLong.node)} goes past slot ${MAX_TABLE_SLOTS}, which is the limit of a table.`);
  return ok(holdsLinesToTable(lines, read.value.config));
}
