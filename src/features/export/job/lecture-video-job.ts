// Exports a video that pauses for reading at each bookmark or step.
import { formatInteger } from '../../../base/index.ts';
import type { BoardScene } from '../../../core/view/board/board-scene.ts';
import { drawLectureSlide, SLIDE_SIZE, type LectureSlideContent, type LectureSlideOptions } from '../../../core/view/board/draw-slide.ts';
import { ENTRY_SECONDS, sceneDuringMotion, scheduleMotion, type MotionSchedule } from '../../../core/view/board/motion.ts';
import type { Frame } from '../../../core/view/frame.ts';
import type { ProgressCallback, RunCursor } from '../../../runtime/engines/engine.ts';
import { UserFacingError } from '../../../runtime/host/rejected-error.ts';
import { countAnimatedFrames, countMotionFrames, MAX_VIDEO_FRAMES } from '../model/video-timing.ts';
import type { ExportedFile, LectureSource, VideoExportJob } from './export-types.ts';
import { describePauses, listPauses, seekToPause } from './lecture-pauses.ts';
import { paintImage } from '../../../runtime/paint-shapes.ts';
import { generateVideoFrames, makeVideoCanvas, type VideoEncoderFactory } from './video-job.ts';

type BoardOptions = Pick<LectureSlideOptions, 'view' | 't' | 'animate'>;

/** Between bookmarks the run plays at the chosen speed. Steps follow each other with the motion of the guided view. */
export async function exportLectureVideo(
  job: VideoExportJob,
  source: LectureSource,
  cursor: RunCursor,
  report: ProgressCallback,
  makeEncoder: VideoEncoderFactory,
): Promise<ExportedFile> {
  const { fps, speed, theme, width } = job;
  const pauses = listPauses(source, cursor, 'presenter');
  const ahead = cursor.fork();
  const times = 'bookmarks' in source ? pauses.map(({ event }) => (ahead.to(event, report), ahead.at)) : [];
  const transitions = times.slice(1).map((to, i) => ({ from: times[i]!, to, speed, fps }));
  const stills = pauses.flatMap((pause) => pause.stills);
  const motionSeconds =
    'bookmarks' in source
      ? []
      : pauses.map((pause, i) => {
          const frame = seekToPause(ahead, pause, pause.stills[0]!.shown, report);
          return scheduleArrival(ahead, pauses[i - 1]?.event, frame).seconds + ENTRY_SECONDS;
        });
  const motionFrames = countMotionFrames(motionSeconds, fps, MAX_VIDEO_FRAMES[job.as] - stills.length);
  const moving = [...transitions.map(countAnimatedFrames), ...motionFrames].reduce((sum, frames) => sum + frames, 0);
  const seconds = stills.reduce((sum, still) => sum + still.seconds, moving / fps);
  // A still is encoded once, however long it lasts.
  const count = moving + stills.length;
  if (count > MAX_VIDEO_FRAMES[job.as])
    throw new UserFacingError(
      `The video would have ${formatInteger(count)} frames; the limit is ${formatInteger(MAX_VIDEO_FRAMES[job.as])}. Choose a higher speed, or remove bookmarks.`,
    );
  const { canvas, context } = makeVideoCanvas(width);
  const encoder = await makeEncoder(canvas, job);
  let done = 0;
  const add = async (frame: Frame, shown: LectureSlideContent, options: BoardOptions, duration = 1 / fps): Promise<void> => {
    paintImage(context, drawLectureSlide(frame, shown, { ...SLIDE_SIZE, theme, ...options }), width / SLIDE_SIZE.width);
    await encoder.add(duration);
    report('Drawing and encoding', ++done, count);
  };
  let previous: { readonly frame: Frame; readonly shown: LectureSlideContent } | undefined;
  for (const [i, pause] of pauses.entries()) {
    const { view } = pause;
    for (const { shown, seconds: duration } of pause.stills) {
      const frame = seekToPause(cursor, pause, shown, report);
      const frames = shown.revealed ? 0 : (motionFrames[i] ?? 0);
      const schedule = scheduleArrival(cursor, frames > 0 ? previous?.frame.event : undefined, frame);
      for (let k = 0; k < frames; k++) {
        const elapsed = (motionSeconds[i]! * k) / frames;
        // The previous step's text stays until the board has shown the events.
        const { sentence, reason = '' } = elapsed < schedule.seconds ? previous!.shown : shown;
        const animate = (scene: BoardScene): BoardScene => sceneDuringMotion(schedule, previous?.frame ?? frame, scene, elapsed);
        await add(frame, { ...shown, sentence, reason }, { view, animate });
      }
      await add(frame, shown, { view }, duration);
      previous = { frame, shown };
    }
    const transition = transitions[i];
    if (transition === undefined) continue;
    for (const next of generateVideoFrames(cursor.fork(), transition, pauses[i + 1]!.event))
      await add(next.frame, { ...previous!.shown, sentence: next.frame.sentence }, { view, t: next.t });
  }
  return {
    file: await encoder.end(),
    extension: `.${job.as}`,
    note: `${seconds.toFixed(1)} seconds, from ${describePauses(pauses)}.`,
  };
}

/** Returns the motion from the event `from` to `frame`, at which the cursor is. Without `from`, the motion is empty. */
function scheduleArrival(cursor: RunCursor, from: number | undefined, frame: Frame): MotionSchedule {
  const motion = from === undefined || frame.board === undefined ? undefined : cursor.motion?.(from, frame.board);
  return scheduleMotion(motion ?? { from: frame.event, to: frame.event, frames: [] }, frame);
}
