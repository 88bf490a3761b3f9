// Explores the states reachable from a point in the run, in time slices so that a stop request can be handled. Results depend only on the
// run and the bounds; the clock only throttles progress reports.
import * as v from 'valibot';
import type { Result } from '../../../base/result.ts';
import { FAULTS } from '../../../core/search/bounds.ts';
import type { Explored, Shown } from '../model/explore.ts';
import { begin, type Begun } from '../model/inquiry.ts';
import { sayAct } from '../model/say-act.ts';
import { courseOf } from '../../../core/trace/exports/executed.ts';
import { check } from '../../../core/trace/schema.ts';
import { readTrace } from '../../../core/trace/trace-file.ts';
import type { ExploringFrame, FromExplore, HistoryFrame, ToExplore } from './explore-protocol.ts';
import { SerialQueue } from '../../../runtime/host/serial-queue.ts';
import type { Beside, BesideDeps } from '../../../runtime/jobs/serve-beside.ts';

const TELL_EVERY_MILLIS = 150;

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const requestSchema = v.variant('type', [
  v.object({
    type: v.literal('explore'),
    trace: v.pipe(v.string(), v.maxLength(100_000_000)),
    branch: count,
    event: count,
    bounds: v.object({
      ...(Object.fromEntries(FAULTS.map((f) => [f, count])) as Record<(typeof FAULTS)[number], typeof count>),
      slots: v.nullable(count),
      states: count,
    }),
    condition: v.nullable(v.pipe(v.string(), v.maxLength(2_000))),
  }),
  v.object({ type: v.literal('stop') }),
]) as v.GenericSchema<unknown, ToExplore>;

type Wanted = Extract<ToExplore, { type: 'explore' }>;

export function makeExplore(deps: BesideDeps<FromExplore>): Beside {
  let running: Exploring | null = null;
  return {
    receive: (message) => {
      const request = check(requestSchema, 'The exploration', message);
      if (!request.ok) return deps.post({ type: 'refused', error: request.error });
      if (request.value.type === 'stop') return running?.stop();
      if (running !== null) return deps.post({ type: 'refused', error: 'An exploration is under way; expected it to end first.' });
      running = new Exploring(deps);
      void running
        .run(request.value)
        .catch(deps.failed)
        .finally(() => (running = null));
    },
  };
}

/** A single exploration. Not reusable. */
class Exploring {
  private readonly deps: BesideDeps<FromExplore>;
  private readonly began: number;
  private toldAt = Number.NEGATIVE_INFINITY;
  private stopped = false;

  constructor(deps: BesideDeps<FromExplore>) {
    this.deps = deps;
    this.began = deps.now();
  }

  stop(): void {
    this.stopped = true;
  }

  async run(wanted: Wanted): Promise<void> {
    const begun = await this.begin(wanted);
    if (!begun.ok) return this.deps.post({ type: 'refused', error: begun.error });
    const slice = new SerialQueue(this.deps).slice();
    const { work } = begun.value;
    for (let piece = work.next(); ; piece = work.next(this.stopped)) {
      if (piece.done === true) return this.deps.post({ type: 'done', frame: this.frame(begun.value, piece.value, piece.value.end) });
      if (this.mayTell()) this.deps.post({ type: 'progress', frame: this.frame(begun.value, piece.value, null) });
      if (slice.over()) await slice.pause();
    }
  }

  private async begin({ trace, branch, event, bounds, condition }: Wanted): Promise<Result<Begun>> {
    const read = readTrace(trace);
    if (!read.ok) return read;
    const { header, journal } = courseOf(read.value.run, branch);
    return new SerialQueue(this.deps).drive(begin({ header, journal, event, bounds, condition }), (done) => {
      if (this.mayTell()) this.deps.post({ type: 'going', done, total: event });
    });
  }

  private frame({ protocol, firstSlot, bounds, condition }: Begun, explored: Explored, end: ExploringFrame['end']): ExploringFrame {
    const { states, tried, unconfirmed, shown } = explored;
    const millis = this.deps.now() - this.began;
    const histories = shown.map(historyFrame);
    return { protocol, end, states, tried, millis, firstSlot, lastSlot: bounds.slots, condition, histories, unconfirmed };
  }

  private mayTell(): boolean {
    const now = this.deps.now();
    if (now - this.toldAt < TELL_EVERY_MILLIS) return false;
    this.toldAt = now;
    return true;
  }
}

function historyFrame({ what, acts, replayed }: Shown): HistoryFrame {
  const { journal, events, at } = replayed;
  const of =
    what.kind === 'chosen'
      ? { slot: what.slot, text: what.entry, invariant: '' }
      : {
          slot: 0,
          text: what.kind === 'violation' ? what.violation.says : '',
          invariant: what.kind === 'violation' ? what.violation.invariant : '',
        };
  return { kind: what.kind, ...of, steps: acts.map(sayAct), journal, events, at };
}
