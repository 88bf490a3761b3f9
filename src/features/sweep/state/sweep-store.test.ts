import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { DEFAULT_CONFIG } from '../../../core/sim/config.ts';
import type { SweepPoint } from '../model/sweep.ts';
import { SWEEP_PRESETS } from '../model/sweep-options.ts';
import type { MeasureWorkerMessage, MeasureWorkerRequest } from '../job/measure-protocol.ts';
import { useUiState } from '../../../ui/state/ui-state.ts';
import {
  applySweepQuestion,
  updateSweepRequest,
  DEFAULT_SWEEP_REQUEST,
  startSweep,
  stopSweep,
  buildSweep,
  useSweepStore,
} from './sweep-store.ts';
import { useRunState } from '../../../ui/state/run-state.ts';
import type { MeasureWorker } from '../../../ui/state/worker-factories.ts';

class FakeWorker implements MeasureWorker {
  readonly received: MeasureWorkerRequest[] = [];
  ended = false;
  onmessage: MeasureWorker['onmessage'] = null;
  onerror: MeasureWorker['onerror'] = null;
  postMessage(message: MeasureWorkerRequest): void {
    this.received.push(message);
  }
  terminate(): void {
    this.ended = true;
  }
  emit(message: MeasureWorkerMessage): void {
    this.onmessage?.({ data: message } as MessageEvent<MeasureWorkerMessage>);
  }
  point(value: number): void {
    this.emit({ type: 'point', point: { value } as SweepPoint });
  }
}

function startWithFakeWorker(): FakeWorker {
  const worker = new FakeWorker();
  startSweep(buildSweep(useSweepStore.getState().request, DEFAULT_CONFIG), () => worker);
  return worker;
}

beforeEach(() => {
  vi.useFakeTimers();
  updateSweepRequest(DEFAULT_SWEEP_REQUEST);
  useSweepStore.setState({ stage: 'idle', now: null, before: null });
  useRunState.setState({ notices: [] });
  useUiState.setState({ dialog: 'measure' });
});
afterEach(() => vi.useRealTimers());

describe('sweep request', () => {
  it("uses the run's settings and the default values", () => {
    const sweep = buildSweep(DEFAULT_SWEEP_REQUEST, { ...DEFAULT_CONFIG, nodes: 7, election: 'lazy' });
    expect(sweep.base).toMatchObject({ nodes: 7, election: 'eager', clients: 2 });
    expect(sweep.values.length).toBeGreaterThan(4);
  });
  it('is replaced by a preset question, except for the durations', () => {
    updateSweepRequest({ spanMicros: 3_000_000, values: [1] });
    applySweepQuestion(SWEEP_PRESETS.find((q) => q.id === 'window')!);
    const sweep = buildSweep(useSweepStore.getState().request, DEFAULT_CONFIG);
    expect(sweep).toMatchObject({ field: 'window', values: [1, 2, 4, 8, 16, 32], spanMicros: 3_000_000 });
    expect(sweep.base).toMatchObject({ clients: 16, thinkMicros: 0, election: 'eager' });
  });
});

describe('sweep', () => {
  it('posts the request, collects points as they arrive, and terminates the worker when done', () => {
    const worker = startWithFakeWorker();
    expect(worker.received).toEqual([buildSweep(DEFAULT_SWEEP_REQUEST, DEFAULT_CONFIG)]);
    worker.emit({ type: 'progress', value: 20_000, at: 1, end: 2 });
    expect(useSweepStore.getState().progress).toMatchObject({ value: 20_000 });
    worker.point(20_000);
    worker.point(25_000);
    expect(useSweepStore.getState().now?.points.map((p) => p.value)).toEqual([20_000, 25_000]);
    worker.emit({ type: 'done' });
    expect(useSweepStore.getState()).toMatchObject({ stage: 'done', progress: null });
    expect(worker.ended).toBe(true);
    expect(useRunState.getState().notices).toEqual([]);
  });

  it('keeps its points when stopped and ignores later messages', () => {
    const worker = startWithFakeWorker();
    worker.point(20_000);
    stopSweep();
    worker.point(25_000);
    expect(worker.ended).toBe(true);
    expect(useSweepStore.getState()).toMatchObject({ stage: 'stopped', now: { points: [{ value: 20_000 }] } });
  });

  it('keeps the previous result only if it varied the same setting', () => {
    const first = startWithFakeWorker();
    first.point(20_000);
    first.point(25_000);
    first.emit({ type: 'done' });
    startWithFakeWorker();
    expect(useSweepStore.getState().before?.points).toHaveLength(2);
    // A sweep with too few points to draw does not replace the previous result.
    startWithFakeWorker();
    expect(useSweepStore.getState().before?.points).toHaveLength(2);
    updateSweepRequest({ field: 'window', values: null });
    startWithFakeWorker();
    expect(useSweepStore.getState().before).toBeNull();
  });

  it('shows a notice if it finishes while the dialog is closed', () => {
    useUiState.setState({ dialog: null });
    startWithFakeWorker().emit({ type: 'done' });
    const [notice] = useRunState.getState().notices;
    expect(notice?.title).toBe('The sweep is measured');
    notice?.action?.run();
    expect(useUiState.getState().dialog).toBe('measure');
  });

  it('reports an error if the worker rejects the request, fails to load or times out', () => {
    startWithFakeWorker().emit({ type: 'refused', error: 'The sweep: found nothing; expected something.' });
    expect(useSweepStore.getState()).toMatchObject({ stage: 'failed', error: 'The sweep: found nothing; expected something.' });
    const broken = startWithFakeWorker();
    broken.onerror?.({ preventDefault: () => undefined, message: '' } as ErrorEvent);
    expect(useSweepStore.getState().error).toBe('Its script could not be loaded.');
    startWithFakeWorker();
    vi.advanceTimersByTime(60_000);
    expect(useSweepStore.getState()).toMatchObject({ stage: 'failed', error: 'It no longer answered.' });
  });
});
