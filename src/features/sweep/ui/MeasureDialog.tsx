// Sweep dialog: simulates a cluster for each value of one setting and compares the results with the performance model.
import { ChartSpline, ClipboardCopy, Download, Link, Play, Square } from 'lucide-react';
import { useRef, useState } from 'react';
import { formatDuration } from '../../../base/index.ts';
import { formatSampleRange, sampleMean, SEED_RULE_TEXT } from '../../../core/metrics/seed-statistics.ts';
import { configFieldLabel } from '../../../core/narration/describe-input.ts';
import type { ProtocolUiStrings } from '../../../core/narration/protocol-texts.ts';
import { CONFIG_FIELDS, type ConfigFieldName, type WorldConfig } from '../../../core/sim/index.ts';
import { protocolUiTextsOf } from '../../../protocols/catalog.ts';
import { protocolHelpOf } from '../../../protocols/help.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import { Dialog } from '../../../ui/kit/Dialog.tsx';
import { EmptyState } from '../../../ui/kit/Panel.tsx';
import { Status } from '../../../ui/kit/Status.tsx';
import { describeSetting, formatFieldValue } from '../../../ui/panels/controls/field-values.ts';
import { formatRate } from '../../../ui/panels/numbers/model-comparison.ts';
import { downloadText } from '../../../ui/state/run-files.ts';
import { showNotice, useRunState } from '../../../ui/state/run-state.ts';
import { copyWithNotice } from '../../../ui/state/share.ts';
import { describeHowToRemeasure } from '../model/measurement-link.ts';
import { formatSweepUrlHash, SWEEP_PRESETS, type SweepPreset } from '../model/sweep-options.ts';
import type { SweepPoint } from '../model/sweep.ts';
import { copyMeasurementLink } from '../state/measurement-links.ts';
import {
  applySweepPreset,
  buildSweep,
  clearPreviousSweep,
  startSweep,
  stopSweep,
  highlightSweepValue,
  openSweepValue,
  useSweepStore,
  type SweepResult,
} from '../state/sweep-store.ts';
import { sweepToCsv } from './csv.ts';
import { MeasureForm } from './MeasureForm.tsx';
import { buildSweepCharts, sampleOfPoint, summarizeSweep } from './sweep-charts.ts';
import { SweepChart } from './SweepChart.tsx';
import { formatSweepValue } from './values.ts';
import './measure.css';

export function MeasureDialog() {
  const run = useRunState((s) => s.frame?.config);
  const { stage, now, before } = useSweepStore();
  const [valid, setValid] = useState(true);
  const results = useRef<HTMLDivElement>(null);
  if (run === undefined) return <Dialog title="Measure" text="The cluster is still starting. Open this dialog again in a moment." />;
  const working = stage === 'working';
  const start = (): void => {
    startSweep(buildSweep(useSweepStore.getState().request, run));
    // On narrow screens the results are below the form, so scroll them into view.
    if (matchMedia('(max-width: 60rem)').matches) results.current?.scrollIntoView({ block: 'start' });
  };
  const startPreset = (preset: SweepPreset): void => {
    applySweepPreset(preset);
    setValid(true);
    start();
  };
  return (
    <Dialog
      title="Measure"
      width="full"
      actions={
        <>
          <SweepProgressBar />
          {/* A single button both starts and stops, so that it keeps focus. */}
          <Button
            variant={working ? 'plain' : 'primary'}
            icon={working ? Square : ChartSpline}
            disabled={!working && !valid}
            onClick={working ? stopSweep : start}
          >
            {working ? 'Stop' : 'Measure'}
          </Button>
        </>
      }
    >
      <div className="measure">
        <MeasureForm run={run} onPreset={startPreset} onValidityChange={setValid} />
        <div ref={results} className="measure-results">
          {now === null ? <NoResults /> : <Results now={now} before={before} />}
        </div>
      </div>
    </Dialog>
  );
}

const NoResults = () => (
  <EmptyState
    icon={ChartSpline}
    title="Nothing has been measured yet"
    text="Choose a preset, or a setting and its values. Each value runs in its own cluster, in simulated time, so the results are the same on every machine."
  />
);

function Results({ now, before }: { readonly now: SweepResult; readonly before: SweepResult | null }) {
  const values = [...now.sweep.values, ...(before?.points.map((p) => p.value) ?? [])];
  return (
    <>
      <ResultsSummary now={now} before={before} />
      <div className="measure-charts">
        {buildSweepCharts(now, before).map((chart) => (
          <SweepChart key={chart.id} chart={chart} field={now.sweep.field} values={values} />
        ))}
      </div>
      {now.points.length > 0 && <SweepTable measured={now} />}
    </>
  );
}

function ResultsSummary({ now, before }: { readonly now: SweepResult; readonly before: SweepResult | null }) {
  const { field, base, spanMicros, seeds = 1 } = now.sweep;
  const t = protocolUiTextsOf(base);
  const preset = SWEEP_PRESETS.find((p) => p.field === field);
  const description = preset?.description(t, protocolHelpOf(base)) ?? describeSetting(field, base.protocol);
  const findings = summarizeSweep(now, (value) => formatSweepValue(field, value));
  return (
    <div className="measure-lead">
      <h3>{configFieldLabel(field, t)}</h3>
      <p>{findings === '' ? description : findings}</p>
      <p className="kit-sentence">
        {describeSettings(base, field)} {formatDuration(spanMicros)} per run. Click a point to open its run with the first seed.
      </p>
      {seeds > 1 && (
        <p className="kit-sentence">
          Points are means over {seeds} seeds, and bars show the range. {SEED_RULE_TEXT}
        </p>
      )}
      {before !== null && (
        <p className="kit-sentence">
          The faint line is the previous sweep{describeDifference(before.sweep.base, base, field)}.{' '}
          <button type="button" className="measure-forget" onClick={clearPreviousSweep}>
            Hide it
          </button>
        </p>
      )}
    </div>
  );
}

const SUMMARY_FIELDS_IF_SET: readonly ConfigFieldName[] = ['protocol', 'regions'];
const SUMMARY_FIELDS = ['nodes', 'delayMicros', 'syncMicros', 'syncPolicy', 'clients', 'thinkMicros', 'window', 'lossPpm'] as const;

/** Lists the most important settings, except the swept one. */
const describeSettings = (base: WorldConfig, varied: ConfigFieldName): string =>
  `${[...SUMMARY_FIELDS_IF_SET.filter((f) => (base[f] ?? CONFIG_FIELDS[f].initial) !== CONFIG_FIELDS[f].initial), ...SUMMARY_FIELDS]
    .filter((f) => f !== varied)
    .map((f) => `${CONFIG_FIELDS[f].label.replace(/, all nodes$/, '')} ${formatFieldValue(f, base[f])}`)
    .join(' · ')}.`;

/** Lists the previous sweep's differing settings, as in `, with Delay 10 ms, Clients 2`. Returns '' if none differ. */
function describeDifference(then: WorldConfig, now: WorldConfig, varied: ConfigFieldName): string {
  const other = (Object.keys(CONFIG_FIELDS) as ConfigFieldName[]).filter((f) => f !== varied && f !== 'alpha' && then[f] !== now[f]);
  return other.length === 0
    ? ''
    : `, with ${other.map((f) => `${configFieldLabel(f, protocolUiTextsOf(now))} ${formatFieldValue(f, then[f])}`).join(', ')}`;
}

/** The progress bar updates continuously; screen readers get one announcement per value. */
function SweepProgressBar() {
  const { stage, now, progress, error } = useSweepStore();
  if (stage === 'idle' || now === null) return <div className="measure-state" />;
  const total = now.sweep.values.length;
  const ready = now.points.length;
  const part = progress === null ? 0 : progress.at / progress.end;
  return (
    <div className="measure-state" data-stage={stage}>
      {stage === 'failed' ? (
        <p role="alert">{error}</p>
      ) : (
        <Status progress={stage === 'working'}>
          {stage === 'working' && `Value ${Math.min(total, ready + 1)} of ${total}.`}
          {stage === 'done' && `${total === 1 ? 'One value is' : `All ${total} values are`} measured.`}
          {stage === 'stopped' && `Stopped: ${ready} of ${total} values are measured.`}
        </Status>
      )}
      {stage === 'working' && <progress aria-label="Progress of the sweep" value={ready + part} max={total} />}
    </div>
  );
}

interface Column {
  readonly header: string;
  readonly model?: true;
  readonly of: (p: SweepPoint) => number | null;
  /** Defaults to `formatRate`. */
  readonly format?: (value: number) => string;
}

const columnsFor = (t: ProtocolUiStrings): readonly Column[] => [
  { header: 'Throughput (replies/s)', of: (p) => p.perSecond },
  { header: 'model', model: true, of: (p) => p.model.perSecond },
  { header: 'Median latency', of: (p) => p.p50Micros, format: formatDuration },
  { header: 'model', model: true, of: (p) => p.model.latencyMicros, format: formatDuration },
  { header: '99th percentile', of: (p) => p.p99Micros, format: formatDuration },
  { header: `${t.phase1} messages`, of: (p) => p.phase1 },
  { header: `${t.phase2} messages`, of: (p) => p.phase2 },
  { header: 'model', model: true, of: (p) => p.model.phase2 },
  { header: 'Other messages', of: (p) => p.others },
  { header: `${t.phase1} share`, of: (p) => p.phase1Share, format: (share) => `${formatRate(share * 100)} %` },
  { header: 'Elections started', of: (p) => p.candidacies },
  { header: 'Leaders elected', of: (p) => p.elections },
  { header: 'Unsynced records', of: (p) => p.unsynced },
  { header: 'Acknowledged writes at risk', of: (p) => p.gone },
];

/** Shows the mean over seeds, and the range if the seeds differ. */
function MetricCell({ point, column: { of, model, format = formatRate } }: { readonly point: SweepPoint; readonly column: Column }) {
  const sample = sampleOfPoint(point, of);
  return (
    <td className="mono" data-model={model}>
      {sample.length === 0 ? '–' : format(sampleMean(sample))}
      {new Set(sample.map(format)).size > 1 && <small>{`range ${formatSampleRange(sample, format)}`}</small>}
    </td>
  );
}

function SweepTable({ measured }: { readonly measured: SweepResult }) {
  const highlighted = useSweepStore((s) => s.highlighted);
  const { sweep, points } = measured;
  const t = protocolUiTextsOf(sweep.base);
  const columns = columnsFor(t);
  const label = configFieldLabel(sweep.field, t);
  const short = points.filter((p) => p.spanMicros < sweep.spanMicros);
  const fragment = formatSweepUrlHash(sweep);
  const saveWithLink = (): void =>
    downloadText('measured.txt', `${sweepToCsv(measured)}\n${describeHowToRemeasure(fragment)}\n`, 'text/plain');
  return (
    <section className="measure-figures" aria-label="Results">
      <div className="kit-row-wrap measure-figures-head">
        <h3>Results</h3>
        <Button size="sm" icon={Link} onClick={() => void copyMeasurementLink(fragment, saveWithLink)}>
          Copy a link
        </Button>
        <Button size="sm" icon={ClipboardCopy} onClick={() => void copyCsv(measured)}>
          Copy as CSV
        </Button>
        <Button size="sm" icon={Download} onClick={() => downloadText('measured.csv', sweepToCsv(measured), 'text/csv')}>
          Save as CSV
        </Button>
        <Button size="sm" icon={Download} onClick={() => downloadText('measured.csv', sweepToCsv(measured, '1,5'), 'text/csv')}>
          Save as CSV (decimal comma)
        </Button>
      </div>
      <div className="kit-table-frame measure-table" tabIndex={0} role="group" aria-label="Results, table">
        <table className="kit-table-compact">
          <caption className="unseen">Mean and range over the seeds for each value of {label}</caption>
          <thead>
            <tr>
              <th scope="col">{label}</th>
              {columns.map(({ header: head, model }, i) => (
                <th key={i} scope="col" data-model={model}>
                  {head}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {points.map((p) => (
              <tr
                key={p.value}
                data-looked={p.value === highlighted || undefined}
                onPointerEnter={() => highlightSweepValue(p.value)}
                onPointerLeave={() => highlightSweepValue(null)}
                onFocus={() => highlightSweepValue(p.value)}
              >
                <th scope="row">
                  <Button
                    size="sm"
                    variant="quiet"
                    icon={Play}
                    aria-label={`Open the run with ${formatSweepValue(sweep.field, p.value)}`}
                    onClick={() => openSweepValue(p.value)}
                  >
                    {formatSweepValue(sweep.field, p.value)}
                  </Button>
                </th>
                {columns.map((column, i) => (
                  <MetricCell key={i} point={p} column={column} />
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      {short.map((p) => (
        <p key={p.value} className="kit-sentence">
          {formatSweepValue(sweep.field, p.value)} was measured for only {formatDuration(p.spanMicros)}, because the run reached the event
          limit.
        </p>
      ))}
    </section>
  );
}

async function copyCsv(measured: SweepResult): Promise<void> {
  const hint = 'Paste them into a spreadsheet.';
  if (await copyWithNotice(sweepToCsv(measured), 'copied', 'The results are copied', hint)) return;
  const text = 'The browser blocked access to the clipboard. Save the results as a file instead.';
  showNotice({ id: 'copied', tone: 'error', title: 'The results were not copied', text });
}
