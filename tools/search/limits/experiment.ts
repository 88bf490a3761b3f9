// Finds a cluster's limit by experiment, and compares it with the limits that the steps name. The experiment counts the replies itself.
import type { Micros } from '../../../src/base/units.ts';
import { Moment } from '../../../src/core/history/moment.ts';
import type { LoadLimit } from '../../../src/core/metrics/load/load-report.ts';
import { makeAnyWorld, type RunHeader, type WorldConfig } from '../../../src/core/sim/index.ts';

export const CAUSES = ['disks', 'window', 'cpu', 'card', 'elections', 'clients'] as const satisfies readonly LoadLimit[];
export type Cause = (typeof CAUSES)[number];

/** The gains are measured after the first election, and after the queues have formed. */
const WARM_UP_MICROS: Micros = 2_000_000;
/** The throughput is steady unless it grows by this factor, and by more than a few replies, after the second half of the warm-up. */
const STEADY_FACTOR = 1.3;
const FEW_REPLIES = 50;
const END_MICROS: Micros = 7_000_000;
/** A limit is clear if relieving it gives this factor, no other relief gives half of its increase, and the throughput is steady. */
const CLEAR_GAIN = 1.3;

const RELIEFS: Readonly<Record<Cause, (config: WorldConfig) => Partial<WorldConfig>>> = {
  disks: (c) => ({ syncMicros: c.syncMicros >> 1, diskKibPerSecond: 2 * c.diskKibPerSecond }),
  window: (c) => ({ window: 2 * c.window, alpha: 2 * c.alpha }),
  cpu: (c) => ({ receiveMicros: c.receiveMicros >> 1, sendMicros: c.sendMicros >> 1 }),
  card: (c) => ({ cardKibPerSecond: 2 * c.cardKibPerSecond }),
  elections: (c) => ({ electionTimeoutMicros: Math.max(400_000, 2 * c.electionTimeoutMicros) }),
  clients: (c) => ({ clients: 2 * c.clients }),
};

/** The replies in the second half of the warm-up, and after it. */
interface ReplyCounts {
  readonly warmUp: number;
  readonly later: number;
}

function countReplies(config: WorldConfig): ReplyCounts {
  const world = makeAnyWorld({ config });
  const counts = { warmUp: 0, later: 0 };
  while (world.nextAt()! < END_MICROS) {
    const { at, worldNotes } = world.step()!;
    if (at >= WARM_UP_MICROS / 2 && worldNotes.some(({ kind }) => kind === 'answered')) counts[at < WARM_UP_MICROS ? 'warmUp' : 'later']++;
  }
  return counts;
}

/** Returns the limits of every report that the run makes, in order. */
function listNamedLimits(header: RunHeader): (readonly LoadLimit[])[] {
  const moment = Moment.first(header);
  const named: (readonly LoadLimit[])[] = [];
  while (moment.at < END_MICROS && moment.step([]) !== null)
    if (moment.load.latest?.event === moment.event) named.push(moment.load.latest.report.limits);
  return named;
}

export interface LimitExperiment {
  /** The factor by which each relief multiplies the replies. */
  readonly gains: Readonly<Record<Cause, number>>;
  readonly clearLimit: Cause | null;
  readonly named: readonly (readonly LoadLimit[])[];
  /** `right` if the last report names the clear limit first. `wrong` if any report names limits without it. */
  readonly verdict: 'unclear' | 'right' | 'unnamed' | 'wrong';
}

export function runLimitExperiment(config: WorldConfig): LimitExperiment {
  const base = countReplies(config);
  const gainOf = (cause: Cause): number => countReplies({ ...config, ...RELIEFS[cause](config) }).later / Math.max(1, base.later);
  const gains = Object.fromEntries(CAUSES.map((cause) => [cause, gainOf(cause)])) as Record<Cause, number>;
  const [best, second] = CAUSES.toSorted((a, b) => gains[b] - gains[a]) as [Cause, Cause];
  const named = listNamedLimits({ config });
  // Elections can end by chance. Such a run has two limits, one after the other.
  const expected = (base.warmUp * (END_MICROS - WARM_UP_MICROS)) / (WARM_UP_MICROS / 2);
  const isSteady = base.later <= STEADY_FACTOR * expected + FEW_REPLIES;
  const isClear = isSteady && gains[best] >= CLEAR_GAIN && gains[second] - 1 <= (gains[best] - 1) / 2;
  if (!isClear) return { gains, clearLimit: null, named, verdict: 'unclear' };
  const isWrong = named.some((limits) => limits.length > 0 && !limits.includes(best));
  return { gains, clearLimit: best, named, verdict: isWrong ? 'wrong' : named.at(-1)?.[0] === best ? 'right' : 'unnamed' };
}

export const describeExperiment = ({ gains, named }: LimitExperiment): string =>
  `gains ${CAUSES.map((cause) => `${cause} ${gains[cause].toFixed(2)}`).join(', ')}; named ${named.map((limits) => limits.join('+') || 'none').join(', ')}`;
