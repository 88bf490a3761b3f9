// Converts each lesson step to a lecture step. The title is shown to the class, the text becomes the speaker notes, and the question
// becomes the lecture step's question.
import { ANNOTATION_LIMITS, type Bookmark, type BookmarkQuestion } from '../../../core/history/run-annotations.ts';
import { rightAnswerOf, type Lesson } from './lesson.ts';
import { blocksToPlainText, inlineToPlainText } from '../../../core/markdown/markup.ts';
import { optionDisplayOrder } from './option-order.ts';
import { firstLessonStopInRun, lastLessonStopInRun } from './stop-scenario.ts';
import { visitLessonStops } from './visit-stops.ts';
import { truncateText } from '../../../base/format.ts';

export interface LessonLectureSteps {
  readonly cues: readonly Cue[];
  /** Index of the last lesson step in this simulation run. The following step starts another run. */
  readonly last: number;
}

type Cue = Omit<Bookmark, 'branch'>;

/**
 * Returns the lecture steps of the run containing lesson step `stop`. `eventsAtStops` gives each step's event number; if omitted, the
 * current engine simulates the lesson.
 */
export function lessonToLectureSteps(lesson: Lesson, stop: number, eventsAtStops?: readonly number[]): LessonLectureSteps {
  const first = firstLessonStopInRun(lesson, stop);
  const last = lastLessonStopInRun(lesson, stop);
  const cues: Cue[] = [];
  let at = first;
  const events = eventsAtStops?.slice(first, last + 1) ?? Array.from(visitLessonStops(lesson, first, last), ({ runner }) => runner.events);
  for (const event of events) {
    const cue = cueAt(lesson, at++, event);
    const before = cues.at(-1);
    // An event can have only one lecture step, so further lesson steps at that event go into the speaker notes.
    if (before?.event === cue.event) cues[cues.length - 1] = withNotes(before, cue);
    else cues.push(cue);
  }
  return { cues, last };
}

function withNotes(cue: Cue, { title, text, question }: Cue): Cue {
  return { ...cue, text: joinNotes([cue.text, `${title}.`, text, ...questionNotes(question)]) };
}

/** Moves the question into the presenter notes, because bookmarks in engine version 3 hold neither questions nor views. */
export function withQuestionInSpeakerNotes({ question, view: _view, ...cue }: Cue): Cue {
  return { ...cue, text: joinNotes([cue.text, ...questionNotes(question)]) };
}

const joinNotes = (notes: readonly string[]): string => firstSentences(notes.join('\n\n'), ANNOTATION_LIMITS.bookmarkText);

const questionNotes = (question: BookmarkQuestion | undefined): string[] =>
  question === undefined ? [] : [`Ask: ${question.ask} ${question.answers.find((a) => a.right)!.text}. ${question.why}`];

function cueAt(lesson: Lesson, stop: number, event: number): Cue {
  const { title, prose, look, question: stopQuestion } = lesson.stops[stop]!;
  const question = cueQuestionAt(lesson, stop);
  const show = look.map((l) => l.label).filter((l) => l !== '');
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
    ...(question === null ? {} : { question }),
    ...(look[0]?.view === undefined ? {} : { view: look[0].view }),
  };
}

function cueQuestionAt(lesson: Lesson, stop: number): BookmarkQuestion | null {
  const { question } = lesson.stops[stop]!;
  if (question === null) return null;
  const answers = optionDisplayOrder(lesson, stop).map((i) => question.options[i]!);
  return {
    ask: lastSentences(inlineToPlainText(question.ask), ANNOTATION_LIMITS.ask),
    answers: answers.map(({ text, right }) => ({ text: truncateText(inlineToPlainText(text), ANNOTATION_LIMITS.answer), right })),
    why: firstSentences(blocksToPlainText(rightAnswerOf(question).reason).replace(/\s+/g, ' '), ANNOTATION_LIMITS.why),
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
