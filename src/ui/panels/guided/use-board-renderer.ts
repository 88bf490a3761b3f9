import { useEffect } from 'react';
import { create } from 'zustand';
import type { BoardView } from '../../../core/history/run-annotations.ts';
import type { BoardArea, BoardScene } from '../../../core/view/board/board-scene.ts';
import { describeBoard, drawBoard, type BoardDrawing } from '../../../core/view/board/draw-board.ts';

interface BoardRenderer {
  readonly draw: (scene: BoardScene, view: BoardView, area: BoardArea) => BoardDrawing;
  readonly describe: (scene: BoardScene, view: BoardView) => string[];
}

const useLoadedRenderer = create<BoardRenderer>()(() => ({ draw: drawBoard, describe: describeBoard }));

async function loadAllViews(): Promise<void> {
  const { drawBoardView, describeBoardView } = await import('../../../core/view/board/draw-view.ts');
  useLoadedRenderer.setState({ draw: drawBoardView, describe: describeBoardView });
}

/** The space-time diagram and the chart load on first use. Until then, the board shows the cluster and the log. */
export function useBoardRenderer(view: BoardView): BoardRenderer {
  useEffect(() => {
    if (view === 'space-time' || view === 'chart') void loadAllViews();
  }, [view]);
  return useLoadedRenderer();
}
