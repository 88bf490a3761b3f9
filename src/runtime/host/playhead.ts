// The user's position in virtual time. It is either paused or advances with real time at `speed`. The playback loop executes the events
// that it passes.
import type { Micros } from '../../base/units.ts';

const MICROS_PER_MILLI = 1000;

export class Playhead {
  playing = false;
  speed = 1;
  private anchor: Micros = 0;
  /** Real time in ms at which the playhead was at `anchor`. */
  private anchoredAtMs = 0;
  private readonly now: () => number;

  constructor(now: () => number) {
    this.now = now;
  }

  /** Returns the current virtual time. */
  at(): Micros {
    return this.playing ? Math.floor(this.anchor + (this.now() - this.anchoredAtMs) * MICROS_PER_MILLI * this.speed) : this.anchor;
  }

  set(at: Micros): void {
    this.anchor = at;
    this.anchoredAtMs = this.now();
  }

  play(speed: number): void {
    this.set(this.at());
    this.playing = true;
    this.speed = speed;
  }

  pause(): void {
    this.set(this.at());
    this.playing = false;
  }

  setSpeed(speed: number): void {
    this.set(this.at());
    this.speed = speed;
  }

  /** Returns the real time in ms until the playhead reaches `at`. */
  millisTo(at: Micros): number {
    return Math.max(0, (at - this.at()) / MICROS_PER_MILLI / this.speed);
  }
}
