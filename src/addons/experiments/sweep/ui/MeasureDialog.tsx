// Sweep dialog: simulates a cluster for each value of one setting and compares the results with the performance model.
import { ChartSpline, Square } from 'lucide-react';
import { useRef } from 'react';
import { formatDuration, sameJson } from '../../../../base/index.ts';
import { SEED_RULE_TEXT } from '../../../../core/metrics/seed-statistics.ts';
import { configFieldLabel } from '../../../../core/narration/describe-input.ts';
import { CONFIG_FIELDS, type ConfigFieldName, type WorldConfig } from '../../../../core/sim/index.ts';
import { protocolHelpOf, termsOf } from '../../../../core/sim/protocol/protocol-catalog.ts';
import { Button } from '../../../../ui/kit/Button.tsx';
import { Dialog } from '../../../../ui/kit/Dialog.tsx';
import { focusInvalidField } from '../../../../ui/kit/Field.tsx';
import { EmptyState } from '../../../../ui/kit/EmptyState.tsx';
import { Status } from '../../../../ui/kit/Status.tsx';
import { describeSetting, formatFieldValue, nameBugs } from '../../../../ui/panels/controls/field-values.ts';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';
import { SWEEP_PRESETS, type SweepPreset } from '../model/sweep-options.ts';
import {
  applySweepPreset,
  buildSweep,
  clearPreviousSweep,
  startSweep,
  stopSweep,
  useSweepStore,
  type SweepResult,
} from '../state/sweep-store.ts';
import { MeasureForm } from './MeasureForm.tsx';
import { buildSweepCharts, selectSweepCharts, type SweepChartData } from './sweep-charts.ts';
import { describeSweepSettings, summarizeSweep } from './sweep-summary.ts';
import { SweepChart } from './SweepChart.tsx';
import { SweepTable } from './SweepTable.tsx';
import './measure.css';

export function MeasureDialog() {
  const run = useRunState((s) => s.frame?.config);
  const { request, stage, currentResult, previousResult } = useSweepStore();
  const results = useRef<HTMLDivElement>(null);
  if (run === undefined) return <Dialog title="Measure" text="The cluster is still starting. Open this dialog again in a moment." />;
  const working = stage === 'working';
  const start = (): void => {
    const sweep = buildSweep(useSweepStore.getState().request, run);
    if (!sweep.ok) return;
    startSweep(sweep.value);
    // The form scrolls with the results, and on narrow screens it is above them.
    results.current?.scrollIntoView({ block: 'start' });
  };
  const startPreset = (preset: SweepPreset): void => {
    applySweepPreset(preset);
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
            disabled={!working && !buildSweep(request, run).ok}
            onClick={working ? stopSweep : () => focusInvalidField() || start()}
          >
            {working ? 'Stop' : 'Measure'}
          </Button>
        </>
      }
    >
      <div className="measure">
        <MeasureForm run={run} onPreset={startPreset} />
        <div ref={results} className="measure-results">
          {currentResult === null ? <NoResults /> : <Results now={currentResult} before={previousResult} />}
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
  const { field, spanMicros, seeds = 1 } = now.sweep;
  const { leading, folded } = selectSweepCharts(buildSweepCharts(now, before), now);
  const renderCharts = (charts: readonly SweepChartData[], size: 'small' | 'large') => (
    <div className="measure-charts">
      {charts.map((chart) => (
        <SweepChart key={chart.id} chart={chart} field={field} values={values} size={size} />
      ))}
    </div>
  );
  return (
    <>
      <ResultsSummary now={now} before={before} />
      {renderCharts(leading, 'large')}
      <p className="kit-sentence">{describeSweepSettings(now.sweep)} Click a point to open its run.</p>
      <details className="measure-fold">
        <summary>{folded.length} more charts</summary>
        {renderCharts(folded, 'small')}
      </details>
      <details className="measure-fold">
        <summary>Statistics</summary>
        <p className="kit-sentence">
          Each run is measured for {formatDuration(spanMicros)}.{' '}
          {seeds > 1 && `Points are means over ${seeds} seeds, and bars show the range. A point opens the run with the first seed. `}
          {SEED_RULE_TEXT}
        </p>
      </details>
      {now.points.length > 0 && <SweepTable measured={now} />}
    </>
  );
}

function ResultsSummary({ now, before }: { readonly now: SweepResult; readonly before: SweepResult | null }) {
  const { field, base } = now.sweep;
  const t = termsOf(base);
  const preset = SWEEP_PRESETS.find((p) => p.field === field);
  const description = preset?.description(t, protocolHelpOf(base)) ?? describeSetting(field, base);
  const findings = summarizeSweep(now);
  return (
    <div className="measure-lead">
      <h3>{configFieldLabel(field, t)}</h3>
      <p>{findings === '' ? description : findings}</p>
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

/** Lists the previous sweep's differing settings, as in `, with Delay 10 ms, Clients 2`. Returns '' if none differ. */
function describeDifference(then: WorldConfig, now: WorldConfig, varied: ConfigFieldName): string {
  const other = (Object.keys(CONFIG_FIELDS) as ConfigFieldName[]).filter((f) => f !== varied && f !== 'alpha' && then[f] !== now[f]);
  const differences = other.map((f) => `${configFieldLabel(f, termsOf(now))} ${formatFieldValue(f, then[f])}`);
  if (!sameJson(then.switches, now.switches)) differences.push(then.switches.length === 0 ? 'every rule on' : nameBugs(then.switches));
  return differences.length === 0 ? '' : `, with ${differences.join(', ')}`;
}

/** The progress bar updates continuously; screen readers get one announcement per value. */
function SweepProgressBar() {
  const { stage, currentResult, progress, error } = useSweepStore();
  if (stage === 'idle' || currentResult === null) return <div className="measure-state" />;
  const total = currentResult.sweep.values.length;
  const ready = currentResult.points.length;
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
