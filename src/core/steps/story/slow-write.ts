// Tries a write with slow disks, so that a visitor who never moves the fsync slider still sees its effect.
import type { Micros } from '../../../base/index.ts';
import type { Moment } from '../../history/moment.ts';
import { compareDisks } from '../../metrics/write-trial.ts';

/** The upper end of the fsync slider. */
const SLOW_SYNC_MICROS: Micros = 100_000;

interface TimedWrite {
  readonly syncMicros: Micros;
  readonly totalMicros: Micros;
}

export type WriteComparison = Readonly<Record<'actual' | 'slow', TimedWrite>>;

/** Returns the times that the slider would show, or null if it would not slow down every disk and the write. */
export function compareWithSlowDisks({ world }: Moment): WriteComparison | null {
  const { config } = world;
  if (2 * config.syncMicros > SLOW_SYNC_MICROS || config.nodeSyncMicros.some((micros) => micros !== null)) return null;
  const trials = compareDisks(world, config, { ...config, syncMicros: SLOW_SYNC_MICROS });
  if (trials.outcome !== 'timed' || trials.after === trials.before) return null;
  return {
    actual: { syncMicros: config.syncMicros, totalMicros: trials.before },
    slow: { syncMicros: SLOW_SYNC_MICROS, totalMicros: trials.after },
  };
}
