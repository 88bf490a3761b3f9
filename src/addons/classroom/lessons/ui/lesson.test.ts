import { describe, expect, it } from 'vitest';
import { listBuiltInLessons, optionDisplayOrder, type Lesson } from '../model/index.ts';
import { buildHighlightCss, chooseInitialHighlight, toActiveHighlight } from './LessonHighlightStyle.tsx';
import { rightAnswerOf } from '../model/lesson.ts';
import {
  answerAtLessonStop,
  isAwaitingAnswer,
  EMPTY_LESSON_PROGRESS,
  findPredictionFeedback,
  formatLessonProgress,
  scoreLesson,
  withLessonAnswer,
  withLessonStopReached,
} from '../state/progress.ts';

const makeQuestion = (answered: 'as-it-happens' | 'at-once') => ({
  ask: 'What happens?',
  answered,
  options: [
    { text: 'This', right: false, feedback: 'No: because.' },
    { text: 'That', right: true, feedback: 'Right. It is so.' },
  ],
});
const stop = (id: string, question: ReturnType<typeof makeQuestion> | null) => ({
  id,
  title: id,
  actions: [],
  until: null,
  prose: [],
  highlights: [],
  question,
  task: null,
});
const lesson: Lesson = {
  id: 'l',
  title: 'L',
  intro: [],
  about: '',
  teaches: [],
  scenario: '',
  speed: 0.05,
  stops: [stop('a', makeQuestion('as-it-happens')), stop('b', null), stop('c', makeQuestion('at-once'))],
};

describe('progress in a lesson', () => {
  it('asks until answered, and shows the reply at the stop that reveals the outcome', () => {
    expect(isAwaitingAnswer(lesson, EMPTY_LESSON_PROGRESS, 0)).toBe(true);
    const withResponse = withLessonAnswer(EMPTY_LESSON_PROGRESS, 0, 1);
    expect(isAwaitingAnswer(lesson, withResponse, 0)).toBe(false);
    expect(findPredictionFeedback(lesson, withResponse, 0)).toBeNull();
    expect(findPredictionFeedback(lesson, withResponse, 1)?.option.feedback).toBe('Right. It is so.');
    expect(isAwaitingAnswer(lesson, withResponse, 1)).toBe(false);
  });
  it('replies immediately to an at-once question, and not again at the next stop', () => {
    const withResponse = withLessonAnswer(EMPTY_LESSON_PROGRESS, 2, 0);
    expect(answerAtLessonStop(lesson, withResponse, 2)?.option.right).toBe(false);
    expect(findPredictionFeedback(lesson, withResponse, 3)).toBeNull();
  });
  it('returns the correct answer and its reason', () => {
    expect(rightAnswerOf(makeQuestion('at-once'))).toEqual({ text: 'That', reason: 'It is so.' });
  });
  it('counts correct predictions', () => {
    expect(scoreLesson(lesson, withLessonAnswer(withLessonAnswer(EMPTY_LESSON_PROGRESS, 0, 1), 2, 0))).toEqual({ right: 1, of: 2 });
  });
  it('remembers the furthest stop, capped at the last stop', () => {
    const far = withLessonStopReached(lesson, EMPTY_LESSON_PROGRESS, 2);
    expect(withLessonStopReached(lesson, far, 0).stop).toBe(2);
    expect(withLessonStopReached(lesson, far, 9).stop).toBe(2);
  });
  it('is formatted as text', () => {
    expect(formatLessonProgress(lesson, { ...EMPTY_LESSON_PROGRESS, stop: 1 })).toBe('step 2 of 3');
  });
  it('ignores an answer that no longer exists in an edited lesson', () => {
    expect(answerAtLessonStop(lesson, withLessonAnswer(EMPTY_LESSON_PROGRESS, 0, 7), 0)).toBeNull();
    expect(answerAtLessonStop(lesson, withLessonAnswer(EMPTY_LESSON_PROGRESS, 1, 0), 1)).toBeNull();
  });
});

describe.each(listBuiltInLessons().map((l) => [l.title, l] as const))('%s', (_title, courseItem) => {
  it.each([true, false])('can be completed (all answers correct: %s)', (right) => {
    let progress = EMPTY_LESSON_PROGRESS;
    const questionCount = courseItem.stops.filter((s) => s.question !== null).length;
    courseItem.stops.forEach(({ id, question }, i) => {
      progress = withLessonStopReached(courseItem, progress, i);
      const due = findPredictionFeedback(courseItem, progress, i);
      if (due !== null) expect([id, due.option.right, due.option.feedback]).toEqual([id, right, expect.stringMatching(/\S/)]);
      expect([id, isAwaitingAnswer(courseItem, progress, i)]).toEqual([id, question !== null]);
      if (question === null) return;
      expect([id, rightAnswerOf(question).reason]).toEqual([id, expect.stringMatching(/^(?!Right\b).+\.$/)]);
      const chosen = optionDisplayOrder(question).find((option) => question.options[option]!.right === right)!;
      progress = withLessonAnswer(progress, i, chosen);
      expect(answerAtLessonStop(courseItem, progress, i)?.option.right).toBe(right);
    });
    expect(scoreLesson(courseItem, progress)).toEqual({ right: right ? questionCount : 0, of: questionCount });
  });
});

describe('highlight styles', () => {
  it('target the panel, unless the board draws the highlight', () => {
    expect(buildHighlightCss({ panel: 'log', nodes: [], slots: [], clients: [] })).toMatch(/^:is\(\[data-part='log'\]/);
    const css = buildHighlightCss({ panel: 'log', nodes: [3], slots: [14], clients: [] });
    expect(css).toBe('');
    expect(buildHighlightCss({ panel: 'stage', nodes: [3], slots: [], clients: [2] })).toBe('');
    expect(buildHighlightCss({ panel: 'numbers', nodes: [], slots: [], clients: [] })).toMatch(/^\[aria-label='Numbers'\] \{/);
  });
});

it('points a highlight of disks at the disks on the board, not at the nodes or the whole panel', () => {
  expect(toActiveHighlight({ panel: 'disks', nodes: [1], label: '' })).toMatchObject({ panel: 'stage', nodes: [1], part: 'disk' });
  expect(toActiveHighlight({ panel: 'stage', nodes: [1], label: '' }).part).toBeUndefined();
  expect(buildHighlightCss(toActiveHighlight({ panel: 'disks', label: '' }))).toBe('');
});

it('marks the client card for a highlight of clients, and outlines the board for one that names nothing', () => {
  expect(toActiveHighlight({ panel: 'clients', label: '' }).clients).toHaveLength(1);
  expect(buildHighlightCss(toActiveHighlight({ panel: 'stage', label: '' }))).toContain(`[data-part='board']`);
});

it('starts a stop with the first highlight that the view shows', () => {
  const [events, log] = [
    { panel: 'events', label: '' },
    { panel: 'log', label: '' },
  ] as const;
  expect(chooseInitialHighlight([events, log], true)).toBe(log);
  expect(chooseInitialHighlight([events, log], false)).toBe(events);
  expect(chooseInitialHighlight([events, { ...log, view: 'log' }], true)).toBe(events);
});
