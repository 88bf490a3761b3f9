// Plots one metric against the swept setting, with the performance model and the previous sweep. Hovering highlights a value in all charts;
// clicking opens its simulation. The table is the accessible alternative.
import { useRef, type MouseEvent } from 'react';
import type { ConfigFieldName } from '../../../core/sim/config.ts';
import type { SettingValue } from '../model/sweep.ts';
import { findNearestValue, makeSweepXAxis, makeYAxis, type ChartDimensions } from '../../../ui/kit/axis.ts';
import { useElementMetrics } from '../../../ui/kit/use-width.ts';
import { describeSweepChart, type SweepChartData, type SweepChartPoint } from './sweep-charts.ts';
import { SweepLineLabels, SweepLines, type ScaledChartProps } from './SweepLines.tsx';
import { formatSweepValue, displayUnitOf, serializeSweepValue } from './values.ts';

export interface SweepChartProps {
  readonly chart: SweepChartData;
  readonly field: ConfigFieldName;
  readonly values: readonly SettingValue[];
  readonly highlightedValue: SettingValue | null;
  readonly onHighlight: (value: SettingValue | null) => void;
  readonly onOpen: (value: SettingValue) => void;
}

/** `HEIGHT` is in rem. The margins and character width are in em of the chart's font. */
const HEIGHT = 8.5;
const MARGINS = { left: 4.6, right: 1.1, top: 1.1, bottom: 1.8 } as const;
const CHAR_WIDTH = 0.6;

export function SweepChart(props: SweepChartProps) {
  const { chart, highlightedValue } = props;
  const box = useRef<HTMLDivElement>(null);
  const { width, rem, em } = useElementMetrics(box);
  const at = highlightedValue === null ? undefined : chart.measured.find(([value]) => value === highlightedValue);
  return (
    <figure className="sweep">
      <figcaption className="sweep-head">
        <b>{chart.title}</b>
        {at !== undefined && <ValueReadout chart={chart} at={at} />}
      </figcaption>
      <div ref={box} className="sweep-box">
        {width > 0 && <ChartSvg {...props} frame={frameOf(width, rem, em)} em={em} />}
      </div>
    </figure>
  );
}

function frameOf(width: number, rem: number, em: number): ChartDimensions {
  const { left, right, top, bottom } = MARGINS;
  return { width, height: HEIGHT * rem, left: left * em, right: right * em, top: top * em, bottom: bottom * em };
}

function ValueReadout({ chart, at: [value, y] }: { readonly chart: SweepChartData; readonly at: SweepChartPoint }) {
  const model = chart.model?.find(([v]) => v === value)?.[1] ?? null;
  return (
    <span className="sweep-reading mono">
      {y === null ? 'no value' : chart.format(y)}
      {model !== null && <small> model {chart.format(model)}</small>}
    </span>
  );
}

interface ChartSvgProps extends SweepChartProps {
  readonly frame: ChartDimensions;
  readonly em: number;
}

function ChartSvg({ chart, field, values, highlightedValue, onHighlight, onOpen, frame, em }: ChartSvgProps) {
  const xAxis = makeSweepXAxis(values, frame, (v) => (serializeSweepValue(field, v).length + 2) * CHAR_WIDTH * em);
  const yOf = makeYAxis(allYValues(chart), frame, chart.cap);
  const highlightX = highlightedValue === null ? null : xAxis.x(highlightedValue);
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
      onPointerMove={(e) => onHighlight(find(e))}
      onPointerLeave={() => onHighlight(null)}
      onClick={(e) => {
        const value = find(e);
        if (value !== null) onOpen(value);
      }}
    >
      <Axes chart={chart} field={field} xAxis={xAxis} yAxis={yOf} frame={frame} em={em} />
      {highlightX !== null && <line className="sweep-looked" x1={highlightX} x2={highlightX} y1={frame.top} y2={floor} />}
      <SweepLines chart={chart} xAxis={xAxis} yAxis={yOf} highlightedValue={highlightedValue} em={em} />
      <SweepLineLabels chart={chart} xAxis={xAxis} yAxis={yOf} frame={frame} em={em} />
    </svg>
  );
}

const allYValues = ({ measured, ranges, model, before, reference }: SweepChartData): readonly (number | null)[] => [
  ...[measured, model ?? [], before ?? [], reference?.places ?? []].flatMap((places) => places.map(([, y]) => y)),
  ...ranges.map(([, , max]) => max),
];

function Axes({ chart, field, xAxis, yAxis: { y, ticks }, frame, em }: ScaledChartProps & Pick<ChartSvgProps, 'field' | 'frame'>) {
  const floor = frame.height - frame.bottom;
  const { unit } = displayUnitOf(field);
  return (
    <g aria-hidden>
      {ticks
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
