// Measures a run that has a power failure: its throughput before the failure, and the acknowledged writes that it lacks after recovery.
import { assert, type Micros } from '../../../../base/index.ts';
import type { CommandId } from '../../../../consensus/index.ts';
import { replayJournal } from '../../../../core/history/replay-journal.ts';
import { RunMetricsCollector } from '../../../../core/metrics/meter.ts';
import type { ClientReplyNote } from '../../../../core/metrics/totals.ts';
import { findBuiltInScenario } from '../../../../core/scenario/built-in-scenarios.ts';
import { loadAndSetUpScenario, type LoadedScenario } from '../../../../core/scenario/open-scenario.ts';
import { findCurrentLeader, makeAnyWorld, nodeStateReaderOf, type AnyWorld, type WorldConfig } from '../../../../core/sim/index.ts';
import { durabilityScenarioId, type DurabilityRunId } from './durability-runs.ts';

export interface DurabilityMeasurement {
  readonly config: WorldConfig;
  /** The period that ends with the power failure, to which throughput and latency refer. */
  readonly spanMicros: Micros;
  readonly writesPerSecond: number;
  /** The median time from a request to its reply. */
  readonly latencyMicros: Micros;
  /** The writes that were acknowledged before the power failure, and are missing from the recovered log. */
  readonly lostWrites: number;
}

/** The runs that have been measured so far. */
export type DurabilityResults = Readonly<Partial<Record<DurabilityRunId, DurabilityMeasurement>>>;

/** Leaves out the start of a run, in which the clients look for the leader. */
const SPAN_MICROS = 500_000;

const keyOf = ({ session, sequence }: CommandId): string => `${session}#${sequence}`;

/** A compare-and-set that fails changes nothing, so nothing of it can be lost. */
const hasChangedState = ({ operation, result }: ClientReplyNote): boolean =>
  operation.op === 'cas' ? result.ok === true : operation.op !== 'get';

/** `seed` overrides the scenario's seed. */
export function loadDurabilityRun(run: DurabilityRunId, seed?: number): LoadedScenario {
  const loaded = loadAndSetUpScenario(findBuiltInScenario(durabilityScenarioId(run))!.text, seed);
  assert(loaded.ok, 'a built-in scenario runs to its end');
  return loaded.value;
}

export function measureDurability({ header, journal, startEvent }: LoadedScenario): DurabilityMeasurement {
  const failure = journal.find(({ input }) => input.kind === 'power-failure')!;
  const world = makeAnyWorld(header);
  const meter = new RunMetricsCollector();
  const acknowledged: CommandId[] = [];
  for (const record of replayJournal(world, journal, startEvent)) {
    if (record.number > failure.event) continue;
    if (record.at > failure.at - SPAN_MICROS) meter.observe(nodeStateReaderOf(world).common(record));
    for (const note of record.worldNotes) if (note.kind === 'answered' && hasChangedState(note)) acknowledged.push(note);
  }
  const recovered = listChosenCommands(world);
  return {
    config: header.config,
    spanMicros: SPAN_MICROS,
    writesPerSecond: meter.throughput(SPAN_MICROS),
    latencyMicros: meter.latency().p50Micros!,
    lostWrites: acknowledged.filter((write) => !recovered.has(keyOf(write))).length,
  };
}

/** Returns the keys of the commands in the leader's chosen log, which no checkpoint may have truncated. */
function listChosenCommands(world: AnyWorld): ReadonlySet<string> {
  const leader = findCurrentLeader(world)?.node;
  const reader = nodeStateReaderOf(world);
  assert(leader !== undefined && leader.commitIndex >= (reader.lastRecoveredSlot?.(leader) ?? 0), 'the cluster has recovered');
  const keys = new Set<string>();
  for (let slot = 1; slot <= leader.commitIndex; slot++) {
    const entry = reader.chosen(leader, slot)!;
    if (entry.type === 'commands') for (const command of entry.commands) keys.add(keyOf(command));
  }
  return keys;
}
