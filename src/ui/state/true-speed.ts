// Measures the achieved playback speed once per second from the engine's playhead, because a busy machine may not reach the selected speed.
import type { FrameMessage } from './frame-source.ts';

/** Shorter samples are too noisy. */
const LEAST_MILLIS = 1000;
/** A longer sample means that the page or the engine was suspended. */
const MOST_MILLIS = 4000;
/** Fraction of the selected speed that counts as reaching it. */
const REACHED = 0.9;
const MICROS_PER_MILLI = 1000;

type Told = Pick<FrameMessage, 'shownAt' | 'playing' | 'speed'>;

export class TrueSpeed {
  #from: { readonly told: Told; readonly now: number } | null = null;
  #speed: number | null = null;

  /** Records a frame. Returns the achieved speed if it is below the selected speed, otherwise null. `now` is real time in ms. */
  hear(told: Told, now: number): number | null {
    const from = this.#from;
    const goesOn =
      from !== null && from.told.playing && told.playing && from.told.speed === told.speed && told.shownAt >= from.told.shownAt;
    const millis = goesOn ? now - from.now : 0;
    if (goesOn && millis < LEAST_MILLIS) return this.#speed;
    this.#from = { told, now };
    const speed = goesOn && millis < MOST_MILLIS ? (told.shownAt - from.told.shownAt) / MICROS_PER_MILLI / millis : told.speed;
    this.#speed = speed < REACHED * told.speed ? speed : null;
    return this.#speed;
  }
}
