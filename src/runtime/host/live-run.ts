// The open run: its timeline, time track and recorder. Owned by the host and accessed only from the queue.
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

/** Forwards timeline events to the time track and, once one is attached, to the recorder. */
export class Watch implements Observer {
  readonly track = new Track();
  recorder: Recorder | null = null;
  /** Store for persisted keyframes. */
  past: Past | null = null;
  /** Optional extra listener for events at a branch tip. */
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

/** Returns the options used for every timeline in the worker. */
export const optionsFor = (watch: Watch): TimelineOptions => ({
  observer: watch,
  nameAct: describeInput,
  keep: (t) => void watch.past?.keep(t, t.current, watch.track.of(t.current)),
});

/** Throws if another tab owns the run. */
export function mayChange({ recorder }: LiveRun): void {
  if (recorder.readOnly) throw new Refused(READ_ONLY);
}

export class LiveRun {
  readonly timeline: Timeline;
  readonly watch: Watch;
  readonly recorder: Recorder;
  /** The most recently removed branches, kept so that they can be restored. */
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

  /** Returns why the run cannot advance from the displayed state, or null if it can. */
  stuck(): string | null {
    const { timeline: t } = this;
    if (!t.atTip) return null;
    return (
      t.stopped() ?? (this.recorder.readOnly ? READ_ONLY : t.nextAt() === null ? 'Nothing is scheduled any more: the run is over.' : null)
    );
  }

  /** Advances by one event. Returns null if the run is blocked; `blockedReason` says why. */
  forward(): AnyRecord | null {
    return this.timeline.atTip && this.recorder.readOnly ? null : this.timeline.forward();
  }

  /** Applies an input at the displayed state. An impossible input is rejected and not recorded. */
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
      return null; // Engine bug: let the real run hit it and halt.
    }
  }
}
