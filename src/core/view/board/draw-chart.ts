// Draws the board's chart: throughput and median latency over the recent past.
import { lineShape, makeGroupShape, rectShape, textShape, type ImageShape } from '../drawing/shapes.ts';
import type { BoardFrame } from './board-frame.ts';
import type { BoardArea, BoardScene } from './board-scene.ts';
import { formatDuration, formatInteger } from '../../../base/index.ts';

type Trend = NonNullable<BoardFrame['trend']>;

interface Series {
  readonly title: string;
  readonly values: readonly number[];
  readonly format: (v: number) => string;
}

function seriesOf({ bins, binMicros }: Trend): readonly Series[] {
  // The last bin is incomplete, so its rate would be too low.
  const complete = bins.length > 1 ? bins.slice(0, -1) : bins;
  return [
    {
      title: 'Throughput',
      values: complete.map((b) => (b.answered * 1_000_000) / binMicros),
      format: (v: number) => `${formatInteger(Math.round(v))}/s`,
    },
    { title: 'Median latency', values: complete.map((b) => b.p50Micros ?? 0), format: formatDuration },
  ];
}

export function drawBoardChart({ colors: c }: BoardScene, trend: Trend, { width, height, text }: BoardArea): ImageShape[] {
  if (trend.bins.every((b) => b.answered === 0))
    return [textShape(width / 2, height / 2, 'No client has had a reply yet.', text * 1.2, c.ink2, { anchor: 'middle' })];
  const left = text * 5;
  const plotHeight = (height - text * 1.6) / 2 - text * 2.6;
  const series = seriesOf(trend);
  const charts = series.map(({ title, values, format }, row) => {
    const max = Math.max(1, ...values);
    const barWidth = (width - left) / values.length;
    const color = c.nodes[row * 2]!;
    return makeGroupShape(0, row * (plotHeight + text * 2.6) + text * 2.2, [
      textShape(left, -text * 0.7, title, text * 1.15, c.ink, { weight: 700 }),
      ...[0, max].flatMap((value) => {
        const y = plotHeight * (1 - value / max);
        return [
          lineShape(left, y, width, y, { stroke: c.line }),
          textShape(left - text * 0.5, y + text * 0.35, value === 0 ? '0' : format(value), text, c.ink2, { anchor: 'end' }),
        ];
      }),
      ...values.map((value, i) =>
        rectShape(left + i * barWidth, plotHeight * (1 - value / max), barWidth * 0.86, (plotHeight * value) / max, 0, { fill: color }),
      ),
    ]);
  });
  const end = trend.from + series[0]!.values.length * trend.binMicros;
  return [
    ...charts,
    textShape(left, height - text * 0.5, formatDuration(trend.from), text, c.ink2),
    textShape(width, height - text * 0.5, formatDuration(end), text, c.ink2, { anchor: 'end' }),
  ];
}

/** Describes the chart for screen readers. */
export const describeBoardChart = (trend: Trend): string[] =>
  seriesOf(trend).map(
    ({ title, values, format }) => `${title}: at most ${format(Math.max(0, ...values))}, most recently ${format(values.at(-1) ?? 0)}.`,
  );
