// Plots one metric against the swept setting, with the performance model and the previous sweep. Hovering highlights a value in all charts;
// clicking opens its simulation. The table is the accessible alternative.
import { useRef, type MouseEvent } from 'react';
import { line } from 'd3-shape';
import type { ConfigFieldName } from '../../../../core/sim/types.ts';
import type { SettingValue } from '../model/sweep.ts';
import {
  findNearestValue,
  makeSweepXAxis,
  makeYAxis,
  type ChartDimensions,
  type ChartXAxis,
  type ChartYAxis,
} from '../../../../ui/kit/axis.ts';
import { useElementMetrics } from '../../../../ui/kit/observe-size.ts';
import { formatInteger } from '../../../../base/index.ts';
import { describeSweepChart, type SweepChartData, type SweepChartPoint } from './sweep-charts.ts';
import { formatSweepValue, displayUnitOf, serializeSweepValue } from './values.ts';
import { highlightSweepValue, openSweepValue, useSweepStore } from '../state/sweep-store.ts';
import { boxesOverlap, type TextBox } from '../../../../core/view/drawing/text-width.ts';

interface SweepChartProps {
  readonly chart: SweepChartData;
  readonly field: ConfigFieldName;
  readonly values: readonly SettingValue[];
  readonly size: keyof typeof HEIGHTS;
}

/** A chart with its size and scales. */
interface Plot {
  readonly chart: SweepChartData;
  readonly xAxis: ChartXAxis;
  readonly yAxis: ChartYAxis;
  readonly frame: ChartDimensions;
  /** Font size of the chart, in pixels. */
  readonly em: number;
}

/** `HEIGHTS` are in rem. The margins and character width are in em of the chart's font. */
const HEIGHTS = { small: 8.5, large: 13 } as const;
const MARGINS = { left: 4.6, right: 1.1, top: 1.1, bottom: 1.8 } as const;
const CHAR_WIDTH = 0.6;

export function SweepChart(props: SweepChartProps) {
  const { chart, size } = props;
  const highlighted = useSweepStore((s) => s.highlighted);
  const box = useRef<HTMLDivElement>(null);
  const { width, rem, em } = useElementMetrics(box);
  const { left, right, top, bottom } = MARGINS;
  const frame = { width, height: HEIGHTS[size] * rem, left: left * em, right: right * em, top: top * em, bottom: bottom * em };
  const highlightedY = (points: readonly SweepChartPoint[] | null) => points?.find(([value]) => value === highlighted)?.[1];
  const [y, model = null] = [highlightedY(chart.measured), highlightedY(chart.model)];
  return (
    <figure className="sweep" data-size={size}>
      <figcaption className="sweep-head">
        <b>{chart.title}</b>
        {y !== undefined && (
          <span className="sweep-reading mono">
            {y === null ? 'no value' : chart.format(y)}
            {model !== null && <small> model {chart.format(model)}</small>}
          </span>
        )}
      </figcaption>
      <div ref={box} className="sweep-box" style={{ minHeight: frame.height }}>
        {width > 0 && <ChartSvg {...props} frame={frame} em={em} />}
      </div>
    </figure>
  );
}

function ChartSvg({ chart, field, values, frame, em }: SweepChartProps & Pick<Plot, 'frame' | 'em'>) {
  const highlighted = useSweepStore((s) => s.highlighted);
  const xAxis = makeSweepXAxis(values, frame, (v) => (serializeSweepValue(field, v).length + 2) * CHAR_WIDTH * em);
  const plot = { chart, xAxis, yAxis: makeYAxis(allYValues(chart), frame, chart.cap), frame, em };
  const highlightX = highlighted === null ? null : xAxis.x(highlighted);
  const floor = frame.height - frame.bottom;
  const find = (event: MouseEvent<SVGSVGElement>): SettingValue | null => {
    const place = event.clientX - event.currentTarget.getBoundingClientRect().left;
    const measuredValues = chart.measured.map(([value]) => value);
    return findNearestValue(measuredValues, xAxis.x, place);
  };
  return (
    <svg
      className="sweep-drawing"
      width={frame.width}
      height={frame.height}
      role="img"
      aria-label={describeSweepChart(chart, (v) => formatSweepValue(field, v))}
      onPointerMove={(e) => highlightSweepValue(find(e))}
      onPointerLeave={() => highlightSweepValue(null)}
      onClick={(e) => {
        const value = find(e);
        if (value !== null) openSweepValue(value);
      }}
    >
      <Axes {...plot} field={field} />
      {highlightX !== null && <line className="sweep-looked" x1={highlightX} x2={highlightX} y1={frame.top} y2={floor} />}
      <SweepLines {...plot} />
      <g aria-hidden>
        {placeLineLabels(plot).map(({ of, text, x, y, anchor }) => (
          <text key={of} className="sweep-label" data-of={of} x={x} y={y} textAnchor={anchor}>
            {text}
          </text>
        ))}
      </g>
    </svg>
  );
}

const allYValues = ({ measured, ranges, model, before, reference }: SweepChartData): readonly (number | null)[] => [
  ...[measured, model ?? [], before ?? [], reference?.places ?? []].flatMap((places) => places.map(([, y]) => y)),
  ...ranges.map(([, , max]) => max),
];

function Axes({ chart, field, xAxis, yAxis: { y, ticks }, frame, em }: Plot & Pick<SweepChartProps, 'field'>) {
  const floor = frame.height - frame.bottom;
  const { unit } = displayUnitOf(field);
  const hasValues = allYValues(chart).some((value) => value !== null);
  return (
    <g aria-hidden>
      {ticks
        .filter((t) => hasValues || t === 0)
        .filter((t) => !chart.integerTicks || Number.isInteger(t))
        .map((t) => (
          <g key={t} transform={`translate(0 ${y(t)})`}>
            <line className="sweep-grid" data-zero={t === 0 || undefined} x1={frame.left} x2={frame.width - frame.right} />
            <text className="sweep-tick" x={frame.left - 0.5 * em} dy="0.32em" textAnchor="end">
              {chart.format(t)}
            </text>
          </g>
        ))}
      {xAxis.labels.map((v) => (
        <text key={v} className="sweep-tick" x={xAxis.x(v)} y={floor + 1.4 * em} textAnchor="middle">
          {serializeSweepValue(field, v)}
        </text>
      ))}
      <text className="sweep-tick" x={0} y={floor + 1.4 * em}>
        {unit}
      </text>
    </g>
  );
}

/** A value above the axis cap is drawn as an arrow, with its number if there is room. */
function SweepLines(plot: Plot) {
  const highlighted = useSweepStore((s) => s.highlighted);
  const { chart, xAxis, yAxis, em } = plot;
  const { x, kind } = xAxis;
  const { measured, model, before, reference } = chart;
  const path = line<SweepChartPoint>()
    .defined(([, v]) => v !== null)
    .x(([value]) => x(value))
    .y(([, v]) => clampedY(yAxis, v!));
  const d = (places: readonly SweepChartPoint[] | null | undefined): string => (places ? (path([...places]) ?? '') : '');
  return (
    <g data-names={kind === 'names' || undefined}>
      <path className="sweep-line" data-of="reference" d={d(reference?.places)} />
      <path className="sweep-line" data-of="before" d={d(before)} />
      <path className="sweep-line" data-of="model" d={d(model)} />
      <path className="sweep-line" data-of="measured" d={d(measured)} />
      <path className="sweep-range" d={rangeBars(chart.ranges, x, yAxis, em)} />
      {kind === 'names' && <path className="sweep-dash" d={dashes(model ?? [], x, yAxis, em)} />}
      <Points {...plot} highlighted={highlighted} />
    </g>
  );
}

const clampedY = ({ y, cap }: ChartYAxis, value: number): number => y(cap === null ? value : Math.min(cap, value));

/** Half the length, in em, of the dash that marks the model's prediction for a categorical value. */
const DASH_HALF_LENGTH = 1.4;
const dashes = (places: readonly SweepChartPoint[], x: ChartXAxis['x'], yAxis: ChartYAxis, em: number): string =>
  places
    .map(([value, v]) => (v === null ? '' : `M${x(value) - DASH_HALF_LENGTH * em} ${clampedY(yAxis, v)}h${2 * DASH_HALF_LENGTH * em}`))
    .join('');

/** Width, in em, of the caps at the ends of a range bar. */
const RANGE_CAP_WIDTH = 0.7;
function rangeBars(ranges: SweepChartData['ranges'], x: ChartXAxis['x'], yAxis: ChartYAxis, em: number): string {
  const cap = `m${(-RANGE_CAP_WIDTH * em) / 2} 0h${RANGE_CAP_WIDTH * em}m${(-RANGE_CAP_WIDTH * em) / 2} 0`;
  return ranges.map(([value, min, max]) => `M${x(value)} ${clampedY(yAxis, min)}${cap}V${clampedY(yAxis, max)}${cap}`).join('');
}

/** In em: the radius of a point, the radius of the highlighted point, and the width of an arrow's label. */
const RADIUS = 0.32;
const HIGHLIGHT_RADIUS = 0.5;
const ARROW_LABEL_WIDTH = 3;

function Points({ chart, xAxis: { x }, yAxis, em, highlighted }: Plot & { readonly highlighted: SettingValue | null }) {
  let lastLabelX = Number.NEGATIVE_INFINITY;
  return chart.measured.map(([value, v]) => {
    if (v === null) return null;
    const r = (value === highlighted ? HIGHLIGHT_RADIUS : RADIUS) * em;
    const place = { x: x(value), y: clampedY(yAxis, v), r };
    if (yAxis.cap === null || v <= yAxis.cap) return <circle key={value} className="sweep-point" cx={place.x} cy={place.y} r={r} />;
    const showLabel = place.x - lastLabelX >= ARROW_LABEL_WIDTH * em;
    if (showLabel) lastLabelX = place.x;
    return <Arrow key={value} {...place} text={showLabel ? formatInteger(Math.round(v)) : ''} em={em} />;
  });
}

function Arrow({ x, y, r, text, em }: Readonly<Record<'x' | 'y' | 'r' | 'em', number>> & { readonly text: string }) {
  return (
    <g className="sweep-over">
      <path d={`M${x - 1.4 * r} ${y + r}L${x} ${y - 1.4 * r}L${x + 1.4 * r} ${y + r}Z`} />
      <text className="sweep-tick" x={x} y={y + 1.7 * em} textAnchor="middle">
        {text}
      </text>
    </g>
  );
}

// Places each line's label above or below one of the line's ends, without overlapping other labels.
export interface ChartLineLabel {
  readonly of: 'measured' | 'model' | 'before' | 'reference';
  readonly text: string;
  readonly x: number;
  readonly y: number;
  readonly anchor: 'start' | 'end';
}

/** In em: a label's offset above its line, its offset below, and the width of a character. */
const ABOVE = 0.6;
const BELOW = 1.4;
const LABEL_CHAR_WIDTH = 0.56;

type Point = readonly [x: number, y: number];

export function placeLineLabels({ chart, xAxis, yAxis, frame, em }: Plot): readonly ChartLineLabel[] {
  const pointsOf = (places: readonly SweepChartPoint[] | null | undefined): readonly Point[] =>
    (places ?? []).flatMap(([value, y]) => (y === null ? [] : [[xAxis.x(value), clampedY(yAxis, y)] as const]));
  const lines = [chart.measured, chart.model, chart.before, chart.reference?.places].map(pointsOf);
  const taken: (ChartLineLabel & { readonly box: TextBox })[] = [];
  const add = (of: ChartLineLabel['of'], text: string, points: readonly Point[], end: 'first' | 'last'): void => {
    if (points.length === 0) return;
    const places = (end === 'first' ? ['first', 'last'] : ['last', 'first']).flatMap((at) => {
      const anchor = at === 'first' ? ('start' as const) : ('end' as const);
      const [px, py] = at === 'first' ? points[0]! : points.at(-1)!;
      const x = anchor === 'start' ? Math.max(frame.left, px - 0.25 * em) : Math.min(frame.width - 0.125 * em, px + 0.5 * em);
      return [py - ABOVE * em, py + BELOW * em].map((y) => ({ of, text, x, y, anchor, box: boxOf(text, x, y, anchor, em) }));
    });
    const free = places.filter((l) => isInside(l.box, frame, em) && taken.every((t) => !boxesOverlap(t.box, l.box)));
    // Prefer a label position that no chart line crosses; otherwise use a free position at the preferred end of the line.
    const best = free.find((l) => lines.every((points) => !crossesBox(points, l.box))) ?? free.find((l) => l.anchor === places[0]!.anchor);
    if (best !== undefined) taken.push(best);
  };
  add('measured', 'measured', lines[0]!, 'last');
  add('model', 'model', lines[1]!, 'last');
  add('reference', chart.reference?.label ?? '', lines[3]!, 'first');
  add('before', 'before', lines[2]!, 'first');
  return taken;
}

function boxOf(text: string, x: number, y: number, anchor: ChartLineLabel['anchor'], em: number): TextBox {
  const width = text.length * LABEL_CHAR_WIDTH * em;
  const left = anchor === 'start' ? x : x - width;
  return { left, right: left + width, top: y - 0.9 * em, bottom: y + 0.2 * em };
}

const isInside = ({ top, bottom }: TextBox, frame: ChartDimensions, em: number): boolean =>
  top >= 0 && bottom <= frame.height - frame.bottom + 0.1 * em;

/** Tests whether a polyline crosses a box, using each segment's height at the left and right edges of the box. */
function crossesBox(points: readonly Point[], { left, right, top, bottom }: TextBox): boolean {
  return points.slice(1).some(([x2, y2], i) => {
    const [x1, y1] = points[i]!;
    if (x2 <= left || x1 >= right || x1 === x2) return false;
    const at = (x: number): number => y1 + ((y2 - y1) * (Math.min(x2, Math.max(x1, x)) - x1)) / (x2 - x1);
    const [a, b] = [at(left), at(right)];
    return Math.max(a, b) > top && Math.min(a, b) < bottom;
  });
}
