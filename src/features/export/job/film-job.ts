// Renders an event range as a video. The run is replayed to each frame's virtual time, so the result does not depend on rendering speed.
import { grouped, formatTime } from '../../../base/units.ts';
import type { Say, Walker } from '../../../runtime/engines/engine.ts';
import { Captions, FILM_PICTURES, momentOf, movingPictures, picturesOf, type FilmPlan } from '../model/film.ts';
import type { Frame } from '../../../core/view/frame.ts';
import { pictureOf } from '../../../core/view/picture/draw-picture.ts';
import type { SvgFile } from '../../../core/view/picture/to-svg.ts';
import type { FilmJob } from './export-protocol.ts';
import { Refused } from '../../../runtime/host/refused.ts';
import { makeCanvas, paintPicture, type Canvas } from './paint-marks.ts';
import type { Made } from './text-job.ts';

/** Encodes video frames in order. */
export interface Encoder {
  /** Appends the current canvas contents, shown for `seconds`. */
  add(seconds: number): Promise<void>;
  end(): Promise<Blob>;
}

export type MakeEncoder = (canvas: Canvas, job: FilmJob) => Promise<Encoder>;

/** Narrower videos are drawn at this width and scaled down. */
const LEAST_DRAWN = 960;
const MOST_DRAWN = 1280;
const SHAPE = 9 / 16;

export async function filmJob(job: FilmJob, title: string, walk: Walker, say: Say, makeEncoder: MakeEncoder): Promise<Made> {
  walk.to(job.from, say);
  const plan = planOf(walk, job, say);
  const height = 2 * Math.round((job.width * SHAPE) / 2);
  const drawn = Math.min(MOST_DRAWN, Math.max(LEAST_DRAWN, job.width));
  const { canvas, context } = makeCanvas(job.width, height);
  const encoder = await makeEncoder(canvas, job);
  const moving = movingPictures(plan);
  let k = 0;
  for (const frame of framesOf(walk, plan)) {
    const picture: SvgFile = pictureOf(frame.frame, {
      title,
      theme: job.theme,
      log: job.log,
      t: frame.t,
      width: drawn,
      height: Math.round(drawn * SHAPE),
      progress: moving < 2 ? 1 : k / (moving - 1),
    });
    paintPicture(context, picture, job.width / drawn);
    k++;
    const held = k < moving ? 0 : picturesOf(plan) - moving;
    await encoder.add((1 + held) / plan.fps);
    say('Drawing and encoding', k + held, picturesOf(plan));
  }
  return {
    file: await encoder.end(),
    extension: `.${job.as}`,
    note: `${(picturesOf(plan) / plan.fps).toFixed(1)} seconds, ${grouped(picturesOf(plan))} pictures.`,
  };
}

/** Computes the video's time range. Throws if it would exceed the frame limit. */
function planOf(walk: Walker, job: FilmJob, say: Say): FilmPlan {
  const ahead = walk.fork();
  ahead.to(job.to, say);
  const plan: FilmPlan = { from: walk.at, to: ahead.at, speed: job.speed, fps: job.fps };
  const count = picturesOf(plan);
  const most = FILM_PICTURES[job.as];
  if (count > most)
    throw new Refused(
      `The film would have ${grouped(count)} pictures (${Math.round(count / job.fps)} seconds); expected at most ${grouped(most)}. Choose fewer events, or a higher speed.`,
    );
  return plan;
}

/** Yields the video's frames in order, each with its virtual time and caption. No event after `end` is shown. */
export function* framesOf(walk: Walker, plan: FilmPlan, end = Infinity): Generator<{ readonly frame: Frame; readonly t: number }> {
  const captions = new Captions();
  const moving = movingPictures(plan);
  let frame = walk.frame();
  captions.say({ at: frame.at, text: frame.sentence, interest: 'routine' });
  for (let k = 0; k < moving; k++) {
    const t = momentOf(plan, k);
    const before = walk.event;
    for (let next = walk.nextAt(); next !== null && next <= t; next = walk.nextAt()) {
      if (walk.event >= end || walk.on() === null) break;
      const { text, interest, at } = walk.said()!;
      captions.say({ at, text, interest });
    }
    if (walk.event !== before) frame = walk.frame();
    const caption = captions.at(k / plan.fps);
    yield { frame: caption === null ? frame : { ...frame, sentence: `${formatTime(caption.at)} ms: ${caption.text}` }, t };
  }
}
