// The export worker handles one request, reporting progress and then a file or an error. It works from the trace text alone, so it blocks
// neither the page nor the engine. The page cancels by terminating the worker.
import type { ProgressReporter } from '../../../runtime/engines/engine.ts';
import { titleToFileName } from '../../../runtime/host/file-name.ts';
import type { ExportRequest, ExportWorkerMessage } from './export-types.ts';
import { loadTraceOperations } from '../../../runtime/traces/load-trace-ops.ts';
import { exportLectureVideo } from './lecture-video.ts';
import { exportLectureSlides } from './lecture-slides.ts';
import { exportVideo } from './video-job.ts';
import { loadFonts } from './fonts.ts';
import { makeGifEncoder } from './gif.ts';
import { exportLessonFile } from './lesson-job.ts';
import { exportImageFile, encodeImage } from './image-job.ts';
import { exportMessageSlides } from './slides-job.ts';
import { exportTextFile, type ExportedFile } from './text-job.ts';
import { makeVideoEncoder } from './video.ts';

const PROGRESS_INTERVAL_MS = 80;

const scope = self as unknown as {
  onmessage: ((event: MessageEvent<ExportRequest>) => void) | null;
  postMessage(message: ExportWorkerMessage): void;
};

export function serveExports(): void {
  scope.onmessage = (event) => void handleRequest(event.data);
}

async function handleRequest(request: ExportRequest): Promise<void> {
  try {
    const { file, extension, note } = await runJob(request, makeProgressReporter());
    scope.postMessage({ type: 'done', name: `${exportFileName(request)}${extension}`, file, note });
  } catch (error) {
    scope.postMessage({ type: 'refused', error: error instanceof Error ? error.message : String(error) });
  }
}

async function runJob({ job, title, trace, fonts }: ExportRequest, report: ProgressReporter): Promise<ExportedFile> {
  const source = { name: title, text: trace };
  if (job.kind === 'text') return exportTextFile(job, (await loadTraceOperations(source)).write(source, job), report);
  if (job.kind === 'lesson') return exportLessonFile(source);
  if (job.as !== 'svg') await loadFonts(fonts);
  if (job.kind === 'picture') return exportImageFile(job, title);
  if (job.kind === 'drawn') return { file: await encodeImage(job.picture, job.as, job.scale), extension: `.${job.as}`, note: '' };
  const walk = (await loadTraceOperations(source)).walk(source);
  if (job.kind === 'slides') return exportMessageSlides(job, title, walk, report);
  if (job.kind === 'cues') return exportLectureSlides(job, title, walk, report);
  const makeEncoder = job.as === 'gif' ? makeGifEncoder : makeVideoEncoder;
  return job.cues === undefined ? exportVideo(job, title, walk, report, makeEncoder) : exportLectureVideo(job, walk, report, makeEncoder);
}

/** Creates a throttled progress reporter. The first and last reports are always sent. */
function makeProgressReporter(): ProgressReporter {
  let last = Number.NEGATIVE_INFINITY;
  return (says, done, total) => {
    const now = performance.now();
    if (done < total && now - last < PROGRESS_INTERVAL_MS) return;
    last = now;
    scope.postMessage({ type: 'progress', says, done, total });
  };
}

function exportFileName({ job, title }: ExportRequest): string {
  const name = titleToFileName(title);
  if (job.kind === 'picture') return `${name}-event-${job.frame.event}`;
  if (job.kind === 'drawn') return `${name}-${job.name}`;
  if (job.kind === 'cues' || (job.kind === 'film' && job.cues !== undefined)) return `${name}-lecture`;
  return job.kind === 'text' || job.kind === 'lesson' ? name : `${name}-events-${job.from}-${job.to}`;
}
