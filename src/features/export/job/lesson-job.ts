// Exports the run as lesson text, with one stop per bookmark.
import type { TraceSource } from '../../../runtime/engines/engine.ts';
import { traceToLessonText } from './lesson.ts';
import type { ExportedFile } from './text-job.ts';

export function exportLessonFile(source: TraceSource): ExportedFile {
  const file = new Blob([traceToLessonText(source)], { type: 'text/markdown' });
  return { file, extension: '.md', note: 'Each bookmark is a stop. Open the file here to take the lesson, and to add questions.' };
}
