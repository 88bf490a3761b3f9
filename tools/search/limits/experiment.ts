// Finds a cluster's limit by experiment: it repeats a trial with each limit relieved in turn, and counts the replies itself.
import { isDeepStrictEqual } from 'node:util';
import type { Micros } from '../../../src/base/units.ts';
import type { LoadLimit } from '../../../src/core/metrics/load/load-report.ts';
import { CONFIG_FIELD_NAMES, makeAnyWorld, type WorldConfig } from '../../../src/core/sim/index.ts';
import type { InputJournalEntry, SimulationInput } from '../../../src/core/sim/types.ts';
import type { Trial } from './random-trial.ts';

const CHANGE_MICROS: Micros = 1_500_000;
/** From the start or the change, the queues get this long to form. The replies are counted afterwards. */
const WARM_UP_MICROS: Micros = 2_000_000;
export const MEASURED_MICROS: Micros = 5_000_000;
/** The throughput is steady unless it grows by this factor, and by more than a few replies, after the second half of the warm-up. */
const STEADY_FACTOR = 1.3;
const FEW_REPLIES = 50;
/** A limit is clear if relieving it gives this factor, no other relief gives half of its increase, and the throughput is steady. */
export const CLEAR_GAIN = 1.3;

type Relief = (trial: Trial) => Trial;

const reconfigure =
  (change: (config: WorldConfig) => Partial<WorldConfig>): Relief =>
  (trial) => ({ ...trial, before: { ...trial.before, ...change(trial.before) }, after: { ...trial.after, ...change(trial.after) } });

/** If a limit has two reliefs, the larger gain counts. A repaired fault never happens. */
const RELIEFS: Readonly<Record<LoadLimit, readonly Relief[]>> = {
  disks: [
    reconfigure((c) => ({
      syncMicros: c.syncMicros >> 1,
      nodeSyncMicros: c.nodeSyncMicros.map((micros) => (micros === null ? null : micros >> 1)),
      diskKibPerSecond: 2 * c.diskKibPerSecond,
    })),
    reconfigure(() => ({ nodeSyncMicros: [] })),
  ],
  window: [reconfigure((c) => ({ window: 2 * c.window, alpha: 2 * c.alpha }))],
  cpu: [reconfigure((c) => ({ receiveMicros: c.receiveMicros >> 1, sendMicros: c.sendMicros >> 1 }))],
  card: [reconfigure((c) => ({ cardKibPerSecond: 2 * c.cardKibPerSecond }))],
  links: [reconfigure((c) => ({ bandwidthKibPerSecond: 2 * c.bandwidthKibPerSecond })), reconfigure(() => ({ bandwidthKibPerSecond: 0 }))],
  elections: [reconfigure((c) => ({ electionTimeoutMicros: Math.max(400_000, 2 * c.electionTimeoutMicros) }))],
  clients: [reconfigure((c) => ({ clients: 2 * c.clients }))],
  crash: [(trial) => ({ ...trial, inputs: trial.inputs.filter(({ kind }) => kind !== 'crash') })],
  partition: [(trial) => ({ ...trial, inputs: trial.inputs.filter(({ kind }) => kind === 'crash') })],
  loss: [reconfigure(() => ({ lossPpm: 0 }))],
  delay: [(trial) => ({ ...trial, after: { ...trial.after, delayMicros: Math.min(trial.before.delayMicros, trial.after.delayMicros) } })],
  'blocking-fsync': [reconfigure(() => ({ blockingSync: false }))],
  'blocking-checkpoints': [reconfigure(() => ({ checkpointMode: 'background' }))],
};

export const LIMITS = Object.keys(RELIEFS) as LoadLimit[];

function listChangeInputs({ before, after, inputs }: Trial): SimulationInput[] {
  const nodes = Array.from({ length: before.nodes }, (_, i) => i + 1);
  const changedFields = CONFIG_FIELD_NAMES.filter((field) => before[field] !== after[field]);
  const changedDisks = nodes.filter((id) => (before.nodeSyncMicros[id - 1] ?? null) !== (after.nodeSyncMicros[id - 1] ?? null));
  return [
    ...changedFields.map((field): SimulationInput => ({ kind: 'set', field, value: after[field] })),
    ...changedDisks.map((node): SimulationInput => ({ kind: 'set-node-sync', node, micros: after.nodeSyncMicros[node - 1] ?? null })),
    ...inputs,
  ];
}

interface TrialRun {
  readonly journal: readonly InputJournalEntry[];
  readonly events: number;
  /** The replies in the second half of the warm-up, and after it. */
  readonly warmUpReplies: number;
  readonly replies: number;
}

function runTrial(trial: Trial): TrialRun {
  const world = makeAnyWorld({ config: trial.before });
  const changeAt = trial.kind === 'none' ? 0 : CHANGE_MICROS;
  const countRepliesUntil = (end: Micros): number => {
    let replies = 0;
    while ((world.nextAt() ?? end) < end) if (world.step()!.worldNotes.some(({ kind }) => kind === 'answered')) replies++;
    return replies;
  };
  const journal: InputJournalEntry[] = [];
  const apply = (input: SimulationInput, at: Micros): void => void journal.push({ event: world.apply(input, at).number, at, input });
  if (trial.kind !== 'none') apply({ kind: 'election-timer', node: 1 }, 0);
  countRepliesUntil(changeAt);
  for (const input of listChangeInputs(trial)) apply(input, changeAt);
  countRepliesUntil(changeAt + WARM_UP_MICROS / 2);
  const warmUpReplies = countRepliesUntil(changeAt + WARM_UP_MICROS);
  const replies = countRepliesUntil(changeAt + WARM_UP_MICROS + MEASURED_MICROS);
  return { journal, events: world.events, warmUpReplies, replies };
}

/** Returns the factor by which the limit's best relief multiplies the replies of `run`, if the relief is applied `times` times. */
export function measureGain(trial: Trial, run: TrialRun, limit: LoadLimit, times: number = 1): number {
  const gains = RELIEFS[limit].map((relieve) => {
    let relieved = trial;
    for (let i = 0; i < times; i++) relieved = relieve(relieved);
    return isDeepStrictEqual(relieved, trial) ? 1 : runTrial(relieved).replies / Math.max(1, run.replies);
  });
  return Math.max(...gains);
}

export interface Experiment {
  readonly run: TrialRun;
  /** The factor by which each relief multiplies the replies. */
  readonly gains: Readonly<Record<LoadLimit, number>>;
  /** Elections can end by chance, and a backlog can clear. Such a run has two limits, one after the other. */
  readonly isSteady: boolean;
  readonly clearLimit: LoadLimit | null;
}

export function runExperiment(trial: Trial): Experiment {
  const run = runTrial(trial);
  const gains = Object.fromEntries(LIMITS.map((limit) => [limit, measureGain(trial, run, limit)])) as Experiment['gains'];
  const [best, second] = LIMITS.toSorted((a, b) => gains[b] - gains[a]) as [LoadLimit, LoadLimit];
  const isSteady = run.replies <= (STEADY_FACTOR * run.warmUpReplies * MEASURED_MICROS) / (WARM_UP_MICROS / 2) + FEW_REPLIES;
  const isClear = isSteady && gains[best] >= CLEAR_GAIN && gains[second] - 1 <= (gains[best] - 1) / 2;
  return { run, gains, isSteady, clearLimit: isClear ? best : null };
}
