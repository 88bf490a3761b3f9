import { useEffect } from 'react';
import { create } from 'zustand';
import type { BoardView } from '../../../core/history/run-annotations.ts';
import type { BoardArea, BoardScene } from '../../../core/view/board/board-scene.ts';
import { describeBoard, drawBoard, type BoardDrawing } from '../../../core/view/board/draw-board.ts';

interface BoardRenderer {
  readonly draw: (scene: BoardScene, view: BoardView, area: BoardArea) => BoardDrawing;
  readonly describe: (scene: BoardScene, view: BoardView) => string[];
}

const useLoadedRenderer = create<BoardRenderer>()(() => ({
  draw: (scene, view, area) => (scene.frame.config.oneValue ? { shapes: [], cluster: null } : drawBoard(scene, view, area)),
  describe: (scene, view) => (scene.frame.config.oneValue ? [] : describeBoard(scene, view)),
}));

async function loadAllViews(): Promise<void> {
  const { drawBoardView, describeBoardView } = await import('../../../core/view/board/draw-view.ts');
  useLoadedRenderer.setState({ draw: drawBoardView, describe: describeBoardView });
}

/** The diagram, the chart and Paxos for one value load on first use. Until then, the board shows the cluster and the log, or nothing. */
export function useBoardRenderer(view: BoardView, isOneValue: boolean): BoardRenderer {
  useEffect(() => {
    if (isOneValue || view === 'space-time' || view === 'chart') void loadAllViews();
  }, [view, isOneValue]);
  return useLoadedRenderer();
}
