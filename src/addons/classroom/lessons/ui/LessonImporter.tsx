// Imports the pending lesson.
import { useEffect } from 'react';
import { useUserLessons } from '../../../../ui/state/content/user-lessons.ts';
import { importLesson } from '../state/import-lesson.ts';
import { usePendingLesson } from '../state/pending-lesson.ts';

export function LessonImporter(): null {
  const lesson = usePendingLesson((b) => b.lesson);
  const loaded = useUserLessons((own) => own.loaded);
  useEffect(() => {
    if (lesson === null || !loaded) return undefined;
    const done = (): void => usePendingLesson.setState((now) => (now.lesson === lesson ? { lesson: null } : now));
    // Defer `importLesson` with a timer: it renders synchronously, which React does not allow inside `useEffect`.
    const timer = setTimeout(() => void importLesson(lesson).finally(done));
    return () => clearTimeout(timer);
  }, [lesson, loaded]);
  return null;
}
