import { describe, expect, it } from 'vitest';
import { getBuiltInLesson } from '../model/built-in-lessons.ts';
import { listBuiltInLessons } from '../model/index.ts';
import type { Lesson } from '../model/lesson.ts';
import type { LessonProgress, RecallQuizResults } from '../../../../ui/state/content/content-items.ts';
import { selectReviewQuestions, findMissedReviewQuestions, nextReviewResult, type ReviewQuestionCard } from './recall.ts';

const MAX_CARDS = 2;

/** Completes the lessons in order. `answer` decides whether each review question is answered correctly. */
function completeLessons(lessons: readonly Lesson[], answer: (card: ReviewQuestionCard) => boolean) {
  const done: Record<string, LessonProgress> = {};
  let recalled: RecallQuizResults = {};
  return lessons.map((lesson) => {
    const answers = Object.fromEntries(lesson.stops.map(({ question }, i) => [i, question?.options.findIndex((o) => o.right) ?? 0]));
    done[lesson.id] = { stop: lesson.stops.length - 1, answers, done: true };
    const cards = selectReviewQuestions(listBuiltInLessons(), { lessons: done, recalled }, lesson, MAX_CARDS);
    for (const card of cards) recalled = { ...recalled, [card.key]: nextReviewResult(recalled, answer(card)) };
    return { lesson, cards, recalled };
  });
}

const keys = (cards: readonly ReviewQuestionCard[]): string[] => cards.map((c) => c.key);

function buildsOn(lesson: Lesson, id: string): boolean {
  return (lesson.buildsOn ?? []).some((before) => before === id || buildsOn(getBuiltInLesson(before), id));
}

describe('recall questions at the end of a lesson', () => {
  it('include one about a prerequisite of the lesson', () => {
    for (const { lesson, cards } of completeLessons(listBuiltInLessons(), () => true).slice(1)) {
      expect([lesson.id, cards.length]).toEqual([lesson.id, MAX_CARDS]);
      expect([lesson.id, cards.some((c) => buildsOn(lesson, c.lesson.id))]).toEqual([lesson.id, true]);
    }
  });

  it('repeat after each lesson until answered correctly', () => {
    let tries = 0;
    const taken = completeLessons(listBuiltInLessons().slice(0, 5), ({ key }) => key !== 'one-log/0' || ++tries === 3);
    expect(taken.map(({ cards }) => keys(cards)[0])).toEqual([
      undefined,
      'one-log/0',
      'one-log/0',
      'one-log/0',
      expect.not.stringMatching('one-log/0'),
    ]);
    expect(taken.map(({ recalled }) => keys(findMissedReviewQuestions(listBuiltInLessons(), recalled)))).toEqual([
      [],
      ['one-log/0'],
      ['one-log/0'],
      [],
      [],
    ]);
  });

  it('start with a lesson that had wrong predictions', () => {
    const [one, two, three] = ['race', 'persist-first', 'membership'].map(getBuiltInLesson);
    const wrong = { stop: 0, answers: { 0: two!.stops[0]!.question!.options.findIndex((o) => !o.right) }, done: true };
    const lessons = { [one!.id]: { ...wrong, answers: {} }, [two!.id]: wrong };
    expect(selectReviewQuestions(listBuiltInLessons(), { lessons, recalled: {} }, three!, MAX_CARDS).map((c) => c.lesson.id)).toEqual([
      two!.id,
      'checkpoints',
    ]);
  });

  it('are also asked when the user starts in the middle of the course', () => {
    expect(keys(selectReviewQuestions(listBuiltInLessons(), { lessons: {}, recalled: {} }, getBuiltInLesson('gaps'), MAX_CARDS))).toEqual([
      'leader-dies/0',
      'leader-dies/1',
    ]);
  });
});
