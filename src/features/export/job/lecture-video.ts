// Renders a lecture as a video that pauses at each step for reading. A question and then its answer are shown before the run continues.
import { pluralize } from '../../../base/format.ts';
import { formatInteger } from '../../../base/units.ts';
import type { ProgressCallback, RunCursor } from '../../../runtime/engines/engine.ts';
import { MAX_VIDEO_FRAMES, countAnimatedFrames, makeLectureFreezeFrames, type VideoPlan } from '../model/video-timing.ts';
import { drawLectureSlide, type LectureSlideContent } from '../../../core/view/drawing/cue-slide.ts';
import type { ExportedFile, VideoExportJob } from './export-types.ts';
import { UserFacingError } from '../../../runtime/host/rejected-error.ts';
import { generateVideoFrames, type VideoEncoderFactory } from './video-job.ts';
import { makeCanvas, paintImage } from './paint-shapes.ts';

const DRAWING_SIZE = { width: 1280, height: 720 } as const;

/** The animation to the next lecture step, or null for the last step. */
type CueTransition = VideoPlan | null;

export async function exportLectureVideo(
  job: VideoExportJob,
  walk: RunCursor,
  report: ProgressCallback,
  makeEncoder: VideoEncoderFactory,
): Promise<ExportedFile> {
  const cues = job.cues ?? [];
  const transitions = planTransitions(job, walk.fork(), report);
  const stills = cues.map(makeLectureFreezeFrames);
  const count =
    stills.flat().reduce((sum, s) => sum + s.seconds * job.fps, 0) +
    transitions.reduce((sum, w) => sum + (w === null ? 0 : countAnimatedFrames(w)), 0);
  const maxFrames = MAX_VIDEO_FRAMES[job.as];
  if (count > maxFrames)
    throw new UserFacingError(
      `The film would have ${formatInteger(Math.round(count))} pictures (${Math.round(count / job.fps)} seconds); expected at most ${formatInteger(maxFrames)}. Choose a higher speed, or remove cues.`,
    );
  const { canvas, context } = makeCanvas(job.width, 2 * Math.round((job.width * 9) / 32));
  const encoder = await makeEncoder(canvas, job);
  let done = 0;
  const add = async (
    frame: Parameters<typeof drawLectureSlide>[0],
    shown: LectureSlideContent,
    t: number,
    seconds: number,
  ): Promise<void> => {
    paintImage(context, drawLectureSlide(frame, shown, { ...DRAWING_SIZE, theme: job.theme, t }), job.width / DRAWING_SIZE.width);
    await encoder.add(seconds);
    done += seconds * job.fps;
    report('Drawing and encoding', Math.round(done), Math.round(count));
  };
  for (const [i, cue] of cues.entries()) {
    walk.to(cue.event, report);
    const frame = walk.frame();
    for (const { shown, seconds } of stills[i]!) await add(frame, shown, frame.at, seconds);
    const transition = transitions[i]!;
    if (transition === null) continue;
    const { shown } = stills[i]!.at(-1)!;
    for (const videoFrame of generateVideoFrames(walk.fork(), transition, cues[i + 1]!.event))
      await add(videoFrame.frame, { ...shown, sentence: videoFrame.frame.sentence }, videoFrame.t, 1 / job.fps);
  }
  const note = `${(count / job.fps).toFixed(1)} seconds, from ${pluralize(cues.length, 'cue')}.`;
  return { file: await encoder.end(), extension: `.${job.as}`, note };
}

function planTransitions({ cues = [], speed, fps }: VideoExportJob, ahead: RunCursor, report: ProgressCallback): readonly CueTransition[] {
  const times = cues.map((cue) => {
    ahead.to(cue.event, report);
    return ahead.at;
  });
  return times.map((from, i) => (i + 1 === times.length ? null : { from, to: times[i + 1]!, speed, fps }));
}
