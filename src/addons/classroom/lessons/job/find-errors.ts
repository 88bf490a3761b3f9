// Finds a lesson's errors, including those that only running its scenarios shows.
import { loadCodeForText } from '../../../../runtime/engines/load-old-runs.ts';
import { checkLesson } from '../model/check-lesson.ts';
import type { LessonDiagnostic } from '../model/diagnostics.ts';
import { parseLesson } from '../model/parse-lesson.ts';

export async function findLessonErrors(text: string): Promise<readonly LessonDiagnostic[]> {
  const read = parseLesson(text);
  await loadCodeForText(read.scenarios);
  return checkLesson(read);
}
