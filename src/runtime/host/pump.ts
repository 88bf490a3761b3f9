// Plays: executes what the playhead has passed, in slices of a few milliseconds, and sleeps until the next event is due. The wall clock
// decides how many events a slice runs, never which (T5). At a speed that cannot be held it runs as fast as it can, and the playhead waits. The
// store follows a little behind; where it falls back further, playing waits for it.
import type { Micros } from '../../base/units.ts';
import type { AnyRecord } from '../../core/sim/events.ts';
import type { LiveRun } from './live-run.ts';
import type { Playhead } from './playhead.ts';
import type { Sender } from './sender.ts';
import { LOOK_EVERY, type SerialQueue } from './serial-queue.ts';

/** Longest sleep: a change of speed or an act wakes it anyway. */
const MAX_SLEEP_MILLIS = 500;
/** Real time between two commits while nothing is shown that waits for one: a page that is not seen paints nothing. */
const COMMIT_EVERY_MILLIS = 100;
/** A commit that takes longer makes the run wait. */
const MOST_BEHIND_MILLIS = 300;
/** Real time by which the run may be late and still catch up. */
const MOST_LATE_MILLIS = 500;
/** Events that a run-until waits for at most. */
export const MAX_UNTIL_EVENTS = 100_000;

/** Plays until `holds`; `done` is told once, also when something else ends it. */
export interface Until {
  readonly holds: (record: AnyRecord, run: LiveRun) => boolean;
  readonly done: (reached: boolean) => void;
  /** It gives up after so many events. */
  readonly most: number;
  /** Executed so far. */
  events: number;
}

interface PumpParts {
  readonly queue: SerialQueue;
  readonly playhead: Playhead;
  readonly sender: Sender;
  readonly sleep: (millis: number) => Promise<void>;
  readonly run: () => LiveRun | null;
  readonly now: () => number;
  /** A bug: told, for whoever watches the worker. */
  readonly failed: (error: unknown) => void;
}

export class Pump {
  private readonly parts: PumpParts;
  private until: Until | null = null;
  private going = false;
  private committedAt = Number.NEGATIVE_INFINITY;
  private wake: () => void = () => undefined;

  constructor(parts: PumpParts) {
    this.parts = parts;
  }

  /** Plays on from the shown moment. In the queue. */
  play(speed: number, until: Until | null = null): void {
    this.endUntil(false);
    this.until = until;
    this.parts.playhead.play(speed);
    this.told();
    this.nudge();
    if (!this.going) this.loop().catch(this.parts.failed);
  }

  /** Stands still, and makes the tip the stored cut. In the queue. */
  async pause(): Promise<void> {
    this.stop(false);
    const run = this.parts.run();
    if (run !== null) await run.recorder.keep(run.timeline);
  }

  setSpeed(speed: number): void {
    this.parts.playhead.setSpeed(speed);
    this.told();
    this.nudge();
  }

  /** Something has changed that the pump may sleep over. */
  nudge(): void {
    this.wake();
  }

  private stop(reached: boolean): void {
    const { playhead } = this.parts;
    if (playhead.playing) {
      playhead.pause();
      const next = this.parts.run()?.timeline.nextAt() ?? null;
      if (next !== null) playhead.set(Math.min(playhead.at(), next)); // it stands where the run has come to
      this.told();
    }
    this.endUntil(reached);
  }

  private endUntil(reached: boolean): void {
    const { until } = this;
    this.until = null;
    until?.done(reached);
  }

  private told(): void {
    this.parts.sender.changed(true);
  }

  private async loop(): Promise<void> {
    const { queue, playhead, sleep } = this.parts;
    this.going = true;
    while (playhead.playing) {
      const millis = await queue.run(() => this.slice());
      const nudged = new Promise<void>((resolve) => (this.wake = resolve));
      if (playhead.playing) await (millis <= 0 ? sleep(0) : Promise.race([sleep(millis), nudged]));
    }
    this.going = false;
  }

  // Returns for how long nothing is due.
  private async slice(): Promise<number> {
    const { queue, playhead, sender } = this.parts;
    const run = this.parts.run();
    if (run === null || !playhead.playing) return 0;
    await this.storeInTime(run);
    const clock = queue.slice();
    const { timeline } = run;
    const horizon = playhead.at();
    let behind = false;
    for (let n = 1; playhead.playing && !behind; n++) {
      if (run.stuck() !== null) await this.pause();
      else if (timeline.nextAt()! > horizon) break;
      else {
        const record = run.forward();
        if (record === null) await this.pause();
        else if (this.until !== null) {
          const reached = this.until.holds(record, run);
          if (reached || ++this.until.events >= this.until.most) await this.arrive(run, reached);
        }
        behind = n % LOOK_EVERY === 0 && clock.over();
      }
    }
    if (playhead.playing && behind) this.fallBack(timeline.nextAt() ?? horizon, horizon);
    sender.changed(true);
    sender.flush(false);
    const next = timeline.nextAt();
    return behind || next === null ? 0 : Math.min(MAX_SLEEP_MILLIS, playhead.millisTo(next));
  }

  // A short delay is made up for; what a longer one has cost is left out.
  private fallBack(executed: Micros, horizon: Micros): void {
    const { playhead } = this.parts;
    const most = MOST_LATE_MILLIS * 1000 * playhead.speed;
    if (horizon - executed > most) playhead.set(executed + most);
  }

  // Begins a commit now and then, and waits for one that takes too long.
  private async storeInTime({ recorder, timeline }: LiveRun): Promise<void> {
    const { now } = this.parts;
    if (recorder.busy) {
      if (now() - this.committedAt > MOST_BEHIND_MILLIS) await recorder.commit(timeline);
    } else if (!recorder.isSafe && now() - this.committedAt > COMMIT_EVERY_MILLIS) {
      this.committedAt = now();
      recorder.commit(timeline).catch(this.parts.failed);
    }
  }

  private async arrive(run: LiveRun, reached: boolean): Promise<void> {
    this.parts.playhead.set(run.timeline.shown.at);
    this.stop(reached);
    await run.recorder.keep(run.timeline);
  }
}
