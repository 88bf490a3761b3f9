import { useEffect } from 'react';
import { create } from 'zustand';
import type { BoardView } from '../../../core/history/run-annotations.ts';
import type { BoardArea, BoardScene } from '../../../core/view/board/board-scene.ts';
import { describeBoard, drawBoard, type BoardDrawing } from '../../../core/view/board/draw-board.ts';
import { modeOf } from '../../../core/sim/protocol-catalog.ts';
import type { Mode } from '../../../core/sim/mode.ts';

interface BoardRenderer {
  readonly draw: (scene: BoardScene, view: BoardView, area: BoardArea) => BoardDrawing;
  readonly describe: (scene: BoardScene, view: BoardView) => string[];
}

const useLoadedRenderer = create<BoardRenderer>()(() => ({
  draw: (scene, view, area) => (modeOf(scene.frame.config).board === 'ring' ? drawBoard(scene, view, area) : { shapes: [], cluster: null }),
  describe: (scene, view) => (modeOf(scene.frame.config).board === 'ring' ? describeBoard(scene, view) : []),
}));

async function loadAllViews(): Promise<void> {
  const { drawBoardView, describeBoardView } = await import('../../../core/view/board/draw-view.ts');
  useLoadedRenderer.setState({ draw: drawBoardView, describe: describeBoardView });
}

/** The diagram, the chart and Paxos for one value load on first use. Until then, the board shows the cluster and the log, or nothing. */
export function useBoardRenderer(view: BoardView, { board }: Mode): BoardRenderer {
  useEffect(() => {
    if (board !== 'ring' || view === 'space-time' || view === 'chart') void loadAllViews();
  }, [view, board]);
  return useLoadedRenderer();
}
