// Draws the board's log: a few large slots with their values and ballots. At a takeover, the rows show what each promise reported, and the
// last row shows what the new leader proposes.
import { protocolUiTextsOf } from '../../sim/protocol-catalog.ts';
import { nodeColor } from '../drawing/colors.ts';
import { lineShape, makeGroupShape, pathShape, rectShape, textShape, type ImageShape, type GroupShape } from '../drawing/shapes.ts';
import { BOLD_WIDTH_FACTOR, estimateTextWidth, truncateToWidth } from '../drawing/text-width.ts';
import type { NodeViewModel } from '../frame.ts';
import { formatCellKey } from '../labels.ts';
import { COLUMN_COUNTS, firstBoardSlot, focusOfStep } from './board-frame.ts';
import { isNodeDown, stepCaptionOf, type BoardArea, type BoardScene } from './board-scene.ts';
import { drawCell, drawCheckpointBlock, drawCheckpointFrame, shrinkToFit, TWO_LINE_HEIGHT, type CellBox } from './draw-cell.ts';
import { boardLogOf, cellAt, describeCheckpoint, findSlotMarks, type SlotMark } from './log-content.ts';
import { capitalize, type NodeId, type Slot } from '../../../base/index.ts';

const ASK_HINT = 'Select any cell, node or client to ask why.';
const MIN_KEY_TEXT = 10;

/** Returns as many of the key's sentences as stay legible at `width`. The legend has the rest. */
function fitKey(key: string, width: number): string {
  const sentences = key.split(/(?<=\.) /);
  while (sentences.length > 1 && estimateTextWidth(sentences.join(' '), MIN_KEY_TEXT) > width) sentences.pop();
  return sentences.join(' ');
}

/** The share of a row's height that its cells take. */
const CELL_HEIGHT = 0.88;

/**
 * The layouts of a row, from the most to the least spacious, in multiples of the text size. A node's caption is below its name, beside it,
 * or shortened to one word.
 */
const ROW_LAYOUTS = [
  { captions: 'below', label: 7.2, column: 4.6, row: TWO_LINE_HEIGHT / CELL_HEIGHT + 0.02 },
  { captions: 'beside', label: 10.4, column: 5.6, row: 1.55 },
  { captions: 'short', label: 5.2, column: 5.6, row: 1.55 },
] as const;

interface Grid {
  readonly text: number;
  readonly minText: number;
  readonly slots: readonly number[];
  readonly labelWidth: number;
  readonly captions: 'beside' | 'short' | 'below';
  readonly columnWidth: number;
  readonly rowHeight: number;
}

/** Heights in multiples of the text size. The footer has the key or the reasons for the proposals, and below that a note. */
const [HEADER_HEIGHT, FOOTER_HEIGHT] = [1.6, 2.7];

/** A cell's place on the board. A `node` of null is the last row. */
export type BoardCell = { readonly node: NodeId | null; readonly slot: Slot } & Readonly<
  Record<'left' | 'top' | 'width' | 'height', number>
>;

const boardFocusOf = ({ highlight, step }: BoardScene): readonly Slot[] =>
  (highlight?.slots.length ?? 0) > 0 ? highlight!.slots : focusOfStep(step);

function layOutGrid(scene: BoardScene, { width, height, text: preferred, minText = 0 }: BoardArea): Grid {
  const log = boardLogOf(scene);
  const rows = log.rows.length + 1.3;
  const fitting = COLUMN_COUNTS.find((option) => width >= option.width * preferred)?.count ?? 1;
  const count = Math.min(log.count, scene.frame.board?.columns?.fixed?.slots ?? fitting);
  const fits = ROW_LAYOUTS.map((layout) => ({
    ...layout,
    text: Math.min(
      preferred * 1.2,
      width / (layout.label + count * layout.column),
      height / (rows * layout.row + HEADER_HEIGHT + FOOTER_HEIGHT),
    ),
  }));
  // Slightly smaller text is worth the room for the nodes' captions.
  const { text, label, captions } = fits.find((fit) => fit.text >= Math.min(fits.at(-1)!.text, Math.max(13, preferred * 0.85)))!;
  const wanted = firstBoardSlot(scene.frame.board?.columns ?? { ...log, slots: boardFocusOf(scene) }, count);
  const first = Math.max(log.first, Math.min(log.first + log.count - count, wanted));
  return {
    text,
    minText,
    slots: Array.from({ length: count }, (_, i) => first + i),
    labelWidth: text * label,
    captions,
    columnWidth: (width - text * label) / count,
    rowHeight: Math.min(text * 3.4, (height - text * (HEADER_HEIGHT + FOOTER_HEIGHT)) / rows),
  };
}

/** Returns the shapes, and the box of each cell, row by row, for a log whose top left corner is at `x` and `y`. */
export function drawBoardLog(
  scene: BoardScene,
  area: BoardArea,
  x = 0,
  y = 0,
): { readonly shapes: GroupShape[]; readonly cells: BoardCell[] } {
  const { frame, colors: c, hidesAnswers = false } = scene;
  const t = protocolUiTextsOf(frame.config);
  const grid = layOutGrid(scene, area);
  const { text, slots, labelWidth, columnWidth, rowHeight } = grid;
  const headerHeight = text * HEADER_HEIGHT;
  const ruleY = headerHeight + rowHeight * (frame.nodes.length + 0.15);
  const lastRowY = ruleY + rowHeight * 0.15;
  const hasReasons = (scene.step?.takeover?.proposals.length ?? 0) > 0;
  const bottom = lastRowY + rowHeight;
  const column = { w: columnWidth, h: hidesAnswers ? ruleY : bottom + (hasReasons ? text * 1.3 : 0), text, colors: c };
  const [focus, marks] = [boardFocusOf(scene), findSlotMarks(scene, slots)];
  const columns = slots.map((slot, i) => {
    const isFocused = focus.includes(slot);
    const title = `${t.slot} ${slot}`;
    const size = shrinkToFit(title, text * (isFocused ? 1.05 : 0.95), columnWidth * 0.9);
    return makeGroupShape(labelWidth + i * columnWidth, 0, [
      ...(isFocused ? drawColumnMark(column, 'focus') : []),
      ...marks.flatMap((mark) => (mark.slot === slot ? drawColumnMark(column, mark.kind) : [])),
      textShape(columnWidth / 2, headerHeight * 0.74, title, size, isFocused ? c.ink : c.ink2, {
        weight: isFocused ? 700 : 500,
        anchor: 'middle',
      }),
    ]);
  });
  const footerLine = (content: string, baseline: number, color: string, weight: 400 | 600): ImageShape => {
    const size = shrinkToFit(content, Math.max(grid.minText, text * 0.85), area.width / (weight === 400 ? 1 : BOLD_WIDTH_FACTOR));
    return textShape(area.width, baseline, content, size, color, { weight, anchor: 'end' });
  };
  const note = marks[0]?.text ?? (noteOnCheckpoint(scene, grid) || (scene.canAsk === true ? ASK_HINT : ''));
  const shapes = [
    ...columns,
    textShape(0, headerHeight * 0.74, 'Log', text * 1.05, c.ink, { weight: 700 }),
    ...frame.nodes.map((node, i) => makeGroupShape(0, headerHeight + i * rowHeight, drawNodeRow(scene, grid, node))),
    lineShape(0, ruleY, area.width, ruleY, { stroke: c.lineStrong, width: 1.5 }),
    makeGroupShape(0, lastRowY, hasReasons ? drawProposalRow(scene, grid) : hidesAnswers ? [] : drawChosenRow(scene, grid)),
    ...(hasReasons ? [] : [footerLine(fitKey(formatCellKey(t, scene.hidesBallots), area.width), bottom + text * 1.35, c.ink3, 400)]),
    footerLine(note, bottom + text * 2.45, marks[0]?.kind === 'conflict' ? c.bad : note === ASK_HINT ? c.ink2 : c.ink, 600),
  ];
  const top = y + Math.max(0, (area.height - bottom - text * FOOTER_HEIGHT) / 2);
  const cells = [...frame.nodes.map((n) => n.id), null].flatMap((node, row): BoardCell[] =>
    slots.map((slot, i) => ({
      node,
      slot,
      left: x + labelWidth + i * columnWidth,
      top: top + (node === null ? lastRowY : headerHeight + row * rowHeight),
      width: columnWidth,
      height: rowHeight,
    })),
  );
  return { shapes: [makeGroupShape(x, top, shapes)], cells };
}

/** Draws the background of a column that starts at the origin. */
export function drawColumnMark({ w, h, text, colors: c }: CellBox, kind: SlotMark['kind'] | 'focus'): ImageShape[] {
  if (kind === 'members')
    return [
      lineShape(0, 0, 0, h, { stroke: c.ink, width: text * 0.14, dash: [text * 0.14, text * 0.2] }),
      pathShape(`M0 0l${Math.round(text * 0.6)} ${Math.round(text * 0.3)}L0 ${Math.round(text * 0.6)}Z`, { fill: c.ink }),
    ];
  return [rectShape(1, 0, w - 2, h, text * 0.5, kind === 'focus' ? { fill: c.highlight } : { fill: c.badSoft, stroke: c.bad, width: 2 })];
}

/** Spells out a checkpoint that ends in view, unless its block has room for its title and contents. The step's nodes come first. */
function noteOnCheckpoint(scene: BoardScene, { slots, rowHeight, text }: Grid): string {
  const log = boardLogOf(scene);
  const rows = log.rows.filter(({ checkpoint }) => slots.includes(checkpoint?.index ?? 0));
  const row = rows.find(({ node }) => (scene.highlight ?? scene.step)?.nodes.includes(node)) ?? rows[0];
  if (row === undefined) return '';
  const hasRoom = rowHeight * CELL_HEIGHT >= text * TWO_LINE_HEIGHT && cellAt(log, row.node, slots[0]! + 1).state === 'folded';
  return hasRoom ? '' : describeCheckpoint(scene, row.node);
}

const cellBoxOf = ({ colors }: BoardScene, { text, minText, columnWidth, rowHeight }: Grid, span: number, isFaded = false): CellBox => ({
  w: span * columnWidth - text * 0.4,
  h: rowHeight * CELL_HEIGHT,
  text,
  minText,
  colors,
  isFaded,
});

const inColumn = ({ labelWidth, columnWidth, rowHeight, text }: Grid, column: number, shapes: readonly ImageShape[]): ImageShape =>
  makeGroupShape(labelWidth + column * columnWidth + text * 0.2, (rowHeight * (1 - CELL_HEIGHT)) / 2, shapes);

/** Draws a row's cells. One block replaces the slots that are only in the checkpoint, and its outline includes the covered slots that the log still has. */
function drawCells(scene: BoardScene, grid: Grid, node: NodeId | null, isFaded: boolean): ImageShape[] {
  const { slots, rowHeight } = grid;
  const t = protocolUiTextsOf(scene.frame.config);
  const [log, takeover] = [boardLogOf(scene), scene.step?.takeover];
  const cells = slots.map((slot) => cellAt(log, node, slot, takeover));
  const checkpoint = log.rows.find((row) => row.node === node)?.checkpoint;
  const firstReported = takeover?.reports.some((r) => r.node === node) === true ? takeover.firstSlot : Infinity;
  // A missing vote matters only up to the last slot that any promise reports.
  const lastReported = Math.max(0, ...(takeover?.reports ?? []).flatMap(({ votes }) => votes.map(({ slot }) => slot)));
  const emptyTextAt = (slot: Slot): string => (slot >= firstReported && slot <= lastReported ? 'no vote' : '');
  // A node that is installing a checkpoint may still have some of the entries that it replaces.
  const replaced = cells.findLastIndex(({ state }) => state === 'folded') + 1;
  const covered = slots.filter((slot) => slot <= (checkpoint?.index ?? 0)).length;
  const box = cellBoxOf(scene, grid, 1, isFaded);
  const titles = [...(checkpoint ? [`${t.checkpoint} up to ${t.slot} ${checkpoint.index}`] : []), t.checkpoint];
  const frame = drawCheckpointFrame({ ...box, w: covered * grid.columnWidth, h: rowHeight * 0.98 });
  return [
    ...(covered > replaced ? [makeGroupShape(grid.labelWidth, rowHeight * 0.01, [frame])] : []),
    ...(replaced > 0 ? [inColumn(grid, 0, drawCheckpointBlock(cellBoxOf(scene, grid, replaced, isFaded), titles, checkpoint))] : []),
    ...cells.flatMap((cell, i) => (i < replaced ? [] : inColumn(grid, i, drawCell(box, cell, scene.hidesBallots, emptyTextAt(slots[i]!))))),
  ];
}

function drawNodeRow(scene: BoardScene, grid: Grid, node: NodeViewModel): ImageShape[] {
  const { colors: c, step, highlight } = scene;
  const { text, rowHeight, labelWidth, captions } = grid;
  const reports = step?.takeover?.reports ?? [];
  const hasReported = reports.some((r) => r.node === node.id);
  const isDown = isNodeDown(node);
  const isFaded = reports.length === 0 ? isDown : !hasReported;
  const role = node.role !== 'follower' ? node.role : isFaded ? 'not in quorum' : '';
  const full = step?.takeover?.leader === node.id && hasReported ? 'own promise' : stepCaptionOf(scene, node) || role;
  const short = isDown ? 'down' : node.role === 'leader' ? 'leader' : '';
  // A crash erases what the node knew only in memory, so its filled cells may turn into votes again.
  const caption = captions === 'short' ? short : full === 'crashed' ? 'crashed: disk only' : full;
  return [
    ...(highlight?.nodes.includes(node.id) === true && highlight.part !== 'disk'
      ? [rectShape(-2, rowHeight * 0.06, labelWidth, rowHeight * CELL_HEIGHT, text * 0.5, { fill: c.highlight })]
      : []),
    ...drawRowTitle(grid, `n${node.id}`, caption, isFaded ? c.ink3 : c.ink, isDown ? c.bad : c.ink2),
    ...drawCells(scene, grid, node.id, isFaded),
  ];
}

function drawRowTitle(grid: Grid, title: string, caption: string, color: string, captionColor = color): ImageShape[] {
  const { text, rowHeight, labelWidth } = grid;
  const isBelow = grid.captions === 'below' && caption !== '';
  const baseline = rowHeight / 2 + (isBelow ? 0 : text * 0.38);
  const left = isBelow ? 0 : estimateTextWidth(title, text * 1.08) + text * 0.5;
  const size = Math.max(grid.minText, text * 0.72, shrinkToFit(caption, text * 0.85, labelWidth - left));
  const room = labelWidth - left + 1;
  // A caption that does not fit loses the detail after its colon.
  const fitted = caption && truncateToWidth(estimateTextWidth(caption, size) <= room ? caption : caption.split(':')[0]!, size, room);
  return [
    textShape(0, baseline, title, shrinkToFit(title, text * 1.08, labelWidth - text * 0.3), color, { weight: 700 }),
    textShape(left, baseline + (isBelow ? text * 0.92 : 0), fitted, size, captionColor),
  ];
}

function drawProposalRow(scene: BoardScene, grid: Grid): ImageShape[] {
  const { colors: c, step, progress } = scene;
  const { leader, proposals } = step!.takeover!;
  const { text, columnWidth, rowHeight } = grid;
  const box = cellBoxOf(scene, grid, 1);
  const cells = grid.slots.flatMap((slot, i) => {
    const proposal = proposals.find((p) => p.slot === slot);
    if (proposal === undefined) return [];
    const isFocused = step!.slots?.includes(slot) === true;
    const size = shrinkToFit(proposal.reason, text * 0.85, columnWidth);
    const shapes = inColumn(grid, i, [
      ...drawCell(box, proposal.cell, scene.hidesBallots),
      textShape(box.w / 2, box.h + text, proposal.reason, size, isFocused ? c.ink : c.ink2, {
        weight: isFocused ? 700 : 400,
        anchor: 'middle',
      }),
    ]);
    return [makeGroupShape(0, isFocused ? (progress - 1) * rowHeight * 0.6 : 0, [shapes], isFocused ? { opacity: progress } : {})];
  });
  return [...drawRowTitle(grid, grid.captions === 'short' ? 'Proposes' : `n${leader} proposes`, '', nodeColor(c, leader)), ...cells];
}

function drawChosenRow(scene: BoardScene, grid: Grid): ImageShape[] {
  const title = capitalize(protocolUiTextsOf(scene.frame.config).chosen);
  const caption = { below: 'global view', beside: title.length <= 'Chosen'.length ? 'global view' : 'global', short: '' }[grid.captions];
  return [...drawRowTitle(grid, title, caption, scene.colors.ink, scene.colors.ink2), ...drawCells(scene, grid, null, false)];
}
