// Exports a run as slides or as a video that pauses for reading, either from its bookmarks or from its steps.
import { pluralize } from '../../../base/format.ts';
import { formatInteger, type EventNumber } from '../../../base/units.ts';
import type { BoardView } from '../../../core/history/run-annotations.ts';
import { stepSeconds } from '../../../core/steps/step.ts';
import { drawLectureSlide, isQuestionSlide, type LectureSlideContent } from '../../../core/view/board/draw-slide.ts';
import { SLIDE_SIZE } from '../../../core/view/board/draw-picture.ts';
import type { VectorImage } from '../../../core/view/drawing/to-svg.ts';
import type { Frame } from '../../../core/view/frame.ts';
import type { ProgressCallback, RunCursor } from '../../../runtime/engines/engine.ts';
import { UserFacingError } from '../../../runtime/host/rejected-error.ts';
import { listBookmarkSlides, precedesProposals, type SlidesAudience } from '../model/bookmark-slides.ts';
import { countAnimatedFrames, MAX_EXPORTED_STEPS, MAX_VIDEO_FRAMES, type LectureFreezeFrame } from '../model/video-timing.ts';
import type { ExportedFile, LectureSlidesJob, LectureSource, VideoExportJob } from './export-types.ts';
import { encodeImage, encodePdf } from './image-job.ts';
import { makeCanvas, paintImage } from './paint-shapes.ts';
import { generateVideoFrames, type VideoEncoderFactory } from './video-job.ts';
import { ZipWriter } from './zip-file.ts';

/** Scale factor for rasterized slides, high enough for projectors and print. */
const RASTER_SCALE = 2;
const STEP_ANIMATION_SECONDS = 0.6;

/** A position at which the lecture pauses. It has two stills if it has a question. */
interface Pause {
  readonly event: EventNumber;
  /** Which of the event's steps to draw, or null for the plain state. */
  readonly stepIndex: number | null;
  readonly view: BoardView;
  readonly stills: readonly LectureFreezeFrame[];
}

function listPauses(source: LectureSource, cursor: RunCursor, audience: SlidesAudience): readonly Pause[] {
  if ('bookmarks' in source)
    return listBookmarkSlides(source.bookmarks, audience).map(({ bookmark, stills }) => ({
      event: bookmark.event,
      stepIndex: bookmark.step ?? null,
      view: bookmark.view ?? 'both',
      stills,
    }));
  if (cursor.steps === undefined)
    throw new UserFacingError('This run uses an engine that has no steps. Add bookmarks, or replay the run on the current engine.');
  const pauses: Pause[] = [];
  for (const step of cursor.steps(source.from, source.to)) {
    if (pauses.length === MAX_EXPORTED_STEPS)
      throw new UserFacingError(
        `These events have more than ${MAX_EXPORTED_STEPS} steps. Choose a range that ends at event ${pauses.at(-1)!.event - 1} or earlier.`,
      );
    const shown = { sentence: step.headline, reason: step.sentences.join(' '), question: null, revealed: false };
    pauses.push({ event: step.event, stepIndex: step.index, view: 'both', stills: [{ shown, seconds: stepSeconds(step) }] });
  }
  if (pauses.length === 0)
    throw new UserFacingError(`There is no step from event ${source.from} to event ${source.to}. Choose more events.`);
  return pauses;
}

function frameAt(cursor: RunCursor, { event, stepIndex, view }: Pause, shown: LectureSlideContent, report: ProgressCallback): Frame {
  cursor.to(event, report);
  const firstStep = stepIndex === null && isQuestionSlide(shown) ? cursor.board?.(view, 0) : undefined;
  const board = firstStep !== undefined && precedesProposals(firstStep) ? firstStep : cursor.board?.(view, stepIndex);
  return { ...cursor.frame(), ...(board && { board }) };
}

const describeSource = (source: LectureSource, pauses: readonly Pause[]): string =>
  pluralize(pauses.length, 'bookmarks' in source ? 'bookmark' : 'step');

export async function exportLectureSlides(
  { as, theme, source, audience }: LectureSlidesJob,
  title: string,
  cursor: RunCursor,
  report: ProgressCallback,
): Promise<ExportedFile> {
  const pauses = listPauses(source, cursor, audience);
  const count = pauses.reduce((sum, pause) => sum + pause.stills.length, 0);
  function* drawSlides(): Generator<VectorImage> {
    let drawn = 0;
    for (const pause of pauses)
      for (const { shown } of pause.stills) {
        const footer = { title, page: `${drawn + 1} / ${count}` };
        yield drawLectureSlide(frameAt(cursor, pause, shown, report), shown, { ...SLIDE_SIZE, theme, view: pause.view, footer });
        report('Drawing', ++drawn, count);
      }
  }
  const note = `${pluralize(count, 'slide')} from ${describeSource(source, pauses)}.`;
  if (as === 'pdf') return { file: await encodePdf(title, drawSlides()), extension: '.pdf', note };
  const zip = new ZipWriter();
  let number = 0;
  for (const slide of drawSlides()) {
    const file = await encodeImage(slide, as, RASTER_SCALE);
    zip.add(`${String(++number).padStart(String(count).length, '0')}.${as}`, new Uint8Array(await file.arrayBuffer()), as === 'svg');
  }
  return { file: zip.end(), extension: '.zip', note };
}

/** Between bookmarks the run plays at the chosen speed. Steps follow each other with a short animation, as in the guided view. */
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
  const entryFrames = 'bookmarks' in source ? 0 : Math.round(STEP_ANIMATION_SECONDS * fps);
  const stills = pauses.flatMap((pause) => pause.stills);
  const moving = transitions.reduce((sum, plan) => sum + countAnimatedFrames(plan), pauses.length * entryFrames);
  const seconds = stills.reduce((sum, still) => sum + still.seconds, moving / fps);
  // A still is encoded once, however long it lasts.
  const count = moving + stills.length;
  if (count > MAX_VIDEO_FRAMES[job.as])
    throw new UserFacingError(
      `The video would have ${formatInteger(count)} frames; the limit is ${formatInteger(MAX_VIDEO_FRAMES[job.as])}. ${'bookmarks' in source ? 'Choose a higher speed, or remove bookmarks.' : 'Choose fewer events.'}`,
    );
  const { canvas, context } = makeCanvas(width, 2 * Math.round((width * 9) / 32));
  const encoder = await makeEncoder(canvas, job);
  let done = 0;
  const add = async (
    frame: Frame,
    shown: LectureSlideContent,
    options: { view: BoardView; t?: number; progress?: number },
    duration: number,
  ): Promise<void> => {
    paintImage(context, drawLectureSlide(frame, shown, { ...SLIDE_SIZE, theme, ...options }), width / SLIDE_SIZE.width);
    await encoder.add(duration);
    report('Drawing and encoding', ++done, count);
  };
  for (const [i, pause] of pauses.entries()) {
    const { view } = pause;
    for (const still of pause.stills) {
      const frame = frameAt(cursor, pause, still.shown, report);
      for (let k = 0; k < entryFrames; k++) await add(frame, still.shown, { view, progress: k / entryFrames }, 1 / fps);
      await add(frame, still.shown, { view }, still.seconds);
    }
    const transition = transitions[i];
    if (transition === undefined) continue;
    const { shown } = pause.stills.at(-1)!;
    for (const next of generateVideoFrames(cursor.fork(), transition, pauses[i + 1]!.event))
      await add(next.frame, { ...shown, sentence: next.frame.sentence }, { view, t: next.t }, 1 / fps);
  }
  return {
    file: await encoder.end(),
    extension: `.${job.as}`,
    note: `${seconds.toFixed(1)} seconds, from ${describeSource(source, pauses)}.`,
  };
}
