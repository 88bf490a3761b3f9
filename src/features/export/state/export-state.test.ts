// @module-tag slow
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { ExportJob } from '../job/export-types.ts';
import { useUiState } from '../../../ui/state/ui-state.ts';
import { FakeJobWorker } from '../../../runtime/jobs/testing.ts';
import { cancelExport, updateExportOptions, startExport, useExportState } from './export-state.ts';
import { useRunState } from '../../../ui/state/engine/run-state.ts';

vi.mock('../../../ui/state/sharing/download.ts', () => ({ downloadFile: (name: string) => downloads.push(name) }));
vi.mock('./page-fonts.ts', () => ({ listPageFonts: () => [] }));

const downloads: string[] = [];
const COPY = { audience: 'teacher', privateContent: [] } as const;
const JOB: ExportJob = { kind: 'text', format: 'csv', from: 0, to: 9, rowIntervalMicros: 1000 };

async function begin(): Promise<FakeJobWorker<'exportFile'>> {
  const worker = FakeJobWorker.install<'exportFile'>();
  void startExport(JOB, 'the trace', COPY);
  await vi.waitUntil(() => worker.input, { interval: 1 });
  return worker;
}

const stage = () => useExportState.getState().status;
const notices = (): string[] => useRunState.getState().notices.map((n) => n.title);

beforeEach(() => {
  downloads.length = 0;
  useRunState.setState({ notices: [] });
  useUiState.setState({ dialog: 'export' });
});
afterEach(() => {
  cancelExport();
  vi.restoreAllMocks();
});

describe('an export', () => {
  it('sends the run to the worker, reports progress and downloads the file', async () => {
    const worker = await begin();
    expect(worker.input).toMatchObject({ trace: 'the trace', job: JOB });
    worker.progress({ phase: 'Drawing', done: 3, total: 9 });
    expect(stage()).toEqual({ stage: 'working', phase: 'Drawing', done: 3, total: 9 });
    await worker.finish({ name: 'run.csv', file: new Blob(['12345']), note: '' });
    expect(stage()).toEqual({ stage: 'done', name: 'run.csv', bytes: 5, note: '' });
    expect([worker.terminated, downloads, notices()]).toEqual([true, ['run.csv'], []]);
  });

  it("shows the worker's error until an option changes", async () => {
    const worker = await begin();
    await worker.fail('There would be 2,000 pictures.');
    expect([worker.terminated, stage()]).toEqual([true, { stage: 'failed', error: 'There would be 2,000 pictures.' }]);
    updateExportOptions({ scale: 1 });
    expect(stage()).toEqual({ stage: 'idle' });
  });

  it('shows a notice on completion if the dialog is closed', async () => {
    const worker = await begin();
    useUiState.setState({ dialog: null });
    await worker.finish({ name: 'run.csv', file: new Blob([]), note: '' });
    expect(notices()).toEqual(['Exported as run.csv']);
  });

  it('ignores a canceled worker and allows a new export immediately', async () => {
    const first = await begin();
    cancelExport();
    expect([first.terminated, stage()]).toEqual([true, { stage: 'idle' }]);
    const second = await begin();
    await first.finish({ name: 'late.csv', file: new Blob([]), note: '' });
    expect([downloads, stage().stage]).toEqual([[], 'working']);
    await second.finish({ name: 'run.csv', file: new Blob([]), note: '' });
    expect(downloads).toEqual(['run.csv']);
  });

  it('does not start while another is running', async () => {
    await begin();
    const worker = FakeJobWorker.install();
    await startExport(JOB, 'the trace', COPY);
    expect([worker.input, stage().stage]).toEqual([null, 'working']);
  });

  it('shows its progress and can be canceled while the dialog is closed', async () => {
    const worker = await begin();
    const notice = () => useRunState.getState().notices.at(-1)!;
    useUiState.setState({ dialog: null });
    worker.progress({ phase: 'Drawing', done: 3, total: 9 });
    expect(notice()).toMatchObject({ title: 'Exporting', progress: { done: 3, total: 9 } });
    useUiState.setState({ dialog: 'export' });
    expect(notices()).toEqual([]);
    useUiState.setState({ dialog: null });
    notice().action!.run();
    expect([worker.terminated, notices(), downloads]).toEqual([true, [], []]);
  });
});

it('follows the switch between Slots and Records, and otherwise keeps the chosen view', () => {
  const views = () => useExportState.getState().options;
  useUiState.setState({ boardView: 'records' });
  expect(views()).toMatchObject({ slidesView: 'records', figureView: 'records', pictureView: 'records' });
  updateExportOptions({ slidesView: 'cluster' });
  useUiState.setState({ dialog: null });
  expect(views().slidesView).toBe('cluster');
  useUiState.setState({ boardView: 'both' });
  expect(views()).toMatchObject({ slidesView: 'both', figureView: 'log', pictureView: 'both' });
});
