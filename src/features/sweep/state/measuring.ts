// State of a parameter sweep. Each sweep runs in its own worker and continues when the dialog is closed. Loaded with the dialog.
import { create } from 'zustand';
import type { Micros } from '../../../base/units.ts';
import type { Config, FieldName } from '../../../core/sim/config.ts';
import { configAt, type SettingValue, type Sweep, type SweepPoint } from '../model/sweep.ts';
import { BUSY, usualValues, type Question } from '../model/varied.ts';
import type { FromMeasure, ToMeasure } from '../job/measure-protocol.ts';
import { openDialog, useChoices } from '../../../ui/state/choices.ts';
import { openConfig, type Opened } from '../../../ui/state/files.ts';
import { showNotice, useRunState } from '../../../ui/state/run-state.ts';
import { SideJob } from '../../../ui/state/side-job.ts';
import { makeMeasureWorker } from '../../../ui/state/side-workers.ts';

/** Sweep options, applied on top of the open run's settings. */
export interface MeasureAsk {
  readonly field: FieldName;
  /** Values to measure. Null selects the defaults, which may depend on the run's settings. */
  readonly values: readonly SettingValue[] | null;
  /** Whether to replace the run's clients with a workload that keeps the cluster busy. */
  readonly busy: boolean;
  /** Overrides of the run's other settings. */
  readonly also: Partial<Config>;
  readonly warmUpMicros: Micros;
  readonly spanMicros: Micros;
}

/** A sweep and the points measured so far, in the order of its values. */
export interface Measured {
  readonly sweep: Sweep;
  readonly points: readonly SweepPoint[];
}

export interface MeasureState {
  readonly ask: MeasureAsk;
  readonly stage: 'idle' | 'working' | 'done' | 'stopped' | 'failed';
  readonly now: Measured | null;
  /** Previous sweep of the same setting, shown for comparison. */
  readonly before: Measured | null;
  /** Progress of the value being measured. */
  readonly progress: { readonly value: SettingValue; readonly at: Micros; readonly end: Micros } | null;
  /** Error message if the sweep failed. */
  readonly error: string;
  /** Value highlighted in all charts. */
  readonly looked: SettingValue | null;
}

export const FIRST_ASK: MeasureAsk = {
  field: 'electionTimeoutMicros',
  values: null,
  busy: false,
  also: { election: 'eager' },
  warmUpMicros: 2_000_000,
  spanMicros: 10_000_000,
};

export const useMeasuring = create<MeasureState>()(() => ({
  ask: FIRST_ASK,
  stage: 'idle',
  now: null,
  before: null,
  progress: null,
  error: '',
  looked: null,
}));

export function changeMeasure(change: Partial<MeasureAsk>): void {
  useMeasuring.setState(({ ask }) => ({ ask: { ...ask, ...change } }));
}

/** Applies a preset question to the request, keeping the durations. */
export const askQuestion = ({ field, busy, also }: Question): void => changeMeasure({ field, values: null, busy, also });

export const lookAt = (looked: SettingValue | null): void => useMeasuring.setState({ looked });

/** Builds the sweep for a request and the run's settings. */
export function sweepOf({ field, values, busy, also, warmUpMicros, spanMicros }: MeasureAsk, run: Config): Sweep {
  const base = { ...run, ...(busy ? BUSY : {}), ...also };
  return { base, field, values: values ?? usualValues(field, base), warmUpMicros, spanMicros };
}

/** The worker is considered dead after this many seconds without a message. */
const PATIENCE = 40;

const job = new SideJob<ToMeasure, FromMeasure>(hear, fail, PATIENCE);

/** Starts a sweep and cancels any sweep in progress. The previous result is kept if it varied the same setting. */
export function startMeasure(sweep: Sweep, make = makeMeasureWorker): void {
  useMeasuring.setState(({ now, before }) => ({
    stage: 'working',
    now: { sweep, points: [] },
    before: [now, before].find((m) => m !== null && m.points.length > 1 && m.sweep.field === sweep.field) ?? null,
    progress: null,
    error: '',
    looked: null,
  }));
  job.begin(make, sweep);
}

/** Stops the sweep and keeps the points measured so far. */
export function stopMeasure(): void {
  if (!job.isRunning) return;
  job.end();
  useMeasuring.setState({ stage: 'stopped', progress: null });
}

/** Opens a measured point as a run, positioned at the end of the warm-up. */
export function openMeasured({ base, field }: Sweep, point: SweepPoint, title: string): Promise<Opened> {
  return openConfig(title, configAt(base, field, point.value), point.warmUpMicros);
}

export const forgetBefore = (): void => useMeasuring.setState({ before: null });

function hear(message: FromMeasure): void {
  switch (message.type) {
    case 'progress':
      return useMeasuring.setState({ progress: message });
    case 'point':
      return useMeasuring.setState(({ now }) => ({ now: { ...now!, points: [...now!.points, message.point] } }));
    case 'done':
      job.end();
      useMeasuring.setState({ stage: 'done', progress: null });
      return tell('info', 'The sweep is measured', 'Its figures are in Measure.');
    case 'refused':
      job.end();
      return fail(message.error);
  }
}

function fail(why: string): void {
  const error = `${why.charAt(0).toUpperCase()}${why.slice(1)}${why.endsWith('.') ? '' : '.'}`;
  useMeasuring.setState({ stage: 'failed', progress: null, error });
  tell('error', 'The sweep failed', error);
}

/** Shows a notice unless the sweep dialog is open. */
function tell(tone: 'info' | 'error', title: string, text: string): void {
  if (useChoices.getState().dialog === 'measure') return;
  showNotice({ id: 'measured', tone, title, text, action: { label: 'Show', run: () => openDialog('measure') } });
}

/** Returns the settings of the open run, on which sweeps are based. */
export const useRunConfig = (): Config | null => useRunState((s) => s.frame?.config ?? null);
