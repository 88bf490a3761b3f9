import type { BoardView } from '../../../core/history/run-annotations.ts';
import { shownLoadOf, type BoardArea, type BoardScene } from '../../../core/view/board/board-scene.ts';
import { describeBoard, drawBoard, type BoardDrawing } from '../../../core/view/board/draw-board.ts';
import { modeOf } from '../../../core/sim/protocol/protocol-catalog.ts';
import { useSecondStage } from '../load-second-stage.ts';

interface BoardRenderer {
  readonly drawBoardView: (scene: BoardScene, view: BoardView, area: BoardArea) => BoardDrawing;
  readonly describeBoardView: (scene: BoardScene, view: BoardView) => string[];
}

const needsAllViews = (scene: BoardScene, view: BoardView): boolean =>
  view === 'records' || modeOf(scene.frame.config).board !== 'ring' || shownLoadOf(scene) !== undefined;

/** Stays on screen while the code for the next picture loads. */
let lastShapes: BoardDrawing['shapes'] = [];

function drawWithoutAllViews(scene: BoardScene, view: BoardView, area: BoardArea): BoardDrawing {
  if (needsAllViews(scene, view)) return { shapes: shownLoadOf(scene) === undefined ? [] : lastShapes, cluster: null };
  const drawing = drawBoard(scene, view, area);
  lastShapes = drawing.shapes;
  return drawing;
}

const FIRST_STAGE_RENDERER: BoardRenderer = {
  drawBoardView: drawWithoutAllViews,
  describeBoardView: (scene, view) => (needsAllViews(scene, view) ? [] : describeBoard(scene, view)),
};

/** The records, the diagram, the zoomed-out board and Paxos for one value are in the second stage. */
export const useBoardRenderer = (): BoardRenderer => useSecondStage() ?? FIRST_STAGE_RENDERER;
