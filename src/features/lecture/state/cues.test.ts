// Which cue the class sees, which comes next, and that nothing of an answer is told before it is revealed.
import { describe, expect, it } from 'vitest';
import type { RunFrame } from '../../../runtime/host/protocol.ts';
import { classView, cueAfter, cueAt, NOTHING_ASKED } from './cues.ts';

const branch = (id: number, parent: number | null, forkEvent: number, current = false) => ({ id, parent, forkEvent, current });
const question = {
  ask: 'Who leads next?',
  answers: [
    { text: 'n2', right: true },
    { text: 'n3', right: false },
  ],
  why: 'Its time-out ends first.',
};
const cue = (of: number, event: number) => ({ branch: of, event, at: event * 10, title: `${of}/${event}`, text: 'notes', question });
const bookmarks = [cue(1, 40), cue(1, 100), cue(1, 160)];
const run = (branches: object[]) => ({ branches, bookmarks }) as unknown as RunFrame;
const planned = run([branch(1, null, 0, true)]);
/** The lecturer went to the second cue, crashed a node there, and played on. */
const strayed = run([branch(1, null, 0), branch(2, 1, 100, true)]);

describe('cues', () => {
  it('a question stands until the next cue', () => {
    expect([39, 40, 99, 100].map((e) => cueAt(planned, e)?.title)).toEqual([undefined, '1/40', '1/40', '1/100']);
  });
  it('go on in order; the last has none after it', () => {
    expect([0, 40, 130, 160].map((e) => cueAfter(planned, e, 1)?.title)).toEqual(['1/40', '1/100', '1/160', undefined]);
  });
  it('go on where they were, after an act in the past has begun a branch without any', () => {
    expect(cueAfter(strayed, 140, 1)?.title).toBe('1/160');
    expect(cueAfter(strayed, 140, null)).toBeUndefined();
  });
});

describe('what the class reads', () => {
  it('has nothing of the answer before it is revealed, and nothing of the notes ever', () => {
    const asked = classView(planned, 100, []);
    expect(asked).toEqual({
      sentence: '1/100',
      question: {
        ask: question.ask,
        answers: [
          { text: 'n2', right: false },
          { text: 'n3', right: false },
        ],
        why: '',
      },
      length: 43,
      revealed: false,
    });
    expect(classView(planned, 100, ['1 100'])).toEqual({ sentence: '1/100', question, length: asked.length, revealed: true });
    expect(classView(planned, 120, [])).toMatchObject({ sentence: null, question: { ask: question.ask } });
    expect(classView(planned, 10, [])).toEqual(NOTHING_ASKED);
  });
});
