// Draws values over virtual time. The board's charts and those of the Metrics panel both use it.
import type { Micros } from '../../../base/index.ts';
import { computeTimeTicks, formatTick } from '../ticks.ts';
import type { ThemeColors } from './colors.ts';
import { lineShape, pathShape, roundCoordinate, segmentShapes, textShape, type ImageShape, type Point } from './shapes.ts';
import { estimateTextWidth } from './text-width.ts';

export interface ChartLine {
  /** One value for each bin. The line has a gap where it is null. */
  readonly values: readonly (number | null)[];
  readonly color: string;
  readonly isDashed?: boolean;
  /** Tints the area below the line. */
  readonly isFilled?: boolean;
}

/** The horizontal extent of a plot. The labels of its values lie to the left of it. */
export interface TimeAxis {
  readonly from: Micros;
  readonly to: Micros;
  readonly left: number;
  readonly right: number;
  readonly fontSize: number;
  readonly colors: ThemeColors;
}

export interface TimeChart {
  /** The first bin begins at the start of the axis. */
  readonly binMicros: Micros;
  readonly lines: readonly ChartLine[];
  readonly format: (value: number) => string;
  /** The scale ends near this value. A line that exceeds it is cut off, and its peak is labeled. */
  readonly cap?: number;
}

export const positionOfTime = ({ from, to, left, right }: TimeAxis, at: Micros): number =>
  left + ((at - from) / (to - from)) * (right - left);

const ROUND_FACTORS = [1, 1.2, 1.5, 2, 2.5, 3, 4, 5, 6, 8, 10];

function roundUp(value: number): number {
  let decade = 1;
  while (decade * 10 < value) decade *= 10;
  return ROUND_FACTORS.map((factor) => factor * decade).find((round) => round >= value && Number.isInteger(round))!;
}

/** Returns a cap that cuts off one or two past values if they are far above all others. The latest value may be the start of a trend. */
export function findOutlierCutoff(values: readonly (number | null)[]): number {
  const known = values.filter((value) => value !== null);
  const third = known.toSorted((a, b) => b - a)[2] ?? 0;
  return third > 0 ? Math.max(third * 1.5, known.at(-1)!) : Infinity;
}

/** Returns the runs of consecutive items that pass the test. */
function splitRuns<T>(items: readonly T[], test: (item: T) => boolean): T[][] {
  const runs: T[][] = [[]];
  for (const item of items)
    if (test(item)) runs.at(-1)!.push(item);
    else runs.push([]);
  return runs.filter((run) => run.length > 0);
}

const joinPoints = (points: readonly Point[]): string => points.map(({ x, y }) => `${roundCoordinate(x)} ${roundCoordinate(y)}`).join('L');

/** Draws the plot between the heights `top` and `bottom`, with its grid and the labels of its scale. */
export function drawTimeChart(
  { binMicros, lines, format, cap = Infinity }: TimeChart,
  axis: TimeAxis,
  top: number,
  bottom: number,
): ImageShape[] {
  const { from, left, right, fontSize, colors: c } = axis;
  const largest = Math.max(0, ...lines.flatMap(({ values }) => values.filter((value) => value !== null)));
  const scaleEnd = roundUp(Math.min(cap, largest));
  const yOf = (value: number): number => bottom - (Math.min(value, scaleEnd) / scaleEnd) * (bottom - top);
  const plotted = lines.map((line) => {
    const points = line.values.map((value, bin) => ({
      value,
      x: positionOfTime(axis, from + (bin + 0.5) * binMicros),
      y: yOf(value ?? 0),
    }));
    return { ...line, points, runs: splitRuns(points, ({ value }) => value !== null) };
  });
  const strokes = plotted.flatMap(({ runs, color, isDashed, isFilled }) => {
    if (runs.length === 0) return [];
    // A single value becomes a dot, because the line has round ends.
    const d = runs.map((run) => `M${joinPoints(run.length === 1 ? [run[0]!, { ...run[0]!, x: run[0]!.x + 0.1 }] : run)}`).join('');
    const area = runs.map((run) => `M${joinPoints([{ x: run[0]!.x, y: bottom }, ...run, { x: run.at(-1)!.x, y: bottom }])}Z`).join('');
    const style = isDashed === true ? { width: fontSize * 0.13, dash: [fontSize * 0.3, fontSize * 0.3] } : { width: fontSize * 0.14 };
    return [
      ...(isFilled === true ? [pathShape(area, { fill: color, opacity: 0.07 })] : []),
      pathShape(d, { stroke: color, round: true, ...style }),
    ];
  });
  const peaks = plotted.flatMap(({ points, color }) =>
    splitRuns(points, ({ value }) => (value ?? 0) > scaleEnd).map((run) => {
      const content = `↑ ${format(Math.max(...run.map(({ value }) => value!)))}`;
      const width = estimateTextWidth(content, fontSize) * 1.1;
      const after = run.at(-1)!.x + fontSize * 0.6;
      return { content, color, width, x: after + width <= right ? after : Math.max(left, run[0]!.x - fontSize * 0.6 - width) };
    }),
  );
  const label = (value: string, y: number): ImageShape => textShape(left - fontSize * 0.45, y, value, fontSize, c.ink3, { anchor: 'end' });
  const grid = [top, (top + bottom) / 2].map((y) => [left, y, right, y]);
  return [
    ...segmentShapes(grid, { stroke: c.lineSoft }),
    lineShape(left, bottom, right, bottom, { stroke: c.lineStrong }),
    label('0', bottom),
    ...(largest === 0 ? [] : [label(format(scaleEnd), top + fontSize * 0.8)]),
    ...strokes,
    ...peaks
      .filter((peak, i) => peaks.slice(i + 1).every(({ x, width }) => x >= peak.x + peak.width || x + width <= peak.x))
      .map(({ content, color, x }) => textShape(x, top + fontSize * 0.95, content, fontSize, color, { weight: 600, halo: c.surface })),
  ];
}

/** Draws the times below a plot that ends at the height `y`. */
export function drawTimeTicks(axis: TimeAxis, y: number): ImageShape[] {
  const { from, to, left, right, fontSize, colors: c } = axis;
  const { every, at } = computeTimeTicks(from, to, ((to - from) * fontSize * 4.6) / Math.max(1, right - left));
  const ticks = at.map((time) => ({ x: positionOfTime(axis, time), content: formatTick(time, every) }));
  const lines = ticks.map(({ x }) => [x, y, x, y + fontSize * 0.25]);
  return [
    ...segmentShapes(lines, { stroke: c.lineStrong }),
    ...ticks.map(({ x, content }) => {
      const middle = Math.min(x, right - estimateTextWidth(content, fontSize) / 2);
      return textShape(middle, y + fontSize * 1.2, content, fontSize, c.ink3, { anchor: 'middle' });
    }),
  ];
}
