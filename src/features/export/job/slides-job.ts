// Exports a run's steps and bookmarks as slides. A lecture video pauses at the same positions.
import { pluralize } from '../../../base/index.ts';
import type { BoardView } from '../../../core/history/run-annotations.ts';
import { drawLectureSlide, isQuestionSlide, type LectureSlideContent } from '../../../core/view/board/draw-slide.ts';
import type { Step } from '../../../core/view/board/step.ts';
import type { VectorImage } from '../../../core/view/drawing/shapes.ts';
import type { Frame } from '../../../core/view/frame.ts';
import type { LogViewport } from '../../../core/view/project-log.ts';
import type { ProgressCallback, RunCursor } from '../../../runtime/engines/engine.ts';
import { UserFacingError } from '../../../runtime/host/rejected-error.ts';
import { listLecturePauses, precedesProposals, type LecturePause, type SlidesAudience } from '../model/lecture-slides.ts';
import { MAX_EXPORTED_STEPS } from '../model/video-timing.ts';
import type { ExportedFile, LectureSlidesJob, LectureSource } from './export-types.ts';
import { encodePdf, ImageZipWriter } from './image-job.ts';

/** Scale factor for rasterized slides, high enough for projectors and print. */
const RASTER_SCALE = 2;

export async function exportLectureSlides(
  { as, theme, source, audience, isBoardOnly = false }: LectureSlidesJob,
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
        yield drawLectureSlide(seekToPause(cursor, pause, shown, report), shown, { theme, view: pause.view, footer, isBoardOnly });
        report('Drawing', ++drawn, count);
      }
  }
  const note = `${pluralize(count, 'slide')} from ${describePauses(pauses)}.`;
  if (as === 'pdf') return { file: await encodePdf(title, drawSlides()), extension: '.pdf', note };
  const zip = new ImageZipWriter(count, as, RASTER_SCALE);
  for (const slide of drawSlides()) await zip.addImage(slide);
  return { file: zip.end(), extension: '.zip', note };
}

interface PauseOnBoard extends LecturePause {
  /** Which of the event's steps to draw, or null for the plain state. */
  readonly stepIndex: number | null;
  readonly view: BoardView;
  readonly slots: LogViewport | undefined;
}

export function listPauses(source: LectureSource, cursor: RunCursor, audience: SlidesAudience): readonly PauseOnBoard[] {
  const bookmarks =
    'bookmarks' in source ? source.bookmarks : source.stops?.filter(({ event }) => event >= source.from && event <= source.to);
  const steps = 'bookmarks' in source ? [] : readSteps(cursor, source.from, source.to);
  const pauses = listLecturePauses(steps, bookmarks ?? [], audience, source.edits);
  if (pauses.length === 0) throw new UserFacingError('No step is selected.');
  return pauses.map((pause) => ({
    ...pause,
    stepIndex: pause.stop === null ? pause.index : (pause.stop.step ?? null),
    view: pause.stop?.view ?? source.view ?? 'both',
    slots: source.edits?.slots ?? undefined,
  }));
}

function readSteps(cursor: RunCursor, from: number, to: number): Step[] {
  if (cursor.steps === undefined)
    throw new UserFacingError('This run uses an engine that has no steps. Add bookmarks, or replay the run on the current engine.');
  const steps: Step[] = [];
  for (const step of cursor.steps(from, to))
    if (steps.push(step) > MAX_EXPORTED_STEPS)
      throw new UserFacingError(
        `These events have more than ${MAX_EXPORTED_STEPS} steps. Choose a range that ends at event ${steps.at(-2)!.event - 1} or earlier.`,
      );
  if (steps.length === 0) throw new UserFacingError(`There is no step from event ${from} to event ${to}. Choose more events.`);
  return steps;
}

/** Advances the cursor to the pause, and returns the frame for one of its stills. */
export function seekToPause(cursor: RunCursor, pause: PauseOnBoard, shown: LectureSlideContent, report: ProgressCallback): Frame {
  const { event, stepIndex, view, slots } = pause;
  cursor.to(event, report);
  const firstStep = stepIndex === null && isQuestionSlide(shown) ? cursor.board?.(view, 0, slots) : undefined;
  const board = firstStep !== undefined && precedesProposals(firstStep) ? firstStep : cursor.board?.(view, stepIndex, slots);
  return { ...cursor.frame(), ...(board && { board }) };
}

export function describePauses(pauses: readonly LecturePause[]): string {
  const [steps, bookmarks] = [pauses.filter(({ step }) => step !== null).length, pauses.filter(({ stop }) => stop !== null).length];
  return [...(steps > 0 ? [pluralize(steps, 'step')] : []), ...(bookmarks > 0 ? [pluralize(bookmarks, 'bookmark')] : [])].join(' and ');
}
