// Charts and a table of leader, throughput, latency, queues and messages per time bin. The engine replays the run on demand to
// compute them. Clicking a chart seeks to that time.
import { scaleLinear } from 'd3-scale';
import { useEffect, useRef, useState, type KeyboardEvent } from 'react';
import { errorMessageOf, formatAddress, formatDuration, formatTime, nodeName } from '../../../base/index.ts';
import type { MomentMetrics } from '../../../core/metrics/trend.ts';
import { CSS_THEME_COLORS } from '../../../core/view/drawing/colors.ts';
import { drawTimeChart, drawTimeTicks, findOutlierCutoff, type TimeAxis } from '../../../core/view/drawing/time-chart.ts';
import { leadershipColorIndex } from '../../../core/view/labels.ts';
import type { LeaderSpan, TrendViewModel } from '../../../runtime/host/protocol.ts';
import { TableHead } from '../../kit/Lists.tsx';
import { useElementMetrics } from '../../kit/observe-size.ts';
import { Section } from '../../kit/Panel.tsx';
import { makeScrubHandlers } from '../../kit/scrub.ts';
import { ErrorMessage } from '../../kit/Status.tsx';
import { SvgShapes } from '../../kit/SvgShapes.tsx';
import { seekTime } from '../../state/controls/actions.ts';
import { engine } from '../../state/engine/engine-client.ts';
import { onPaint } from '../../state/engine/frame-source.ts';
import { useRunState } from '../../state/engine/run-state.ts';
import { coalesceCalls } from '../../state/page/throttle.ts';
import {
  formatTrendBin,
  lastLeaderInRange,
  metricValuesPerBin,
  momentMetricsOf,
  TREND_CHARTS,
  trendBinAt,
  type TrendChartSpec,
} from './trend-rows.ts';
import { useTerms } from '../../state/engine/run-mode.ts';
import './over-time.css';

/** Minimum real time between fetches, to keep the charts from flickering. */
const REFRESH_INTERVAL_MS = 700;

/** Fetches the metrics again as the run advances. The last ones stay after an error. */
function useMetricsTrend(): { readonly trend: TrendViewModel | null; readonly error: string } {
  const [trend, setTrend] = useState<TrendViewModel | null>(null);
  const [error, setError] = useState('');
  useEffect(() => {
    let isMounted = true;
    const refresh = coalesceCalls<void>(async () => {
      if (!isMounted) return;
      const fetched = engine.request('trend').then(setTrend);
      setError(await fetched.then(() => '', errorMessageOf));
      await new Promise((resolve) => setTimeout(resolve, REFRESH_INTERVAL_MS));
    });
    const unsubscribe = useRunState.subscribe((now, before) => void (now.run !== before.run && refresh()));
    void refresh();
    return () => {
      isMounted = false;
      unsubscribe();
    };
  }, []);
  return { trend, error };
}

export function TrendSection() {
  const { trend, error } = useMetricsTrend();
  return (
    <Section title="Over time" note={trend === null ? '' : `bins of ${formatDuration(trend.binMicros)}`}>
      <ErrorMessage text={error} />
      {trend === null ? error === '' && <p className="kit-sentence">Replaying the run…</p> : <TrendCharts trend={trend} />}
    </Section>
  );
}

function TrendCharts({ trend }: { readonly trend: TrendViewModel }) {
  const frame = useRunState((s) => s.frame);
  const leaderSpans = useRunState((s) => s.run?.leaderSpans) ?? [];
  const [hoveredBin, setHoveredBin] = useState<number | null>(null);
  const bin = hoveredBin ?? trendBinAt(trend, frame?.at ?? 0);
  if (bin === null) return <p className="kit-sentence">Nothing has happened yet.</p>;
  const playhead = hoveredBin === null && frame !== null ? momentMetricsOf(frame) : undefined;
  const [from, to] = [formatTime(bin * trend.binMicros), formatTime(Math.min(trend.at, (bin + 1) * trend.binMicros))];
  return (
    <div className="trend">
      <ChartStack trend={trend} leaderSpans={leaderSpans} bin={bin} playhead={playhead} onHoverBin={setHoveredBin} />
      <p className="kit-sentence">
        The charts cover this whole branch in simulated time. Beside the titles, throughput and latency are measured from {from} to {to} ms,
        and the other values are {playhead === undefined ? `at ${to} ms` : 'at the playhead'}. The second value is the dashed line. Click a
        chart to go to that time.
      </p>
      <TrendTable trend={trend} leaderSpans={leaderSpans} />
    </div>
  );
}

function TrendTable({ trend, leaderSpans }: { readonly trend: TrendViewModel; readonly leaderSpans: readonly LeaderSpan[] }) {
  const [open, setOpen] = useState(false);
  const leaderOfBin = (bin: number): string => {
    const leader = lastLeaderInRange(leaderSpans, bin * trend.binMicros, (bin + 1) * trend.binMicros);
    return leader === 0 ? 'none' : formatAddress(leader);
  };
  return (
    <details onToggle={(e) => setOpen(e.currentTarget.open)}>
      <summary>As a table</summary>
      {open && (
        <div className="trend-table" tabIndex={0} role="group" aria-label="The run over time, table">
          <table className="kit-table-compact">
            <caption className="unseen">The run over time, in bins of {formatDuration(trend.binMicros)}</caption>
            <TableHead columns={['Start (ms)', 'Leader', ...TREND_CHARTS.map((r) => r.title)]} />
            <tbody>
              {trend.bins.map((_, i) => (
                <tr key={i}>
                  <th scope="row" className="mono">
                    {formatTime(i * trend.binMicros)}
                  </th>
                  <td>{leaderOfBin(i)}</td>
                  {TREND_CHARTS.map((r) => (
                    <td key={r.id} className="mono">
                      {formatTrendBin(r, trend, i)}
                    </td>
                  ))}
                </tr>
              ))}
            </tbody>
          </table>
        </div>
      )}
    </details>
  );
}

interface ChartStackProps {
  readonly trend: TrendViewModel;
  readonly leaderSpans: readonly LeaderSpan[];
  /** Index of the time bin whose values are displayed. */
  readonly bin: number;
  /** The state at the playhead, unless the pointer selects a bin. */
  readonly playhead: MomentMetrics | undefined;
  readonly onHoverBin: (bin: number | null) => void;
}

/** `HEIGHT` is in rem. `LEFT`, the axis margin, is in em of the chart's font. */
const HEIGHT = 3.25;
const LEFT = 4;

type TimeScale = (at: number) => number;

/** Stacked charts on one time axis. Acts as a slider: arrow keys move by one bin. Everything after the playhead is dimmed. */
function ChartStack({ trend, leaderSpans, bin, playhead, onHoverBin }: ChartStackProps) {
  const box = useRef<HTMLDivElement>(null);
  const { width, rem, em } = useElementMetrics(box);
  const left = LEFT * em;
  const end = Math.max(1, trend.bins.length * trend.binMicros);
  const x = scaleLinear([0, end], [left, Math.max(left + 1, width)]);
  const axis = { from: 0, to: end, left, right: x(end), fontSize: em, colors: CSS_THEME_COLORS };
  const playheadX = (t: number): string => `${Math.min(width, x(t))}px`;
  const timeAt = (offset: number): number => Math.max(0, Math.min(trend.at, x.invert(offset)));
  const hover = (offset: number | null): void =>
    onHoverBin(offset === null ? null : Math.min(trend.bins.length - 1, Math.floor(timeAt(offset) / trend.binMicros)));
  return (
    <div
      ref={box}
      className="kit-stack trend-charts"
      role="slider"
      tabIndex={0}
      aria-label="Time shown in the charts"
      aria-valuemin={0}
      aria-valuemax={trend.bins.length - 1}
      aria-valuenow={bin}
      aria-valuetext={`${formatTime(bin * trend.binMicros)} ms. ${TREND_CHARTS.map((r) => `${r.title} ${formatTrendBin(r, trend, bin, playhead)}`).join('. ')}`}
      data-own-keys=""
      onKeyDown={(event) => onKey(event, trend, bin)}
      {...makeScrubHandlers((offset) => seekTime(timeAt(offset)), hover)}
    >
      {width > 0 && (
        <>
          <LeaderSpans leaderSpans={leaderSpans} at={trend.at} x={x} />
          {TREND_CHARTS.map((row) => (
            <Row key={row.id} row={row} trend={trend} value={formatTrendBin(row, trend, bin, playhead)} axis={axis} height={HEIGHT * rem} />
          ))}
          <svg className="trend-times notranslate" width={width} height={1.4 * em} aria-hidden>
            <SvgShapes shapes={drawTimeTicks(axis, 0)} />
          </svg>
          <div ref={(future) => onPaint((_, t) => future!.style.setProperty('left', playheadX(t)))} className="trend-future" />
          <div
            ref={(head) => onPaint((_, t) => head!.style.setProperty('transform', `translateX(${playheadX(t)})`))}
            className="trend-head"
          />
        </>
      )}
    </div>
  );
}

/** Draws each leadership period in the color of its ballot or term. */
function LeaderSpans({ leaderSpans, at, x }: { readonly leaderSpans: readonly LeaderSpan[]; readonly at: number; readonly x: TimeScale }) {
  const t = useTerms();
  return (
    <div className="trend-leaders" style={{ marginLeft: x(0) }}>
      {leaderSpans.map((r) => (
        <i
          key={`${r.from} ${r.node}`}
          data-node={leadershipColorIndex(r)}
          style={{ left: x(r.from) - x(0), width: Math.max(1, x(Math.min(r.to ?? at, at)) - x(r.from)) }}
          title={`${nodeName(r.node)} leads ${t.ballotPreposition} ${t.nameBallot(r.ballot)}`}
        >
          {nodeName(r.node)}
        </i>
      ))}
    </div>
  );
}

interface RowProps {
  readonly row: TrendChartSpec;
  readonly trend: TrendViewModel;
  readonly value: string;
  readonly axis: TimeAxis;
  readonly height: number;
}

function Row({ row, trend, value, axis, height }: RowProps) {
  const { ink, ink3 } = axis.colors;
  const lines = row.lines.map((line, i) => ({
    values: metricValuesPerBin(trend, line),
    ...(i === 0 ? { color: ink, isFilled: true } : { color: ink3, isDashed: true }),
  }));
  const cap = findOutlierCutoff(trend.bins.map((_, i) => Math.max(...lines.map(({ values }) => values[i] ?? 0))));
  const shapes = drawTimeChart({ binMicros: trend.binMicros, lines, format: row.format, cap }, axis, axis.fontSize * 0.3, height - 1);
  return (
    <figure className="trend-row">
      <figcaption>
        <span>{row.title}</span>
        <b className="mono">{value}</b>
      </figcaption>
      <svg className="notranslate" width={axis.right} height={height} aria-hidden>
        <SvgShapes shapes={shapes} />
      </svg>
    </figure>
  );
}

function onKey(event: KeyboardEvent, { bins, binMicros, at }: TrendViewModel, bin: number): void {
  if (event.ctrlKey || event.metaKey || event.altKey) return;
  const to = { ArrowRight: bin + 1, ArrowUp: bin + 1, ArrowLeft: bin - 1, ArrowDown: bin - 1, Home: 0, End: bins.length }[event.key];
  if (to === undefined) return;
  event.preventDefault();
  void seekTime(Math.max(0, Math.min(at, to * binMicros)));
}
