// Palette entries for the site's course, and for the lessons that the user has written or imported.
import { isCourseMedia, listCourseEntries, type Course, type CourseEntry } from '../../addons/classroom/learn/model/course.ts';
import { openCourseLink } from '../../addons/classroom/learn/state/course.ts';
import { belongsToCourse, findStoredLesson } from '../../addons/classroom/learn/state/course-origin.ts';
import type { Lesson } from '../../addons/classroom/lessons/model/lesson.ts';
import { parseLesson } from '../../addons/classroom/lessons/model/parse-lesson.ts';
import { findLessonById, openLessonStop, resumeLesson } from '../../addons/classroom/lessons/state/player.ts';
import { blocksToPlainText } from '../../core/markdown/markup.ts';
import { useUserLessons } from '../../ui/state/content/user-lessons.ts';
import { closeDrawer } from '../../ui/state/ui-state.ts';
import { listAuthoredPassages } from './lesson-passages.ts';
import type { PaletteEntry } from './palette-entries.ts';

/** The student's copy of a published lesson is listed once, as part of the course. */
export const listAuthoredEntries = (course: Course | null): readonly PaletteEntry[] => [
  ...(course === null ? [] : listCourseEntries(course).map(toCourseEntry)),
  ...useUserLessons
    .getState()
    .lessons.filter((stored) => !belongsToCourse(stored, course))
    .flatMap(({ id }) => findLessonById(id) ?? [])
    .map(toUserLessonEntry),
];

function toCourseEntry(item: CourseEntry): PaletteEntry {
  const { id, title } = item;
  const entry = { id: `course:${id}`, title, keywords: id, isAuthored: true, run: (): void => void openCourseLink(id) };
  if (isCourseMedia(item)) return { ...entry, kind: item.kind };
  const described: PaletteEntry = { ...entry, kind: item.kind === 'Run' ? 'Lecture' : item.kind, description: item.description };
  if (item.kind !== 'Lesson') return described;
  const { lesson } = parseLesson(item.text);
  if (lesson === null) return described;
  // The link stores or corrects the student's copy, which then holds the progress.
  const openStop = async (stop: number): Promise<void> => {
    const copy = (await openCourseLink(id)) ? findLessonById(findStoredLesson(item)?.id ?? '') : null;
    if (copy !== null && stop < copy.stops.length) await openLessonStop(copy, stop);
  };
  return { ...described, ...lessonTextOf(lesson, (stop) => void openStop(stop)) };
}

function toUserLessonEntry(lesson: Lesson): PaletteEntry {
  const open = (stop?: number): void => {
    // The lesson editor's preview would replace the run.
    closeDrawer();
    void (stop === undefined ? resumeLesson(lesson) : openLessonStop(lesson, stop));
  };
  const { id, title, about } = lesson;
  return { id, kind: 'Lesson', title, description: about, isAuthored: true, ...lessonTextOf(lesson, open), run: () => open() };
}

const lessonTextOf = (lesson: Lesson, openStop: (stop: number) => void): Pick<PaletteEntry, 'details' | 'passages'> => ({
  details: lesson.intro.map(blocksToPlainText).join('\n'),
  passages: listAuthoredPassages(lesson, openStop),
});
