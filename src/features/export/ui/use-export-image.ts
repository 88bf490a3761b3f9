// Loads the board of the moment that is being exported, and draws it as a picture or as a figure for print. Mermaid gets the rows
// of the space-time figure from here.
import { useEffect, useMemo, useState } from 'react';
import type { BoardView } from '../../../core/history/run-annotations.ts';
import {
  defaultFigureSlots,
  drawRunFigure,
  drawRunFigurePages,
  hasFigureData,
  type RunFigureOptions,
} from '../../../core/print/run-figure.ts';
import { focusOfStep } from '../../../core/view/board/board-frame.ts';
import { composeSlide, drawLectureSlide, drawPicture, explainMoment } from '../../../core/view/board/draw-slide.ts';
import type { ImageTheme } from '../../../core/view/drawing/colors.ts';
import type { VectorImage } from '../../../core/view/drawing/shapes.ts';
import type { Frame } from '../../../core/view/frame.ts';
import { useLatestReply } from '../../../ui/state/engine/use-reply.ts';
import { engine } from '../../../ui/state/engine/engine-client.ts';
import { useCurrentBookmark } from '../../../ui/state/lecture/open-question.ts';
import { positionOf, type StepPosition } from '../../../core/view/board/step.ts';
import { useExportState } from '../state/export-state.ts';
import type { SlotRange } from '../../../core/print/figure-style.ts';
import { displayedPositionOf } from '../../../core/view/board/sequence.ts';
import type { DiagramSelection } from '../../../core/view/row-diagram/model.ts';
import { findDiagramWarning, selectDiagramRows, type DiagramWarning } from '../../../core/view/row-diagram/selection.ts';
import { loadDiagramOfSpan, loadDiagramOfSteps, type DiagramSource } from './load-diagram.ts';

export interface ExportImage {
  /** The pages. Null until the data has loaded, and if there is an error. */
  readonly image: readonly VectorImage[] | null;
  /** Why there is no image, or ''. */
  readonly error: string;
  /** What the space-time figure or the Mermaid diagram lacks. */
  readonly warning: DiagramWarning | null;
  /** The rows of a Mermaid diagram. Null until they have loaded, and for other formats. */
  readonly selection: DiagramSelection | null;
  /** The slots of a figure's log. */
  readonly slots: SlotRange;
  readonly setSlots: (slots: SlotRange) => void;
}

const NO_DATA_MESSAGE = 'This run has no data for this view. Choose another view.';

export interface FigureMoment extends StepPosition {
  readonly branch: number;
}

/** A figure's space-time diagram and Mermaid cover `lecture`. Every other image shows `moment`, or else the frame `shown`. */
export function useExportImage(
  shown: Frame,
  title: string,
  theme: ImageTheme,
  lecture?: DiagramSource,
  moment?: FigureMoment,
): ExportImage {
  const { format, pictureView, figureView, figureFormat, figure, span: figureSpan } = useExportState((s) => s.options);
  const [chosenSlots, setChosenSlots] = useState<SlotRange | null>(null);
  const isMermaid = format === 'mermaid';
  const views: Partial<Record<typeof format, BoardView>> = {
    picture: pictureView,
    figure: figureView,
    ...(lecture && { mermaid: 'space-time' }),
  };
  const view = views[format] ?? null;
  const span = isMermaid ? null : figureSpan;
  const range = format === 'figure' ? chosenSlots : null;
  // The diagram's time range applies only to this dialog.
  useEffect(() => () => useExportState.setState((s) => ({ options: { ...s.options, span: null } })), []);
  const isQuestion = format === 'figure' && figure.question;
  const steps = selectDiagramSteps(shown, format === 'picture' ? undefined : lecture, isQuestion);
  const loadFrame = (wanted: BoardView): Promise<Frame> => {
    if (wanted !== 'space-time') return loadBoard(shown, wanted, range, moment);
    return span === null ? loadDiagramOfSteps(steps) : loadDiagramOfSpan(span, isQuestion ? (moment ?? shown).event : Infinity);
  };
  const key = JSON.stringify([view, range, moment, view === 'space-time' && [span, steps, isQuestion]]);
  const { reply: loaded, error } = useLatestReply(key, async () => view && { key, frame: await loadFrame(view) });
  const frame = loaded?.key === key ? loaded.frame : null;
  const isUnavailable = frame !== null && view !== null && !hasFigureData(frame, view);
  const current = useCurrentBookmark();
  const openQuestion = current?.isOpen === true ? current.bookmark : null;
  const image = useMemo(() => {
    if (frame === null || view === null || isUnavailable || isMermaid) return null;
    if (format === 'picture' && openQuestion !== null)
      return [drawLectureSlide(frame, composeSlide(frame.board?.step ?? null, openQuestion, false), { theme, view })];
    if (format === 'picture') return [drawPicture(frame, { title, theme, view })];
    const { headline, reason } = explainMoment(frame);
    const content: RunFigureOptions = {
      view,
      answers: figure.question ? 'none' : 'all',
      title: figure.title ? title : '',
      caption: figure.caption && !figure.question ? `${headline} ${reason}` : '',
      ...(range && { slots: range }),
    };
    return figureFormat === 'pdf' || figureFormat === 'tikz'
      ? drawRunFigurePages(frame, content, figureFormat)
      : [drawRunFigure(frame, content)];
  }, [frame, view, isUnavailable, isMermaid, format, title, theme, figure, figureFormat, range, openQuestion]);

  const { log = shown.log, step = null } = loaded?.frame.board ?? {};
  const slots = chosenSlots ?? defaultFigureSlots(log, focusOfStep(step));
  const warning = frame !== null && format !== 'picture' ? findDiagramWarning(frame) : null;
  const selection = frame !== null && isMermaid ? selectDiagramRows(frame) : null;
  return { image, error: isUnavailable ? NO_DATA_MESSAGE : error, warning, selection, slots, setSlots: setChosenSlots };
}

/** A question at the lecture's first step gets the rows that lead to it. */
function selectDiagramSteps(shown: Frame, lecture: DiagramSource | undefined, isQuestion: boolean): DiagramSource {
  if (lecture === undefined) return { to: shown.event, position: displayedPositionOf(shown) };
  return isQuestion && lecture.from === lecture.to ? { ...lecture, from: undefined } : lecture;
}

async function loadBoard(frame: Frame, view: BoardView, slots: SlotRange | null, moment?: FigureMoment): Promise<Frame> {
  const log = slots && { firstSlot: slots.first, slots: slots.last - slots.first + 1 };
  if (moment !== undefined)
    return engine.request('frame-at', { branch: moment.branch, position: positionOf(moment), view, ...(log && { log }) });
  const { board } = await engine.request('frame-at', { position: displayedPositionOf(frame), view, ...(log && { log }) });
  return { ...frame, board: board! };
}
