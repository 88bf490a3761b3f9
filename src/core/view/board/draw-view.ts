// Draws the board in any view. It adds the records, the diagram, the zoomed-out board and Paxos for one value to `draw-board.ts`, in the second stage.
import type { BoardView } from '../../history/run-annotations.ts';
import { modeOf } from '../../sim/protocol/protocol-catalog.ts';
import { describeLoadBoard } from '../load/describe-load.ts';
import { drawLoadBoard } from '../load/draw-load-board.ts';
import { shownLoadOf, type BoardArea, type BoardScene } from './board-scene.ts';
import { describeBoard, drawBoard, type BoardDrawing } from './draw-board.ts';
import { describeOneValueBoard, drawOneValueBoard } from '../one-value/draw-board.ts';
import { describeRecords } from '../records/describe.ts';
import { drawRecordsBoard } from '../records/draw-board.ts';
import { drawLatestRows } from '../row-diagram/draw.ts';
import { describeLatestRows } from '../row-diagram/rows.ts';

export function drawBoardView(scene: BoardScene, view: BoardView, area: BoardArea): BoardDrawing {
  if (showsDiagram(scene, view)) return { shapes: drawLatestRows(scene, area), cluster: null };
  if (showsRecords(scene, view)) return drawRecordsBoard(scene, area);
  if (modeOf(scene.frame.config).board === 'roles') return drawOneValueBoard(scene, view, area);
  const load = shownLoadOf(scene);
  return load === undefined ? drawBoard(scene, view, area) : drawLoadBoard(scene, load, area);
}

export function describeBoardView(scene: BoardScene, view: BoardView): string[] {
  if (showsDiagram(scene, view)) return [describeLatestRows(scene)];
  if (showsRecords(scene, view)) return [...describeBoardView(scene, 'cluster'), ...describeRecords(scene)];
  if (modeOf(scene.frame.config).board === 'roles') return describeOneValueBoard(scene, view);
  const load = shownLoadOf(scene);
  return load === undefined ? describeBoard(scene, view) : describeLoadBoard(scene, load);
}

const showsRecords = ({ frame }: BoardScene, view: BoardView): boolean => view === 'records' && frame.board?.records !== undefined;

const showsDiagram = ({ frame }: BoardScene, view: BoardView): boolean => view === 'space-time' && frame.board?.history !== undefined;
