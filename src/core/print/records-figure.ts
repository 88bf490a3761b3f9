// Draws the records on the disks as a black-and-white figure.
import { termsOf } from '../sim/protocol/protocol-catalog.ts';
import type { BoardScene } from '../view/board/board-scene.ts';
import { describeRecords } from '../view/records/describe.ts';
import { drawBoardRecords } from '../view/records/draw.ts';
import { needsMarkLine } from '../view/records/layout.ts';
import { drawFigureNote, FIGURE_WIDTH, MIN_FIGURE_TEXT_SIZE, PAGE_HEIGHT, type FigurePart } from './figure-style.ts';

/** A row of this height has records with three lines, and their captions. */
const ROW_HEIGHT = 52;
const MARK_LINE_HEIGHT = 12;
const HEADER_HEIGHT = 20;
/** Leaves room for a title and a caption. */
const MAX_HEIGHT = PAGE_HEIGHT.article - 70;

export function drawRecordsFigure(given: BoardScene): FigurePart {
  // The empty highlight keeps every record at full contrast.
  const scene = { ...given, isPrinted: true, highlight: { nodes: [], slots: [], clients: [] } };
  const rowHeight = ROW_HEIGHT + (needsMarkLine(scene.frame) ? MARK_LINE_HEIGHT : 0);
  const height = Math.min(MAX_HEIGHT, HEADER_HEIGHT + rowHeight * scene.frame.nodes.length);
  const area = { width: FIGURE_WIDTH, height, fontSize: MIN_FIGURE_TEXT_SIZE, minFontSize: MIN_FIGURE_TEXT_SIZE };
  const { shapes, records } = drawBoardRecords(scene, area);
  const { slot, onlySlot } = termsOf(scene.frame.config);
  const key = [
    ...(onlySlot === undefined ? [`The number in a record’s first line is its ${slot.singular}.`] : []),
    'Vertical line: the last fsync.',
    ...(records.rows.some(({ earlier }) => earlier > 0) ? ['‹ counts earlier records.'] : []),
  ];
  const note = drawFigureNote(key.join(' '), height, FIGURE_WIDTH);
  return {
    width: FIGURE_WIDTH,
    height: height + note.height,
    shapes: [...shapes, ...note.shapes],
    description: describeRecords(scene).join(' '),
  };
}
