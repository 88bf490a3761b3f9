import type { Lesson, LessonStop } from './lesson.ts';
import { plainBlocks } from '../../../core/markdown/markup.ts';

/** Reading speed of a careful non-native reader. */
const WORDS_A_MINUTE = 130;

/** Time to look at the cluster and choose an option. */
const MINUTES_A_STOP = 0.5;

/** Estimates a lesson's duration from its text, rounded to minutes. Only the right option's feedback is counted. */
export const minutesOf = ({ stops }: Lesson): number =>
  Math.round(stops.reduce((words, stop) => words + wordsOf(stop), 0) / WORDS_A_MINUTE + stops.length * MINUTES_A_STOP);

function wordsOf({ title, prose, question }: LessonStop): number {
  const asked = question === null ? [] : [question.ask, ...question.options.flatMap((o) => (o.right ? [o.text, o.reply] : [o.text]))];
  return [title, ...prose, ...asked].reduce((sum, text) => sum + plainBlocks(text).split(/\s+/).length, 0);
}
