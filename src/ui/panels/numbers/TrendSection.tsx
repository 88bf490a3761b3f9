// Charts and a table of leader, throughput, latency, queue length and messages per time bin. The engine replays the run on demand to
// compute them. Clicking a chart seeks to that time.
import { errorMessageOf, formatDuration, formatTime, formatAddress } from '../../../base/index.ts';
import { useEffect, useState } from 'react';
import { useRunState } from '../../state/run-state.ts';
import { engine } from '../../state/engine-client.ts';
import { coalesceCalls } from '../../state/throttle.ts';
import type { LeaderSpan, TrendViewModel } from '../../../runtime/host/protocol.ts';
import { Section } from '../../kit/Panel.tsx';
import { trendBinAt, lastLeaderInRange, formatTrendBin, TREND_CHARTS } from './trend-rows.ts';
import { TrendCharts } from './TrendCharts.tsx';
import { TableHead } from '../../kit/Lists.tsx';
import { ErrorMessage } from '../../kit/Status.tsx';
import './over-time.css';

const NO_LEADER_SPANS: readonly LeaderSpan[] = [];

/** Minimum real time between fetches, to keep the charts from flickering. */
const REFRESH_INTERVAL_MS = 700;

/** Fetches the metrics again as the run advances. The last ones stay after an error. */
function useMetricsTrend() {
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
  const leaderSpans = useRunState((s) => s.run?.leaderSpans ?? NO_LEADER_SPANS);
  return (
    <Section title="Over time" note={trend === null ? '' : `bins of ${formatDuration(trend.binMicros)}`}>
      <ErrorMessage text={error} />
      {trend === null ? (
        error === '' && <p className="kit-sentence">Replaying the run…</p>
      ) : (
        <Charts trend={trend} leaderSpans={leaderSpans} />
      )}
    </Section>
  );
}

function Charts({ trend, leaderSpans }: { readonly trend: TrendViewModel; readonly leaderSpans: readonly LeaderSpan[] }) {
  const at = useRunState((s) => s.frame?.at ?? 0);
  const [hoveredBin, setHoveredBin] = useState<number | null>(null);
  const bin = hoveredBin ?? trendBinAt(trend, at);
  if (bin === null) return <p className="kit-sentence">Nothing has happened yet.</p>;
  return (
    <div className="trend">
      <TrendCharts trend={trend} leaderSpans={leaderSpans} bin={bin} onHoverBin={setHoveredBin} />
      <p className="kit-sentence">
        The charts cover this whole branch in simulated time. The values beside the titles are{' '}
        {hoveredBin === null ? 'at the playhead' : `at ${formatTime(bin * trend.binMicros)} ms`}. Click a chart to go to that time.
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
