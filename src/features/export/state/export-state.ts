// Page state for exports: options, progress and result. Each export runs in its own worker and continues if the dialog is closed, in which
// case a notice reports the progress and the result. Loaded with the dialog.
import { create } from 'zustand';
import type { Micros } from '../../../base/index.ts';
import type { BoardView } from '../../../core/history/run-annotations.ts';
import type { ExportId } from '../../../core/trace/exports/formats.ts';
import { downloadFile } from '../../../ui/state/sharing/download.ts';
import { preferredBoardViewOf } from '../../../ui/state/page/board-view.ts';
import { dismissNotice, showNotice } from '../../../ui/state/page/notices.ts';
import type { Audience } from '../../../core/documents/student-copy.ts';
import { describeCopy, fileNameOfCopy, traceForAudience, type SharedCopy } from '../../../ui/state/sharing/shared-copy.ts';
import type { VideoFormat } from '../model/video-timing.ts';
import type { ExportJob, ExportProgress, ExportResult, ImageFileFormat, SlidesFormat } from '../job/export-types.ts';
import { useUiState } from '../../../ui/state/ui-state.ts';
import { LatestJobController } from '../../../runtime/jobs/job-slot.ts';
import { runJob } from '../../../runtime/jobs/run-job.ts';
import { listPageFonts } from './page-fonts.ts';
import { useRunState } from '../../../ui/state/engine/run-state.ts';
import type { ImageTheme } from '../../../core/view/drawing/colors.ts';
import { getPermissions } from '../../../ui/state/page/permissions.ts';

export type ExportFormatId = 'picture' | 'figure' | 'slides' | 'messages' | 'video' | 'lesson' | ExportId;

export type ExportJobStatus =
  | { readonly stage: 'idle' }
  | ({ readonly stage: 'working' } & ExportProgress)
  | { readonly stage: 'done'; readonly name: string; readonly bytes: number; readonly note: string }
  | { readonly stage: 'failed'; readonly error: string };

const VECTOR_FORMAT = getPermissions().exportsDocuments ? 'pdf' : 'svg';

/** Options chosen in the export dialog, retained while the page is open. */
export interface ExportDialogOptions {
  readonly format: ExportFormatId;
  /** Returns to `students` when the format changes or the dialog closes, so that a teacher copy is always a deliberate choice. */
  readonly audience: Audience;
  /** Is reset together with `audience`. */
  readonly includesRest: boolean;
  /** Whether the slides, the video or the pictures of a lecture have its answers. Null until the user chooses. Is reset with `audience`. */
  readonly answers: 'with' | 'without' | null;
  /** Which moment a figure without answers shows if the playhead is past the lecture's first question. Is reset with `audience`. */
  readonly figureMoment: 'question' | 'shown';
  readonly pictureFormat: Exclude<ImageFileFormat, 'tikz'>;
  readonly pictureView: BoardView;
  readonly figureFormat: ImageFileFormat;
  readonly figureView: BoardView;
  readonly figure: { readonly question: boolean; readonly title: boolean; readonly caption: boolean };
  readonly slidesView: BoardView;
  /** The view of a whole lecture's slides. Null leaves each part in the view in which it opens. */
  readonly deckView: BoardView | null;
  readonly boardOnly: boolean;
  readonly slidesFormat: SlidesFormat;
  readonly videoFormat: VideoFormat;
  /** Whether a video plays a range of events at a fixed speed, instead of the lecture. */
  readonly hasFixedSpeed: boolean;
  readonly scale: number;
  /** If null, the export uses the page's theme. */
  readonly theme: ImageTheme | null;
  readonly showsLog: boolean;
  /** Time range of the space-time diagram. Null means a few round trips up to the displayed time. */
  readonly span: { readonly from: Micros; readonly to: Micros } | null;
  readonly messages: 'arrive' | 'all';
  /** If null, the video uses the page's playback speed. */
  readonly speed: number | null;
  readonly fps: Readonly<Record<VideoFormat, number>>;
  readonly width: Readonly<Record<VideoFormat, number>>;
  /** The interval that each row of a metrics export covers, in microseconds. */
  readonly rowIntervalMicros: number;
}

const DEFAULT_COPY = { audience: 'students', includesRest: false, answers: null, figureMoment: 'question' } as const;

const SLOTS_VIEWS = { pictureView: 'both', figureView: 'log', slidesView: 'both' } as const;
const RECORDS_VIEWS = { pictureView: 'records', figureView: 'records', slidesView: 'records' } as const;

const DEFAULT_OPTIONS: ExportDialogOptions = {
  format: 'slides',
  ...DEFAULT_COPY,
  ...SLOTS_VIEWS,
  deckView: null,
  pictureFormat: 'svg',
  figureFormat: VECTOR_FORMAT,
  figure: { question: false, title: false, caption: false },
  boardOnly: false,
  slidesFormat: VECTOR_FORMAT,
  videoFormat: 'mp4',
  hasFixedSpeed: false,
  scale: 2,
  theme: null,
  showsLog: true,
  span: null,
  messages: 'arrive',
  speed: null,
  fps: { mp4: 30, webm: 30, gif: 10 },
  width: { mp4: 1280, webm: 1280, gif: 800 },
  rowIntervalMicros: 100_000,
};

export const useExportState = create(() => ({ options: DEFAULT_OPTIONS, status: { stage: 'idle' } as ExportJobStatus }));

export function updateExportOptions(change: Partial<ExportDialogOptions>): void {
  useExportState.setState((s) => ({
    options: { ...s.options, ...(change.format !== undefined && DEFAULT_COPY), ...change },
    status: s.status.stage === 'working' ? s.status : { stage: 'idle' },
  }));
}

let followsRecords = false;

/** The exports follow the board's switch between Slots and Records. A view chosen in the dialog stays until that switch changes. */
function followDiskView(): void {
  const showsRecords = preferredBoardViewOf(useUiState.getState(), useRunState.getState()) === 'records';
  if (showsRecords === followsRecords) return;
  followsRecords = showsRecords;
  updateExportOptions(showsRecords ? RECORDS_VIEWS : SLOTS_VIEWS);
}

followDiskView();
useUiState.subscribe(followDiskView);
useRunState.subscribe(followDiskView);

export const resetExportAudience = (): void => useExportState.setState((s) => ({ options: { ...s.options, ...DEFAULT_COPY } }));

const slot = new LatestJobController();

/** Exports in a worker. Errors are shown in the dialog, or in a notice if it is closed. */
export const startExport = (job: ExportJob, text: string, copy: SharedCopy): Promise<void> =>
  runExport(copy, async (signal) => {
    const trace = await selectJobTrace(job, text, copy);
    const title = job.kind === 'deck' ? job.lecture.title : (useRunState.getState().run?.title ?? '');
    const request = { title, trace, job, fonts: listPageFonts() };
    return runJob('exportFile', request, { signal, onProgress: (progress) => setStatus({ stage: 'working', ...progress }) });
  });

async function selectJobTrace({ kind }: ExportJob, text: string, copy: SharedCopy): Promise<string> {
  if (kind === 'image' || kind === 'deck') return '';
  // An action after the lecture could change its last step: a run that continues has no summary there.
  return kind === 'slides' || kind === 'video'
    ? traceForAudience({ ...copy, audience: 'students' }, text, 'stored')
    : traceForAudience(copy, text, 'run');
}

/** Cancels the export without writing a file. */
export function cancelExport(): void {
  slot.cancel();
  setStatus({ stage: 'idle' });
}

async function runExport(copy: SharedCopy, createFile: (signal: AbortSignal) => Promise<ExportResult>): Promise<void> {
  if (useExportState.getState().status.stage === 'working') return;
  setStatus({ stage: 'working', phase: 'Reading the run', done: 0, total: 0 });
  await slot.run(
    async ({ signal }) => {
      const { file, ...result } = await createFile(signal);
      const name = fileNameOfCopy(result.name, copy);
      const note = `${describeCopy(copy)} ${result.note}`.trim();
      signal.throwIfAborted();
      downloadFile(name, file);
      setStatus({ stage: 'done', name, bytes: file.size, note });
      notifyIfDialogClosed('info', `Exported as ${name}`, note);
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

const PROGRESS_NOTICE = {
  id: 'exporting',
  title: 'Exporting',
  text: '',
  action: { label: 'Cancel', run: cancelExport },
} as const;

let isInBackground = false;

/** Shows the progress in a notice while the dialog is closed. Updates keep the notice's place, and do not undo its dismissal. */
function updateProgressNotice(): void {
  const { status } = useExportState.getState();
  const wasInBackground = isInBackground;
  const progress = status.stage === 'working' && useUiState.getState().dialog !== 'export' ? status : null;
  isInBackground = progress !== null;
  if (progress === null) return dismissNotice(PROGRESS_NOTICE.id);
  if (!wasInBackground) return showNotice({ ...PROGRESS_NOTICE, progress });
  useRunState.setState(({ notices }) => ({ notices: notices.map((n) => (n.id === PROGRESS_NOTICE.id ? { ...n, progress } : n)) }));
}

useExportState.subscribe(updateProgressNotice);
useUiState.subscribe(({ dialog }, before) => dialog !== before.dialog && updateProgressNotice());
