// Translates a student's progress to another version of a lesson. Answers are stored by the indexes of their stop and option.
import { markupKeyOf, parseBlockMarkdown, parseInlineMarkdown } from '../../../../core/markdown/markup.ts';
import type { LessonProgress } from '../../../../ui/state/content/content-items.ts';
import { findFinishingStop, type Lesson, type LessonAnswerOption, type LessonStop } from '../model/lesson.ts';
import { answerAtLessonStop } from './progress.ts';

const collapseSpaces = (text: string): string => text.replace(/\s+/g, ' ').trim();

// Texts are compared as they are shown, because a student copy may write the same text in other Markdown.
const inlineKeyOf = (markdown: string): string => collapseSpaces(markupKeyOf(parseInlineMarkdown(markdown)));
const blockKeyOf = (markdown: string): string => collapseSpaces(markupKeyOf(parseBlockMarkdown(markdown)));

const optionKeyOf = ({ text, right }: LessonAnswerOption): string => `${right} ${inlineKeyOf(text)}`;

/** A question is its text, its options, and which option is right. The order of the options and their explanations are not part of it. */
function questionKeyOf({ question, worksheet }: LessonStop): string {
  if (question === null) return '';
  return JSON.stringify([inlineKeyOf(question.ask), (worksheet?.details ?? []).map(blockKeyOf), question.options.map(optionKeyOf).sort()]);
}

type StopKeys = Readonly<Record<'id' | 'prose' | 'question', string>>;

const stopKeysOf = (stop: LessonStop): StopKeys => ({
  id: stop.id,
  prose: stop.prose.map(blockKeyOf).join(' '),
  question: questionKeyOf(stop),
});

/** What identifies a stop in two versions, most reliable first. An empty key identifies nothing. */
const STOP_KEYS: readonly (readonly (keyof StopKeys)[])[] = [
  ['id', 'prose', 'question'],
  ['prose', 'question'],
  ['id', 'question'],
  ['question'],
  ['id'],
  ['prose'],
];

/** Returns the new index of each old stop, or -1 if it cannot be identified. A key counts only if it is unique in both versions. */
export function matchStops(before: Lesson, after: Lesson): readonly number[] {
  const matches = before.stops.map(() => -1);
  const [oldStops, newStops] = [before.stops.map(stopKeysOf), after.stops.map(stopKeysOf)];
  for (const parts of STOP_KEYS) {
    const keyOf = (stop: StopKeys): string =>
      parts
        .map((part) => stop[part])
        .join('\n')
        .trim();
    const oldKeys = oldStops.map((stop, i) => (matches[i] === -1 ? keyOf(stop) : ''));
    const newKeys = newStops.map((stop, i) => (matches.includes(i) ? '' : keyOf(stop)));
    for (const [i, key] of oldKeys.entries())
      if (key !== '' && [oldKeys, newKeys].every((keys) => keys.indexOf(key) === keys.lastIndexOf(key))) matches[i] = newKeys.indexOf(key);
  }
  return matches;
}

/** A removed stop becomes the one that now follows its predecessor. */
export function carryStop(matches: readonly number[], stop: number, after: Lesson): number {
  const match = matches[stop] ?? -1;
  return match !== -1 ? match : Math.min(Math.max(-1, ...matches.slice(0, stop)) + 1, after.stops.length - 1);
}

export interface CarriedProgress {
  readonly progress: LessonProgress;
  /** Stops that the student had passed or answered, and whose question now needs an answer. */
  readonly reopenedStops: readonly number[];
  readonly hasDroppedAnswers: boolean;
}

/** Keeps the answers to unchanged questions. A lesson with a reopened question is no longer done. */
export function carryProgress(before: Lesson, after: Lesson, progress: LessonProgress): CarriedProgress {
  const matches = matchStops(before, after);
  const furthest = Math.max(carryStop(matches, progress.stop, after), ...matches.slice(0, progress.stop));
  const answers: Record<string, number> = {};
  const reopenedStops: number[] = [];
  for (const [index, stop] of after.stops.entries()) {
    if (stop.question === null) continue;
    const oldIndex = matches.indexOf(index);
    const answer = answerAtLessonStop(before, progress, oldIndex);
    const isUnchanged = oldIndex !== -1 && questionKeyOf(before.stops[oldIndex]!) === questionKeyOf(stop);
    if (answer !== null && isUnchanged) answers[index] = stop.question.options.map(optionKeyOf).indexOf(optionKeyOf(answer.option));
    else if (answer !== null || (!isUnchanged && index < furthest) || (progress.done && index <= findFinishingStop(after)))
      reopenedStops.push(index);
  }
  // A finished student continues with the steps that were added at the end.
  const stop = (reopenedStops[0] ?? 0) > furthest ? furthest + 1 : furthest;
  return {
    progress: { stop, answers, done: progress.done && reopenedStops.length === 0 },
    reopenedStops,
    hasDroppedAnswers: Object.keys(answers).length < Object.keys(progress.answers).length,
  };
}
