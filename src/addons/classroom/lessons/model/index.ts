// The built-in course: its lessons in order of increasing difficulty, grouped into parts. The lesson texts are in course/.
import { assert } from '../../../../base/index.ts';
import type { Lesson } from './lesson.ts';
import { parseBuiltInLesson } from './parse-lesson.ts';
import { LESSON_TEXTS } from './texts.ts';

export type { Lesson, LessonStop, LessonQuestion } from './lesson.ts';
export { estimateLessonMinutes } from './duration.ts';
export { optionDisplayOrder } from './option-order.ts';
export { inlineToPlainText } from '../../../../core/markdown/markup.ts';
export { findLessonsForQuestion, COURSE_QUESTIONS } from './questions.ts';
export { lastLessonStopPerRun, scenarioUpToLessonStop } from './stop-scenario.ts';

export interface CourseUnit {
  readonly title: string;
  readonly lessons: readonly Lesson[];
}

function loadLesson(id: string): Lesson {
  const lesson = parseBuiltInLesson(LESSON_TEXTS.get(id) ?? '');
  assert(lesson?.id === id, 'the lesson’s ID matches its file name', { id });
  return lesson;
}

const part = (title: string, ids: readonly string[]): CourseUnit => ({ title, lessons: ids.map(loadLesson) });

export const COURSE_UNITS: readonly CourseUnit[] = [
  part('Basics', ['one-log', 'majority', 'one-value', 'ballots']),
  part('One leader', ['phase-one', 'leader-dies', 'phantom']),
  part('Clients', ['retries', 'race']),
  part('Disks', ['persist-first', 'sync-bottleneck', 'batching']),
  part('The log', ['gaps', 'checkpoints', 'slow-follower', 'recovery', 'stale-checkpoint']),
  part('Elections', ['elections', 'stability']),
  part('Larger systems', ['membership', 'reads', 'relatives', 'side-by-side']),
];

export const LESSONS: readonly Lesson[] = COURSE_UNITS.flatMap((p) => p.lessons);
