import { expect, it } from 'vitest';
import type { Audience } from '../../../core/documents/student-copy.ts';
import type { Step } from '../../../core/view/board/step.ts';
import { listLecturePauses } from './lecture-slides.ts';

const steps = [1, 3, 5, 7, 9].map((event) => ({ event, index: 0, headline: `Step ${event}.`, sentences: ['Why.'] }) as unknown as Step);
const question = { ask: 'Which?', answers: [], why: 'That one.' };
const bookmarks = [
  { branch: 1, event: 3, step: 0, title: 'Asked', text: '', question },
  { branch: 1, event: 6, title: 'Outcome', text: '' },
];
const slidesFor = (audience: Audience) => listLecturePauses(steps, bookmarks, audience).flatMap((p) => p.stills.map((s) => s.shown));

it('keeps every step around the bookmarks, and shows a question only at its own step', () => {
  const slides = slidesFor('teacher');
  expect(slides.map((s) => s.sentence)).toEqual(['Step 1.', 'Asked', 'Asked', 'Step 5.', 'Outcome', 'Step 7.', 'Step 9.']);
  expect(slides.filter((s) => s.question !== null).map((s) => s.revealed)).toEqual([false, true]);
  expect(slides[2]!.reason).toBe('Step 3. Why.');
});

it('leaves the answer out of a student copy', () => {
  expect(slidesFor('students').map((s) => s.sentence)).toEqual(['Step 1.', 'Asked', 'Step 5.', 'Outcome', 'Step 7.', 'Step 9.']);
});

it('shows only the selected steps, each with its explanation', () => {
  const pauses = listLecturePauses(steps, bookmarks, 'teacher', true);
  expect(pauses.map(({ event, stills }) => [event, stills[0]!.shown.reason])).toEqual([
    [3, 'Step 3. Why.'],
    [6, ''],
  ]);
});

it('shows every part of a write, but another folded step only with a bookmark or at the end', () => {
  const fold = (role: Step['role']): Step[] => steps.map((step) => (step.event < 7 ? { ...step, role, foldedInto: 7 } : step));
  const eventsOf = (...args: Parameters<typeof listLecturePauses>) => listLecturePauses(...args).map(({ step }) => step!.event);
  expect(eventsOf(fold('vote'), [], 'teacher')).toEqual([1, 3, 5, 7, 9]);
  expect(eventsOf(fold('routine'), [], 'teacher')).toEqual([7, 9]);
  expect(eventsOf(fold('routine'), bookmarks.slice(0, 1), 'teacher')).toEqual([3, 7, 9]);
  expect(eventsOf(fold('routine').slice(0, 2), [], 'teacher')).toEqual([3]);
});
