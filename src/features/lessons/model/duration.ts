import type { Lesson, LessonStop } from './lesson.ts';
import { blocksToPlainText } from '../../../core/markdown/markup.ts';

/** Reading speed of a careful non-native reader. */
const WORDS_PER_MINUTE = 130;

/** Time to look at the cluster and choose an option. */
const MINUTES_PER_STOP = 0.5;

/** Estimates a lesson's duration from its text, rounded to minutes. Only the right option's feedback is counted. */
export const estimateLessonMinutes = ({ stops }: Lesson): number =>
  Math.round(stops.reduce((words, stop) => words + countWords(stop), 0) / WORDS_PER_MINUTE + stops.length * MINUTES_PER_STOP);

function countWords({ title, prose, question }: LessonStop): number {
  const questionTexts =
    question === null ? [] : [question.ask, ...question.options.flatMap((o) => (o.right ? [o.text, o.reply] : [o.text]))];
  return [title, ...prose, ...questionTexts].reduce((sum, text) => sum + blocksToPlainText(text).split(/\s+/).length, 0);
}
