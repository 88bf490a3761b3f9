// Video timing: maps video frames to virtual time and schedules captions. Independent of the encoder, so the duration can be shown before
// rendering starts.
import type { Micros } from '../../../base/units.ts';
import type { Bookmark } from '../../../core/history/about.ts';
import type { CueShown } from '../../../core/view/picture/cue-picture.ts';

export interface FilmPlan {
  readonly from: Micros;
  readonly to: Micros;
  /** Virtual seconds per second of video. */
  readonly speed: number;
  readonly fps: number;
}

/** How long the last frame is held, so that a looping video does not restart abruptly. */
export const HOLD_SECONDS = 1.5;

const MICROS = 1_000_000;

/** Number of video frames excluding the final hold. The last frame shows time `to`. */
export const movingPictures = ({ from, to, speed, fps }: FilmPlan): number => Math.ceil(((to - from) * fps) / (speed * MICROS) - 1e-9) + 1;

/** Number of video frames including the final hold. */
export const picturesOf = (plan: FilmPlan): number => movingPictures(plan) + Math.round(HOLD_SECONDS * plan.fps);

export const secondsOf = (plan: FilmPlan): number => picturesOf(plan) / plan.fps;

/** Returns the virtual time shown by video frame `k`. */
export const momentOf = ({ from, to, speed, fps }: FilmPlan, k: number): Micros =>
  Math.min(to, from + Math.floor((k * speed * MICROS) / fps));

export type FilmKind = 'mp4' | 'webm' | 'gif';

/** Frame limit per format. Longer videos take too long to encode or are too large for presentation software. */
export const FILM_PICTURES: Readonly<Record<FilmKind, number>> = { mp4: 9000, webm: 9000, gif: 900 };
/** Maximum number of images in a ZIP export, per format. */
export const SLIDE_PICTURES = { svg: 1000, png: 300 } as const;

/** A pause in the video that displays a cue for `seconds`. */
export interface Still {
  readonly shown: CueShown;
  readonly seconds: number;
}

const LEAST_READING = 3;
const MOST_READING = 14;
const CHARACTERS_A_SECOND = 16;

const readingOf = (...texts: readonly string[]): number =>
  Math.round(Math.min(MOST_READING, LEAST_READING + texts.join(' ').length / CHARACTERS_A_SECOND));

/** Returns the stills for a cue: its title and question, followed by the answer if there is a question. */
export function stillsOf({ title, question }: Pick<Bookmark, 'title' | 'question'>): readonly Still[] {
  const shown = { sentence: title, question: question ?? null, revealed: false };
  if (question === undefined) return [{ shown, seconds: readingOf(title) }];
  const asked = readingOf(title, question.ask, ...question.answers.map((a) => a.text));
  return [
    { shown, seconds: asked },
    { shown: { ...shown, revealed: true }, seconds: readingOf(question.why) },
  ];
}

/** An event description that may be shown as a video caption. */
export interface Caption {
  readonly at: Micros;
  readonly text: string;
  readonly interest: 'routine' | 'notable' | 'landmark';
}

/** Minimum display time of a caption. A landmark replaces it immediately; a routine event waits for `STALE_SECONDS`. */
const READ_SECONDS = 1.6;
const STALE_SECONDS = 3;

/**
 * Chooses the caption for each video frame. Prefers the newest notable event, keeps each caption long enough to read, and replaces stale
 * captions.
 */
export class Captions {
  private shown: Caption | null = null;
  private since = Number.NEGATIVE_INFINITY;
  private next: Caption | null = null;
  private routine: Caption | null = null;

  say(caption: Caption): void {
    if (caption.interest === 'routine') this.routine = caption;
    else if (this.next?.interest !== 'landmark' || caption.interest === 'landmark') this.next = caption;
  }

  /** Returns the caption to show at the given video time. */
  at(seconds: number): Caption | null {
    const { next, shown, routine } = this;
    const age = seconds - this.since;
    const atOnce = next?.interest === 'landmark' && shown?.interest !== 'landmark';
    if (next !== null && (atOnce || age >= READ_SECONDS)) this.show(next, seconds);
    else if (next === null && routine !== null && age >= STALE_SECONDS) this.show(routine, seconds);
    return this.shown;
  }

  private show(caption: Caption, seconds: number): void {
    this.shown = caption;
    this.since = seconds;
    this.next = null;
    this.routine = null;
  }
}
