// The parts of a printed figure that only Paxos for one value has.
import type { BoardScene } from '../view/board/board-scene.ts';
import { describeOneValueBoard, drawOneValueBoard } from '../view/one-value/draw-board.ts';
import { drawOneValueDiagram } from '../view/one-value/draw-diagram.ts';
import { FIGURE_WIDTH, MIN_FIGURE_TEXT_SIZE, type FigurePart } from './figure-style.ts';

const AREA = { width: FIGURE_WIDTH, text: 9, minText: MIN_FIGURE_TEXT_SIZE } as const;
/** All parts of a figure fit on one page. */
const MAX_FIGURE_HEIGHT = 540;

/** `usedHeight` is the height of the figure's other parts. */
export function drawOneValueDiagramFigure(scene: BoardScene, usedHeight = 0): FigurePart {
  const diagram = drawOneValueDiagram(scene, { ...AREA, height: MAX_FIGURE_HEIGHT - usedHeight }, true);
  return { ...diagram, width: FIGURE_WIDTH, description: describeOneValueBoard(scene, 'space-time').join(' ') };
}

export function drawAcceptorsFigure(scene: BoardScene): FigurePart {
  const height = AREA.text * (4 + 3 * scene.frame.config.nodes);
  const { shapes } = drawOneValueBoard({ ...scene, step: null }, 'log', { ...AREA, height });
  return { shapes, height, width: FIGURE_WIDTH, description: describeOneValueBoard(scene, 'log').join(' ') };
}
