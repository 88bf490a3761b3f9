// Runs seeds until one has a finding, then shrinks it. Works in time slices so that a stop request can be handled. Results depend only on
// the seeds; the clock only throttles progress reports.
import * as v from 'valibot';
import type { ProtocolName } from '../../../core/sim/config.ts';
import { runSeed, SEARCH_DEFAULTS, type Outcome } from '../../../core/search/run-seed.ts';
import { shrinking, type Found, type Shrinking } from '../../../core/search/shrink.ts';
import { countOutcome, emptyTally, marksByCount, type Tally } from '../../../core/search/tally.ts';
import { ALL_SWITCHES, PROTOCOLS, switchesOf, type AnySwitch } from '../../../core/sim/switches.ts';
import { check } from '../../../core/trace/schema.ts';
import { describeFound, sizeOf, toPlay } from './found.ts';
import { SerialQueue } from '../../../runtime/host/serial-queue.ts';
import type { FromSearch, SearchProgress, ToSearch } from './search-protocol.ts';
import type { Beside, BesideDeps } from '../../../runtime/jobs/serve-beside.ts';

/** Maximum number of seeds in one search. */
const MOST_SEEDS = 1_000_000;
const HIGHEST_SEED = 4_294_967_295;
const TELL_EVERY_MILLIS = 120;

const seed = v.pipe(v.number(), v.safeInteger(), v.minValue(1), v.maxValue(HIGHEST_SEED));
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
    v.check((r) => r.last - r.first < MOST_SEEDS, `found more than ${MOST_SEEDS} seeds; expected at most that many`),
  ),
  v.object({ type: v.literal('stop') }),
]) as v.GenericSchema<unknown, ToSearch>;

export function makeSearch(deps: BesideDeps<FromSearch>): Beside {
  let running: Search | null = null;
  return {
    receive: (message) => {
      const request = check(requestSchema, 'The search', message);
      if (!request.ok) return deps.post({ type: 'refused', error: request.error });
      if (request.value.type === 'stop') return running?.stop();
      if (running !== null)
        return deps.post({ type: 'refused', error: 'A search is under way; expected it to end, or to be stopped, first.' });
      const { protocol, switchName, first, last } = request.value;
      running = new Search(deps, protocol, switchName === null ? [] : [switchName]);
      void running
        .run(first, last)
        .catch(deps.failed)
        .finally(() => (running = null));
    },
  };
}

/** A single search. Not reusable. */
class Search {
  private readonly deps: BesideDeps<FromSearch>;
  private readonly protocol: ProtocolName;
  private readonly switches: readonly AnySwitch[];
  private readonly tally: Tally = emptyTally();
  private readonly began: number;
  private toldAt = Number.NEGATIVE_INFINITY;
  private stopped = false;

  constructor(deps: BesideDeps<FromSearch>, protocol: ProtocolName, switches: readonly AnySwitch[]) {
    this.protocol = protocol;
    this.deps = deps;
    this.switches = switches;
    this.began = deps.now();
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
    const found = describeFound(worst);
    this.deps.post({ type: 'found', progress, found });
    const made = toPlay(worst, await this.makeSmaller(worst));
    this.deps.post({ type: 'done', result: { stopped: this.stopped, progress, found, ...made } });
  }

  private async seeds(first: number, last: number): Promise<void> {
    const broken = this.switches.length > 0;
    const slice = new SerialQueue(this.deps).slice();
    for (let seed = first; seed <= last && !this.stopped && this.tally.worst === null; seed++) {
      countOutcome(this.tally, runSeed(seed, { ...SEARCH_DEFAULTS, protocol: this.protocol, switches: this.switches }), broken);
      if (this.mayTell()) this.deps.post({ type: 'progress', progress: this.progress() });
      if (slice.over()) await slice.pause();
    }
  }

  // Shrinks the history. Returns null if there is no violation to preserve.
  private async makeSmaller({ header, journal, violation }: Outcome): Promise<Found | null> {
    if (violation === null) return null;
    const slice = new SerialQueue(this.deps).slice();
    const work = shrinking({ header, journal, violation });
    let last: Shrinking | null = null;
    for (;;) {
      const piece = work.next();
      if (piece.done === true) return piece.value;
      last = piece.value;
      const { attempts, most, best } = last;
      if (this.mayTell()) this.deps.post({ type: 'smaller', attempts, most, size: sizeOf(best) });
      if (slice.over()) await slice.pause();
      if (this.stopped) return best;
    }
  }

  private mayTell(): boolean {
    const now = this.deps.now();
    if (now - this.toldAt < TELL_EVERY_MILLIS) return false;
    this.toldAt = now;
    return true;
  }

  private progress(): SearchProgress {
    const { seeds, events, inputs, chosen } = this.tally;
    return { seeds, events, inputs, chosen, millis: this.deps.now() - this.began, marks: marksByCount(this.tally, this.protocol) };
  }
}
