import { describe, expect, it } from 'vitest';
import type { RunViewModel } from '../../../runtime/host/protocol.ts';
import { buildAudienceContent, findNextLectureStep, findCurrentLectureStep, EMPTY_AUDIENCE_CONTENT } from './cues.ts';

const branch = (id: number, parent: number | null, forkEvent: number, current = false) => ({ id, parent, forkEvent, current });
const question = {
  ask: 'Who leads next?',
  answers: [
    { text: 'n2', right: true },
    { text: 'n3', right: false },
  ],
  why: 'Its time-out ends first.',
};
const cue = (branchId: number, event: number) => ({
  branch: branchId,
  event,
  at: event * 10,
  title: `${branchId}/${event}`,
  text: 'notes',
  question,
});
const bookmarks = [cue(1, 40), cue(1, 100), cue(1, 160)];
const run = (branches: object[]) => ({ branches, bookmarks }) as unknown as RunViewModel;
const planned = run([branch(1, null, 0, true)]);
/** The lecturer crashed a node at the second lecture step and continued on the resulting branch. */
const forked = run([branch(1, null, 0), branch(2, 1, 100, true)]);

describe('cues', () => {
  it('a cue stays active until the next one', () => {
    expect([39, 40, 99, 100].map((e) => findCurrentLectureStep(planned, e)?.title)).toEqual([undefined, '1/40', '1/40', '1/100']);
  });
  it('advance in order and end after the last one', () => {
    expect([0, 40, 130, 160].map((e) => findNextLectureStep(planned, e, 1)?.title)).toEqual(['1/40', '1/100', '1/160', undefined]);
  });
  it('continue along the planned branch after a fork that has no cues', () => {
    expect(findNextLectureStep(forked, 140, 1)?.title).toBe('1/160');
    expect(findNextLectureStep(forked, 140, null)).toBeUndefined();
  });
});

describe('the audience view', () => {
  it('hides the answer until it is revealed, and never shows the notes', () => {
    const unrevealed = buildAudienceContent(planned, 100, []);
    expect(unrevealed).toEqual({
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
      plain: true,
      revealed: false,
    });
    expect(buildAudienceContent(planned, 100, ['1 100'])).toEqual({
      sentence: '1/100',
      question,
      length: unrevealed.length,
      plain: true,
      revealed: true,
    });
    expect(buildAudienceContent(planned, 120, [])).toMatchObject({ sentence: null, question: { ask: question.ask } });
    expect(buildAudienceContent(planned, 10, [])).toEqual(EMPTY_AUDIENCE_CONTENT);
  });
});
