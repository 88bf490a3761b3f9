// @vitest-environment happy-dom
// @module-tag slow
import { act, cleanup, fireEvent, render, screen, waitFor } from '@testing-library/react';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { jsonChecksum } from '../../../../base/index.ts';
import { resetBrowserProfile } from '../../../../ui/state/persistence/storage-testing.ts';
import { contentStore } from '../../../../ui/state/content/content.ts';
import type { GradedSubmission, GradingCriteria } from '../job/grading.ts';
import { useGrading } from '../state/grading.ts';
import type { SubmissionFile } from '../submissions/read-submissions.ts';
import { GradesDialog } from './GradesDialog.tsx';

const UNSTAMPED: GradingCriteria = { title: 'Homework 1', question: 'Why?', goals: ['leader n3'], by: null, answerPoints: 3 };
const ASSIGNMENT: GradingCriteria = { ...UNSTAMPED, documentId: 'first' };

/** Ada's mark and the maximum mark for `UNSTAMPED`, as release 1549b79 wrote them to the browser and to backups. */
const RELEASED_ITEMS = [
  ['mark/12865493271a29', { points: 10, comment: '', idAccepted: false }],
  ['mark/12865493271a29-057194f697ab6a', { points: 7, comment: 'Good', idAccepted: false }],
] as const;

function grade(assignment: GradingCriteria, answer: string, text = answer): void {
  cleanup();
  const file = { path: 'ada.json', student: 'Ada', studentKey: 'Ada', studentId: '', kind: 'trace', text, refusal: '' };
  const result = { author: 'Ada', verdict: 'passed', acts: 1, goals: [], why: '' } as const;
  const graded: GradedSubmission = {
    id: 0,
    grade: result,
    answer,
    actionTexts: [],
    actionsKey: '',
    firstActionsKey: '',
    altered: false,
    contentKey: text,
  };
  useGrading.setState({ stage: 'done', assignment, submissionFiles: [file as SubmissionFile], graded: new Map([[0, graded]]) });
  render(<GradesDialog />);
  fireEvent.click(screen.getByText('Written answers (1)'));
}

const markField = (): HTMLInputElement => screen.getByLabelText(/^Mark \(of/);
const enterMark = (value: string): boolean => fireEvent.change(markField(), { target: { value } });
const offerText = (): string => screen.queryByText(/^You marked/)?.textContent ?? '';

async function acceptOffer(mark: string): Promise<void> {
  expect(markField().value).toBe('');
  fireEvent.click(screen.getByText('Use these marks'));
  await waitFor(() => expect(markField().value).toBe(mark));
}

beforeEach(resetBrowserProfile);
afterEach(cleanup);

it.each([
  [ASSIGNMENT, { title: 'Homework 1: elections' }],
  [ASSIGNMENT, { by: 5_000, points: [4] }],
  [UNSTAMPED, { title: 'Renamed' }],
])('keeps the marks after a correction that sets the same task (%#)', (assignment, change) => {
  const answer = JSON.stringify(change);
  grade(assignment, answer);
  enterMark('2');
  grade({ ...assignment, ...change }, answer);
  expect([markField().value, offerText()]).toEqual(['2', '']);
  grade({ ...assignment, ...change }, `${answer} changed`);
  expect([markField().value, offerText()]).toEqual(['', '']);
});

it('keeps the mark of an unchanged answer in a new file', () => {
  grade(ASSIGNMENT, 'Again');
  enterMark('2');
  grade({ ...ASSIGNMENT, title: 'Renamed' }, 'Again', 'a better run');
  expect(markField().value).toBe('2');
});

it.each([
  ['another start', ASSIGNMENT, { startKey: 'another' }, 'The marks are out of 3.'],
  ['another question', ASSIGNMENT, { question: 'How?' }, 'Its question was “Why?”.'],
  ['other goals', ASSIGNMENT, { goals: ['leader n2'] }, 'in “Homework 1”'],
  ['another maximum', ASSIGNMENT, { answerPoints: 5 }, 'were out of 3. They will count out of 5'],
  ['another document', ASSIGNMENT, { documentId: 'second' }, 'in “Homework 1”'],
  ['a correction without a stamp', UNSTAMPED, { by: 5_000 }, 'in “Homework 1”'],
  ['a stamped correction of an unstamped assignment', UNSTAMPED, { documentId: 'third' }, 'in “Homework 1”'],
])('offers the mark of the same file for %s, and applies it only on request', async (answer, assignment, change, description) => {
  grade(assignment, answer);
  enterMark('2');
  grade({ ...assignment, ...change }, `${answer} changed`);
  expect(offerText()).toBe('');
  grade({ ...assignment, ...change }, answer);
  expect(offerText()).toContain(description);
  await acceptOffer('2');
  enterMark('');
  grade({ ...assignment, ...change }, answer);
  expect([markField().value, offerText()]).toEqual(['', '']);
  grade(assignment, answer);
  expect(markField().value).toBe('2');
});

const setMaximum = (value: string): boolean => fireEvent.change(screen.getByLabelText('Maximum mark'), { target: { value } });
const maximum = (): string => screen.getByLabelText<HTMLInputElement>('Maximum mark').value;

it('keeps the corrected points when it copies marks that had another maximum', async () => {
  const assignment = { ...ASSIGNMENT, question: 'Copied?' };
  grade(assignment, 'Copied');
  setMaximum('4');
  enterMark('2');
  grade({ ...assignment, answerPoints: 10 }, 'Copied');
  expect(offerText()).toContain('were out of 4. They will count out of 10');
  await acceptOffer('2');
  expect(maximum()).toBe('10');
});

it('uses the assignment’s points after they are corrected twice', () => {
  const assignment = { ...ASSIGNMENT, question: 'Twice?' };
  grade(assignment, 'Twice');
  setMaximum('8');
  grade({ ...assignment, answerPoints: 8 }, 'Twice');
  enterMark('7');
  grade(assignment, 'Twice');
  expect([maximum(), markField().value]).toEqual(['3', '']);
});

it('shows a mark that exceeds a lowered maximum as it was given', async () => {
  grade({ ...ASSIGNMENT, question: 'Lowered?' }, 'Lowered');
  enterMark('2.5');
  setMaximum('2');
  await screen.findByText('Enter a number from 0 to 2.');
  expect([markField().value, screen.getByText(/the maximum\. Such/).textContent]).toEqual([
    '2.5',
    expect.stringMatching(/^1 mark exceeds/),
  ]);
});

it('undoes the copy, and then offers the marks again, but keeps a mark that was edited since', async () => {
  grade(ASSIGNMENT, 'Undo');
  enterMark('2');
  grade({ ...ASSIGNMENT, answerPoints: 6 }, 'Undo');
  await acceptOffer('2');
  fireEvent.click(screen.getByRole('button', { name: 'Undo' }));
  await waitFor(() => expect(markField().value).toBe(''));
  await acceptOffer('2');
  enterMark('1');
  await act(async () => fireEvent.click(screen.getByRole('button', { name: 'Undo' })));
  expect([markField().value, screen.queryByText(/^Marks copied/)]).toEqual(['1', null]);
});

it('offers the marks of release 1549b79 for a correction, and applies them to one question', async () => {
  const assignment = { ...UNSTAMPED, question: 'Explain.' };
  await contentStore.import(RELEASED_ITEMS);
  grade({ ...assignment, documentId: 'fourth' }, 'No quorum.');
  await waitFor(() => expect(offerText()).toContain('whose title was not recorded'));
  grade(assignment, 'No quorum.');
  await waitFor(() => expect([markField().value, maximum(), offerText()]).toEqual(['7', '10', '']));
  grade({ ...assignment, question: 'Another question' }, 'No quorum.');
  await act(() => contentStore.sync());
  expect([markField().value, offerText()]).toEqual(['', expect.stringContaining('Its question was “Explain.”')]);
});

it('does not bring back a mark of an earlier release that the teacher has cleared', async () => {
  const assignment = { ...UNSTAMPED, question: 'Who leads?' };
  const summary = { title: assignment.title, question: assignment.question, answerPoints: 3 };
  const key = `mark/${jsonChecksum([summary, assignment.goals, null])}`;
  const mark = { points: 1, comment: '', idAccepted: false };
  await contentStore.import([
    [key, { ...mark, points: null, assignment: summary }],
    [`${key}-${jsonChecksum(['Ada', 'Ada', undefined, 'n3'])}`, mark],
  ]);
  grade(assignment, 'n3');
  await waitFor(() => expect(markField().value).toBe('1'));
  enterMark('');
  grade(assignment, 'n3');
  await act(() => contentStore.sync());
  expect([markField().value, offerText()]).toEqual(['', '']);
});
