// The parts of the lesson model that other folders use most.
export { BUILT_IN_LESSON_IDS, COURSE_UNITS, findBuiltInLesson, getBuiltInLesson, listBuiltInLessons } from './built-in-lessons.ts';
export type { Lesson, LessonStop, LessonQuestion } from './lesson.ts';
export { estimateLessonMinutes } from './duration.ts';
export { optionDisplayOrder } from './option-order.ts';
export { inlineToPlainText } from '../../../../core/markdown/markup.ts';
export { findLessonsForQuestion, COURSE_QUESTIONS } from './questions.ts';
export { lastLessonStopPerRun, scenarioUpToLessonStop } from './stop-scenario.ts';
