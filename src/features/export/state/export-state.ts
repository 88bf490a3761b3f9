// Page state for exports: options, progress and result. Each export runs in its own worker and continues if the dialog is closed, in which
// case a notice reports the result. Loaded with the dialog.
import { create } from 'zustand';
import type { Micros } from '../../../base/units.ts';
import type { ExportId } from '../../../core/trace/exports/formats.ts';
import type { VideoFormat } from '../model/video-timing.ts';
import type { ExportWorkerMessage, ExportJob } from '../job/export-types.ts';
import { errorMessageOf } from '../../../ui/state/actions.ts';
import { useUiState } from '../../../ui/state/ui-state.ts';
import { engine } from '../../../ui/state/engine-client.ts';
import { makeExportWorker, type ExportWorker } from '../../../ui/state/worker-factories.ts';
import { downloadFile } from '../../../ui/state/run-files.ts';
import { listPageFonts } from './page-fonts.ts';
import { showNotice, useRunState } from '../../../ui/state/run-state.ts';

export type ExportFormatId = 'picture' | 'diagram' | 'cues' | 'slides' | 'film' | 'page' | 'lesson' | ExportId;

/** Options chosen in the export dialog, retained while the page is open. */
export interface ExportDialogOptions {
  readonly format: ExportFormatId;
  readonly pictureAs: 'svg' | 'png';
  readonly cuesAs: 'pdf' | 'svg' | 'png';
  readonly filmAs: VideoFormat;
  /** Whether a video follows the lecture cues, if there are any, or an event range. */
  readonly filmFrom: 'cues' | 'events';
  readonly scale: 1 | 2 | 3;
  /** Null uses the page's theme. */
  readonly theme: 'light' | 'dark' | null;
  readonly log: boolean;
  /** Time range of the space-time diagram. Null means a few round trips around the displayed time. */
  readonly span: { readonly from: Micros; readonly to: Micros } | null;
  readonly messages: 'arrive' | 'all';
  /** Null uses the page's playback speed. */
  readonly speed: number | null;
  readonly fps: Readonly<Record<VideoFormat, number>>;
  readonly width: Readonly<Record<VideoFormat, number>>;
  /** Time covered by one row of metrics, in microseconds. */
  readonly every: number;
  readonly opensAt: 'shown' | 'start';
  readonly embed: boolean;
}

export type ExportStage =
  | { readonly stage: 'idle' }
  | { readonly stage: 'working'; readonly says: string; readonly done: number; readonly total: number }
  | { readonly stage: 'done'; readonly name: string; readonly bytes: number; readonly note: string }
  | { readonly stage: 'failed'; readonly error: string };

export interface ExportState {
  readonly options: ExportDialogOptions;
  readonly now: ExportStage;
}

const DEFAULT_OPTIONS: ExportDialogOptions = {
  format: 'picture',
  pictureAs: 'svg',
  cuesAs: 'pdf',
  filmAs: 'mp4',
  filmFrom: 'cues',
  scale: 2,
  theme: null,
  log: true,
  span: null,
  messages: 'arrive',
  speed: null,
  fps: { mp4: 30, webm: 30, gif: 10 },
  width: { mp4: 1280, webm: 1280, gif: 800 },
  every: 100_000,
  opensAt: 'shown',
  embed: false,
};

export const useExportState = create<ExportState>()(() => ({ options: DEFAULT_OPTIONS, now: { stage: 'idle' } }));

export function updateExportOptions(change: Partial<ExportDialogOptions>): void {
  useExportState.setState((s) => ({ options: { ...s.options, ...change }, now: s.now.stage === 'working' ? s.now : { stage: 'idle' } }));
}

/** The running worker, and a counter that stops a canceled export from resuming after an `await`. */
const active = { worker: null as ExportWorker | null, generation: 0 };

/** Starts the job in a new worker. Errors are shown in the dialog, or in a notice if it is closed. */
export async function startExport(job: ExportJob, make: () => ExportWorker = makeExportWorker): Promise<void> {
  if (useExportState.getState().now.stage === 'working') return;
  const generation = ++active.generation;
  setStage({ stage: 'working', says: 'Asking the engine for the run', done: 0, total: 0 });
  try {
    const { text: trace } = job.kind === 'picture' || job.kind === 'drawn' ? { text: '' } : await engine.request('save');
    if (generation !== active.generation) return; // Canceled while waiting.
    const worker = make();
    active.worker = worker;
    worker.onmessage = ({ data }) => handleMessage(worker, data);
    worker.onerror = (event) => {
      event.preventDefault();
      finishWorker(worker, { stage: 'failed', error: `The export stopped: ${event.message || 'its script could not be loaded'}.` });
    };
    worker.postMessage({ title: useRunState.getState().run?.title ?? '', trace, job, fonts: listPageFonts() });
  } catch (error) {
    if (generation === active.generation) setStage({ stage: 'failed', error: errorMessageOf(error) });
  }
}

/** Runs an export on the main thread, such as a standalone page. */
export async function startMainThreadExport(
  make: () => Promise<{ readonly name: string; readonly file: Blob; readonly note: string }>,
): Promise<void> {
  if (useExportState.getState().now.stage === 'working') return;
  const generation = ++active.generation;
  setStage({ stage: 'working', says: 'Putting the run into the page', done: 0, total: 0 });
  try {
    const result = await make();
    if (generation === active.generation) completeExport(result);
  } catch (error) {
    if (generation === active.generation) setStage({ stage: 'failed', error: errorMessageOf(error) });
  }
}

/** Cancels the export without writing a file. */
export function cancelExport(): void {
  active.worker?.terminate();
  active.worker = null;
  active.generation++;
  setStage({ stage: 'idle' });
}

function handleMessage(worker: ExportWorker, message: ExportWorkerMessage): void {
  if (active.worker !== worker) return;
  if (message.type === 'progress') setStage({ stage: 'working', says: message.says, done: message.done, total: message.total });
  else if (message.type === 'refused') finishWorker(worker, { stage: 'failed', error: message.error });
  else {
    completeExport(message);
    finishWorker(worker, useExportState.getState().now);
  }
}

function completeExport({ name, file, note }: { readonly name: string; readonly file: Blob; readonly note: string }): void {
  downloadFile(name, file);
  setStage({ stage: 'done', name, bytes: file.size, note });
  if (useUiState.getState().dialog !== 'export') showNotice({ id: 'exported', tone: 'info', title: `Exported as ${name}`, text: note });
}

function finishWorker(worker: ExportWorker, now: ExportStage): void {
  if (active.worker !== worker) return;
  worker.terminate();
  active.worker = null;
  setStage(now);
  if (now.stage === 'failed' && useUiState.getState().dialog !== 'export')
    showNotice({ id: 'exported', tone: 'error', title: 'Nothing was exported', text: now.error });
}

const setStage = (now: ExportStage): void => useExportState.setState({ now });
