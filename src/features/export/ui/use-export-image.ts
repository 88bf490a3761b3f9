// Loads the board of the moment that is being exported, and draws it as a picture or as a figure for print.
import { useEffect, useMemo, useState } from 'react';
import type { BoardView } from '../../../core/history/run-annotations.ts';
import { defaultFigureSlots, drawRunFigure, hasFigureData } from '../../../core/print/run-figure.ts';
import { focusOfStep, type BoardFrame } from '../../../core/view/board/board-frame.ts';
import { drawPicture, explainMoment } from '../../../core/view/board/draw-slide.ts';
import type { ImageTheme } from '../../../core/view/drawing/colors.ts';
import type { VectorImage } from '../../../core/view/drawing/shapes.ts';
import type { Frame } from '../../../core/view/frame.ts';
import { initialDiagramRange } from '../../../core/view/space-time/initial-range.ts';
import { useLatestReply } from '../../../ui/state/use-reply.ts';
import { engine } from '../../../ui/state/engine-client.ts';
import { useUiState } from '../../../ui/state/ui-state.ts';
import { useExportState, type ExportDialogOptions } from '../state/export-state.ts';
import type { SlotRange } from '../../../core/print/figure-style.ts';
import { displayedStepIndex } from '../../../core/view/board/sequence.ts';

export interface ExportImage {
  /** Null until the data has loaded, and if the run's engine has no data for the view. */
  readonly image: VectorImage | null;
  readonly isUnavailable: boolean;
  /** The slots of a figure's log. */
  readonly slots: SlotRange;
  readonly setSlots: (slots: SlotRange) => void;
}

/** `image` is null until the data has loaded, and if the run's engine has no data for the view. `slots` are those of a figure's log. */
export function useExportImage(shown: Frame, title: string, theme: ImageTheme): ExportImage {
  const { format, pictureView, figureView, figure, span } = useExportState((s) => s.options);
  const [chosenSlots, setChosenSlots] = useState<SlotRange | null>(null);
  const view = format === 'picture' ? pictureView : format === 'figure' ? figureView : null;
  const range = format === 'figure' ? chosenSlots : null;
  // The diagram's time range applies only to this dialog.
  useEffect(() => () => useExportState.setState((s) => ({ options: { ...s.options, span: null } })), []);
  const key = JSON.stringify([view, range, span]);
  const loaded = useLatestReply(
    key,
    async () => view && { key, frame: { ...shown, board: await loadBoard(shown, view, range, span) } },
  ).reply;
  const frame = loaded?.key === key ? loaded.frame : null;
  const isUnavailable = frame !== null && view !== null && !hasFigureData(frame, view);
  const image = useMemo(() => {
    if (frame === null || view === null || isUnavailable) return null;
    if (format === 'picture') return drawPicture(frame, { title, theme, view });
    const { headline, reason } = explainMoment(frame);
    return drawRunFigure(frame, {
      view,
      answers: figure.question ? 'none' : 'all',
      title: figure.title ? title : '',
      caption: figure.caption && !figure.question ? `${headline} ${reason}` : '',
      ...(range && { slots: range }),
    });
  }, [frame, view, isUnavailable, format, title, theme, figure, range]);

  const { log = shown.log, step = null } = loaded?.frame.board ?? {};
  const slots = chosenSlots ?? defaultFigureSlots(log, focusOfStep(step));
  return { image, isUnavailable, slots, setSlots: setChosenSlots };
}

async function loadBoard(frame: Frame, view: BoardView, slots: SlotRange | null, span: ExportDialogOptions['span']): Promise<BoardFrame> {
  const { event } = frame;
  const log = slots && { firstSlot: slots.first, slots: slots.last - slots.first + 1 };
  // A frozen engine rejects this request, and only its plain frame can be drawn.
  const board = await engine
    .request('frame-at', { event, view, stepIndex: displayedStepIndex(frame) ?? 0, ...(log && { log }) })
    .then((reply) => reply.board!)
    .catch((): BoardFrame => ({ view, step: null, recentStep: null, earlier: [], later: [], log: frame.log }));
  if (view !== 'space-time' || (span === null && board.spaceTime !== undefined)) return board;
  const { from, to } = span ?? initialDiagramRange(frame.config, frame.at);
  const { heartbeats } = useUiState.getState().diagram;
  const query = { from: Math.max(0, Math.floor(from)), to: Math.max(0, Math.ceil(to)), about: frame.at, heartbeats };
  for (;;) {
    // The reply is null if the diagram on the page has sent a newer request.
    const data = await engine.request('space-time', query);
    if (data !== null) return { ...board, spaceTime: { ...data, from: Math.min(data.to, Math.max(data.from, query.from)) } };
  }
}
