// Exports the run as lesson text, with one stop per bookmark.
import type { Source } from '../../../runtime/engines/engine.ts';
import { lessonText } from './lesson.ts';
import type { Made } from './text-job.ts';

export function lessonJob(source: Source): Made {
  const file = new Blob([lessonText(source)], { type: 'text/markdown' });
  return { file, extension: '.md', note: 'Each bookmark is a stop. Open the file here to take the lesson, and to add questions.' };
}
