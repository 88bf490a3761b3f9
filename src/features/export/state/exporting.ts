// Page state for exports: options, progress and result. Each export runs in its own worker and continues if the dialog is closed, in which
// case a notice reports the result. Loaded with the dialog.
import { create } from 'zustand';
import type { Micros } from '../../../base/units.ts';
import type { ExportId } from '../../../core/trace/exports/formats.ts';
import type { FilmKind } from '../model/film.ts';
import type { FromExporter, Job } from '../job/export-protocol.ts';
import { sentenceOf } from '../../../ui/state/actions.ts';
import { useChoices } from '../../../ui/state/choices.ts';
import { engine } from '../../../ui/state/engine.ts';
import { makeExportWorker, type ExportWorker } from '../../../ui/state/side-workers.ts';
import { downloadFile } from '../../../ui/state/files.ts';
import { pageFonts } from './page-fonts.ts';
import { showNotice, useRunState } from '../../../ui/state/run-state.ts';

export type FormatId = 'picture' | 'diagram' | 'cues' | 'slides' | 'film' | 'page' | 'lesson' | ExportId;

/** Options chosen in the export dialog, retained while the page is open. */
export interface ExportAsk {
  readonly format: FormatId;
  readonly pictureAs: 'svg' | 'png';
  readonly cuesAs: 'pdf' | 'svg' | 'png';
  readonly filmAs: FilmKind;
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
  readonly fps: Readonly<Record<FilmKind, number>>;
  readonly width: Readonly<Record<FilmKind, number>>;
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
  readonly ask: ExportAsk;
  readonly now: ExportStage;
}

const FIRST_ASK: ExportAsk = {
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

export const useExporting = create<ExportState>()(() => ({ ask: FIRST_ASK, now: { stage: 'idle' } }));

export function changeExport(change: Partial<ExportAsk>): void {
  useExporting.setState((s) => ({ ask: { ...s.ask, ...change }, now: s.now.stage === 'working' ? s.now : { stage: 'idle' } }));
}

/** The running worker, and a counter that stops a canceled export from resuming after an `await`. */
const under = { way: null as ExportWorker | null, number: 0 };

/** Starts the job in a new worker. Errors are shown in the dialog, or in a notice if it is closed. */
export async function startExport(job: Job, make: () => ExportWorker = makeExportWorker): Promise<void> {
  if (useExporting.getState().now.stage === 'working') return;
  const number = ++under.number;
  say({ stage: 'working', says: 'Asking the engine for the run', done: 0, total: 0 });
  try {
    const { text: trace } = job.kind === 'picture' || job.kind === 'drawn' ? { text: '' } : await engine.request('save');
    if (number !== under.number) return; // Canceled while waiting.
    const worker = make();
    under.way = worker;
    worker.onmessage = ({ data }) => hear(worker, data);
    worker.onerror = (event) => {
      event.preventDefault();
      end(worker, { stage: 'failed', error: `The export stopped: ${event.message || 'its script could not be loaded'}.` });
    };
    worker.postMessage({ title: useRunState.getState().run?.title ?? '', trace, job, fonts: pageFonts() });
  } catch (error) {
    if (number === under.number) say({ stage: 'failed', error: sentenceOf(error) });
  }
}

/** Runs an export on the main thread, such as a standalone page. */
export async function startOnPage(
  make: () => Promise<{ readonly name: string; readonly file: Blob; readonly note: string }>,
): Promise<void> {
  if (useExporting.getState().now.stage === 'working') return;
  const number = ++under.number;
  say({ stage: 'working', says: 'Putting the run into the page', done: 0, total: 0 });
  try {
    const made = await make();
    if (number === under.number) arrive(made);
  } catch (error) {
    if (number === under.number) say({ stage: 'failed', error: sentenceOf(error) });
  }
}

/** Cancels the export without writing a file. */
export function cancelExport(): void {
  under.way?.terminate();
  under.way = null;
  under.number++;
  say({ stage: 'idle' });
}

function hear(worker: ExportWorker, message: FromExporter): void {
  if (under.way !== worker) return;
  if (message.type === 'progress') say({ stage: 'working', says: message.says, done: message.done, total: message.total });
  else if (message.type === 'refused') end(worker, { stage: 'failed', error: message.error });
  else {
    arrive(message);
    end(worker, useExporting.getState().now);
  }
}

function arrive({ name, file, note }: { readonly name: string; readonly file: Blob; readonly note: string }): void {
  downloadFile(name, file);
  say({ stage: 'done', name, bytes: file.size, note });
  if (useChoices.getState().dialog !== 'export') showNotice({ id: 'exported', tone: 'info', title: `Exported as ${name}`, text: note });
}

function end(worker: ExportWorker, now: ExportStage): void {
  if (under.way !== worker) return;
  worker.terminate();
  under.way = null;
  say(now);
  if (now.stage === 'failed' && useChoices.getState().dialog !== 'export')
    showNotice({ id: 'exported', tone: 'error', title: 'Nothing was exported', text: now.error });
}

const say = (now: ExportStage): void => useExporting.setState({ now });
