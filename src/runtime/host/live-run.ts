// The run that is open: its timeline, what the time track shows of it, and its recorder; and the two ways in which it goes on. One owner, the
// host; everything here happens in the queue.
import { ok, refuse, type Result } from '../../base/result.ts';
import type { Micros } from '../../base/units.ts';
import type { Branch } from '../../core/history/branch.ts';
import type { Moment } from '../../core/history/moment.ts';
import type { Pruned } from '../../core/history/run.ts';
import type { Timeline } from '../../core/history/timeline.ts';
import { type Act, type Observer, type TimelineOptions } from '../../core/history/timeline.ts';
import type { AnyRecord } from '../../core/sim/events.ts';
import type { Input } from '../../core/sim/inputs.ts';
import type { Past } from '../storage/past.ts';
import { describeInput } from '../../core/narration/say-input.ts';
import type { Recorder } from './recorder.ts';
import { Refused } from './refused.ts';
import { Track, type BranchTrack } from './track.ts';

export const READ_ONLY = 'The run is open in another tab. Here it can be looked at, and nothing can be changed.';

/** What becomes of a run while it is executed again and afterwards: the track sees it at once, the recorder once there is one. */
export class Watch implements Observer {
  readonly track = new Track();
  recorder: Recorder | null = null;
  /** Where moments are kept. */
  past: Past | null = null;
  /** Sees each event at a tip as well. */
  also: Observer['onEvent'] | null = null;

  onEvent(branch: Branch, record: AnyRecord, moment: Moment): void {
    this.track.onEvent(branch, record, moment);
    this.recorder?.observe(record);
    this.also?.(branch, record, moment);
  }
  onFork(...fork: Parameters<Observer['onFork']>): void {
    this.track.onFork(...fork);
  }
  onKnown(branch: Branch, seen: unknown): void {
    this.track.know(branch, seen as BranchTrack);
  }
  onGone(...branch: Parameters<Observer['onGone']>): void {
    this.track.onGone(...branch);
  }
}

/** How the worker's timelines are made. */
export const optionsFor = (watch: Watch): TimelineOptions => ({
  observer: watch,
  nameAct: describeInput,
  keep: (t) => void watch.past?.keep(t, t.current, watch.track.of(t.current)),
});

/** @throws Refused where the run is another tab's. */
export function mayChange({ recorder }: LiveRun): void {
  if (recorder.readOnly) throw new Refused(READ_ONLY);
}

export class LiveRun {
  readonly timeline: Timeline;
  readonly watch: Watch;
  readonly recorder: Recorder;
  /** What was removed last, until it is had back. */
  pruned: Pruned | null = null;

  constructor(timeline: Timeline, watch: Watch, recorder: Recorder) {
    this.timeline = timeline;
    this.watch = watch;
    this.recorder = recorder;
    watch.recorder = recorder;
    watch.past = recorder.store.past;
    watch.past.stored = () => recorder.commit(timeline);
    watch.also = null;
  }

  /** Why the shown moment cannot be gone on from, in a sentence; null: it can, or the past lies before it. */
  stuck(): string | null {
    const { timeline: t } = this;
    if (!t.atTip) return null;
    return (
      t.stopped() ?? (this.recorder.readOnly ? READ_ONLY : t.nextAt() === null ? 'Nothing is scheduled any more: the run is over.' : null)
    );
  }

  /** On by one event. Null where `stuck` says why. */
  forward(): AnyRecord | null {
    return this.timeline.atTip && this.recorder.readOnly ? null : this.timeline.forward();
  }

  /** An input at the shown moment takes effect. What cannot take effect is refused and leaves no trace. */
  act(input: Input, at: Micros, joined = false): Result<Act> {
    if (this.recorder.readOnly) return refuse(READ_ONLY);
    const impossible = this.whyNot(input);
    if (impossible !== null) return refuse(impossible);
    const act = this.timeline.act(input, at, joined);
    if (!act.ok) return act;
    this.recorder.acted(act.value);
    this.forward();
    const { halt } = this.timeline.current;
    return halt === null ? ok(act.value) : refuse(this.timeline.stopped()!);
  }

  private whyNot(input: Input): string | null {
    const world = this.timeline.shown.world.clone();
    try {
      const refused = world.apply(input, world.now).worldNotes.find((n) => n.kind === 'refused');
      return refused?.kind === 'refused' ? refused.why : null;
    } catch {
      return null; // a bug of the engine: the run itself shall show it, and halt
    }
  }
}
