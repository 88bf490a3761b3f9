// Renders a lecture as a video that pauses at each cue for reading time. A question is shown, then its answer, and then the run continues.
import { grouped } from '../../../base/units.ts';
import type { Say, Walker } from '../../../runtime/engines/engine.ts';
import { FILM_PICTURES, movingPictures, stillsOf, type FilmPlan } from '../model/film.ts';
import { cuePicture, type CueShown } from '../../../core/view/picture/cue-picture.ts';
import type { FilmJob } from './export-protocol.ts';
import { Refused } from '../../../runtime/host/refused.ts';
import type { MakeEncoder } from './film-job.ts';
import { makeCanvas, paintPicture } from './paint-marks.ts';
import { framesOf } from './film-job.ts';
import type { Made } from './text-job.ts';

const DRAWN = { width: 1280, height: 720 } as const;

/** The animation to the next cue, or null for the last cue. */
type Way = FilmPlan | null;

export async function cueFilm(job: FilmJob, walk: Walker, say: Say, makeEncoder: MakeEncoder): Promise<Made> {
  const cues = job.cues ?? [];
  const ways = waysOf(job, walk.fork(), say);
  const stills = cues.map(stillsOf);
  const count =
    stills.flat().reduce((sum, s) => sum + s.seconds * job.fps, 0) + ways.reduce((sum, w) => sum + (w === null ? 0 : movingPictures(w)), 0);
  const most = FILM_PICTURES[job.as];
  if (count > most)
    throw new Refused(
      `The film would have ${grouped(Math.round(count))} pictures (${Math.round(count / job.fps)} seconds); expected at most ${grouped(most)}. Choose a higher speed, or remove cues.`,
    );
  const { canvas, context } = makeCanvas(job.width, 2 * Math.round((job.width * 9) / 32));
  const encoder = await makeEncoder(canvas, job);
  let done = 0;
  const add = async (frame: Parameters<typeof cuePicture>[0], shown: CueShown, t: number, seconds: number): Promise<void> => {
    paintPicture(context, cuePicture(frame, shown, { ...DRAWN, theme: job.theme, t }), job.width / DRAWN.width);
    await encoder.add(seconds);
    done += seconds * job.fps;
    say('Drawing and encoding', Math.round(done), Math.round(count));
  };
  for (const [i, cue] of cues.entries()) {
    walk.to(cue.event, say);
    const frame = walk.frame();
    for (const { shown, seconds } of stills[i]!) await add(frame, shown, frame.at, seconds);
    const way = ways[i]!;
    if (way === null) continue;
    const { shown } = stills[i]!.at(-1)!;
    for (const moves of framesOf(walk.fork(), way, cues[i + 1]!.event))
      await add(moves.frame, { ...shown, sentence: moves.frame.sentence }, moves.t, 1 / job.fps);
  }
  return {
    file: await encoder.end(),
    extension: `.${job.as}`,
    note: `${(count / job.fps).toFixed(1)} seconds, from ${grouped(cues.length)} ${cues.length === 1 ? 'cue' : 'cues'}.`,
  };
}

function waysOf({ cues = [], speed, fps }: FilmJob, ahead: Walker, say: Say): readonly Way[] {
  const times = cues.map((cue) => {
    ahead.to(cue.event, say);
    return ahead.at;
  });
  return times.map((from, i) => (i + 1 === times.length ? null : { from, to: times[i + 1]!, speed, fps }));
}
