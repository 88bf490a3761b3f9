// The built-in course: its lessons in order of increasing difficulty, grouped into units. The lesson texts are in course/.
// A lesson is parsed when it is first needed, because parsing all of them would block the page noticeably.
import { assert, once } from '../../../../base/index.ts';
import type { Lesson } from './lesson.ts';
import { parseBuiltInLesson } from './parse-lesson.ts';
import { LESSON_TEXTS } from './texts.ts';

interface CourseUnit {
  readonly title: string;
  readonly lessonIds: readonly string[];
}

export const COURSE_UNITS: readonly CourseUnit[] = [
  { title: 'Basics', lessonIds: ['one-log', 'majority', 'one-value', 'ballots'] },
  { title: 'One leader', lessonIds: ['phase-one', 'leader-dies', 'phantom'] },
  { title: 'Clients', lessonIds: ['retries', 'race'] },
  { title: 'Disks', lessonIds: ['persist-first', 'sync-bottleneck', 'batching'] },
  { title: 'The log', lessonIds: ['gaps', 'checkpoints', 'slow-follower', 'recovery', 'stale-checkpoint'] },
  { title: 'Elections', lessonIds: ['elections', 'stability'] },
  { title: 'Larger systems', lessonIds: ['membership', 'reads', 'relatives', 'side-by-side'] },
];

export const BUILT_IN_LESSON_IDS: readonly string[] = COURSE_UNITS.flatMap(({ lessonIds }) => lessonIds);

const parsedLessons = new Map<string, Lesson>();

/** Parses the lesson on the first call, and caches it. Throws if the ID is unknown. */
export function getBuiltInLesson(id: string): Lesson {
  const lesson = parsedLessons.get(id) ?? parseBuiltInLesson(LESSON_TEXTS.get(id) ?? '');
  assert(lesson?.id === id, 'the course has a lesson with this ID, in a file of that name', { id });
  parsedLessons.set(id, lesson);
  return lesson;
}

export const findBuiltInLesson = (id: string): Lesson | undefined => (BUILT_IN_LESSON_IDS.includes(id) ? getBuiltInLesson(id) : undefined);

export const listBuiltInLessons = once((): readonly Lesson[] => BUILT_IN_LESSON_IDS.map(getBuiltInLesson));
