// State of a parameter sweep. Each sweep runs in its own worker and continues when the dialog is closed. Loaded with the dialog.
import { create } from 'zustand';
import { ok, type Micros, type Result } from '../../../../base/index.ts';
import { DEFAULT_CONFIG, type ConfigFieldName, type WorldConfig } from '../../../../core/sim/index.ts';
import { showNotice } from '../../../../ui/state/page/notices.ts';
import { openNewCluster } from '../../../../ui/state/runs/open-run.ts';
import { configWithSetting, type SettingValue, type ParameterSweep, type SweepPoint } from '../model/sweep.ts';
import { toMeasurableConfig } from '../model/measurable-config.ts';
import { SATURATING_WORKLOAD, defaultSweepValues, parseSweepUrlHash, sweepQuestionOf, type SweepPreset } from '../model/sweep-options.ts';
import type { SweepUpdate } from '../job/sweep.ts';
import { openDialog, useUiState } from '../../../../ui/state/ui-state.ts';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';
import { LatestJobController } from '../../../../runtime/jobs/job-slot.ts';
import { runJob } from '../../../../runtime/jobs/run-job.ts';
import { MIN_SEEDS } from '../../../../core/metrics/seed-statistics.ts';
import { scopeToRun } from '../../../../ui/state/runs/run-scope.ts';
import { changedConfigFields } from '../../../../core/scenario/config-change.ts';
import { configFieldLabel } from '../../../../core/narration/describe-input.ts';
import { termsOf } from '../../../../core/sim/protocol/protocol-catalog.ts';
import { formatSweepValue, parseSweepValues, serializeSweepValues } from '../ui/values.ts';
import { makeMeasurementLinkHandler } from './measurement-links.ts';

/** Sweep options, applied on top of the open run's settings. */
export interface SweepRequest {
  readonly field: ConfigFieldName;
  /** The values of the swept setting as typed, which may be invalid. Null selects the defaults, which may depend on the run's settings. */
  readonly valuesText: string | null;
  /** Whether to replace the run's clients with a workload that keeps the cluster busy. */
  readonly usesSaturatingWorkload: boolean;
  /** Overrides of the run's other settings. */
  readonly overrides: Partial<WorldConfig>;
  readonly warmUpMicros: Micros;
  readonly spanMicros: Micros;
  readonly seeds: number;
}

/** A sweep and the points measured so far, in the order of its values. */
export interface SweepResult {
  readonly sweep: ParameterSweep;
  readonly points: readonly SweepPoint[];
}

export const DEFAULT_SWEEP_REQUEST: SweepRequest = {
  field: 'electionTimeoutMicros',
  valuesText: null,
  usesSaturatingWorkload: false,
  overrides: { election: 'eager' },
  warmUpMicros: 2_000_000,
  spanMicros: 4_000_000,
  seeds: MIN_SEEDS,
};

interface SweepState {
  readonly request: SweepRequest;
  readonly stage: 'idle' | 'working' | 'done' | 'stopped' | 'failed';
  readonly currentResult: SweepResult | null;
  /** Previous sweep of the same setting, shown for comparison. */
  readonly previousResult: SweepResult | null;
  /** Progress of the value being measured. */
  readonly progress: Extract<SweepUpdate, { readonly type: 'progress' }> | null;
  /** Error message if the sweep failed. */
  readonly error: string;
  /** Value highlighted in all charts. */
  readonly highlighted: SettingValue | null;
}

const NO_RESULTS: Omit<SweepState, 'request'> = {
  stage: 'idle',
  currentResult: null,
  previousResult: null,
  progress: null,
  error: '',
  highlighted: null,
};

export const useSweepStore = create<SweepState>()(() => ({ request: DEFAULT_SWEEP_REQUEST, ...NO_RESULTS }));

export function updateSweepRequest(change: Partial<SweepRequest>): void {
  useSweepStore.setState(({ request }) => ({ request: { ...request, ...change } }));
}

/** Selects the setting to vary, with the load and the other settings that let it take effect. */
export function selectSweepField(field: ConfigFieldName): void {
  const { needsBusyClients, overrides = {} } = sweepQuestionOf(field);
  updateSweepRequest({ field, valuesText: null, overrides, ...(needsBusyClients && { usesSaturatingWorkload: true }) });
}

/** Applies a preset to the sweep request, keeping the warm-up and measurement durations. */
export const applySweepPreset = ({ field, usesSaturatingWorkload, overrides }: SweepPreset): void =>
  updateSweepRequest({ field, valuesText: null, usesSaturatingWorkload, overrides: { ...sweepQuestionOf(field).overrides, ...overrides } });

export const highlightSweepValue = (highlighted: SettingValue | null): void => useSweepStore.setState({ highlighted });

export const sweepBaseOf = ({ usesSaturatingWorkload, overrides }: SweepRequest, run: WorldConfig): WorldConfig => ({
  ...toMeasurableConfig(run),
  ...(usesSaturatingWorkload ? SATURATING_WORKLOAD : {}),
  ...overrides,
});

export const sweepValuesTextOf = (request: SweepRequest, run: WorldConfig): string =>
  request.valuesText ?? serializeSweepValues(request.field, defaultSweepValues(request.field, sweepBaseOf(request, run)));

/** Fails if the values are invalid. */
export function buildSweep(request: SweepRequest, run: WorldConfig): Result<ParameterSweep> {
  const { field, warmUpMicros, spanMicros, seeds } = request;
  const values = parseSweepValues(field, sweepValuesTextOf(request, run));
  return values.ok ? ok({ base: sweepBaseOf(request, run), field, values: values.value, warmUpMicros, spanMicros, seeds }) : values;
}

const slot = new LatestJobController();

const runScope = scopeToRun(() => {
  slot.cancel();
  useSweepStore.setState(NO_RESULTS);
});

/** Starts a sweep and cancels any sweep in progress. The previous result is kept if it varied the same setting. */
export function startSweep(sweep: ParameterSweep): void {
  useSweepStore.setState(({ currentResult, previousResult }) => ({
    ...NO_RESULTS,
    stage: 'working',
    currentResult: { sweep, points: [] },
    previousResult: [currentResult, previousResult].find((m) => m !== null && m.points.length > 1 && m.sweep.field === sweep.field) ?? null,
  }));
  void slot.run(async ({ signal }) => {
    await runJob('sweep', sweep, { signal, onProgress: applyUpdate });
    useSweepStore.setState({ stage: 'done', progress: null });
    notifyIfDialogClosed('info', 'The sweep is complete', 'The results are in Measure.');
  }, fail);
}

/** Stops the sweep and keeps the points measured so far. */
export function stopSweep(): void {
  if (useSweepStore.getState().stage !== 'working') return;
  slot.cancel();
  useSweepStore.setState({ stage: 'stopped', progress: null });
}

/** Opens a measured value as a run, positioned at the end of the warm-up. The sweep stays, so that other values can be opened. */
export function openSweepValue(value: SettingValue): void {
  const { sweep, points } = useSweepStore.getState().currentResult!;
  const { base, field } = sweep;
  const { warmUpMicros } = points.find((p) => p.value === value)!;
  const title = `${configFieldLabel(field, termsOf(base))} ${formatSweepValue(field, value)}`;
  const options = { at: warmUpMicros, isRequested: true };
  void runScope.keepDuring(() => openNewCluster(title, configWithSetting(base, field, value), options));
}

export const clearPreviousSweep = (): void => useSweepStore.setState({ previousResult: null });

function applyUpdate(update: SweepUpdate): void {
  if (update.type === 'progress') useSweepStore.setState({ progress: update });
  else
    useSweepStore.setState(({ currentResult }) => ({
      currentResult: { ...currentResult!, points: [...currentResult!.points, update.point] },
    }));
}

function fail(error: string): void {
  useSweepStore.setState({ stage: 'failed', progress: null, error });
  notifyIfDialogClosed('error', 'The sweep failed', error);
}

function notifyIfDialogClosed(tone: 'info' | 'error', title: string, text: string): void {
  if (useUiState.getState().dialog === 'measure') return;
  showNotice({ id: 'measured', tone, title, text, action: { label: 'Show', run: () => openDialog('measure') } });
}

export const openSweepLink = makeMeasurementLinkHandler(parseSweepUrlHash, (sweep) => {
  const { base, values, ...options } = sweep;
  const run = useRunState.getState().frame?.config ?? DEFAULT_CONFIG;
  const overrides = Object.fromEntries(changedConfigFields(toMeasurableConfig(run), base).map((name) => [name, base[name]]));
  const valuesText = serializeSweepValues(sweep.field, values);
  updateSweepRequest({ seeds: 1, ...options, valuesText, usesSaturatingWorkload: false, overrides });
  startSweep(sweep);
  openDialog('measure');
});
