// Draws the figure of a lesson question for students.
import { declaredNotation } from '../../lessons/model/lesson-scenarios.ts';
import { currentNotation, withNotation } from '../../../base/index.ts';
import { notationForProtocol } from '../../../protocols/catalog.ts';
import type { BoardView } from '../../../core/history/run-annotations.ts';
import { defaultFigureSlots } from '../../../core/print/log-figure.ts';
import { drawRunFigure, hasFigureData } from '../../../core/print/run-figure.ts';
import { boardLogOf } from '../../../core/view/board/log-content.ts';
import type { Frame } from '../../../core/view/frame.ts';
import type { Lesson, LessonStop } from '../../lessons/model/lesson.ts';
import { refersToGlobalView } from '../../../core/view/board/board-scene.ts';
import type { VectorImage } from '../../../core/view/drawing/shapes.ts';

/** The number of slots in a figure, unless the step highlights more. */
export const FIGURE_SLOTS = 4;

export const highlightedSlots = ({ highlights }: LessonStop): number[] => highlights.flatMap(({ slots = [] }) => slots);
export const highlightedView = ({ highlights }: LessonStop): BoardView | undefined => highlights[0]?.view;

interface PrintedQuestion {
  readonly step: LessonStop;
  /** The Markdown blocks that are printed with the question. */
  readonly text: readonly string[];
  readonly ask: string;
}

/**
 * Returns null if the step asks for no figure. The figure has no caption, and has the global view only if the printed text refers to it,
 * because both may give the answer. `defaultView` applies if the step names no view.
 */
export function drawQuestionFigure(
  lesson: Lesson,
  { step, text, ask }: PrintedQuestion,
  frame: Frame,
  defaultView: BoardView,
): VectorImage | null {
  if (step.worksheet?.mode === 'no figure') return null;
  const namedView = highlightedView(step);
  const log = boardLogOf({ frame });
  const fallbackView = log.last === 0 ? 'cluster' : defaultView;
  const focus = highlightedSlots(step);
  const count = focus.length === 0 ? FIGURE_SLOTS : Math.max(FIGURE_SLOTS, Math.max(...focus) - Math.min(...focus) + 1);
  const options = {
    view: namedView !== undefined && hasFigureData(frame, namedView) ? namedView : fallbackView,
    answers: [...text, ask].some((block) => refersToGlobalView(block)) ? 'all' : 'known',
    slots: defaultFigureSlots(log, focus, count),
    hidesBallots: lesson.hidesBallots === true,
  } as const;
  // A lesson's text is printed as it was written, so a text with default node names needs figures in the default notation.
  const hasDefaultNames = lesson.stops.some(({ prose, question }) => /\bn[1-9]\b/.test([...prose, question?.ask].join(' ')));
  const notation = { ...(hasDefaultNames ? {} : currentNotation()), ...declaredNotation(lesson.scenario.split('\n')) };
  return withNotation(notationForProtocol(notation, frame.config.protocol), () => drawRunFigure(frame, options));
}
