// Keeps a student's answers to the questions of a lecture from a course, a file or a link. A corrected question has another key, so
// it is asked again.
import {
  isValidContentItem,
  lectureAnswersKey,
  type CourseOrigin,
  type LessonProgress,
} from '../../../../ui/state/content/content-items.ts';
import { contentStore } from '../../../../ui/state/content/content.ts';
import { currentSite } from '../../../../ui/state/runs/tab-state.ts';

function readProgress(key: string | null): LessonProgress | null {
  const stored = contentStore.items.get(key ?? '');
  return key !== null && isValidContentItem(key, stored) ? (stored as LessonProgress) : null;
}

/** Copies the answers of another site or item ID to an item of this site. Existing answers take precedence. */
export function copyLectureAnswers(from: CourseOrigin, item: string): void {
  const earlier = readProgress(lectureAnswersKey(from.site + from.item));
  if (earlier !== null) void contentStore.import([[lectureAnswersKey(currentSite() + item), earlier]]);
}
