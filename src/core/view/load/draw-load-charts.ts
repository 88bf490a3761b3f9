// Draws the charts of the zoomed-out board: the commands offered and done, and their latency, with the actions marked.
import { formatDuration, formatInteger } from '../../../base/index.ts';
import { LOAD_BIN_MICROS } from '../../metrics/load/load-bin.ts';
import type { BoardArea } from '../board/board-scene.ts';
import type { ThemeColors } from '../drawing/colors.ts';
import { lineShape, makeGroupShape, rectShape, segmentShapes, textShape, type ImageShape } from '../drawing/shapes.ts';
import { BOLD_WIDTH_FACTOR, estimateTextWidth } from '../drawing/text-width.ts';
import {
  drawTimeChart,
  drawTimeTicks,
  findOutlierCutoff,
  positionOfTime,
  type ChartLine,
  type TimeAxis,
  type TimeChart,
} from '../drawing/time-chart.ts';
import type { ActionMark, LoadFrame } from './load-frame.ts';
import { placeMarkLabels } from './mark-labels.ts';

type LoadHistory = Pick<LoadFrame, 'from' | 'to' | 'points' | 'recent' | 'marks'>;

/** Sizes in multiples of the text size. */
const TITLE_HEIGHT = 1.7;
const MARKS_HEIGHT = 1.15;
const AXIS_HEIGHT = 1.6;
const SCALE_WIDTH = 3.9;
const CHART_GAP = 0.6;
const MIN_PLOT_HEIGHT = 2.3;
const MIN_CHART_WIDTH = 25;
const SAMPLE_WIDTH = 1.7;

/** The height of one chart, and of two above each other, in multiples of the text size. */
export const MIN_CHARTS_HEIGHT = {
  one: TITLE_HEIGHT + MARKS_HEIGHT + MIN_PLOT_HEIGHT + AXIS_HEIGHT,
  two: 2 * (TITLE_HEIGHT + MIN_PLOT_HEIGHT) + MARKS_HEIGHT + CHART_GAP + AXIS_HEIGHT,
} as const;

/** A current value in a chart's title. With a line, it is also that line's key. */
interface Reading {
  readonly content: string;
  readonly color: string;
  readonly line?: ChartLine;
}

interface TitledChart extends TimeChart {
  /** Ordered from long to short. */
  readonly titles: readonly string[];
  readonly readings: readonly Reading[];
}

export const formatPerSecond = (rate: number): string => formatInteger(Math.round(rate));

/** Whole milliseconds suffice for a value that changes with every bin. */
export const formatLatency = (micros: number): string => formatDuration(micros < 10_000 ? micros : Math.round(micros / 1000) * 1000);

function defineRateChart({ points, recent }: LoadHistory, c: ThemeColors): TitledChart {
  const offered = { values: points.map((point) => point.offered), color: c.ink3, isDashed: true };
  const done = { values: points.map((point) => point.done), color: c.ink, isFilled: true };
  // The replies catch up in a burst when a queue drains, so the offered load sets the scale.
  const typicalDone = done.values.toSorted((a, b) => b - a)[points.length >> 2] ?? 0;
  return {
    titles: ['Commands per second', 'Commands/s', 'Per second'],
    readings:
      recent === null
        ? []
        : [
            { content: `${formatPerSecond(recent.offered)} offered`, color: c.ink3, line: offered },
            { content: `${formatPerSecond(recent.done)} done`, color: c.ink, line: done },
          ],
    binMicros: LOAD_BIN_MICROS,
    lines: [done, offered],
    format: formatPerSecond,
    cap: Math.max(findOutlierCutoff(offered.values), typicalDone * 1.2),
  };
}

function defineLatencyChart({ points, recent }: LoadHistory, c: ThemeColors): TitledChart {
  const values = points.map(({ medianMicros }) => medianMicros);
  const micros = recent?.medianMicros ?? null;
  const reading = micros === null ? { content: 'no replies', color: c.ink2 } : { content: formatLatency(micros), color: c.ink };
  return {
    titles: ['Median latency', 'Latency'],
    readings: recent === null ? [] : [reading],
    binMicros: LOAD_BIN_MICROS,
    lines: [{ values, color: c.ink, isFilled: true }],
    format: formatDuration,
    cap: findOutlierCutoff(values),
  };
}

/** The readings end at the right edge. The title is left out if they need its room. */
function drawTitle({ titles, readings }: TitledChart, { right, fontSize, colors: c }: TimeAxis, y: number): ImageShape[] {
  const widthOf = (content: string): number => estimateTextWidth(content, fontSize) * BOLD_WIDTH_FACTOR;
  let end = right;
  const shapes = readings.toReversed().flatMap(({ content, color, line }) => {
    const label = textShape(end, y, content, fontSize, color, { weight: 600, anchor: 'end' });
    const start = end - widthOf(content) - (line === undefined ? 0 : fontSize * SAMPLE_WIDTH);
    end = start - fontSize * 0.8;
    const style = {
      stroke: color,
      round: true,
      width: fontSize * 0.15,
      ...(line?.isDashed === true && { dash: [fontSize * 0.3, fontSize * 0.3] }),
    };
    return line === undefined
      ? [label]
      : [label, lineShape(start, y - fontSize * 0.33, start + fontSize * 1.5, y - fontSize * 0.33, style)];
  });
  const title = titles.find((wording) => widthOf(wording) <= end);
  return [...(title === undefined ? [] : [textShape(0, y, title, fontSize, c.ink, { weight: 600 })]), ...shapes];
}

/** Shades each outage. Only the longest one is labeled. */
function drawOutages({ points, from }: LoadHistory, axis: TimeAxis, top: number, bottom: number, isLabeled: boolean): ImageShape[] {
  const { fontSize, colors: c } = axis;
  const xOf = (bin: number): number => positionOfTime(axis, from + bin * LOAD_BIN_MICROS);
  const periods = points.flatMap(({ isOutage }, bin) => {
    if (!isOutage || points[bin - 1]?.isOutage === true) return [];
    const end = points.findIndex((point, later) => later > bin && !point.isOutage);
    return { x: xOf(bin), w: xOf(end < 0 ? points.length : end) - xOf(bin) };
  });
  const longest = periods.toSorted((a, b) => b.w - a.w)[0];
  const hasLabel = isLabeled && longest !== undefined && longest.w >= estimateTextWidth('outage', fontSize);
  return [
    ...periods.map(({ x, w }) => rectShape(x, top, w, bottom - top, 0, { fill: c.badSoft })),
    ...(hasLabel ? [textShape(longest.x + longest.w / 2, bottom - fontSize * 0.4, 'outage', fontSize, c.bad, { anchor: 'middle' })] : []),
  ];
}

/** Draws the labels above the height `y`. */
function drawMarkLabels(marks: readonly ActionMark[], axis: TimeAxis, y: number): ImageShape[] {
  const { fontSize, colors: c } = axis;
  return placeMarkLabels(marks, axis).flatMap(({ content, start, width }) => [
    rectShape(start, y - fontSize * 1.4, width, fontSize * 1.3, fontSize * 0.65, { fill: c.cell }),
    textShape(start + width / 2, y - fontSize * 0.4, content, fontSize, c.ink, { weight: 500, anchor: 'middle' }),
  ]);
}

/** Draws the charts above each other, over one time axis. */
function drawStack(
  history: LoadHistory,
  charts: readonly TitledChart[],
  { width, height, fontSize, minFontSize = 0 }: BoardArea,
  colors: ThemeColors,
): ImageShape[] {
  const axis = { from: history.from, to: history.to, left: fontSize * SCALE_WIDTH, right: width, fontSize, colors };
  const scaleAxis = { ...axis, fontSize: Math.max(minFontSize, fontSize * 0.92) };
  const axisTop = height - fontSize * AXIS_HEIGHT;
  const pitch = (axisTop + fontSize * (CHART_GAP - MARKS_HEIGHT)) / charts.length;
  const plotsTop = fontSize * (TITLE_HEIGHT + MARKS_HEIGHT);
  const marked = history.marks.map(({ at }) => positionOfTime(axis, at));
  const plots = charts.flatMap((chart, i) => {
    const top = plotsTop + i * pitch;
    const bottom = top + pitch - fontSize * (TITLE_HEIGHT + CHART_GAP);
    const isLast = i === charts.length - 1;
    const lines = marked.map((x) => [x, top, x, bottom]);
    return [
      ...drawTitle(chart, axis, i === 0 ? fontSize * (TITLE_HEIGHT - 0.6) : top - fontSize * 0.6),
      ...drawOutages(history, scaleAxis, top, bottom, isLast && bottom - top > fontSize * 2.6),
      ...segmentShapes(lines, { stroke: colors.ink3, dash: [fontSize * 0.15, fontSize * 0.22] }),
      ...drawTimeChart(chart, scaleAxis, top, bottom),
    ];
  });
  return [...plots, ...drawTimeTicks(scaleAxis, axisTop), ...drawMarkLabels(history.marks, scaleAxis, plotsTop)];
}

/** In a low area, the charts stand side by side. If that is too narrow, the latency is only a figure. */
export function drawLoadCharts(history: LoadHistory, area: BoardArea, colors: ThemeColors): ImageShape[] {
  const { width, height, fontSize } = area;
  const [rates, latency] = [defineRateChart(history, colors), defineLatencyChart(history, colors)];
  if (height >= fontSize * MIN_CHARTS_HEIGHT.two) return drawStack(history, [rates, latency], area, colors);
  if (width < 2 * fontSize * MIN_CHART_WIDTH) {
    const merged = { ...rates, readings: [...rates.readings, ...latency.readings] };
    return drawStack(history, [merged], area, colors);
  }
  const half = { ...area, width: width / 2 - fontSize * 0.8 };
  return [rates, latency].map((chart, i) => makeGroupShape(i * (width - half.width), 0, drawStack(history, [chart], half, colors)));
}
