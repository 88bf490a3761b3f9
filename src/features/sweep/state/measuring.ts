// A sweep as the page keeps it: what is asked, how far it is, what was measured, and what was measured before it. It has a worker of its own, which
// is started for each sweep and ended with it; closing the dialog leaves it at work. Loaded with the dialog.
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

/** What is to be measured, beside the settings of the run shown. */
export interface MeasureAsk {
  readonly field: FieldName;
  /** Null: the usual ones, which may follow from the run's settings. */
  readonly values: readonly SettingValue[] | null;
  /** Clients that keep the cluster busy, in place of the run's. */
  readonly busy: boolean;
  /** Other settings, in place of the run's. */
  readonly also: Partial<Config>;
  readonly warmUpMicros: Micros;
  readonly spanMicros: Micros;
}

/** A sweep and what was measured of it so far, by the order of its values. */
export interface Measured {
  readonly sweep: Sweep;
  readonly points: readonly SweepPoint[];
}

export interface MeasureState {
  readonly ask: MeasureAsk;
  readonly stage: 'idle' | 'working' | 'done' | 'stopped' | 'failed';
  readonly now: Measured | null;
  /** Of the same setting, the one before: it stays in sight. */
  readonly before: Measured | null;
  /** How far the value at hand is. */
  readonly progress: { readonly value: SettingValue; readonly at: Micros; readonly end: Micros } | null;
  /** Why it failed, a sentence. */
  readonly error: string;
  /** The value looked at, in all charts. */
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

/** A question takes the place of what was asked; the times stay. */
export const askQuestion = ({ field, busy, also }: Question): void => changeMeasure({ field, values: null, busy, also });

export const lookAt = (looked: SettingValue | null): void => useMeasuring.setState({ looked });

/** What would be measured, on these settings. */
export function sweepOf({ field, values, busy, also, warmUpMicros, spanMicros }: MeasureAsk, run: Config): Sweep {
  const base = { ...run, ...(busy ? BUSY : {}), ...also };
  return { base, field, values: values ?? usualValues(field, base), warmUpMicros, spanMicros };
}

/** Seconds without a word: then the worker is taken for dead. */
const PATIENCE = 40;

const job = new SideJob<ToMeasure, FromMeasure>(hear, fail, PATIENCE);

/** Begins the sweep; one that is under way ends. What was measured before stays in sight where it is of the same setting. */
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

/** Enough: what has been measured stays. */
export function stopMeasure(): void {
  if (!job.isRunning) return;
  job.end();
  useMeasuring.setState({ stage: 'stopped', progress: null });
}

/** The world of a value as a run, shown from where measuring began. */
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

/** Whoever is elsewhere. */
function tell(tone: 'info' | 'error', title: string, text: string): void {
  if (useChoices.getState().dialog === 'measure') return;
  showNotice({ id: 'measured', tone, title, text, action: { label: 'Show', run: () => openDialog('measure') } });
}

/** The settings of the run shown, on which a sweep is made. */
export const useRunConfig = (): Config | null => useRunState((s) => s.frame?.config ?? null);
