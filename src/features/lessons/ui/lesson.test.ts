import { describe, expect, it } from 'vitest';
import { LESSONS, shownOrder, type Lesson } from '../model/index.ts';
import { styleOf } from './LitStyle.tsx';
import { rightOf } from '../model/right-answer.ts';
import { answerAt, isAsking, NOTHING_YET, replyDue, sayProgress, score, withAnswer, withStop } from './progress.ts';

const ask = (answered: 'as-it-happens' | 'at-once') => ({
  ask: 'What happens?',
  answered,
  options: [
    { text: 'This', right: false, reply: 'No: because.' },
    { text: 'That', right: true, reply: 'Right. It is so.' },
  ],
});
const stop = (id: string, question: ReturnType<typeof ask> | null) => ({
  id,
  title: id,
  acts: [],
  until: null,
  prose: [],
  look: [],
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
  pace: 0.05,
  stops: [stop('a', ask('as-it-happens')), stop('b', null), stop('c', ask('at-once'))],
};

describe('progress in a lesson', () => {
  it('asks until answered, and shows the reply at the stop that reveals the outcome', () => {
    expect(isAsking(lesson, NOTHING_YET, 0)).toBe(true);
    const said = withAnswer(NOTHING_YET, 0, 1);
    expect(isAsking(lesson, said, 0)).toBe(false);
    expect(replyDue(lesson, said, 0)).toBeNull();
    expect(replyDue(lesson, said, 1)?.option.reply).toBe('Right. It is so.');
    expect(isAsking(lesson, said, 1)).toBe(false);
  });
  it('replies immediately to an at-once question, and not again at the next stop', () => {
    const said = withAnswer(NOTHING_YET, 2, 0);
    expect(answerAt(lesson, said, 2)?.option.right).toBe(false);
    expect(replyDue(lesson, said, 3)).toBeNull();
  });
  it('returns the correct answer and its reason', () => {
    expect(rightOf(ask('at-once'))).toEqual({ text: 'That', reason: 'It is so.' });
  });
  it('counts correct predictions', () => {
    expect(score(lesson, withAnswer(withAnswer(NOTHING_YET, 0, 1), 2, 0))).toEqual({ right: 1, of: 2 });
  });
  it('remembers the furthest stop, capped at the last stop', () => {
    const far = withStop(lesson, NOTHING_YET, 2);
    expect(withStop(lesson, far, 0).stop).toBe(2);
    expect(withStop(lesson, far, 9).stop).toBe(2);
  });
  it('is formatted as text', () => {
    expect(sayProgress(lesson, undefined)).toBe('not begun');
    expect(sayProgress(lesson, { ...NOTHING_YET, stop: 1 })).toBe('stop 2 of 3');
    expect(sayProgress(lesson, { ...NOTHING_YET, done: true })).toBe('done');
  });
  it('ignores an answer that no longer exists in an edited lesson', () => {
    expect(answerAt(lesson, withAnswer(NOTHING_YET, 0, 7), 0)).toBeNull();
    expect(answerAt(lesson, withAnswer(NOTHING_YET, 1, 0), 1)).toBeNull();
  });
});

describe.each(LESSONS.map((l) => [l.title, l] as const))('%s', (_title, taken) => {
  it.each([true, false])('can be completed (all answers correct: %s)', (right) => {
    let progress = NOTHING_YET;
    const asked = taken.stops.filter((s) => s.question !== null).length;
    taken.stops.forEach(({ id, question }, i) => {
      progress = withStop(taken, progress, i);
      const due = replyDue(taken, progress, i);
      if (due !== null) expect([id, due.option.right, due.option.reply]).toEqual([id, right, expect.stringMatching(/\S/)]);
      expect([id, isAsking(taken, progress, i)]).toEqual([id, question !== null]);
      if (question === null) return;
      // After a wrong answer, the correct answer is shown with its reason.
      expect([id, rightOf(question).reason]).toEqual([id, expect.stringMatching(/^(?!Right\b).+\.$/)]);
      const chosen = shownOrder(taken, i).find((option) => question.options[option]!.right === right)!;
      progress = withAnswer(progress, i, chosen);
      expect(answerAt(taken, progress, i)?.option.right).toBe(right);
    });
    expect(score(taken, progress)).toEqual({ right: right ? asked : 0, of: asked });
  });
});

describe('highlight styles', () => {
  it('target the panel, or the named elements in it', () => {
    expect(styleOf({ panel: 'log', nodes: [], slots: [], clients: [] })).toMatch(/^\[data-part='log'\] \{/);
    const css = styleOf({ panel: 'log', nodes: [3], slots: [14], clients: [] });
    expect(css).toContain("[data-part='log'] .log-label[data-node='3'] {");
    expect(css).toContain("[data-part='log'] [data-row='0'][data-slot='14'] {");
    const onStage = styleOf({ panel: 'stage', nodes: [3], slots: [], clients: [2] });
    expect(onStage).toContain("[data-card='3']");
    // Safari does not apply CSS filters to SVG child elements.
    expect(onStage).not.toContain('filter');
    expect(styleOf({ panel: 'numbers', nodes: [], slots: [], clients: [] })).toMatch(/^\[aria-label='Numbers'\] \{/);
  });
});
