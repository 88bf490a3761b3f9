// Draws one moment of a run as a black-and-white figure for print.
import { capitalize, formatAddress, nodeName, type Slot } from '../../base/index.ts';
import { modeOf, termsOf } from '../sim/protocol/protocol-catalog.ts';
import type { BoardView } from '../history/run-annotations.ts';
import { focusOfStep, type BoardFrame } from '../view/board/board-frame.ts';
import { isNodeDown, summarizeCluster, type BoardScene } from '../view/board/board-scene.ts';
import { describeLoadBoard } from '../view/load/describe-load.ts';
import { drawLoadPanel } from '../view/load/draw-load-board.ts';
import { drawLoadCluster } from '../view/load/draw-load-cluster.ts';
import { countLeaderRows } from '../view/load/draw-queues.ts';
import type { LoadFrame } from '../view/load/load-frame.ts';
import { drawBoardCluster } from '../view/board/draw-cluster.ts';
import { boardLogOf, cellAt, shownCellAt } from '../view/board/log-content.ts';
import type { StepMessage } from '../view/board/step.ts';
import type { DiskCell } from '../view/disk-contents.ts';
import { makeGroupShape, rectShape, type VectorImage } from '../view/drawing/shapes.ts';
import { drawProse, wrapProse } from '../view/drawing/prose.ts';
import type { Frame, LogViewModel, NodeViewModel } from '../view/frame.ts';
import { isKnownChosen, spellOutCell } from '../view/labels.ts';
import {
  drawFigureNote,
  FIGURE_WIDTH,
  MIN_FIGURE_TEXT_SIZE,
  PAGE_HEIGHT,
  PRINT_COLORS,
  type FigurePart,
  type SlotRange,
} from './figure-style.ts';
import { listFigureBrackets } from './bracket-figure.ts';
import { drawLogGridFigure, type GridCell, type GridRow } from './grid-figure.ts';
import { drawRecordsFigure } from './records-figure.ts';
import { drawSpaceTimePages } from './space-time-figure.ts';
import { hides } from '../view/board/conclusions.ts';
import { withoutAnswers } from '../view/board/without-answers.ts';
import { buildMessageLabel } from '../view/board/message-label.ts';
import { CONCLUSIONS, type Conclusion } from '../history/question-conclusions.ts';
import { describeOneValueBoard } from '../view/one-value/draw-board.ts';
import { drawOneValueCluster } from '../view/one-value/draw-nodes.ts';
import { drawAcceptorsFigure } from './one-value-figure.ts';

export interface RunFigureOptions {
  readonly view: BoardView;
  /**
   * `all`: the complete figure. `known`: only the nodes' own state, including the entries that each node knows to be chosen. `none`: only
   * the stored entries.
   */
  readonly answers: 'all' | 'known' | 'none';
  /** What the figure's open question hides, in addition to `answers`. */
  readonly hidden?: readonly Conclusion[];
  /** The slots of the log. They must be among the slots of the frame's board. */
  readonly slots?: SlotRange;
  /** Printed above the figure. */
  readonly title?: string;
  /** Printed below the figure. */
  readonly caption?: string;
  /** Omits ballots, for a lesson that has not introduced them. */
  readonly hidesBallots?: boolean;
}

const VIEW_DATA: Readonly<Partial<Record<BoardView, keyof BoardFrame>>> = { records: 'records', 'space-time': 'history', chart: 'load' };

/** A frame has the data of the records, of a diagram or of the load only if its board was built for that view. */
export const hasFigureData = ({ board }: Frame, view: BoardView): boolean =>
  VIEW_DATA[view] === undefined || board?.[VIEW_DATA[view]] !== undefined;

const PART_GAP = 8;
const MIN_WIDTH_WITH_TEXT = 240;
/** A long caption must not leave a page without room for rows. */
const MIN_DIAGRAM_HEIGHT = 200;

/** Draws the figure as one image, however long its diagram's range is. */
export const drawRunFigure = (frame: Frame, options: RunFigureOptions): VectorImage => drawPages(frame, options, Infinity)[0]!;

/** Only the diagram of a range can have several pages. Each has the title, and the last has the caption. */
export const drawRunFigurePages = (frame: Frame, options: RunFigureOptions, format: 'pdf' | 'tikz'): VectorImage[] =>
  drawPages(frame, options, format === 'pdf' ? PAGE_HEIGHT.sheet : PAGE_HEIGHT.article);

function drawPages(frame: Frame, options: RunFigureOptions, rangePageHeight: number): VectorImage[] {
  const scene = makeScene(frame, options);
  const history = frame.board?.history;
  if (options.view !== 'space-time' || history === undefined) return [assembleFigure(frame, options, drawParts(scene, options))];
  const textHeight = assembleFigure(frame, options, [{ width: FIGURE_WIDTH, height: 0, shapes: [], description: '' }]).height;
  const room = (history.isRange ? rangePageHeight : PAGE_HEIGHT.article) - textHeight;
  const pages = drawSpaceTimePages(scene, Math.max(MIN_DIAGRAM_HEIGHT, room));
  return pages.map((page) => assembleFigure(frame, page === pages.at(-1) ? options : { ...options, caption: '' }, [page]));
}

function assembleFigure(frame: Frame, options: RunFigureOptions, body: readonly FigurePart[]): VectorImage {
  const { title = '', caption = '' } = options;
  const width = Math.max(...body.map((part) => part.width), title === '' && caption === '' ? 0 : MIN_WIDTH_WITH_TEXT);
  const parts = [...drawText(title, 11, 700, width), ...body, ...drawText(caption, 9, 400, width)];
  let y = 1;
  const shapes = parts.map((part) => {
    const group = makeGroupShape((width - part.width) / 2, y, part.shapes);
    y += part.height + PART_GAP;
    return group;
  });
  const height = Math.ceil(y - PART_GAP + 1);
  return {
    width,
    height,
    title: title || (modeOf(frame.config).board === 'roles' ? `Figure of ${termsOf(frame.config).title}` : FIGURE_NAMES[options.view]),
    description: parts
      .map((part) => part.description)
      .filter(Boolean)
      .join(' '),
    shapes: [rectShape(0, 0, width, height, 0, { fill: PRINT_COLORS.surface }), ...shapes],
  };
}

const FIGURE_NAMES: Readonly<Record<BoardView, string>> = {
  both: 'Figure of the cluster and its logs',
  records: 'Figure of the records on the disks',
  cluster: 'Figure of the cluster',
  log: 'Figure of the logs',
  'space-time': 'Figure of the space–time diagram',
  chart: 'Figure of the cluster under load',
};

function makeScene(frame: Frame, { answers, hidden, hidesBallots = false }: RunFigureOptions): BoardScene {
  const complete: BoardScene = {
    frame,
    step: frame.board?.step ?? null,
    timeMicros: frame.at,
    colors: PRINT_COLORS,
    hidesBallots,
  };
  if (answers === 'all') return hidden === undefined ? complete : withoutAnswers(complete, hidden);
  // With one value, a node's state is the value that it knows to be chosen.
  const showsState = answers === 'known' && modeOf(frame.config).board === 'roles' && hidden?.includes('state') !== true;
  return withoutAnswers(complete, showsState ? CONCLUSIONS.filter((conclusion) => conclusion !== 'state') : CONCLUSIONS);
}

function drawParts(scene: BoardScene, options: RunFigureOptions): FigurePart[] {
  const { view } = options;
  if (view === 'records' && hasFigureData(scene.frame, view)) return [drawRecordsFigure(scene)];
  if (modeOf(scene.frame.config).board === 'roles') return drawOneValueParts(scene, view);
  const load = scene.frame.board?.load;
  if (load !== undefined) return drawLoadFigure(scene, load);
  return [...(view === 'log' ? [] : [drawClusterFigure(scene)]), ...(view === 'cluster' ? [] : [drawLogFigure(scene, options)])];
}

function drawOneValueParts(scene: BoardScene, view: BoardView): FigurePart[] {
  if (view === 'log') return [drawAcceptorsFigure(scene)];
  const cluster = { ...drawClusterFigure(scene, drawOneValueCluster), description: describeOneValueBoard(scene, 'cluster').join(' ') };
  return view === 'cluster' || scene.frame.board?.history === undefined
    ? [cluster]
    : [cluster, ...drawSpaceTimePages(scene, PAGE_HEIGHT.article - cluster.height)];
}

function drawText(text: string, size: number, weight: 400 | 700, width: number): FigurePart[] {
  const wrapped = wrapProse(text, size, width - 2, { lineHeight: 1.25, isBold: weight === 700 });
  if (wrapped.lines.length === 0) return [];
  return [{ width, height: wrapped.height, shapes: drawProse(wrapped, 1, size * 0.95, PRINT_COLORS.ink, weight), description: text }];
}

const PREFERRED_TEXT_SIZE = 7.3;

const clusterHeightFor = (nodeCount: number): number => (nodeCount <= 3 ? 175 : nodeCount <= 5 ? 220 : nodeCount <= 9 ? 290 : 380);

function drawLoadFigure(given: BoardScene, load: LoadFrame): FigurePart[] {
  const scene = { ...given, isPrinted: true, highlight: { nodes: [], slots: [], clients: [] } };
  const { length } = scene.frame.nodes;
  const sizes = { width: FIGURE_WIDTH - 2, fontSize: MIN_FIGURE_TEXT_SIZE + 0.5, minFontSize: MIN_FIGURE_TEXT_SIZE };
  const cluster = { ...sizes, height: clusterHeightFor(Math.min(5, length)) };
  const panel = { ...sizes, height: 165 + 15 * (length + countLeaderRows(load)) };
  const shapes = [makeGroupShape(1, 1, drawLoadCluster(scene, load, cluster).cluster.shapes)];
  return [
    { width: FIGURE_WIDTH, height: cluster.height, shapes, description: '' },
    { ...panel, shapes: drawLoadPanel(scene, load, panel).shapes, description: describeLoadBoard(scene, load).join(' ') },
  ];
}

function drawClusterFigure(scene: BoardScene, drawCluster = drawBoardCluster): FigurePart {
  const height = clusterHeightFor(scene.frame.nodes.length);
  const { shapes, tokens, layout } = drawCluster(
    { ...scene, isPrinted: true, highlight: { nodes: [], slots: [], clients: [] } },
    { width: FIGURE_WIDTH, height, fontSize: PREFERRED_TEXT_SIZE, minFontSize: MIN_FIGURE_TEXT_SIZE },
    true,
  );
  const unlabeled = tokens
    .filter(({ label }) => label === null)
    .map((token) => ({ ...token.message, name: buildMessageLabel(scene, layout, [token], 'full').lines.join(', ') }));
  const note = drawFigureNote(listUnlabeledArrows(unlabeled), height, FIGURE_WIDTH);
  return {
    width: FIGURE_WIDTH,
    height: height + note.height,
    shapes: [...shapes, ...note.shapes],
    description: summarizeCluster(scene).join(' '),
  };
}

/** Returns a sentence such as `Arrows without a label: Prepare 1.n1 (n1→n2, n1→n3).`, or '' if there are no such arrows. */
function listUnlabeledArrows(messages: readonly StepMessage[]): string {
  const groups = [...new Set(messages.map(({ name }) => name))].map((name) => {
    const links = messages.filter((m) => m.name === name).map(({ from, to }) => `${formatAddress(from)}→${formatAddress(to)}`);
    return `${name} (${links.join(', ')})`;
  });
  return groups.length === 0 ? '' : `Arrows without a label: ${groups.join('; ')}.`;
}

/** This many slots usually fit side by side. */
const DEFAULT_SLOTS = 8;

/** Returns the whole log if it is not much longer than `count`, and otherwise `count` slots around `focus` or the end of the log. */
export function defaultFigureSlots(log: LogViewModel, focus: readonly Slot[], count = DEFAULT_SLOTS): SlotRange {
  const end = Math.min(log.first + log.count - 1, Math.max(log.first, log.last, ...focus));
  if (log.first === 1 && end >= log.last && end <= count * 1.5) return { first: 1, last: end };
  const [low, high] = [Math.min(...focus), Math.max(...focus)];
  const wanted = focus.length === 0 ? log.commitIndex + 1 : high - low + 1 < count ? low - 1 : low;
  const first = Math.max(log.first, Math.min(end - count + 1, wanted));
  return { first, last: Math.min(end, first + count - 1) };
}

/** Unlike the board's log, this one keeps its text size and continues below when the slots do not fit. */
function drawLogFigure(scene: BoardScene, { answers, slots: range }: RunFigureOptions): FigurePart {
  const { frame, step, hidesBallots = false } = scene;
  const t = termsOf(frame.config);
  const log = boardLogOf({ frame });
  const wanted = range ?? defaultFigureSlots(log, focusOfStep(step));
  const first = Math.max(log.first, wanted.first);
  const slots = Array.from({ length: Math.max(1, Math.min(wanted.last, log.first + log.count - 1) - first + 1) }, (_, i) => first + i);
  const toCell = (cell: DiskCell | undefined): GridCell | null => {
    if (cell === undefined || cell.state === 'empty' || cell.state === 'gap') return null;
    if (cell.state === 'folded') return { text: t.checkpointAbbreviation, detail: '', marked: false };
    const marked = answers !== 'none' && isKnownChosen(cell);
    const dashed = cell.state === 'written' || cell.isUnsynced === true;
    return { text: spellOutCell(cell), detail: hidesBallots ? '' : (cell.ballot?.text ?? ''), marked, dashed };
  };
  const takeover = step?.takeover;
  const toRow = (node: NodeViewModel): GridRow => {
    // A new leader proposes in the event in which it is elected. As on the board, its row shows the votes from before that event.
    const isNewLeader = (scene.newLeader ?? takeover?.leader) === node.id;
    const cellOf = (slot: Slot): DiskCell =>
      isNewLeader && slot >= (takeover?.firstSlot ?? 0) ? shownCellAt(scene, log, node.id, slot) : cellAt(log, node.id, slot);
    return {
      labels: [nodeName(node.id), ...(hidesBallots ? [] : [node.promised?.text ?? (isNodeDown(node) ? '' : 'none')])],
      note: isNodeDown(node) ? 'down' : node.role === 'follower' ? '' : node.role,
      cells: slots.map((slot) => toCell(cellOf(slot))),
    };
  };
  const rows = frame.nodes.map(toRow);
  if (!hides(scene, 'chosen')) {
    const cells = slots.map((slot) => toCell(log.truth[slot - log.first]));
    const brackets = listFigureBrackets(scene, { first, last: slots.at(-1)! });
    rows.push({ labels: [capitalize(t.choose.participle)], note: 'global view', cells, separated: true, brackets });
  }
  if (takeover !== undefined && takeover.proposals.length > 0) {
    const proposed = slots.map((slot) => toCell(takeover.proposals.find((proposal) => proposal.slot === slot)?.cell));
    rows.push({ labels: [`${nodeName(takeover.leader)} proposes`], cells: proposed.map((cell) => cell && { ...cell, dashed: false }) });
  }
  const has = (test: (cell: GridCell) => boolean): boolean => rows.some((row) => row.cells.some((cell) => cell !== null && test(cell)));
  const legend = [
    `Columns: ${t.slot.singular}.`,
    hidesBallots ? '' : `Cells: value above ${t.ballot.singular}.`,
    has((cell) => cell.marked) ? `Shaded: known to be ${t.choose.participle}.` : '',
    has((cell) => cell.dashed === true) ? 'Dashed: before fsync.' : '',
    rows.some((row) => row.brackets?.hasUnused) ? `Dashed bracket: unused ${t.election.plural}.` : '',
    has((cell) => cell.text === t.checkpointAbbreviation) ? `${t.checkpointAbbreviation}: in a ${t.checkpoint.singular}.` : '',
  ];
  const labelHeadings = hidesBallots ? [''] : ['', capitalize(t.promised.label)];
  return drawLogGridFigure({ labelHeadings, slotName: t.slot.singular, firstSlot: first, rows, legend: legend.filter(Boolean).join(' ') });
}
