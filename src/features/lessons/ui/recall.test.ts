import { describe, expect, it } from 'vitest';
import { courseLesson, LESSONS } from '../model/index.ts';
import type { Lesson } from '../model/lesson.ts';
import type { LessonProgress, Recalled } from '../state/content-items.ts';
import { dueCards, missedCards, withRecalled, type Card } from './recall.ts';

const MOST = 2;

/** Takes the lessons in turn to their end. What is asked there is answered as `answer` says. */
function take(lessons: readonly Lesson[], answer: (card: Card) => boolean) {
  const done: Record<string, LessonProgress> = {};
  let recalled: Recalled = {};
  return lessons.map((lesson) => {
    const answers = Object.fromEntries(lesson.stops.map(({ question }, i) => [i, question?.options.findIndex((o) => o.right) ?? 0]));
    done[lesson.id] = { stop: lesson.stops.length - 1, answers, done: true };
    const cards = dueCards(LESSONS, { lessons: done, recalled }, lesson, MOST);
    for (const card of cards) recalled = withRecalled(recalled, card, answer(card));
    return { lesson, cards, recalled };
  });
}

const keys = (cards: readonly Card[]): string[] => cards.map((c) => c.key);

function buildsOn(lesson: Lesson, id: string): boolean {
  return (lesson.buildsOn ?? []).some((before) => before === id || buildsOn(courseLesson(before), id));
}

describe('what is recalled at the end of a lesson', () => {
  it('is a question or two, one of them about what the lesson builds on', () => {
    for (const { lesson, cards } of take(LESSONS, () => true).slice(1)) {
      expect([lesson.id, cards.length]).toEqual([lesson.id, MOST]);
      expect([lesson.id, cards.some((c) => buildsOn(lesson, c.lesson.id))]).toEqual([lesson.id, true]);
    }
  });

  it('comes back after the next lesson where it was missed, until it is right', () => {
    let tries = 0;
    const taken = take(LESSONS.slice(0, 5), ({ key }) => key !== 'one-log/0' || ++tries === 3);
    expect(taken.map(({ cards }) => keys(cards)[0])).toEqual([
      undefined,
      'one-log/0',
      'one-log/0',
      'one-log/0',
      expect.not.stringMatching('one-log/0'),
    ]);
    expect(taken.map(({ recalled }) => keys(missedCards(LESSONS, recalled)))).toEqual([[], ['one-log/0'], ['one-log/0'], [], []]);
  });

  it('is first about a lesson in which predictions were wrong', () => {
    const [one, two, three] = ['race', 'persist-first', 'membership'].map(courseLesson);
    const wrong = { stop: 0, answers: { 0: two!.stops[0]!.question!.options.findIndex((o) => !o.right) }, done: true };
    const lessons = { [one!.id]: { ...wrong, answers: {} }, [two!.id]: wrong };
    expect(dueCards(LESSONS, { lessons, recalled: {} }, three!, MOST).map((c) => c.lesson.id)).toEqual([two!.id, 'checkpoints']);
  });

  it('is asked of somebody who begins in the middle, too', () => {
    expect(keys(dueCards(LESSONS, { lessons: {}, recalled: {} }, courseLesson('gaps'), MOST))).toEqual(['leader-dies/0', 'leader-dies/1']);
  });
});
