// The export worker handles one request, reporting progress and then a file or an error. It works from the trace text alone, so it blocks
// neither the page nor the engine. The page cancels by terminating the worker.
import type { Say } from '../../../runtime/engines/engine.ts';
import { fileName } from '../../../runtime/host/file-name.ts';
import type { ExportRequest, FromExporter } from './export-protocol.ts';
import { tracesOf } from '../../../runtime/traces/traces-of.ts';
import { cueFilm } from './cue-film.ts';
import { cuesJob } from './cues-job.ts';
import { filmJob } from './film-job.ts';
import { loadFonts } from './fonts.ts';
import { makeGif } from './gif.ts';
import { lessonJob } from './lesson-job.ts';
import { pictureJob, printPicture } from './picture-job.ts';
import { slidesJob } from './slides-job.ts';
import { textJob, type Made } from './text-job.ts';
import { makeVideo } from './video.ts';

const SAY_EVERY_MILLIS = 80;

const scope = self as unknown as {
  onmessage: ((event: MessageEvent<ExportRequest>) => void) | null;
  postMessage(message: FromExporter): void;
};

export function serveExports(): void {
  scope.onmessage = (event) => void answer(event.data);
}

async function answer(request: ExportRequest): Promise<void> {
  try {
    const { file, extension, note } = await make(request, makeSay());
    scope.postMessage({ type: 'done', name: `${nameOf(request)}${extension}`, file, note });
  } catch (error) {
    scope.postMessage({ type: 'refused', error: error instanceof Error ? error.message : String(error) });
  }
}

async function make({ job, title, trace, fonts }: ExportRequest, say: Say): Promise<Made> {
  const source = { name: title, text: trace };
  if (job.kind === 'text') return textJob(job, (await tracesOf(source)).write(source, job), say);
  if (job.kind === 'lesson') return lessonJob(source);
  if (job.as !== 'svg') await loadFonts(fonts);
  if (job.kind === 'picture') return pictureJob(job, title);
  if (job.kind === 'drawn') return { file: await printPicture(job.picture, job.as, job.scale), extension: `.${job.as}`, note: '' };
  const walk = (await tracesOf(source)).walk(source);
  if (job.kind === 'slides') return slidesJob(job, title, walk, say);
  if (job.kind === 'cues') return cuesJob(job, title, walk, say);
  const makeEncoder = job.as === 'gif' ? makeGif : makeVideo;
  return job.cues === undefined ? filmJob(job, title, walk, say, makeEncoder) : cueFilm(job, walk, say, makeEncoder);
}

/** Creates a throttled progress reporter. The first and last reports are always sent. */
function makeSay(): Say {
  let last = Number.NEGATIVE_INFINITY;
  return (says, done, total) => {
    const now = performance.now();
    if (done < total && now - last < SAY_EVERY_MILLIS) return;
    last = now;
    scope.postMessage({ type: 'progress', says, done, total });
  };
}

function nameOf({ job, title }: ExportRequest): string {
  const name = fileName(title);
  if (job.kind === 'picture') return `${name}-event-${job.frame.event}`;
  if (job.kind === 'drawn') return `${name}-${job.name}`;
  if (job.kind === 'cues' || (job.kind === 'film' && job.cues !== undefined)) return `${name}-lecture`;
  return job.kind === 'text' || job.kind === 'lesson' ? name : `${name}-events-${job.from}-${job.to}`;
}
