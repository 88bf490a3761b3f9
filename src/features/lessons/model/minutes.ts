// How long a lesson takes, counted from its text, so that it changes with it.
import type { Lesson, LessonStop } from './lesson.ts';
import { plainBlocks } from '../../../core/markdown/markup.ts';

/** Of somebody who reads carefully, and whose first language is another. */
const WORDS_A_MINUTE = 130;

/** To look at the cluster, and to choose an option. */
const MINUTES_A_STOP = 0.5;

/** In whole minutes. Of the replies only that to the right option is counted. */
export const minutesOf = ({ stops }: Lesson): number =>
  Math.round(stops.reduce((words, stop) => words + wordsOf(stop), 0) / WORDS_A_MINUTE + stops.length * MINUTES_A_STOP);

function wordsOf({ title, prose, question }: LessonStop): number {
  const asked = question === null ? [] : [question.ask, ...question.options.flatMap((o) => (o.right ? [o.text, o.reply] : [o.text]))];
  return [title, ...prose, ...asked].reduce((sum, text) => sum + plainBlocks(text).split(/\s+/).length, 0);
}
