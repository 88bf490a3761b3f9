// How fast virtual time really runs while it plays: a busy machine may not reach the speed that was chosen. Measured second by second, from where
// the engine says that the playhead is.
import type { FrameMessage } from './frame-source.ts';

/** A shorter stretch says little. */
const LEAST_MILLIS = 1000;
/** In a longer one the page or its engine has slept. */
const MOST_MILLIS = 4000;
/** From this share of the chosen speed on, it is reached. */
const REACHED = 0.9;
const MICROS_PER_MILLI = 1000;

type Told = Pick<FrameMessage, 'shownAt' | 'playing' | 'speed'>;

export class TrueSpeed {
  #from: { readonly told: Told; readonly now: number } | null = null;
  #speed: number | null = null;

  /** The speed that is reached, as far as is known; null: the chosen one. `now`: real time in ms. */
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
