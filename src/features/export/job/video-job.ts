// Exports a video: an event range at a fixed speed, or a lecture that pauses for reading at each bookmark or step. The run is replayed to
// each frame's virtual time, so the result does not depend on rendering speed.
import { formatInteger, formatTime } from '../../../base/index.ts';
import type { BoardScene } from '../../../core/view/board/board-scene.ts';
import { drawLectureSlide, SLIDE_SIZE, type LectureSlideContent, type LectureSlideOptions } from '../../../core/view/board/draw-slide.ts';
import { sceneDuringMotion, scheduleMotion, type MotionSchedule } from '../../../core/view/board/motion.ts';
import type { Frame } from '../../../core/view/frame.ts';
import type { ProgressCallback, RunCursor } from '../../../runtime/traces/trace-operations.ts';
import { UserFacingError } from '../../../runtime/host/rejected-error.ts';
import { makeCanvas, paintImage } from '../../../runtime/paint-shapes.ts';
import {
  CaptionScheduler,
  countAnimatedFrames,
  countMotionFrames,
  countVideoFrames,
  MAX_VIDEO_FRAMES,
  videoFrameTime,
  type VideoPlan,
} from '../model/video-timing.ts';
import type { ExportedFile, LectureSource, VideoExportJob } from './export-types.ts';
import { makeGifEncoder } from './gif.ts';
import { describePauses, listPauses, seekToPause } from './lecture-pauses.ts';
import { PictureMerger } from './picture-merger.ts';
import { generateTimeLapse, timeLapseSeconds } from './time-lapse.ts';
import { compareStepPositions, type StepPosition } from '../../../core/view/board/step.ts';

export const exportVideo = (job: VideoExportJob, cursor: RunCursor, report: ProgressCallback): Promise<ExportedFile> =>
  job.source === undefined ? exportAtFixedSpeed(job, cursor, report) : exportLecture(job, job.source, cursor, report);

type BoardOptions = Pick<LectureSlideOptions, 'view' | 'timeMicros' | 'animate' | 'captionFrame' | 'progress'>;

interface VideoWriter {
  readonly add: (frame: Frame, shown: LectureSlideContent, options: BoardOptions, seconds: number) => Promise<void>;
  readonly end: (note: string) => Promise<ExportedFile>;
}

/** Returns a writer that draws each picture as a slide, and encodes it. */
async function startVideo(job: VideoExportJob): Promise<VideoWriter> {
  const scale = job.width / SLIDE_SIZE.width;
  // H.264 requires an even height.
  const { canvas, context } = makeCanvas(job.width, 2 * Math.round((SLIDE_SIZE.height * scale) / 2));
  const encoder = job.as === 'gif' ? makeGifEncoder(canvas, job) : await (await import('./video.ts')).makeVideoEncoder(canvas, job);
  const pictures = new PictureMerger((image, seconds) => {
    paintImage(context, image, scale);
    return encoder.add(seconds);
  });
  return {
    add: (frame, shown, options, seconds) => pictures.add(drawLectureSlide(frame, shown, { theme: job.theme, ...options }), seconds),
    async end(note: string): Promise<ExportedFile> {
      await pictures.flush();
      return { file: await encoder.end(), extension: `.${job.as}`, note };
    },
  };
}

async function exportAtFixedSpeed(job: VideoExportJob, cursor: RunCursor, report: ProgressCallback): Promise<ExportedFile> {
  const { fps, speed } = job;
  cursor.to(job.from, report);
  const ahead = cursor.fork();
  ahead.to(job.to, report);
  const plan = { from: cursor.at, to: ahead.at, speed, fps };
  const [moving, total, limit] = [countAnimatedFrames(plan), countVideoFrames(plan), MAX_VIDEO_FRAMES[job.as]];
  if (total > limit)
    throw new UserFacingError(
      `The video would have ${formatInteger(total)} frames (${Math.round(total / fps)} seconds); the limit is ${formatInteger(limit)}. Choose fewer steps or a higher speed.`,
    );
  const video = await startVideo(job);
  let done = 0;
  for (const { frame, timeMicros } of generateVideoFrames(cursor, plan)) {
    const shown = { sentence: frame.sentence, question: null, revealed: false };
    const held = ++done < moving ? 0 : total - moving;
    await video.add(frame, shown, { view: job.showsLog ? 'both' : 'cluster', timeMicros }, (1 + held) / fps);
    report('Drawing and encoding', done + held, total);
  }
  return video.end(`${(total / fps).toFixed(1)} seconds, ${formatInteger(total)} frames.`);
}

/** Yields the video's frames in order, each with its virtual time and caption. */
export function* generateVideoFrames(
  cursor: RunCursor,
  plan: VideoPlan,
): Generator<{ readonly frame: Frame; readonly timeMicros: number }> {
  const captions = new CaptionScheduler();
  const moving = countAnimatedFrames(plan);
  let frame = cursor.frame();
  captions.add({ at: frame.at, text: frame.sentence, interest: 'routine' });
  for (let k = 0; k < moving; k++) {
    const timeMicros = videoFrameTime(plan, k);
    const before = cursor.event;
    for (let next = cursor.nextAt(); next !== null && next <= timeMicros; next = cursor.nextAt()) {
      if (cursor.on() === null) break;
      captions.add(cursor.said()!);
    }
    if (cursor.event !== before) frame = cursor.frame();
    const caption = captions.at(k / plan.fps);
    yield { frame: caption === null ? frame : { ...frame, sentence: `${formatTime(caption.at)} ms: ${caption.text}` }, timeMicros };
  }
}

/** Steps follow each other with the motion of the guided view. */
async function exportLecture(
  job: VideoExportJob,
  source: LectureSource,
  cursor: RunCursor,
  report: ProgressCallback,
): Promise<ExportedFile> {
  const { fps } = job;
  const pauses = listPauses(source, cursor, job.audience ?? 'teacher');
  const ahead = cursor.fork();
  const stills = pauses.flatMap((pause) => pause.stills);
  let passed: Frame | undefined;
  const motionSeconds = pauses.map((pause) => {
    const origin = passed;
    passed = seekToPause(ahead, pause, report);
    return timeLapseSeconds((origin ?? passed).at, passed) ?? scheduleArrival(ahead, origin, passed).totalSeconds;
  });
  const motionFrames = countMotionFrames(motionSeconds, fps, MAX_VIDEO_FRAMES[job.as] - stills.length);
  const moving = motionFrames.reduce((sum, frames) => sum + frames, 0);
  const seconds = stills.reduce((sum, still) => sum + still.seconds, moving / fps);
  // A still is encoded once, however long it lasts.
  const count = moving + stills.length;
  if (count > MAX_VIDEO_FRAMES[job.as])
    throw new UserFacingError(
      `The video would have ${formatInteger(count)} frames; the limit is ${formatInteger(MAX_VIDEO_FRAMES[job.as])}. Select fewer steps.`,
    );
  const video = await startVideo(job);
  let done = 0;
  let progress = 0;
  const add = async (frame: Frame, shown: LectureSlideContent, options: BoardOptions, duration = 1 / fps): Promise<void> => {
    await video.add(frame, shown, { ...options, progress }, duration);
    report('Drawing and encoding', ++done, count);
  };
  let previous: { readonly frame: Frame; readonly shown: LectureSlideContent } | undefined;
  for (const [i, pause] of pauses.entries()) {
    const { view } = pause;
    progress = (i + 1) / pauses.length;
    for (const { shown, seconds: duration } of pause.stills) {
      const start = cursor.fork();
      const frame = seekToPause(cursor, pause, report);
      const arrivalFrames = shown.revealed ? 0 : (motionFrames[i] ?? 0);
      const isTimeLapse = frame.board?.load !== undefined && previous !== undefined;
      if (isTimeLapse) {
        // The caption of a single message would be false almost at once.
        const isBlank = previous!.frame.board?.load === undefined || skipsSteps(previous!.frame, pause);
        const { sentence, reason = '' } = isBlank ? { sentence: '' } : previous!.shown;
        for (const { frame: passing, timeMicros } of generateTimeLapse(start, frame, arrivalFrames))
          await add(passing, { ...shown, sentence, reason }, { view, timeMicros, captionFrame: previous!.frame });
      }
      const frames = isTimeLapse ? 0 : arrivalFrames;
      const schedule = scheduleArrival(cursor, frames > 0 ? previous?.frame : undefined, frame);
      for (let k = 0; k < frames; k++) {
        const elapsed = (motionSeconds[i]! * k) / frames;
        // The previous step's text stays until the board has shown the events.
        const captioned = elapsed < schedule.seconds ? previous! : { frame, shown };
        // It would be false during the events of skipped steps.
        const isBlank = captioned === previous && skipsSteps(previous.frame, pause);
        const { sentence, reason = '' } = isBlank ? { sentence: '' } : captioned.shown;
        const animate = (scene: BoardScene): BoardScene => sceneDuringMotion(schedule, scene, elapsed);
        await add(frame, { ...shown, sentence, reason }, { view, animate, captionFrame: captioned.frame });
      }
      await add(frame, shown, { view }, duration);
      previous = { frame, shown };
    }
  }
  return video.end(`${seconds.toFixed(1)} seconds, from ${describePauses(pauses)}.`);
}

function skipsSteps({ board }: Frame, destination: StepPosition): boolean {
  const next = board?.later.find(({ foldedInto, substep }) => foldedInto === undefined && substep === undefined);
  return next === undefined || compareStepPositions(next, destination) < 0;
}

/** Returns the motion from `origin` to `frame`, at which the cursor is. Without `origin`, the motion is empty. */
function scheduleArrival(cursor: RunCursor, origin: Frame | undefined, frame: Frame): MotionSchedule {
  const motion = origin === undefined || frame.board === undefined ? undefined : cursor.motion(origin.event, frame.board);
  return scheduleMotion(motion ?? { from: frame.event, to: frame.event, frames: [] }, origin ?? frame, frame);
}
