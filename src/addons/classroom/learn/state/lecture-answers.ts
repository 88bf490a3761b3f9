// Keeps a student's answers to the questions of a lecture from a course, a file or a link. A corrected question has another key, so
// it is asked again.
import { sameJson } from '../../../../base/index.ts';
import {
  isValidContentItem,
  lectureAnswersKey,
  toLectureProgress,
  type CourseOrigin,
  type LessonProgress,
} from '../../../../ui/state/content/content-items.ts';
import { contentStore, useContentItems } from '../../../../ui/state/content/content.ts';
import { responseKeyOf, useBookmarkResponses } from '../../../../ui/state/lecture/open-question.ts';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';
import { findRunSource } from '../../../../ui/state/runs/run-sources.ts';
import { currentSite } from '../../../../ui/state/runs/tab-state.ts';
import { useUiState } from '../../../../ui/state/ui-state.ts';
import { useOpenCourseItem } from './open-item.ts';

/** Returns null in the user's own run, and in front of a class, where every question starts unanswered. */
function findStorageKey(): string | null {
  const [{ id }, { lecture, embed }] = [useOpenCourseItem.getState(), useUiState.getState()];
  if (lecture !== 'off' || embed) return null;
  if (id !== null) return lectureAnswersKey(currentSite() + id);
  const { run } = useRunState.getState();
  return run !== null && findRunSource(run.id)?.file !== undefined ? lectureAnswersKey(run.id) : null;
}

function readProgress(key: string | null): LessonProgress | null {
  const stored = contentStore.items.get(key ?? '');
  return key !== null && isValidContentItem(key, stored) ? (stored as LessonProgress) : null;
}

function restoreAnswers(): void {
  const stored = readProgress(findStorageKey());
  if (stored !== null) useBookmarkResponses.setState(stored.answers);
}

export function storeAnswers(): void {
  const key = findStorageKey();
  if (key === null) return;
  const stored = readProgress(key);
  // Another tab may have answered other questions.
  const responses = { ...stored?.answers, ...useBookmarkResponses.getState() };
  const answered = (useRunState.getState().run?.bookmarks ?? []).map(responseKeyOf).filter((each) => typeof responses[each] === 'number');
  const progress = toLectureProgress(Object.fromEntries(answered.map((each) => [each, responses[each]])));
  if (answered.length > 0 && !sameJson(progress, stored)) contentStore.edit(key, stored, progress);
}

/** Copies the answers of another site or item ID to an item of this site. Existing answers take precedence. */
export function copyLectureAnswers(from: CourseOrigin, item: string): void {
  const earlier = readProgress(lectureAnswersKey(from.site + from.item));
  if (earlier !== null) void contentStore.import([[lectureAnswersKey(currentSite() + item), earlier]]);
}

let isWatching = false;

export function watchLectureAnswers(): void {
  if (isWatching) return;
  isWatching = true;
  restoreAnswers();
  useRunState.subscribe((now, before) => now.run?.id !== before.run?.id && restoreAnswers());
  useOpenCourseItem.subscribe(restoreAnswers);
  useBookmarkResponses.subscribe(storeAnswers);
  // Answers also arrive from a backup, a copied course or another tab.
  useContentItems.subscribe(({ items }, before) => {
    const key = findStorageKey() ?? '';
    if (!sameJson(items.get(key), before.items.get(key))) restoreAnswers();
  });
}
