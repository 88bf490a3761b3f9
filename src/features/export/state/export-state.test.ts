import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { ExportRequest, ExportWorkerMessage, ExportJob } from '../job/export-types.ts';
import { useUiState } from '../../../ui/state/ui-state.ts';
import { engine } from '../../../ui/state/engine-client.ts';
import type { ExportWorker } from '../../../ui/state/worker-factories.ts';
import { cancelExport, updateExportOptions, startExport, startMainThreadExport, useExportState } from './export-state.ts';
import { useRunState } from '../../../ui/state/run-state.ts';

vi.mock('../../../ui/state/run-files.ts', () => ({ downloadFile: (name: string) => downloads.push(name) }));
vi.mock('./page-fonts.ts', () => ({ listPageFonts: () => [] }));

const downloads: string[] = [];
const JOB: ExportJob = { kind: 'text', format: 'csv', from: 0, to: 9, every: 1000 };

class FakeWorker implements ExportWorker {
  readonly received: ExportRequest[] = [];
  terminated = false;
  onmessage: ExportWorker['onmessage'] = null;
  onerror: ExportWorker['onerror'] = null;
  postMessage(message: ExportRequest): void {
    this.received.push(message);
  }
  terminate(): void {
    this.terminated = true;
  }
  emit(message: ExportWorkerMessage): void {
    this.onmessage?.({ data: message } as MessageEvent<ExportWorkerMessage>);
  }
}

async function begin(): Promise<FakeWorker> {
  const worker = new FakeWorker();
  await startExport(JOB, () => worker);
  return worker;
}

const stage = () => useExportState.getState().now;
const notices = (): string[] => useRunState.getState().notices.map((n) => n.title);

beforeEach(() => {
  downloads.length = 0;
  useRunState.setState({ notices: [] });
  useUiState.setState({ dialog: 'export' });
  vi.spyOn(engine, 'request').mockResolvedValue({ name: 'x', text: 'the trace' } as never);
});
afterEach(() => {
  cancelExport();
  vi.restoreAllMocks();
});

describe('an export', () => {
  it('sends the run to the worker, reports progress and downloads the file', async () => {
    const worker = await begin();
    expect(worker.received).toMatchObject([{ trace: 'the trace', job: JOB }]);
    worker.emit({ type: 'progress', says: 'Drawing', done: 3, total: 9 });
    expect(stage()).toEqual({ stage: 'working', says: 'Drawing', done: 3, total: 9 });
    worker.emit({ type: 'done', name: 'run.csv', file: new Blob(['12345']), note: '' });
    expect(stage()).toEqual({ stage: 'done', name: 'run.csv', bytes: 5, note: '' });
    expect([worker.terminated, downloads, notices()]).toEqual([true, ['run.csv'], []]);
  });

  it("shows the worker's error until an option changes", async () => {
    const worker = await begin();
    worker.emit({ type: 'refused', error: 'There would be 2,000 pictures.' });
    expect([worker.terminated, stage()]).toEqual([true, { stage: 'failed', error: 'There would be 2,000 pictures.' }]);
    updateExportOptions({ scale: 1 });
    expect(stage()).toEqual({ stage: 'idle' });
  });

  it('shows a notice on completion if the dialog is closed', async () => {
    const worker = await begin();
    useUiState.setState({ dialog: null });
    worker.emit({ type: 'done', name: 'run.csv', file: new Blob([]), note: '' });
    expect(notices()).toEqual(['Exported as run.csv']);
  });

  it('ignores a canceled worker and allows a new export immediately', async () => {
    const first = await begin();
    cancelExport();
    expect([first.terminated, stage()]).toEqual([true, { stage: 'idle' }]);
    const second = await begin();
    first.emit({ type: 'done', name: 'late.csv', file: new Blob([]), note: '' });
    expect([downloads, stage().stage]).toEqual([[], 'working']);
    second.emit({ type: 'done', name: 'run.csv', file: new Blob([]), note: '' });
    expect(downloads).toEqual(['run.csv']);
  });

  it('never starts a worker if canceled while fetching the run', async () => {
    let resolveRequest: (value: never) => void = () => undefined;
    vi.spyOn(engine, 'request').mockReturnValue(new Promise((resolve) => (resolveRequest = resolve)));
    const make = vi.fn(() => new FakeWorker());
    const started = startExport(JOB, make);
    cancelExport();
    resolveRequest({ text: '' } as never);
    await started;
    expect([make.mock.calls.length, stage()]).toEqual([0, { stage: 'idle' }]);
  });

  it('does not start while another is running', async () => {
    await begin();
    const make = vi.fn(() => new FakeWorker());
    await startExport(JOB, make);
    await startMainThreadExport(() => Promise.reject(new Error('never asked')));
    expect([make.mock.calls.length, stage().stage]).toEqual([0, 'working']);
  });

  it('reports failures as error messages', async () => {
    await startMainThreadExport(() => Promise.reject(new Error('The template is not beside this page.')));
    expect(stage()).toEqual({ stage: 'failed', error: 'The template is not beside this page.' });
    const worker = await begin();
    worker.onerror?.({ message: '', preventDefault: () => undefined } as ErrorEvent);
    expect(stage()).toEqual({ stage: 'failed', error: 'The export stopped: its script could not be loaded.' });
  });
});
