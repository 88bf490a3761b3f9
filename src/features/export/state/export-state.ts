// Page state for exports: options, progress and result. Each export runs in its own worker and continues if the dialog is closed, in which
// case a notice reports the result. Loaded with the dialog.
import { create } from 'zustand';
import { verbatim, type Micros } from '../../../base/index.ts';
import type { BoardView } from '../../../core/history/run-annotations.ts';
import type { ExportId } from '../../../core/trace/exports/formats.ts';
import { downloadFile } from '../../../ui/state/download.ts';
import { showNotice } from '../../../ui/state/notices.ts';
import type { SlidesAudience } from '../model/lecture-slides.ts';
import type { VideoFormat } from '../model/video-timing.ts';
import type { ExportJob, ExportProgress, ExportResult, ImageFileFormat } from '../job/export-types.ts';
import { useUiState } from '../../../ui/state/ui-state.ts';
import { engine } from '../../../ui/state/engine-client.ts';
import { LatestJobController } from '../../../runtime/jobs/job-slot.ts';
import { runJob } from '../../../runtime/jobs/run-job.ts';
import { standalonePageData } from '../../../ui/state/standalone.ts';
import { listPageFonts } from './page-fonts.ts';
import { useRunState } from '../../../ui/state/run-state.ts';
import type { ImageTheme } from '../../../core/view/drawing/colors.ts';

export type ExportFormatId = 'picture' | 'figure' | 'slides' | 'messages' | 'video' | 'page' | 'lesson' | ExportId;

/** `sequence`: the steps and bookmarks of an event range. `events`: an event range at a fixed speed, for video only. */
export type ExportContent = 'sequence' | 'bookmarks' | 'steps' | 'events';

export type ExportJobStatus =
  | { readonly stage: 'idle' }
  | ({ readonly stage: 'working' } & ExportProgress)
  | { readonly stage: 'done'; readonly name: string; readonly bytes: number; readonly note: string }
  | { readonly stage: 'failed'; readonly error: string };

/** A standalone page cannot create PDF files. */
const VECTOR_FORMAT = standalonePageData === null ? 'pdf' : 'svg';

/** Options chosen in the export dialog, retained while the page is open. */
export interface ExportDialogOptions {
  readonly format: ExportFormatId;
  readonly pictureAs: Exclude<ImageFileFormat, 'tikz'>;
  readonly pictureView: BoardView;
  readonly figureAs: ImageFileFormat;
  readonly figureView: BoardView;
  readonly figure: { readonly question: boolean; readonly title: boolean; readonly caption: boolean };
  readonly slidesAudience: SlidesAudience;
  readonly slidesView: BoardView;
  readonly boardOnly: boolean;
  /** Whether a standalone page includes the presenter notes. */
  readonly teacherCopy: boolean;
  readonly slidesAs: Exclude<ImageFileFormat, 'tikz'>;
  readonly videoAs: VideoFormat;
  /** The preferred content of slides and video. The run and the format may not offer it. */
  readonly content: ExportContent;
  readonly scale: number;
  /** If null, the export uses the page's theme. */
  readonly theme: ImageTheme | null;
  readonly log: boolean;
  /** Time range of the space-time diagram. Null means a few round trips up to the displayed time. */
  readonly span: { readonly from: Micros; readonly to: Micros } | null;
  readonly messages: 'arrive' | 'all';
  /** If null, the video uses the page's playback speed. */
  readonly speed: number | null;
  readonly fps: Readonly<Record<VideoFormat, number>>;
  readonly width: Readonly<Record<VideoFormat, number>>;
  /** The interval that each row of a metrics export covers, in microseconds. */
  readonly every: number;
  readonly opensAt: 'shown' | 'start';
  readonly embed: boolean;
}

const DEFAULT_OPTIONS: ExportDialogOptions = {
  format: 'picture',
  pictureAs: 'svg',
  pictureView: 'both',
  figureAs: VECTOR_FORMAT,
  figureView: 'log',
  figure: { question: false, title: false, caption: false },
  slidesAudience: 'presenter',
  slidesView: 'both',
  boardOnly: false,
  teacherCopy: false,
  slidesAs: VECTOR_FORMAT,
  videoAs: 'mp4',
  content: 'sequence',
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

export const useExportState = create(() => ({ options: DEFAULT_OPTIONS, status: { stage: 'idle' } as ExportJobStatus }));

export function updateExportOptions(change: Partial<ExportDialogOptions>): void {
  useExportState.setState((s) => ({
    options: { ...s.options, ...change },
    status: s.status.stage === 'working' ? s.status : { stage: 'idle' },
  }));
}

const slot = new LatestJobController();

/** Exports in a worker. Errors are shown in the dialog, or in a notice if it is closed. */
export const startExport = (job: ExportJob): Promise<void> =>
  runExport('Reading the run', async (signal) => {
    const { text: trace } = job.kind === 'image' ? { text: '' } : await engine.request('save');
    const request = { title: useRunState.getState().run?.title ?? '', trace, job, fonts: listPageFonts() };
    return runJob('exportFile', request, { signal, onProgress: (progress) => setStatus({ stage: 'working', ...progress }) });
  });

/** Runs an export on the main thread, such as a standalone page. */
export const startMainThreadExport = (createFile: () => Promise<ExportResult>): Promise<void> => runExport('Building the page', createFile);

/** Cancels the export without writing a file. */
export function cancelExport(): void {
  slot.cancel();
  setStatus({ stage: 'idle' });
}

async function runExport(firstPhase: string, createFile: (signal: AbortSignal) => Promise<ExportResult>): Promise<void> {
  if (useExportState.getState().status.stage === 'working') return;
  setStatus({ stage: 'working', phase: firstPhase, done: 0, total: 0 });
  await slot.run(
    async ({ signal }) => {
      const { name, file, note } = await createFile(signal);
      signal.throwIfAborted();
      downloadFile(name, file);
      setStatus({ stage: 'done', name, bytes: file.size, note });
      notifyIfDialogClosed('info', `Exported as ${verbatim(name)}`, note);
    },
    (error) => {
      setStatus({ stage: 'failed', error });
      notifyIfDialogClosed('error', 'Nothing was exported', error);
    },
  );
}

function notifyIfDialogClosed(tone: 'info' | 'error', title: string, text: string): void {
  if (useUiState.getState().dialog !== 'export') showNotice({ id: 'exported', tone, title, text });
}

const setStatus = (status: ExportJobStatus): void => useExportState.setState({ status });
