// Explores the states reachable from a point in the run, in time slices so that a stop request can be handled. Results depend only on the
// run and the bounds; the clock only throttles progress reports.
import * as v from 'valibot';
import type { Result } from '../../../base/result.ts';
import { EXPLORER_FAULTS } from '../../../core/search/bounds.ts';
import type { ExplorationResult, ExplorerFinding } from '../model/explore.ts';
import { prepareExploration, type PreparedExploration } from '../model/start-exploration.ts';
import { describeExplorerAction } from '../model/describe-action.ts';
import { toLinearRun } from '../../../core/trace/exports/replay-events.ts';
import { validateWithSchema } from '../../../core/trace/schema.ts';
import { readTrace } from '../../../core/trace/trace-file.ts';
import type { ExplorationFrame, ExploreWorkerMessage, ExploredHistoryFrame, ExploreWorkerRequest } from './explore-types.ts';
import { SerialQueue } from '../../../runtime/host/serial-queue.ts';
import type { BackgroundJobHandler, BackgroundJobDeps } from '../../../runtime/jobs/serve-job.ts';

const PROGRESS_INTERVAL_MS = 150;

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const requestSchema = v.variant('type', [
  v.object({
    type: v.literal('explore'),
    trace: v.pipe(v.string(), v.maxLength(100_000_000)),
    branch: count,
    event: count,
    bounds: v.object({
      ...(Object.fromEntries(EXPLORER_FAULTS.map((f) => [f, count])) as Record<(typeof EXPLORER_FAULTS)[number], typeof count>),
      slots: v.nullable(count),
      states: count,
    }),
    condition: v.nullable(v.pipe(v.string(), v.maxLength(2_000))),
  }),
  v.object({ type: v.literal('stop') }),
]) as v.GenericSchema<unknown, ExploreWorkerRequest>;

type ExploreOptions = Extract<ExploreWorkerRequest, { type: 'explore' }>;

export function makeExploreHandler(deps: BackgroundJobDeps<ExploreWorkerMessage>): BackgroundJobHandler {
  let running: ExplorationJob | null = null;
  return {
    receive: (message) => {
      const request = validateWithSchema(requestSchema, 'The exploration', message);
      if (!request.ok) return deps.post({ type: 'refused', error: request.error });
      if (request.value.type === 'stop') return running?.stop();
      if (running !== null) return deps.post({ type: 'refused', error: 'An exploration is under way; expected it to end first.' });
      running = new ExplorationJob(deps);
      void running
        .run(request.value)
        .catch(deps.failed)
        .finally(() => (running = null));
    },
  };
}

/** A single exploration. Not reusable. */
class ExplorationJob {
  private readonly deps: BackgroundJobDeps<ExploreWorkerMessage>;
  private readonly startedAt: number;
  private lastReportAt = Number.NEGATIVE_INFINITY;
  private stopped = false;

  constructor(deps: BackgroundJobDeps<ExploreWorkerMessage>) {
    this.deps = deps;
    this.startedAt = deps.now();
  }

  stop(): void {
    this.stopped = true;
  }

  async run(options: ExploreOptions): Promise<void> {
    const begun = await this.begin(options);
    if (!begun.ok) return this.deps.post({ type: 'refused', error: begun.error });
    const slice = new SerialQueue(this.deps).slice();
    const { work } = begun.value;
    for (let step = work.next(); ; step = work.next(this.stopped)) {
      if (step.done === true) return this.deps.post({ type: 'done', frame: this.frame(begun.value, step.value, step.value.end) });
      if (this.shouldReport()) this.deps.post({ type: 'progress', frame: this.frame(begun.value, step.value, null) });
      if (slice.over()) await slice.pause();
    }
  }

  private async begin({ trace, branch, event, bounds, condition }: ExploreOptions): Promise<Result<PreparedExploration>> {
    const read = readTrace(trace);
    if (!read.ok) return read;
    const { header, journal } = toLinearRun(read.value.run, branch);
    return new SerialQueue(this.deps).drive(prepareExploration({ header, journal, event, bounds, condition }), (done) => {
      if (this.shouldReport()) this.deps.post({ type: 'going', done, total: event });
    });
  }

  private frame(
    { protocol, firstSlot, bounds, condition }: PreparedExploration,
    explored: ExplorationResult,
    end: ExplorationFrame['end'],
  ): ExplorationFrame {
    const { states, tried, unconfirmed, shown } = explored;
    const millis = this.deps.now() - this.startedAt;
    const histories = shown.map(historyFrame);
    return { protocol, end, states, tried, millis, firstSlot, lastSlot: bounds.slots, condition, histories, unconfirmed };
  }

  private shouldReport(): boolean {
    const now = this.deps.now();
    if (now - this.lastReportAt < PROGRESS_INTERVAL_MS) return false;
    this.lastReportAt = now;
    return true;
  }
}

function historyFrame({ what, acts, replayed }: ExplorerFinding): ExploredHistoryFrame {
  const { journal, events, at } = replayed;
  const details =
    what.kind === 'chosen'
      ? { slot: what.slot, text: what.entry, invariant: '' }
      : {
          slot: 0,
          text: what.kind === 'violation' ? what.violation.says : '',
          invariant: what.kind === 'violation' ? what.violation.invariant : '',
        };
  return { kind: what.kind, ...details, steps: acts.map(describeExplorerAction), journal, events, at };
}
