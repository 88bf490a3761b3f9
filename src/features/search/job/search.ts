// Runs seeds until one has a finding, then shrinks it. Works in time slices so that a stop request can be handled. Results depend only on
// the seeds; the clock only throttles progress reports.
import * as v from 'valibot';
import type { ProtocolName } from '../../../core/sim/config.ts';
import { runSeed, SEARCH_DEFAULTS, type SeedOutcome } from '../../../core/search/run-seed.ts';
import { shrinkIncrementally, type FailingRun, type ShrinkProgress } from '../../../core/search/shrink.ts';
import { addSeedOutcome, emptySearchTotals, coverageByCount, type SearchTotals } from '../../../core/search/search-totals.ts';
import { ALL_SWITCHES, PROTOCOLS, switchesOf, type AnySwitch } from '../../../core/sim/switches.ts';
import { validateWithSchema } from '../../../core/trace/schema.ts';
import { describeFinding, historySizeOf, toPlayableFinding } from './search-findings.ts';
import { SerialQueue } from '../../../runtime/host/serial-queue.ts';
import type { SearchWorkerMessage, SearchProgress, SearchWorkerRequest } from './search-types.ts';
import type { BackgroundJobHandler, BackgroundJobDeps } from '../../../runtime/jobs/serve-job.ts';

/** Maximum number of seeds in one search. */
const MAX_SEARCH_SEEDS = 1_000_000;
const MAX_SEED_VALUE = 4_294_967_295;
const PROGRESS_INTERVAL_MS = 120;

const seed = v.pipe(v.number(), v.safeInteger(), v.minValue(1), v.maxValue(MAX_SEED_VALUE));
const requestSchema = v.variant('type', [
  v.pipe(
    v.object({
      type: v.literal('search'),
      protocol: v.picklist(PROTOCOLS),
      switchName: v.nullable(v.picklist(ALL_SWITCHES)),
      first: seed,
      last: seed,
    }),
    v.check(
      (r) => r.switchName === null || switchesOf(r.protocol).includes(r.switchName),
      'found a switch of another protocol; expected one of its own',
    ),
    v.check((r) => r.first <= r.last, 'found a first seed above the last; expected one at or below it'),
    v.check((r) => r.last - r.first < MAX_SEARCH_SEEDS, `found more than ${MAX_SEARCH_SEEDS} seeds; expected at most that many`),
  ),
  v.object({ type: v.literal('stop') }),
]) as v.GenericSchema<unknown, SearchWorkerRequest>;

export function makeSearchHandler(deps: BackgroundJobDeps<SearchWorkerMessage>): BackgroundJobHandler {
  let running: SearchJob | null = null;
  return {
    receive: (message) => {
      const request = validateWithSchema(requestSchema, 'The search', message);
      if (!request.ok) return deps.post({ type: 'refused', error: request.error });
      if (request.value.type === 'stop') return running?.stop();
      if (running !== null)
        return deps.post({ type: 'refused', error: 'A search is under way; expected it to end, or to be stopped, first.' });
      const { protocol, switchName, first, last } = request.value;
      running = new SearchJob(deps, protocol, switchName === null ? [] : [switchName]);
      void running
        .run(first, last)
        .catch(deps.failed)
        .finally(() => (running = null));
    },
  };
}

/** A single search. Not reusable. */
class SearchJob {
  private readonly deps: BackgroundJobDeps<SearchWorkerMessage>;
  private readonly protocol: ProtocolName;
  private readonly switches: readonly AnySwitch[];
  private readonly tally: SearchTotals = emptySearchTotals();
  private readonly startedAt: number;
  private lastReportAt = Number.NEGATIVE_INFINITY;
  private stopped = false;

  constructor(deps: BackgroundJobDeps<SearchWorkerMessage>, protocol: ProtocolName, switches: readonly AnySwitch[]) {
    this.protocol = protocol;
    this.deps = deps;
    this.switches = switches;
    this.startedAt = deps.now();
  }

  stop(): void {
    this.stopped = true;
  }

  async run(first: number, last: number): Promise<void> {
    await this.seeds(first, last);
    const progress = this.progress();
    const { worst } = this.tally;
    if (worst === null) {
      const stopped = this.tally.seeds <= last - first;
      this.deps.post({ type: 'done', result: { stopped, progress, found: null, small: null, play: null } });
      return;
    }
    this.stopped = false;
    const found = describeFinding(worst);
    this.deps.post({ type: 'found', progress, found });
    const playable = toPlayableFinding(worst, await this.shrink(worst));
    this.deps.post({ type: 'done', result: { stopped: this.stopped, progress, found, ...playable } });
  }

  private async seeds(first: number, last: number): Promise<void> {
    const broken = this.switches.length > 0;
    const slice = new SerialQueue(this.deps).slice();
    for (let seed = first; seed <= last && !this.stopped && this.tally.worst === null; seed++) {
      addSeedOutcome(this.tally, runSeed(seed, { ...SEARCH_DEFAULTS, protocol: this.protocol, switches: this.switches }), broken);
      if (this.shouldReport()) this.deps.post({ type: 'progress', progress: this.progress() });
      if (slice.over()) await slice.pause();
    }
  }

  // Shrinks the history. Returns null if there is no violation to preserve.
  private async shrink({ header, journal, violation }: SeedOutcome): Promise<FailingRun | null> {
    if (violation === null) return null;
    const slice = new SerialQueue(this.deps).slice();
    const work = shrinkIncrementally({ header, journal, violation });
    let last: ShrinkProgress | null = null;
    for (;;) {
      const step = work.next();
      if (step.done === true) return step.value;
      last = step.value;
      const { attempts, most, best } = last;
      if (this.shouldReport()) this.deps.post({ type: 'smaller', attempts, most, size: historySizeOf(best) });
      if (slice.over()) await slice.pause();
      if (this.stopped) return best;
    }
  }

  private shouldReport(): boolean {
    const now = this.deps.now();
    if (now - this.lastReportAt < PROGRESS_INTERVAL_MS) return false;
    this.lastReportAt = now;
    return true;
  }

  private progress(): SearchProgress {
    const { seeds, events, inputs, chosen } = this.tally;
    return { seeds, events, inputs, chosen, millis: this.deps.now() - this.startedAt, marks: coverageByCount(this.tally, this.protocol) };
  }
}
