import * as v from 'valibot';
import { expect, it } from 'vitest';
import { ExamDraftSchema, toStoredDraft, type ExamDraft } from './exam-draft.ts';

const SETTINGS = { title: 'Midterm', variants: 30, format: 'latex', paper: 'letter', duplex: true };
const ELECTION = { protocol: 'raft', topic: 'elected', difficulty: 'hard', points: 2.5, isOpen: true };
const POSSIBLE = { protocol: 'multi-paxos', topic: 'possible', difficulty: 'hard', draw: 4 };

const restore = (fields: object): ExamDraft => v.parse(ExamDraftSchema, { request: { ...SETTINGS, seed: 0, ...fields } });

const customQuestion = (values: readonly string[]): object => ({
  protocol: 'multi-paxos',
  topic: 'gaps',
  difficulty: 'medium',
  isOpen: true,
  table: {
    protocol: 'multi-paxos',
    chosenPrefix: 1,
    rows: values.map((value) => ({ promised: null, entries: [null, { ballot: { round: 1, node: 1 }, value }] })),
  },
});

it.each([{}, { edition: 1 }, { edition: 2 }])('keeps every setting of a draft with %j, and says that its edition changed', (edition) => {
  const questions = [ELECTION, customQuestion(['x=1', 'no-op', 'red'])];
  const draft = restore({ ...edition, questions });
  expect(draft.request).toMatchObject({ ...SETTINGS, questions });
  expect(draft.draftNotice).toMatch(/^It was for edition [12], .*other questions\.$/);
  const stored = toStoredDraft(draft);
  expect(stored.request).toMatchObject({ edition: 3, seed: 0 });
  expect(v.parse(ExamDraftSchema, stored)).toEqual({ request: { ...draft.request, seed: expect.any(Number) as number } });
});

it('keeps each misconception that edition 3 has, and names the other questions', () => {
  const kept = { ...ELECTION, target: 'currentTerm', draw: 2 };
  const { request, draftNotice } = restore({ edition: 2, questions: [kept, { ...POSSIBLE, target: 'mostCommon' }] });
  expect(request.questions).toEqual([kept, { ...POSSIBLE, target: 'mixedBallots' }]);
  expect(draftNotice).toMatch(/questions\. Question 2 now tests another misconception\.$/);
});

it('reads the spellings of one value in a custom table as the table editor does', () => {
  const { request } = restore({ edition: 3, questions: [customQuestion(['nop', 'no-op', '"x"'])] });
  expect(request.questions).toEqual([customQuestion(['no-op', 'no-op', 'x'])]);
});
