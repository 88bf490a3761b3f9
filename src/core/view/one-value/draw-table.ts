// Draws each acceptor's promise and vote as its disk stores them, and below them the chosen values.
import { byVocabulary, nodeName } from '../../../base/index.ts';
import { isPlaceholderValue, ONE_VALUE_SLOT } from '../../../consensus/index.ts';
import { findLanding, listArrivals, listCellMoves } from '../board/arrivals.ts';
import { isNodeDown, type BoardScene } from '../board/board-scene.ts';
import { boxShape, fittedText } from '../board/cluster-layout.ts';
import { hides } from '../board/conclusions.ts';
import { drawCell, drawLabels, drawPromise, drawRing, fitsBox, hasTwoLines, tintOf, type CellBox, type Label } from '../board/draw-cell.ts';
import { drawProgress, findDiskCondition } from '../board/draw-disk-status.ts';
import { drawRowRing, drawValueMove, opacityOfTarget } from '../board/draw-value-move.ts';
import { boardLogOf, diskContentsOf } from '../board/log-content.ts';
import { findLogSubject } from '../board/log-subject.ts';
import type { DiskCell } from '../disk-contents.ts';
import { nodeColor } from '../drawing/colors.ts';
import { lineShape, makeGroupShape, rectShape, type CenteredBox, type ImageShape } from '../drawing/shapes.ts';
import { elapsedFraction } from '../flight-motion.ts';
import type { NodeViewModel } from '../frame.ts';
import { EMPTY_CELL, isKnownChosen } from '../labels.ts';
import { describeChosenValues } from './describe-state.ts';
import type { TableColumn, TableLayout } from './layout.ts';

/** How far a chosen value swings out of its column, in cell widths. */
const SWING = 0.8;

/** Returns an acceptor's vote, without what would answer an open question. */
export function shownVoteOf(scene: Pick<BoardScene, 'frame' | 'hidden'>, node: NodeViewModel): DiskCell {
  const cell = diskContentsOf(boardLogOf(scene), node).cells[0]!;
  // A proposer's own unsynced vote shows the value that it has just selected.
  if (cell.isUnsynced && node.role === 'leader' && hides(scene, 'decisions')) return cell.replaced ?? EMPTY_CELL;
  if (cell.state === 'gap') return { ...cell, state: 'empty' };
  return isKnownChosen(cell) && node.oneValue!.decision === null ? { ...cell, state: 'voted' } : cell;
}

export const describeShownChoice = (scene: Pick<BoardScene, 'frame' | 'hidden'>): string =>
  hides(scene, 'chosen') ? 'Chosen: ?' : describeChosenValues(scene.frame.chosenValues!);

export function cellBoxOf({ columns, fontSize }: TableLayout, row: CenteredBox, column: TableColumn): CenteredBox {
  return { x: columns[column].x, y: row.y, w: columns[column].w - fontSize * 0.4, h: row.h - Math.min(fontSize * 0.7, row.h * 0.12) };
}

/** Shows a running fsync, or else the most important facts for which the cell has room. */
function drawStatus(box: CellBox, scene: BoardScene, node: NodeViewModel): ImageShape[] {
  const { colors: c, frame, timeMicros } = scene;
  const { sync, syncMicros } = node.disk;
  if (sync !== null) return drawProgress(box, ['fsync'], elapsedFraction(sync.began, sync.dueAt, timeMicros));
  const { wanted, wantedValue, decision } = node.oneValue!;
  const facts = [
    isNodeDown(node) && { words: ['down'], color: c.bad },
    decision !== null && { words: ['learned', decision], color: c.ink },
    wanted !== null && { words: isPlaceholderValue(wantedValue) ? ['its own', 'value'] : ['wants', wanted], color: nodeColor(c, node.id) },
    syncMicros > frame.config.syncMicros && { words: ['slow', 'disk'], color: c.warn },
  ].filter((fact) => fact !== false);
  const condition = findDiskCondition(scene, node, diskContentsOf(boardLogOf(scene), node));
  const labels = facts.flatMap(({ words, color }): Label[] => {
    const lines = fitsBox(box, words.join(' ')) || !hasTwoLines(box) ? [words.join(' ')] : words;
    return lines.map((line) => ({ wordings: [line], color }));
  });
  const [first, second = null] = condition === null ? labels : [condition, ...labels];
  return first === undefined ? [] : drawLabels({ ...box, fontSize: Math.max(box.minFontSize, box.fontSize * 0.85) }, first, second);
}

/** Without a status column, a running fsync is a bar along the row's lower edge. */
function drawFsyncEdge({ colors, timeMicros }: BoardScene, { disk }: NodeViewModel, row: CenteredBox, thickness: number): ImageShape[] {
  if (disk.sync === null) return [];
  const bar = (share: number, fill: string): ImageShape =>
    rectShape(row.x - row.w / 2, row.y + row.h / 2 - thickness / 2, row.w * share, thickness, thickness / 2, { fill });
  return [bar(1, colors.line), bar(elapsedFraction(disk.sync.began, disk.sync.dueAt, timeMicros), colors.warn)];
}

function drawRow(scene: BoardScene, table: TableLayout, node: NodeViewModel, row: CenteredBox): ImageShape[] {
  const { colors: c, hidesBallots = false } = scene;
  const { fontSize, minFontSize, columns } = table;
  const inColumn = (column: TableColumn, draw: (box: CellBox) => ImageShape[]): ImageShape[] => {
    const { x, y, w, h } = cellBoxOf(table, row, column);
    return w <= 0 ? [] : [makeGroupShape(x - w / 2, y - h / 2, draw({ w, h, fontSize: fontSize * 1.1, minFontSize, colors: c }))];
  };
  const { syncedPromise, unsyncedPromise } = diskContentsOf(boardLogOf(scene), node);
  const { disks } = findLogSubject(scene);
  const claims = scene.highlight ? [] : (scene.step?.claims ?? []);
  const hasVoted = claims.some((claim) => claim.kind === 'votes-cast' && claim.nodes.includes(node.id));
  const hasPromised = claims.some((claim) => claim.kind === 'promises-made' && claim.reports.some((report) => report.node === node.id));
  const arrival = listArrivals(scene).find((each) => each.node === node.id);
  const options = {
    hidesBallot: hidesBallots,
    hasRing: hasVoted && arrival === undefined,
    landing: findLanding(scene, node.id, ONE_VALUE_SLOT),
  };
  const [left, top] = [row.x - row.w / 2, row.y - row.h / 2];
  const whole = { w: row.w, h: row.h, fontSize, minFontSize, colors: c };
  return [
    disks.includes(node.id)
      ? makeGroupShape(left, top, [drawRing(whole, c.ink2)])
      : lineShape(left, top, left + row.w, top, { stroke: c.lineSoft }),
    ...(arrival === undefined ? [] : [drawRowRing(c, row, minFontSize, arrival)]),
    ...inColumn('name', (box) =>
      drawLabels(box, { wordings: [nodeName(node.id)], color: isNodeDown(node) ? c.bad : c.ink, isBold: true }, null),
    ),
    ...inColumn('promise', (box) => (hidesBallots ? [] : drawPromise(box, syncedPromise, unsyncedPromise, hasPromised))),
    ...inColumn('vote', (box) => drawCell(box, shownVoteOf(scene, node), options)),
    ...inColumn('status', (box) => drawStatus(box, scene, node)),
    ...(columns.status.w === 0 ? drawFsyncEdge(scene, node, row, fontSize * 0.25) : []),
  ];
}

function drawChoice(scene: BoardScene, table: TableLayout): ImageShape[] {
  const { colors: c, frame } = scene;
  const { footer, fontSize } = table;
  const chosen = hides(scene, 'chosen') ? [] : frame.chosenValues!;
  const color = chosen.length > 1 ? c.bad : chosen.length === 1 ? c.ink : c.ink3;
  return [
    ...(chosen.length === 0 ? [] : [boxShape(footer, fontSize * 0.6, { fill: tintOf(c, color, 'faded'), stroke: color })]),
    fittedText(table, { ...footer, w: footer.w - fontSize }, describeShownChoice(scene), fontSize * 1.14, color, { weight: 600 }),
  ];
}

/** The chosen value moves from the majority's votes into the footer. */
function drawMovingChoice(scene: BoardScene, table: TableLayout): ImageShape[] {
  const move = listCellMoves(scene).find((each) => each.kind === 'chosen');
  if (move?.kind !== 'chosen') return drawChoice(scene, table);
  const { fontSize, minFontSize, footer, rows } = table;
  const sourceCells = move.sources.map((node) => {
    const from = cellBoxOf(table, rows.get(node)!, 'vote');
    return { cell: shownVoteOf(scene, scene.frame.nodes[node - 1]!), from, swing: from.w * SWING };
  });
  const { w, h } = cellBoxOf(table, rows.values().next().value!, 'vote');
  return [
    makeGroupShape(0, 0, drawChoice(scene, table), { opacity: opacityOfTarget(sourceCells, move.progress) }),
    ...drawValueMove({ w, h, fontSize, minFontSize, colors: scene.colors }, sourceCells, footer, move.progress, {
      hidesBallots: scene.hidesBallots === true,
    }),
  ];
}

export function drawTable(scene: BoardScene, table: TableLayout): ImageShape[] {
  const heading = (column: TableColumn, title: string): ImageShape =>
    fittedText(
      table,
      { ...table.columns[column], w: table.fontSize * 6, y: table.headingY },
      title,
      table.fontSize * 0.9,
      scene.colors.ink3,
    );
  return [
    ...(scene.hidesBallots === true ? [] : [heading('promise', 'promised')]),
    heading('vote', byVocabulary('voted', 'accepted')),
    ...[...table.rows].flatMap(([id, row]) => drawRow(scene, table, scene.frame.nodes[id - 1]!, row)),
    ...drawMovingChoice(scene, table),
  ];
}
