// Lines, points and line labels of a sweep chart. A value above the axis cap is drawn as an arrow, with its number if there is room.
import { line } from 'd3-shape';
import type { SettingValue } from '../model/sweep.ts';
import type { ChartDimensions, ChartXAxis, ChartYAxis } from '../../../ui/kit/axis.ts';
import { formatInteger } from '../../../base/units.ts';
import type { SweepChartData, SweepChartPoint } from './sweep-charts.ts';
import { placeLineLabels } from './line-labels.ts';

export interface ScaledChartProps {
  readonly chart: SweepChartData;
  readonly xAxis: ChartXAxis;
  readonly yAxis: ChartYAxis;
  /** Font size of the chart, in pixels. */
  readonly em: number;
}

type LinesProps = ScaledChartProps & { readonly highlightedValue: SettingValue | null };

export function SweepLines({ chart, xAxis, yAxis, em, highlightedValue }: LinesProps) {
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
      <Points chart={chart} xAxis={xAxis} yAxis={yAxis} em={em} highlightedValue={highlightedValue} />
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

function Points({ chart, xAxis: { x }, yAxis, em, highlightedValue }: LinesProps) {
  let lastLabelX = Number.NEGATIVE_INFINITY;
  return chart.measured.map(([value, v]) => {
    if (v === null) return null;
    const r = (value === highlightedValue ? HIGHLIGHT_RADIUS : RADIUS) * em;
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

export function SweepLineLabels({ chart, xAxis, yAxis, frame, em }: ScaledChartProps & { readonly frame: ChartDimensions }) {
  return (
    <g aria-hidden>
      {placeLineLabels(chart, xAxis, yAxis, frame, em).map(({ of, text, x, y, anchor }) => (
        <text key={of} className="sweep-label" data-of={of} x={x} y={y} textAnchor={anchor}>
          {text}
        </text>
      ))}
    </g>
  );
}
