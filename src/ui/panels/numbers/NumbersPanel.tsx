// Metrics of the current run: messages and round trips per command, throughput, latency, queues at the leader, and what a crash would lose.
// Only the model column is an estimate.
import { capitalize, formatDuration, formatInteger, formatTime, formatAddress } from '../../../base/index.ts';
import { Suspense } from 'react';
import { ChartNoAxesColumn } from 'lucide-react';
import type { RecentMetrics } from '../../../core/metrics/counters.ts';
import { CommandButton } from '../../kit/CommandButton.tsx';
import { EmptyState } from '../../kit/EmptyState.tsx';
import { lazyComponent } from '../../state/page/lazy-component.ts';
import { useRunState } from '../../state/engine/run-state.ts';
import type { Frame } from '../../../core/view/frame.ts';
import { fieldChoiceLabel } from '../controls/field-values.ts';
import { Section } from '../../kit/Panel.tsx';
import { describeReadCost, compareWithPredictedMetrics, describeThroughputLimits, type MetricComparison } from './model-comparison.ts';
import { TableHead } from '../../kit/Lists.tsx';
import { useMode, useTerms } from '../../state/engine/run-mode.ts';
import './numbers.css';

const OverTime = lazyComponent(async () => (await import('./TrendSection.tsx')).TrendSection);

export function NumbersPanel() {
  const frame = useRunState((s) => s.frame);
  if (frame === null) return <NoMetrics />;
  const answered = frame.counters.acknowledged > 0;
  return (
    <>
      {answered ? <ModelComparison frame={frame} /> : <NoMetrics />}
      {/* The charts stay mounted when the user seeks backward in them, even to a time before the first client reply. */}
      <Suspense fallback={null}>
        <OverTime />
      </Suspense>
      {answered && (
        <>
          <LeaderQueues frame={frame} />
          <CrashCostSection frame={frame} />
          <RunTotals frame={frame} />
          <CommandButton command="raft">Compare Paxos and Raft</CommandButton>
        </>
      )}
    </>
  );
}

function NoMetrics() {
  return (
    <div>
      <EmptyState
        icon={ChartNoAxesColumn}
        title="Nothing has been measured yet"
        text="Metrics appear after the first replies to clients. Press Play, or send a command."
      />
    </div>
  );
}

function ModelComparison({ frame }: { readonly frame: Frame }) {
  const figures = compareWithPredictedMetrics(frame);
  const recent = frame.counters.recent ?? null;
  if (figures === null || recent === null)
    return (
      <Section title="Measured and predicted">
        <p className="kit-sentence">Too few replies have arrived since the start or the last setting change.</p>
      </Section>
    );
  return (
    <>
      <Section title="Cost per command" note={`last ${formatInteger(recent.answers)} replies, ${formatDuration(recent.spanMicros)}`}>
        <Table caption="Cost per command" figures={figures.cost} />
      </Section>
      <Section title="Throughput and latency" note="in simulated time">
        <Table caption="Throughput and latency" figures={figures.speed} />
        {typeof frame.counters.changedAt === 'number' && frame.counters.changedAt > 0 && (
          <p className="kit-sentence">“Before” covers the time until a setting changed at {formatTime(frame.counters.changedAt)} ms.</p>
        )}
        <p className="kit-sentence">Latencies exclude requests sent before the first election or before the settings took effect.</p>
        <p className="kit-sentence">{describeThroughputLimits(frame)}</p>
        <p className="kit-sentence">
          The model predicts from the current members, network settings and disk settings. It does not cover crashes, elections, message
          loss or retries.
        </p>
      </Section>
      {recent.reads.length > 0 && <Reads reads={recent.reads} members={frame.members.length} />}
    </>
  );
}

function Table({ caption, figures }: { readonly caption: string; readonly figures: readonly MetricComparison[] }) {
  const compared = figures.some((f) => f.before !== '');
  return (
    <table className="numbers">
      <caption className="unseen">{caption}</caption>
      <TableHead columns={[null, 'Measured', compared && 'Before', 'Model']} />
      <tbody>
        {figures.map(({ name, measured, before, model }) => (
          <tr key={name}>
            <th scope="row">{name}</th>
            <td className="mono">{measured}</td>
            {compared && <td className="mono">{before}</td>}
            <td className="mono">{model}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** Rules Q1–Q5: shows the cost of each read mode, and how stale its replies are known to have been. */
function Reads({ reads, members }: { readonly reads: RecentMetrics['reads']; readonly members: number }) {
  const t = useTerms();
  return (
    <Section title="Reads" note="by read mode">
      <table className="numbers">
        <caption className="unseen">Reads by mode</caption>
        <TableHead columns={[null, 'Median latency', `${capitalize(t.entry.plural)} behind`]} />
        <tbody>
          {reads.map((r) => (
            <tr key={r.mode}>
              <th scope="row">
                {fieldChoiceLabel('readMode', r.mode)} <small>× {formatInteger(r.answers)}</small>
                <small className="numbers-cost">{describeReadCost(r.mode, members, t)}</small>
              </th>
              <td className="mono">{formatDuration(r.p50Micros)}</td>
              <td className="mono">{r.mode === 'stale' ? `up to ${r.behind}` : '0'}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </Section>
  );
}

function LeaderQueues({ frame }: { readonly frame: Frame }) {
  const t = useTerms();
  const leader = frame.nodes.find((n) => n.id === frame.leader?.node);
  return (
    <Section title="At the leader" note={leader === undefined ? 'no leader' : formatAddress(leader.id)}>
      {leader === undefined ? (
        <p className="kit-sentence">Clients keep retrying until a leader is elected.</p>
      ) : (
        <dl className="numbers-facts">
          <Fact name={`Requests waiting for ${t.entry.withArticle}`} value={formatInteger(leader.queued)} />
          <Fact name="Messages waiting for fsync" value={formatInteger(leader.disk.heldCount)} />
          <Fact name="Messages waiting for the CPU" value={formatInteger(leader.processor.waiting)} />
          {leader.cardBusyUntil !== undefined && (
            <Fact name="Network send backlog" value={formatDuration(Math.max(0, leader.cardBusyUntil - frame.at))} />
          )}
        </dl>
      )}
    </Section>
  );
}

function Fact({ name, value, bad = false }: { readonly name: string; readonly value: string; readonly bad?: boolean }) {
  return (
    <div data-bad={bad || undefined}>
      <dt>{name}</dt>
      <dd className="mono">{value}</dd>
    </div>
  );
}

function CrashCostSection({ frame }: { readonly frame: Frame }) {
  const { nodes, clients, crashCost } = frame;
  const waiting = clients.filter((c) => c.state !== 'idle').length;
  const failed = nodes.filter((n) => n.disk.battery === 'failed').map((n) => formatAddress(n.id));
  return (
    <Section title="At risk in a crash now">
      <div>
        <p className="numbers-label">If one node crashes: unsynced records</p>
        <ul className="numbers-nodes">
          {nodes.map((n) => (
            <li key={n.id} data-node={n.id}>
              <b>{formatAddress(n.id)}</b>
              <span className="mono">{n.status === 'crashed' ? 'down' : formatInteger(n.disk.written - n.disk.synced)}</span>
            </li>
          ))}
        </ul>
      </div>
      <dl className="numbers-facts">
        <Fact
          name="If all crash: acknowledged commands lost"
          value={formatInteger(crashCost.acknowledged)}
          bad={crashCost.acknowledged > 0}
        />
        <Fact name="If all crash: unacknowledged commands lost" value={formatInteger(crashCost.unacknowledged)} />
        <Fact name="Requests with an unknown outcome" value={formatInteger(waiting)} />
      </dl>
      {failed.length > 0 && (
        <p className="kit-sentence" data-tone="bad">
          The battery of {failed.join(', ')} has failed. Records that are only in the cache would also be lost, and are not counted here.
        </p>
      )}
    </Section>
  );
}

function RunTotals({ frame: { counters: c } }: { readonly frame: Frame }) {
  const t = useTerms();
  const { help } = useMode();
  return (
    <Section title="Since the run began">
      <dl className="numbers-facts">
        <Fact name="Commands acknowledged" value={formatInteger(c.acknowledged)} />
        <Fact name="Messages sent" value={formatInteger(c.messages)} />
        <Fact name={`Messages ${t.inPhase1}`} value={formatInteger(c.phase1)} />
        <Fact name={`Messages ${t.inPhase2}`} value={formatInteger(c.phase2)} />
        <Fact name="Elections started" value={formatInteger(c.phase1Rounds ?? 0)} />
        <Fact name="Leaders elected" value={formatInteger(c.elections)} />
        <Fact name={help.noopsLabel} value={formatInteger(c.noops)} />
        {typeof c.pauseMicros === 'number' && (
          <Fact name="Pause during the last membership change" value={c.pauseMicros === 0 ? 'none' : formatDuration(c.pauseMicros)} />
        )}
      </dl>
    </Section>
  );
}
