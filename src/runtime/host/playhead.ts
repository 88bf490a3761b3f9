// The playback position in virtual time. It is paused or advances with real time at `speed`. The playback loop executes the events up to
// it.
import type { Micros } from '../../base/units.ts';

const MICROS_PER_MILLI = 1000;

export class Playhead {
  playing = false;
  speed = 1;
  private anchor: Micros = 0;
  /** Real time in ms at which the playback position was at the virtual time `anchor`. */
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

  /** Returns the real time in ms until playback reaches the virtual time `at`. */
  millisTo(at: Micros): number {
    return Math.max(0, (at - this.at()) / MICROS_PER_MILLI / this.speed);
  }
}
