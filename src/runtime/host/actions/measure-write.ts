// Times a trial write for the figure beside the fsync slider.
import type { Micros } from '../../../base/index.ts';
import { compareDisks } from '../../../core/metrics/write-trial.ts';
import { needsElection } from '../../../core/steps/delays/disk-speed-steps.ts';
import type { LiveRun } from '../live-run.ts';
import type { WriteTimeReport } from '../protocol.ts';

/** Uses the comparison behind the caption of a disk change, so that both give the same time. */
export function previewWriteTime({ timeline }: LiveRun, syncMicros: Micros): WriteTimeReport | null {
  const { world, load, violation } = timeline.shown;
  // A trial has no queue, and it can throw with rule code or after a violation.
  if (world.config.clients > 0 || load.isHeavy || world.config.rules !== undefined || violation !== null) return null;
  const disks = { ...world.config, syncMicros };
  const trials = compareDisks(world, disks, disks);
  if (trials.outcome === 'timed') return { outcome: 'timed', micros: trials.after, needsElection: needsElection(world) };
  return trials.outcome === 'no-reply' ? { outcome: 'no-reply' } : null;
}

export const reportWriteTime = (run: LiveRun): WriteTimeReport | null => previewWriteTime(run, run.timeline.shown.world.config.syncMicros);
