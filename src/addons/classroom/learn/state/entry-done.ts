// Whether the student has finished an entry of the course, in its published version.
import { useMemo } from 'react';
import { useContentItems } from '../../../../ui/state/content/published-items.ts';
import { useItem } from '../../../../ui/state/content/item-access.ts';
import { parseLesson } from '../../lessons/model/parse-lesson.ts';
import { carryProgress } from '../../lessons/state/carry-progress.ts';
import { isCourseItem, type CourseEntry } from '../model/course.ts';
import { findStoredLesson, progressIdOf } from './course-origin.ts';

/** A correction reaches the student's copy only when it opens, but a lesson with a changed question must lose its mark before that. */
export function useIsEntryDone(entry: CourseEntry): boolean {
  const item = isCourseItem(entry) ? entry : null;
  const progressId = useContentItems(() => (item === null ? '' : progressIdOf(item)));
  const storedText = useContentItems(() => (item?.kind === 'Lesson' ? findStoredLesson(item)?.text : undefined));
  const progress = useItem('progress', progressId);
  return useMemo(() => {
    if (item === null || progress?.done !== true) return false;
    if (storedText === undefined || storedText === item.text) return true;
    const [before, after] = [parseLesson(storedText).lesson, parseLesson(item.text).lesson];
    return before === null || after === null || carryProgress(before, after, progress).progress.done;
  }, [item, progress, storedText]);
}
