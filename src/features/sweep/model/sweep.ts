// Parameter sweep: measures configurations that differ in one setting. Each runs in a fresh cluster, with a warm-up before the measured
// period. Only virtual time is used, so results are identical on every machine. Existing runs are not affected.
import type { Micros } from '../../../base/units.ts';
import type { Config, FieldName } from '../../../core/sim/config.ts';
import type { AnyRecord } from '../../../core/sim/events.ts';
import { makeAnyWorld, type AnyWorld } from '../../../core/sim/world.ts';
import { crashCost } from '../../../core/metrics/crash-cost.ts';
import { Meter } from '../../../core/metrics/meter.ts';
import { foresee, type Foreseen } from '../../../core/metrics/model.ts';

export type SettingValue = number | string;

/** A parameter sweep: the base configuration, the setting to vary, and the duration of each measurement. */
export interface Sweep {
  readonly base: Config;
  readonly field: FieldName;
  readonly values: readonly SettingValue[];
  /** Minimum warm-up, excluded from the results. The actual warm-up is at least three election timeouts. */
  readonly warmUpMicros: Micros;
  readonly spanMicros: Micros;
}

/** Measurements for one value of the swept setting. Rates are per virtual second. Nullable metrics are null if no request was answered. */
export interface SweepPoint {
  readonly value: SettingValue;
  readonly warmUpMicros: Micros;
  /** Measured duration. Shorter than requested if the event limit was reached. */
  readonly spanMicros: Micros;
  /** Event count including the warm-up. Opening this point as a run gives the same count and digest. */
  readonly events: number;
  readonly digest: number;
  readonly answered: number;
  readonly perSecond: number;
  readonly p50Micros: Micros | null;
  readonly p99Micros: Micros | null;
  /** Inter-node messages per logged command, by phase. */
  readonly phase1: number | null;
  readonly phase2: number | null;
  /** Heartbeat, lease and catch-up messages per command. */
  readonly others: number | null;
  /** Phase 1 messages as a fraction (0 to 1) of Phase 1 and Phase 2 messages. */
  readonly phase1Share: number | null;
  readonly candidacies: number;
  readonly elections: number;
  /** Unsynced records that a node would lose in a crash, averaged over nodes and samples. */
  readonly unsynced: number;
  /** Acknowledged commands that a power failure would lose, in the worst sample. */
  readonly gone: number;
  readonly model: Foreseen;
}

/** Event limit for one sweep point: about ten seconds at 300,000 events per second. */
export const MOST_EVENTS = 3_000_000;
/** Number of times the cost of a crash is sampled during the measured period. */
const LOOKS = 20;
const PIECE = 500;

/** Returns `base` with one setting changed. A larger `window` also raises `alpha`, which would otherwise cap it (M3). */
export function configAt(base: Config, field: FieldName, value: SettingValue): Config {
  const config = { ...base, [field]: value };
  return field === 'window' ? { ...config, alpha: Math.max(config.alpha, config.window) } : config;
}

export const warmUpOf = (asked: Micros, { electionTimeoutMicros }: Config): Micros => Math.max(asked, 3 * electionTimeoutMicros);

/** Measures one value of the swept setting. Yields the virtual time reached, for progress reporting. */
export function* measureValue(sweep: Sweep, value: SettingValue): Generator<Micros, SweepPoint> {
  const config = configAt(sweep.base, sweep.field, value);
  const world = makeAnyWorld({ config });
  const warmUpMicros = warmUpOf(sweep.warmUpMicros, config);
  const meter = new Meter();
  yield* runUntil(world, warmUpMicros, (record) => meter.observe(record));
  meter.reset();
  const crash = { records: 0, gone: 0 };
  const from = world.now;
  for (let look = 1; look <= LOOKS && world.events < MOST_EVENTS; look++) {
    yield* runUntil(world, warmUpMicros + Math.round((sweep.spanMicros * look) / LOOKS), (record) => meter.observe(record));
    for (const n of world.nodes) crash.records += (n.disk.rows.length - n.disk.durable) / (world.nodes.length * LOOKS);
    crash.gone = Math.max(crash.gone, crashCost(world).acknowledged);
  }
  const spanMicros = world.events < MOST_EVENTS ? sweep.spanMicros : world.now - from;
  return { value, warmUpMicros, ...figures(world, meter, spanMicros), unsynced: crash.records, gone: crash.gone, model: foresee(config) };
}

function* runUntil(world: AnyWorld, at: Micros, see: (record: AnyRecord) => void): Generator<Micros, void> {
  while (world.events < MOST_EVENTS && (world.nextAt() ?? Infinity) <= at) {
    see(world.step()!);
    if (world.events % PIECE === 0) yield world.now;
  }
}

function figures(
  world: AnyWorld,
  meter: Meter,
  spanMicros: Micros,
): Omit<SweepPoint, 'value' | 'warmUpMicros' | 'unsynced' | 'gone' | 'model'> {
  const { answered, candidacies, commands, elections, messages } = meter;
  const [p50Micros, p99Micros] = meter.latencyAt(50, 99) as [Micros | null, Micros | null];
  const each = (n: number): number | null => (commands === 0 ? null : n / commands);
  const both = messages.phase1 + messages.phase2;
  return {
    spanMicros,
    events: world.events,
    digest: world.digest(),
    answered,
    perSecond: spanMicros === 0 ? 0 : (answered * 1_000_000) / spanMicros,
    p50Micros,
    p99Micros,
    phase1: each(messages.phase1),
    phase2: each(messages.phase2),
    others: each(messages.heartbeat + messages.learning),
    phase1Share: both === 0 ? null : messages.phase1 / both,
    candidacies,
    elections,
  };
}
