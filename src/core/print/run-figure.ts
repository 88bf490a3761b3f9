// Draws one moment of a run as a black-and-white figure for print.
import { formatAddress, notate, verbatim } from '../../base/index.ts';
import type { BoardView } from '../history/run-annotations.ts';
import { namedMessages, summarizeCluster, withoutAnswers, type BoardScene } from '../view/board/board-scene.ts';
import { describeBoardChart, drawBoardChart } from '../view/board/draw-chart.ts';
import { drawBoardCluster } from '../view/board/draw-cluster.ts';
import type { StepMessage } from '../view/board/step.ts';
import { makeGroupShape, rectShape, textShape, type ImageShape, type VectorImage } from '../view/drawing/shapes.ts';
import { BOLD_WIDTH_FACTOR, wrapToWidth } from '../view/drawing/text-width.ts';
import type { Frame } from '../view/frame.ts';
import { drawFigureNote, FIGURE_WIDTH, MIN_FIGURE_TEXT_SIZE, PRINT_COLORS, type FigurePart } from './figure-style.ts';
import { drawLogFigure, type LogFigureOptions } from './log-figure.ts';
import { drawSpaceTimeFigure } from './space-time-figure.ts';

interface RunFigureOptions extends LogFigureOptions {
  readonly view: BoardView;
  /** Printed above the figure. */
  readonly title?: string;
  /** Printed below the figure. */
  readonly caption?: string;
  /** Omits ballots, for a lesson that has not introduced them. */
  readonly hidesBallots?: boolean;
}

/** Frames of a frozen engine have no data for a diagram or a chart. */
export const hasFigureData = ({ board }: Frame, view: BoardView): boolean =>
  view === 'chart' ? board?.trend !== undefined : view !== 'space-time' || board?.spaceTime !== undefined;

const PART_GAP = 8;
const MIN_WIDTH_WITH_TEXT = 240;

export function drawRunFigure(frame: Frame, options: RunFigureOptions): VectorImage {
  const { title = '', caption = '' } = options;
  const body = drawParts(frame, options);
  const width = Math.max(...body.map((part) => part.width), title === '' && caption === '' ? 0 : MIN_WIDTH_WITH_TEXT);
  const parts = [...drawText(verbatim(title), 11, 700, width), ...body, ...drawText(caption, 9, 400, width)];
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
    title: title === '' ? FIGURE_NAMES[options.view] : title,
    description: notate(parts.map((part) => part.description).join(' ')),
    shapes: [rectShape(0, 0, width, height, 0, { fill: PRINT_COLORS.surface }), ...shapes],
  };
}

const FIGURE_NAMES: Readonly<Record<BoardView, string>> = {
  both: 'Figure of the cluster and its logs',
  cluster: 'Figure of the cluster',
  log: 'Figure of the logs',
  'space-time': 'Figure of the space–time diagram',
  chart: 'Chart of throughput and latency',
};

function drawParts(frame: Frame, options: RunFigureOptions): FigurePart[] {
  const { view, answers, hidesBallots = false } = options;
  const complete: BoardScene = { frame, step: frame.board?.step ?? null, t: frame.at, progress: 1, colors: PRINT_COLORS, hidesBallots };
  const scene = answers === 'all' ? complete : withoutAnswers(complete);
  const { spaceTime, trend } = scene.frame.board ?? {};
  if (view === 'space-time' && spaceTime !== undefined) return [drawSpaceTimeFigure(spaceTime)];
  if (view === 'chart' && trend !== undefined) {
    // The inset leaves room for the longest axis labels.
    const [inset, height] = [14, 200];
    const gray = { ...scene, colors: { ...PRINT_COLORS, nodes: PRINT_COLORS.nodes.map(() => PRINT_COLORS.lineStrong) } };
    const chart = drawBoardChart(gray, trend, { width: FIGURE_WIDTH - inset - 1, height, text: MIN_FIGURE_TEXT_SIZE + 0.5 });
    return [{ width: FIGURE_WIDTH, height, shapes: [makeGroupShape(inset, 0, chart)], description: describeBoardChart(trend).join(' ') }];
  }
  return [...(view === 'log' ? [] : [drawClusterFigure(scene)]), ...(view === 'cluster' ? [] : [drawLogFigure(scene, options)])];
}

function drawText(text: string, size: number, weight: 400 | 700, width: number): FigurePart[] {
  const lines = wrapToWidth(text, size * (weight === 700 ? BOLD_WIDTH_FACTOR : 1), width - 2, Infinity);
  if (lines.length === 0) return [];
  const shapes = lines.map((line, i) => textShape(1, size * (0.95 + i * 1.25), line, size, PRINT_COLORS.ink, { weight }));
  return [{ width, height: lines.length * size * 1.25, shapes, description: text }];
}

const PREFERRED_TEXT_SIZE = 7.3;

function drawClusterFigure(scene: BoardScene): FigurePart {
  const { nodes } = scene.frame;
  const height = nodes.length <= 3 ? 175 : nodes.length <= 5 ? 220 : nodes.length <= 9 ? 290 : 380;
  const { shapes, labels } = drawBoardCluster(
    { ...scene, isPrinted: true, highlight: { nodes: [], slots: [], clients: [] } },
    { width: FIGURE_WIDTH, height, text: PREFERRED_TEXT_SIZE, minText: MIN_FIGURE_TEXT_SIZE },
  );
  const unlabeled = namedMessages(scene).filter(({ id }) => !labels.has(id));
  const note = drawFigureNote(listUnlabeledArrows(unlabeled), height, FIGURE_WIDTH);
  return {
    width: FIGURE_WIDTH,
    height: height + note.height,
    shapes: [...shapes.map(adaptToPrint), ...note.shapes],
    description: summarizeCluster(scene).join(' '),
  };
}

/** Returns a sentence such as `Arrows without a label: Accept (n1→n2, n1→n3).`, or '' if there are no such arrows. */
function listUnlabeledArrows(messages: readonly StepMessage[]): string {
  const groups = [...new Set(messages.map(({ name }) => name))].map((name) => {
    const links = messages.filter((m) => m.name === name).map(({ from, to }) => `${formatAddress(from)}→${formatAddress(to)}`);
    return `${name} (${links.join(', ')})`;
  });
  return groups.length === 0 ? '' : `Arrows without a label: ${groups.join('; ')}.`;
}

/** Enlarges the smallest text of a crowded cluster, and removes the faint dots of other messages, which look like dirt on paper. */
function adaptToPrint(shape: ImageShape): ImageShape {
  if (shape.kind === 'text') return { ...shape, size: Math.max(shape.size, MIN_FIGURE_TEXT_SIZE) };
  if (shape.kind === 'group') return { ...shape, shapes: shape.shapes.filter((inner) => !isFaintDot(inner)).map(adaptToPrint) };
  return shape.stroke === PRINT_COLORS.surface ? { ...shape, width: 0.75 } : shape;
}

const isFaintDot = (shape: ImageShape): boolean => shape.kind === 'path' && shape.fill !== undefined && (shape.opacity ?? 1) < 1;
