// Renders an event range as a video. The run is replayed to each frame's virtual time, so the result does not depend on rendering speed.
import { formatInteger, formatTime } from '../../../base/index.ts';
import type { ProgressCallback, RunCursor } from '../../../runtime/engines/engine.ts';
import { CaptionScheduler, MAX_VIDEO_FRAMES, videoFrameTime, countAnimatedFrames, countVideoFrames } from '../model/video-timing.ts';
import type { VideoPlan } from '../model/video-timing.ts';
import type { Frame } from '../../../core/view/frame.ts';
import { drawLectureSlide, SLIDE_SIZE } from '../../../core/view/board/draw-slide.ts';
import type { ExportedFile, VideoExportJob } from './export-types.ts';
import { UserFacingError } from '../../../runtime/host/rejected-error.ts';
import { makeCanvas, paintImage, type ExportCanvas } from '../../../runtime/paint-shapes.ts';

export interface VideoFrameEncoder {
  /** Appends the current canvas contents, shown for `seconds`. */
  add(seconds: number): Promise<void>;
  end(): Promise<Blob>;
}

export type VideoEncoderFactory = (canvas: ExportCanvas, job: VideoExportJob) => Promise<VideoFrameEncoder>;

/** The canvas has the proportions of a slide. Its height is even, as H.264 requires. */
export const makeVideoCanvas = (width: number): ReturnType<typeof makeCanvas> =>
  makeCanvas(width, 2 * Math.round((width * SLIDE_SIZE.height) / SLIDE_SIZE.width / 2));

export async function exportVideo(
  job: VideoExportJob,
  cursor: RunCursor,
  report: ProgressCallback,
  makeEncoder: VideoEncoderFactory,
): Promise<ExportedFile> {
  cursor.to(job.from, report);
  const plan = planVideo(cursor, job, report);
  const { canvas, context } = makeVideoCanvas(job.width);
  const encoder = await makeEncoder(canvas, job);
  const moving = countAnimatedFrames(plan);
  const total = countVideoFrames(plan);
  let k = 0;
  for (const { frame, t } of generateVideoFrames(cursor, plan)) {
    const shown = { sentence: frame.sentence, question: null, revealed: false };
    const picture = drawLectureSlide(frame, shown, { ...SLIDE_SIZE, theme: job.theme, view: job.log ? 'both' : 'cluster', t });
    paintImage(context, picture, job.width / SLIDE_SIZE.width);
    k++;
    const held = k < moving ? 0 : total - moving;
    await encoder.add((1 + held) / plan.fps);
    report('Drawing and encoding', k + held, total);
  }
  const note = `${(total / plan.fps).toFixed(1)} seconds, ${formatInteger(total)} frames.`;
  return { file: await encoder.end(), extension: `.${job.as}`, note };
}

/** Computes the video's time range. Throws if it would exceed the frame limit. */
function planVideo(cursor: RunCursor, job: VideoExportJob, report: ProgressCallback): VideoPlan {
  const ahead = cursor.fork();
  ahead.to(job.to, report);
  const plan: VideoPlan = { from: cursor.at, to: ahead.at, speed: job.speed, fps: job.fps };
  const count = countVideoFrames(plan);
  const maxFrames = MAX_VIDEO_FRAMES[job.as];
  if (count > maxFrames)
    throw new UserFacingError(
      `The video would have ${formatInteger(count)} frames (${Math.round(count / job.fps)} seconds); the limit is ${formatInteger(maxFrames)}. Choose fewer events or a higher speed.`,
    );
  return plan;
}

/** Yields the video's frames in order, each with its virtual time and caption. No event after `end` is shown. */
export function* generateVideoFrames(
  cursor: RunCursor,
  plan: VideoPlan,
  end = Infinity,
): Generator<{ readonly frame: Frame; readonly t: number }> {
  const captions = new CaptionScheduler();
  const moving = countAnimatedFrames(plan);
  let frame = cursor.frame();
  captions.add({ at: frame.at, text: frame.sentence, interest: 'routine' });
  for (let k = 0; k < moving; k++) {
    const t = videoFrameTime(plan, k);
    const before = cursor.event;
    for (let next = cursor.nextAt(); next !== null && next <= t; next = cursor.nextAt()) {
      if (cursor.event >= end || cursor.on() === null) break;
      const { text, interest, at } = cursor.said()!;
      captions.add({ at, text, interest });
    }
    if (cursor.event !== before) frame = cursor.frame();
    const caption = captions.at(k / plan.fps);
    yield { frame: caption === null ? frame : { ...frame, sentence: `${formatTime(caption.at)} ms: ${caption.text}` }, t };
  }
}
