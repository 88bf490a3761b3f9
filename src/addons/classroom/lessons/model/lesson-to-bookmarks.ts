// Converts each lesson stop to a bookmark. The title is shown to the class, the text becomes the speaker notes, and the question
// becomes the bookmark's question.
import {
  ANNOTATION_LIMITS,
  compareBookmarkPositions,
  type Bookmark,
  type BookmarkQuestion,
} from '../../../../core/history/run-annotations.ts';
import { rightAnswerOf, type Lesson } from './lesson.ts';
import { listDisplayedOptions } from './option-order.ts';
import { blocksToPlainText, inlineToPlainText } from '../../../../core/markdown/markup.ts';
import { firstLessonStopInRun, lastLessonStopInRun, visitLessonStops } from './stop-scenario.ts';
import { hiddenAtLessonStop } from './stop-question.ts';
import { truncateText } from '../../../../base/index.ts';
import { toStopPosition } from '../../../../core/history/step-position.ts';

/** Consecutive lesson stops, by their indexes, that one simulation run presents. */
export interface PresentedStops {
  readonly first: number;
  readonly last: number;
}

export interface LessonBookmarks extends PresentedStops {
  readonly bookmarks: readonly StopBookmark[];
}

type StopBookmark = Omit<Bookmark, 'branch'>;

/**
 * Returns the bookmarks of the run that presents lesson stop `stop`. A position can have only one bookmark. So a further stop there goes
 * into the speaker notes, or, if it has a question, starts another run. Executes the run, and yields at each stop.
 */
export function* lessonToBookmarks(lesson: Lesson, stop: number): Generator<void, LessonBookmarks> {
  const start = firstLessonStopInRun(lesson, stop);
  const events: number[] = [];
  for (const { runner } of visitLessonStops(lesson, start, lastLessonStopInRun(lesson, stop))) {
    events.push(runner.events);
    yield;
  }
  let first = start;
  let bookmarks: StopBookmark[] = [];
  for (const [i, event] of events.entries()) {
    const bookmark = bookmarkAtStop(lesson, start + i, event);
    const before = bookmarks.at(-1);
    if (before === undefined || compareBookmarkPositions(bookmark, before) > 0) bookmarks.push(bookmark);
    else if (bookmark.question === undefined) bookmarks[bookmarks.length - 1] = withNotes(before, bookmark);
    else if (start + i > stop) return { bookmarks, first, last: start + i - 1 };
    else [first, bookmarks] = [start + i, [bookmark]];
  }
  return { bookmarks, first, last: start + events.length - 1 };
}

function withNotes(bookmark: StopBookmark, { title, text }: StopBookmark): StopBookmark {
  return { ...bookmark, text: joinNotes([bookmark.text, `${title}.`, text]) };
}

const joinNotes = (notes: readonly string[]): string => firstSentences(notes.join('\n\n'), ANNOTATION_LIMITS.bookmarkText);

function bookmarkAtStop(lesson: Lesson, stop: number, event: number): StopBookmark {
  const { title, prose, highlights, boardStep, question: stopQuestion } = lesson.stops[stop]!;
  const question = questionAtStop(lesson, stop);
  const show = highlights.map((l) => l.label).filter((l) => l !== '');
  const fullQuestionText = stopQuestion === null ? '' : inlineToPlainText(stopQuestion.ask);
  const notes = [
    ...prose.map(blocksToPlainText),
    ...(show.length === 0 ? [] : [`Show: ${show.map(inlineToPlainText).join('; ')}.`]),
    ...(question === null || fullQuestionText === question.ask
      ? []
      : [`Before you ask: ${fullQuestionText.slice(0, -question.ask.length).trim()}`]),
  ];
  return {
    event,
    title: truncateText(title, ANNOTATION_LIMITS.bookmarkTitle),
    text: joinNotes(notes),
    ...(boardStep && toStopPosition({ ...boardStep, event })),
    ...(question === null ? {} : { question }),
    ...(highlights[0]?.view === undefined ? {} : { view: highlights[0].view }),
  };
}

function questionAtStop(lesson: Lesson, stop: number): BookmarkQuestion | null {
  const { question } = lesson.stops[stop]!;
  if (question === null) return null;
  const answers = listDisplayedOptions(question);
  return {
    ask: lastSentences(inlineToPlainText(question.ask), ANNOTATION_LIMITS.ask),
    answers: answers.map(({ text, right }) => ({ text: truncateText(inlineToPlainText(text), ANNOTATION_LIMITS.answer), right })),
    why: firstSentences(blocksToPlainText(rightAnswerOf(question).reason).replace(/\s+/g, ' '), ANNOTATION_LIMITS.why),
    hide: hiddenAtLessonStop(lesson.stops[stop]!),
  };
}

function firstSentences(text: string, maxLength: number): string {
  if (text.length <= maxLength) return text;
  const head = text.slice(0, maxLength);
  // List items and table rows end with a line break instead of a full stop.
  const end = Math.max(head.search(/(?<!^\d+)[.?!]\s[^.?!]*(?![^])/m) + 1, head.lastIndexOf('\n'));
  return end > 0 ? head.slice(0, end).trimEnd() : truncateText(text, maxLength);
}

function lastSentences(text: string, maxLength: number): string {
  if (text.length <= maxLength) return text;
  const cut = text.length - maxLength;
  const start = text.slice(cut).search(/(?<=[.?!]\s)/);
  return text.slice(cut + (start >= 0 ? start : text.slice(cut).indexOf(' ') + 1));
}
