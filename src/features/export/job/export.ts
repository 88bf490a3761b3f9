// The export job: creates the file of any kind of export.
import { titleToFileName } from '../../../base/index.ts';
import { findExportFormat, type ExportChunk } from '../../../core/trace/exports/exports.ts';
import type { Frame } from '../../../core/view/frame.ts';
import type { ProgressCallback } from '../../../runtime/traces/trace-operations.ts';
import type { JobContext } from '../../../runtime/jobs/job.ts';
import { writeRunExport } from '../../../runtime/traces/replay-trace.ts';
import { makeRunCursor } from '../../../runtime/traces/run-walker.ts';
import type {
  DiagramRequest,
  ExportedFile,
  ExportProgress,
  ExportRequest,
  ExportResult,
  FontSource,
  TextExportJob,
} from './export-types.ts';
import { exportImageFile } from './image-job.ts';
import { traceToLessonText } from './lesson.ts';
import { exportMessagePictures } from './message-pictures-job.ts';
import { exportDeck, exportLectureSlides } from './slides-job.ts';
import { exportVideo } from './video-job.ts';
import { LAST_STEP_INDEX } from '../../../core/view/board/step.ts';

/**
 * Loads the page's fonts into the worker so that raster images match the page. If a font fails to load, the next one in the font stack is
 * used.
 */
async function loadFonts(sources: readonly FontSource[]): Promise<void> {
  const { fonts } = self as unknown as { readonly fonts?: FontFaceSet };
  if (fonts === undefined || typeof FontFace === 'undefined') return;
  const loaded = await Promise.allSettled(
    sources.map(({ family, weight, address }) => new FontFace(family, `url(${JSON.stringify(address)})`, { weight }).load()),
  );
  for (const font of loaded) if (font.status === 'fulfilled') fonts.add(font.value);
}

/** Creates the file from the request alone, so that the export blocks neither the page nor the engine. */
export async function exportFile(request: ExportRequest, context: JobContext<ExportProgress>): Promise<ExportResult> {
  const { file, extension, note } = await createFile(request, (phase, done, total) => {
    // The last progress report of a phase stays on screen while the file is finalized, so it is not throttled.
    if (done < total) context.report(() => ({ phase, done, total }));
    else context.emit({ phase, done, total });
  });
  return { name: `${exportFileName(request)}${extension}`, file, note };
}

async function createFile({ job, title, trace, fonts }: ExportRequest, report: ProgressCallback): Promise<ExportedFile> {
  const source = { name: title, text: trace };
  if (job.kind === 'text') return exportTextFile(job, writeRunExport(source, job), report);
  if (job.kind === 'lesson') {
    const note = 'Open the file in Synod to take the lesson or to add questions.';
    return { file: new Blob([traceToLessonText(source, job.range)], { type: 'text/markdown' }), extension: '.md', note };
  }
  if (job.as === 'png' || job.as === 'pptx' || job.kind === 'video') await loadFonts(fonts);
  if (job.kind === 'deck') return exportDeck(job, report);
  if (job.kind === 'image') return exportImageFile(job);
  const cursor = makeRunCursor(source);
  if (job.kind === 'messages') return exportMessagePictures(job, title, cursor, report);
  if (job.kind === 'slides') return exportLectureSlides(job, title, cursor, report);
  return exportVideo(job, cursor, report);
}

/** Returns the frame at the end of a range, with the rows of its space-time diagram. */
export function replayDiagram({ text, to, position = { index: LAST_STEP_INDEX }, ...extent }: DiagramRequest): Frame {
  const cursor = makeRunCursor({ name: 'The run', text });
  cursor.to(to, () => undefined);
  return { ...cursor.frame(), board: { ...cursor.board('space-time', position), history: cursor.diagram(extent) } };
}

export function exportFileName({ job, title }: ExportRequest): string {
  const name = titleToFileName(title);
  if (job.kind === 'image') return `${name}-${job.name}`;
  const isSlides = job.kind === 'slides' || job.kind === 'deck';
  if (isSlides && job.as === 'pptx' && job.hasSpeakerNotes === true) return `${name}-teacher-copy`;
  if ((isSlides || job.kind === 'video') && job.audience === 'students') return `${name}-student-copy`;
  if (isSlides || (job.kind === 'video' && job.source !== undefined)) return name.endsWith('-lecture') ? name : `${name}-lecture`;
  return job.kind === 'text' || job.kind === 'lesson' ? name : `${name}-events-${job.from}-${job.to}`;
}

const CHUNK_CHARS = 1_000_000;

/** Output is streamed into a Blob in chunks, so the full text is never in the worker's memory. */
export function exportTextFile({ format }: TextExportJob, parts: Iterable<ExportChunk>, report: ProgressCallback): ExportedFile {
  const { extension, mime } = findExportFormat(format)!;
  const chunks: Blob[] = [];
  let text = '';
  let note = '';
  for (const part of parts) {
    text += part.text;
    note = part.warning ?? note;
    if (text.length >= CHUNK_CHARS) {
      chunks.push(new Blob([text]));
      text = '';
    }
    report('Executing the run again, and writing it', part.done, part.total);
  }
  return { file: new Blob([...chunks, text], { type: mime }), extension, note };
}
