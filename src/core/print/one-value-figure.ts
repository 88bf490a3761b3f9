// The acceptors' table of Paxos for one value, for print.
import type { BoardScene } from '../view/board/board-scene.ts';
import { describeOneValueBoard, drawOneValueBoard } from '../view/one-value/draw-board.ts';
import { FIGURE_WIDTH, MIN_FIGURE_TEXT_SIZE, type FigurePart } from './figure-style.ts';

const AREA = { width: FIGURE_WIDTH, fontSize: 9, minFontSize: MIN_FIGURE_TEXT_SIZE } as const;

export function drawAcceptorsFigure(scene: BoardScene): FigurePart {
  const height = AREA.fontSize * (4 + 3 * scene.frame.config.nodes);
  const { shapes } = drawOneValueBoard({ ...scene, step: null }, 'log', { ...AREA, height });
  return { shapes, height, width: FIGURE_WIDTH, description: describeOneValueBoard(scene, 'log').join(' ') };
}
