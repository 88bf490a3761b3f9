// Lists the positions at which slides or a video pause: the run's bookmarks, or its steps.
import { pluralize } from '../../../base/format.ts';
import type { EventNumber } from '../../../base/units.ts';
import type { BoardView } from '../../../core/history/run-annotations.ts';
import { stepSeconds } from '../../../core/view/board/step.ts';
import { isQuestionSlide, type LectureSlideContent } from '../../../core/view/board/draw-slide.ts';
import type { Frame } from '../../../core/view/frame.ts';
import type { ProgressCallback, RunCursor } from '../../../runtime/engines/engine.ts';
import { UserFacingError } from '../../../runtime/host/rejected-error.ts';
import { listBookmarkSlides, precedesProposals, type SlidesAudience } from '../model/bookmark-slides.ts';
import { MAX_EXPORTED_STEPS, type LectureFreezeFrame } from '../model/video-timing.ts';
import type { LectureSource } from './export-types.ts';

/** A position at which the lecture pauses. A question has a second still for its answer. */
interface LecturePause {
  readonly event: EventNumber;
  /** Which of the event's steps to draw, or null for the plain state. */
  readonly stepIndex: number | null;
  readonly view: BoardView;
  readonly stills: readonly LectureFreezeFrame[];
}

export function listPauses(source: LectureSource, cursor: RunCursor, audience: SlidesAudience): readonly LecturePause[] {
  if ('bookmarks' in source)
    return listBookmarkSlides(source.bookmarks, audience).map(({ bookmark, stills }) => ({
      event: bookmark.event,
      stepIndex: bookmark.step ?? null,
      view: bookmark.view ?? 'both',
      stills,
    }));
  if (cursor.steps === undefined)
    throw new UserFacingError('This run uses an engine that has no steps. Add bookmarks, or replay the run on the current engine.');
  const pauses: LecturePause[] = [];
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

/** Advances the cursor to the pause, and returns the frame for one of its stills. */
export function seekToPause(
  cursor: RunCursor,
  { event, stepIndex, view }: LecturePause,
  shown: LectureSlideContent,
  report: ProgressCallback,
): Frame {
  cursor.to(event, report);
  const firstStep = stepIndex === null && isQuestionSlide(shown) ? cursor.board?.(view, 0) : undefined;
  const board = firstStep !== undefined && precedesProposals(firstStep) ? firstStep : cursor.board?.(view, stepIndex);
  return { ...cursor.frame(), ...(board && { board }) };
}

export const describeLectureSource = (source: LectureSource, pauses: readonly LecturePause[]): string =>
  pluralize(pauses.length, 'bookmarks' in source ? 'bookmark' : 'step');
