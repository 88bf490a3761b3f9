// The playback loop. Executes the events up to the playback position, in time slices of a few milliseconds, then sleeps until the next
// event is due. The wall clock affects how many events a slice runs, never which ones (rule T4). Playback slows down if the speed cannot be
// sustained, and waits if browser storage lags too far behind.
import type { Micros } from '../../../base/units.ts';
import { LAST_STEP_INDEX, positionKeyOf } from '../../../core/view/board/step.ts';
import type { EngineHostDeps, HandlerContext } from '../handler-context.ts';
import type { LiveRun } from '../live-run.ts';
import { EVENTS_PER_CLOCK_READ } from '../serial-queue.ts';

/** Maximum time that the playback loop sleeps. A speed change or a user action wakes it earlier. */
const MAX_SLEEP_MS = 500;
/** Interval between saves to browser storage when no UI update triggers one, such as in a hidden tab. */
const COMMIT_INTERVAL_MS = 100;
/** Playback waits for a save to browser storage that takes longer than this. */
const MAX_COMMIT_LAG_MS = 300;
/** Maximum real time by which event execution may lag behind the playback position. */
const MAX_LAG_MS = 500;
/** The virtual time that one glide of the zoomed-out board covers. It is renewed before it ends. */
const GLIDE_MICROS: Micros = 10_000_000;
/** The zoomed-out board gets a frame this often, and each costs a save to browser storage. The page moves the streams in between. */
const OVERVIEW_FRAME_MS = 80;

/** A condition that stops playback when the `holds` callback returns true. `done` is called exactly once, even if interrupted. */
export interface PlaybackStopCondition {
  readonly holds: () => boolean;
  readonly done?: (reached: boolean) => void;
  readonly maxEvents?: number;
}

interface PlayOptions {
  readonly until?: PlaybackStopCondition | null;
  readonly tempo?: number | null;
  readonly readMillis?: number;
  /** Pauses at the violation's step even if the journal goes on. */
  readonly pausesAtViolation?: boolean;
}

interface PlaybackLoopDeps extends Pick<HandlerContext, 'queue' | 'playhead' | 'sender'>, Pick<EngineHostDeps, 'sleep' | 'now' | 'failed'> {
  readonly run: () => LiveRun | null;
  /** Starts the story's next chapter, and resolves to false if that is impossible or needs the user's consent. */
  readonly playNextChapter: (run: LiveRun) => Promise<boolean>;
}

const hasJustViolated = ({ timeline: { shown } }: LiveRun): boolean => shown.violation?.event === shown.event - 1;

export class PlaybackLoop {
  private readonly deps: PlaybackLoopDeps;
  private stopCondition: PlaybackStopCondition | null = null;
  private eventsLeft = Infinity;
  private pausesAtViolation = false;
  private isRunning = false;
  /** Playback has stopped only because the run waits for the user, so it continues after the next action. */
  private isSuspended = false;
  /** Identifies the state, or the zoomed-out rate, through which the playhead glides at the automatic speed. */
  private pacedStateKey = '';
  /** The real time by which the rest of the first step is shortened, because the user read it before playback began. */
  private readMillis = 0;
  private frameDueAtMs = Number.NEGATIVE_INFINITY;
  private wake: () => void = () => undefined;

  constructor(parts: PlaybackLoopDeps) {
    this.deps = parts;
  }

  /** Starts playback from the displayed state. Call only from the engine host's task queue. */
  play(speed: number, { until = null, tempo = null, readMillis = 0, pausesAtViolation = false }: PlayOptions): void {
    this.pausesAtViolation = pausesAtViolation;
    this.readMillis = readMillis;
    this.clearStopCondition(false);
    this.isSuspended = false;
    this.stopCondition = until;
    this.eventsLeft = until?.maxEvents ?? Infinity;
    this.deps.playhead.play(speed, tempo);
    this.deps.sender.scheduleUpdate(true);
    this.wakeEarly();
    if (!this.isRunning) this.loop().catch(this.deps.failed);
  }

  /** Pauses playback and saves the run up to the branch's last event. Call only from the task queue. */
  async pause(): Promise<void> {
    this.isSuspended = false;
    this.stop(false);
    const run = this.deps.run();
    if (run !== null) await run.recorder.commitAtTip(run.timeline);
  }

  resumeIfSuspended(): void {
    const { speed, tempo } = this.deps.playhead;
    if (this.isSuspended) this.play(speed, { tempo, pausesAtViolation: this.pausesAtViolation });
  }

  private async pauseAtEnd(run: LiveRun): Promise<void> {
    const suspends = this.deps.playhead.playing && this.stopCondition === null && run.isWaitingForUser;
    await this.pause();
    this.isSuspended = suspends;
    if (suspends) this.deps.playhead.set(run.timeline.shown.at);
  }

  setSpeed(speed: number, tempo: number | null): void {
    this.deps.playhead.setSpeed(speed, tempo);
    this.deps.sender.scheduleUpdate(true);
    this.wakeEarly();
  }

  /** Wakes the playback loop after a change that could make an event due earlier. */
  wakeEarly(): void {
    this.wake();
  }

  private stop(reached: boolean): void {
    const { playhead } = this.deps;
    if (playhead.playing) {
      playhead.pause();
      const next = this.deps.run()?.timeline.nextAt() ?? null;
      if (next !== null) playhead.set(Math.min(playhead.at(), next)); // Do not leave the playback position past an unexecuted event.
      this.deps.sender.scheduleUpdate(true);
    }
    this.clearStopCondition(reached);
  }

  private clearStopCondition(reached: boolean): void {
    const { stopCondition } = this;
    this.stopCondition = null;
    stopCondition?.done?.(reached);
  }

  private async loop(): Promise<void> {
    const { queue, playhead, sleep } = this.deps;
    this.isRunning = true;
    while (playhead.playing) {
      const millis = await queue.run(() => this.runTimeSlice());
      const nudged = new Promise<void>((resolve) => (this.wake = resolve));
      if (playhead.playing) await (millis <= 0 ? sleep(0) : Promise.race([sleep(millis), nudged]));
    }
    this.isRunning = false;
  }

  // Runs one time slice and returns the ms until the next event is due.
  private async runTimeSlice(): Promise<number> {
    const { playhead, sender } = this.deps;
    const run = this.deps.run();
    if (run === null || !playhead.playing) return 0;
    await this.commitIfDue(run);
    const rate = playhead.tempo === null ? null : run.steps.overviewRate(sender.board?.view);
    if (rate !== null) this.advanceAtRate(rate, run);
    const frameMillis = rate !== null && run.timeline.shown.load.isHeavy ? OVERVIEW_FRAME_MS : 0;
    const millis = await (playhead.tempo === null || rate !== null ? this.playToPlayhead(run, frameMillis) : this.playStateByState(run));
    sender.flush(false);
    return Math.min(MAX_SLEEP_MS, millis);
  }

  /** Lets the playhead advance steadily, whatever the events are. */
  private advanceAtRate(rate: number, { timeline }: LiveRun): void {
    const { playhead } = this.deps;
    const key = `zoomed out ${rate}`;
    if (key === this.pacedStateKey && playhead.isInterpolating && playhead.interpolationMillisLeft() > MAX_SLEEP_MS) return;
    this.pacedStateKey = key;
    const from = Math.max(timeline.shown.at, playhead.at());
    playhead.set(from);
    playhead.interpolateTo(from, from + GLIDE_MICROS, GLIDE_MICROS / 1_000_000 / rate);
  }

  /** Executes the events up to the playhead. `frameMillis` is the minimum interval between frames. */
  private async playToPlayhead(run: LiveRun, frameMillis: number): Promise<number> {
    const { queue, playhead, sender, now } = this.deps;
    const clock = queue.slice();
    const { timeline } = run;
    const horizon = playhead.at();
    let behind = false;
    for (let n = 1; playhead.playing && !behind; n++) {
      if (run.blockedReason() !== null) await this.pauseAtEnd(run);
      else if (timeline.nextAt()! > horizon) break;
      else {
        const record = run.forward();
        // The violation and its harm are the last steps of their event.
        if (hasJustViolated(run)) run.steps.select({ event: timeline.shown.event, index: LAST_STEP_INDEX });
        if (record === null) await this.pause();
        else if (this.stopCondition !== null) {
          const reached = this.stopCondition.holds();
          if (reached || --this.eventsLeft <= 0) await this.finishRunUntil(run, reached);
        }
        if (this.pausesAtViolation && hasJustViolated(run)) await this.finishRunUntil(run, false);
        behind = n % EVENTS_PER_CLOCK_READ === 0 && clock.over();
      }
    }
    if (playhead.playing && behind) this.limitLag(timeline.nextAt() ?? horizon, horizon);
    if (frameMillis === 0 || now() >= this.frameDueAtMs) {
      this.frameDueAtMs = now() + frameMillis;
      sender.scheduleUpdate(true);
    }
    const next = timeline.nextAt();
    return behind || next === null || !playhead.playing ? 0 : Math.max(playhead.millisTo(next), this.frameDueAtMs - now());
  }

  /** Shows each state for its screen time, and each of an event's steps in turn. */
  private async playStateByState(run: LiveRun): Promise<number> {
    const { queue, playhead, sender } = this.deps;
    const { timeline, steps } = run;
    const clock = queue.slice();
    while (playhead.playing) {
      if (steps.overviewRate(sender.board?.view) !== null) return 0;
      const sibling = steps.nextOfSameEvent();
      if (sibling === undefined && run.blockedReason() !== null) break;
      // The clock waits for the next chapter, so that the run is the same as with Next.
      const startsChapter = steps.playsOnIntoChapter();
      const { position } = steps;
      const key = `${timeline.current.id} ${positionKeyOf(position)}`;
      if (key !== this.pacedStateKey || !playhead.isInterpolating) {
        this.pacedStateKey = key;
        const { at } = timeline.shown;
        const seconds = this.deductReadTime(steps.screenSeconds());
        playhead.interpolateTo(at, sibling === undefined && !startsChapter ? timeline.nextAt()! : at, seconds);
        sender.scheduleUpdate(true);
      }
      const millis = playhead.interpolationMillisLeft();
      if (millis > 0 || clock.over()) return millis;
      if (sibling !== undefined) steps.select(sibling);
      else if (startsChapter) {
        if (!(await this.deps.playNextChapter(run))) break;
      } else if (run.forward() === null) break;
      else steps.select(steps.firstPositionOf(position.event + 1, 'played'));
      if (this.readMillis > 0 && steps.isAtStep) this.readMillis = 0;
      if (this.stopCondition?.holds() === true) await this.finishRunUntil(run, true);
      else if (this.pausesAtViolation && hasJustViolated(run) && steps.nextOfSameEvent() === undefined)
        await this.finishRunUntil(run, false);
    }
    await this.pauseAtEnd(run);
    return 0;
  }

  /** Returns what `readMillis` leaves of a state's screen time, which is given in seconds at tempo 1. */
  private deductReadTime(seconds: number): number {
    const millisPerSecond = 1000 / (this.deps.playhead.tempo ?? 1);
    const deducted = Math.min(seconds * millisPerSecond, this.readMillis);
    this.readMillis -= deducted;
    return seconds - deducted / millisPerSecond;
  }

  // Moves the playback position back so that event execution never lags behind it by more than `MAX_LAG_MS`.
  private limitLag(executed: Micros, horizon: Micros): void {
    const { playhead } = this.deps;
    const maxLagMicros = MAX_LAG_MS * 1000 * playhead.rate;
    if (horizon - executed > maxLagMicros) playhead.set(executed + maxLagMicros);
  }

  // Saves the run to browser storage periodically, and waits for a save that is taking too long.
  private async commitIfDue({ recorder, timeline }: LiveRun): Promise<void> {
    if (recorder.busy) {
      if (recorder.millisSinceWriteStart > MAX_COMMIT_LAG_MS) await recorder.waitForWrite();
    } else if (!recorder.isSafe && recorder.millisSinceWriteStart > COMMIT_INTERVAL_MS) recorder.commit(timeline).catch(this.deps.failed);
  }

  private async finishRunUntil(run: LiveRun, reached: boolean): Promise<void> {
    this.deps.playhead.set(run.timeline.shown.at);
    this.stop(reached);
    await run.recorder.commitAtTip(run.timeline);
  }
}
