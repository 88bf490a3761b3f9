import { beforeEach, describe, expect, it } from 'vitest';
import { unwrapOrReject } from '../../../../runtime/host/rejected-error.ts';
import { DEFAULT_CONFIG, type WorldConfig } from '../../../../core/sim/config/config.ts';
import { findSettingLimitation } from '../../../../core/sim/config/setting-limitations.ts';
import { configWithSetting, type ParameterSweep, type SweepPoint } from '../model/sweep.ts';
import { defaultSweepValues, SWEEP_PRESETS, SWEEPABLE_FIELDS } from '../model/sweep-options.ts';
import { useUiState } from '../../../../ui/state/ui-state.ts';
import {
  applySweepPreset,
  selectSweepField,
  updateSweepRequest,
  DEFAULT_SWEEP_REQUEST,
  startSweep,
  stopSweep,
  buildSweep,
  useSweepStore,
  type SweepRequest,
} from './sweep-store.ts';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';
import { FakeJobWorker } from '../../../../runtime/jobs/testing.ts';
import { endRunScope } from '../../../../ui/state/runs/run-scope.ts';

const sweepOf = (request: SweepRequest, run: WorldConfig): ParameterSweep => unwrapOrReject(buildSweep(request, run));

function startWithFakeWorker(): FakeJobWorker<'sweep'> {
  const worker = FakeJobWorker.install<'sweep'>();
  startSweep(sweepOf(useSweepStore.getState().request, DEFAULT_CONFIG));
  return worker;
}

const emitPoint = (worker: FakeJobWorker<'sweep'>, value: number): void =>
  worker.progress({ type: 'point', point: { value } as SweepPoint });

beforeEach(() => {
  updateSweepRequest(DEFAULT_SWEEP_REQUEST);
  useSweepStore.setState({ stage: 'idle', currentResult: null, previousResult: null });
  useRunState.setState({ notices: [] });
  useUiState.setState({ dialog: 'measure' });
});

describe('sweep request', () => {
  it("uses the run's settings and the default values", () => {
    const sweep = sweepOf(DEFAULT_SWEEP_REQUEST, { ...DEFAULT_CONFIG, nodes: 7, election: 'lazy' });
    expect(sweep.base).toMatchObject({ nodes: 7, election: 'eager', clients: 2 });
    expect(sweep.values.length).toBeGreaterThan(4);
  });
  it('adds clients to a run that has none, and otherwise keeps them', () => {
    const clientsOf = (clients: number): number => sweepOf(DEFAULT_SWEEP_REQUEST, { ...DEFAULT_CONFIG, clients }).base.clients;
    expect([0, 1, 7].map(clientsOf)).toEqual([2, 1, 7]);
  });
  it('is valid exactly if its values are', () => {
    expect(buildSweep({ ...DEFAULT_SWEEP_REQUEST, valuesText: 'abc' }, DEFAULT_CONFIG).ok).toBe(false);
    for (const field of SWEEPABLE_FIELDS)
      expect(sweepOf({ ...DEFAULT_SWEEP_REQUEST, field }, DEFAULT_CONFIG).values).toEqual(defaultSweepValues(field, DEFAULT_CONFIG));
  });
  it('measures a run of an earlier engine on the current engine, with the same settings', () => {
    const run = { ...DEFAULT_CONFIG, nodes: 7, preVote: false };
    const oldRun = { ...run, engine: 5, switches: ['adopt-stale-stop'] } as const;
    expect(sweepOf(DEFAULT_SWEEP_REQUEST, oldRun)).toEqual(sweepOf(DEFAULT_SWEEP_REQUEST, run));
  });
  it.each(SWEEPABLE_FIELDS)('lets %s take effect, whatever the run would prevent', (field) => {
    selectSweepField(field);
    const run = { ...DEFAULT_CONFIG, battery: true, syncPolicy: 'each', load: 'open' } as const;
    const { base, values } = sweepOf(useSweepStore.getState().request, run);
    const config = configWithSetting(base, field, values.at(-1)!);
    expect(findSettingLimitation({ ...config, initialWindow: config.window, nodeCount: config.nodes }, field)).toBeNull();
  });
  it('is replaced by a preset question, except for the durations', () => {
    updateSweepRequest({ spanMicros: 3_000_000, valuesText: 'abc' });
    applySweepPreset(SWEEP_PRESETS.find((q) => q.id === 'window')!);
    const sweep = sweepOf(useSweepStore.getState().request, DEFAULT_CONFIG);
    expect(sweep).toMatchObject({ field: 'window', values: [1, 2, 4, 8, 16, 32], spanMicros: 3_000_000 });
    expect(sweep.base).toMatchObject({ clients: 16, thinkMicros: 0, election: 'eager' });
  });
});

describe('sweep', () => {
  it('starts the request and collects points as they arrive', async () => {
    const worker = startWithFakeWorker();
    expect(worker.input).toEqual(sweepOf(DEFAULT_SWEEP_REQUEST, DEFAULT_CONFIG));
    worker.progress({ type: 'progress', value: 20_000, at: 1, end: 2 });
    expect(useSweepStore.getState().progress).toMatchObject({ value: 20_000 });
    emitPoint(worker, 20_000);
    emitPoint(worker, 25_000);
    expect(useSweepStore.getState().currentResult?.points.map((p) => p.value)).toEqual([20_000, 25_000]);
    await worker.finish(undefined);
    expect(useSweepStore.getState()).toMatchObject({ stage: 'done', progress: null });
    expect(useRunState.getState().notices).toEqual([]);
  });

  it('keeps its points when stopped and ignores later messages', () => {
    const worker = startWithFakeWorker();
    emitPoint(worker, 20_000);
    stopSweep();
    emitPoint(worker, 25_000);
    expect(worker.terminated).toBe(true);
    expect(useSweepStore.getState()).toMatchObject({ stage: 'stopped', currentResult: { points: [{ value: 20_000 }] } });
  });

  it('keeps the previous result only if it varied the same setting', async () => {
    const first = startWithFakeWorker();
    emitPoint(first, 20_000);
    emitPoint(first, 25_000);
    await first.finish(undefined);
    startWithFakeWorker();
    expect(useSweepStore.getState().previousResult?.points).toHaveLength(2);
    // A sweep with too few points to draw does not replace the previous result.
    startWithFakeWorker();
    expect(useSweepStore.getState().previousResult?.points).toHaveLength(2);
    updateSweepRequest({ field: 'window', valuesText: null });
    startWithFakeWorker();
    expect(useSweepStore.getState().previousResult).toBeNull();
  });

  it('is canceled and discarded when another run opens', () => {
    const worker = startWithFakeWorker();
    emitPoint(worker, 20_000);
    endRunScope([]);
    expect(worker.terminated).toBe(true);
    expect(useSweepStore.getState()).toMatchObject({ stage: 'idle', currentResult: null, previousResult: null });
  });

  it('shows a notice if it finishes while the dialog is closed', async () => {
    useUiState.setState({ dialog: null });
    await startWithFakeWorker().finish(undefined);
    const [notice] = useRunState.getState().notices;
    expect(notice?.title).toBe('The sweep is complete');
    notice?.action?.run();
    expect(useUiState.getState().dialog).toBe('measure');
  });

  it('shows the error if it fails', async () => {
    await startWithFakeWorker().fail('The sweep: found nothing; expected something.');
    expect(useSweepStore.getState()).toMatchObject({ stage: 'failed', error: 'The sweep: found nothing; expected something.' });
  });
});
