// @vitest-environment happy-dom
// @module-tag slow
import { act, cleanup, fireEvent, render, screen, waitFor } from '@testing-library/react';
import { writeXlsx } from 'hucre/xlsx';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { readBackup, writeBackup } from '../../../../features/runs/state/backup-file.ts';
import { unwrapOrReject } from '../../../../runtime/host/rejected-error.ts';
import { contentStore } from '../../../../ui/state/content/content.ts';
import { resetBrowserProfile } from '../../../../ui/state/persistence/storage-testing.ts';
import { ASSIGNMENT, DOWNLOAD_TIME, submission } from '../gradebook/gradebook-testing.ts';
import type { GradedSubmission, GradingCriteria } from '../job/grading.ts';
import { clearSubmissions, importGradebook, importSubmissionFiles, useGrading } from '../state/grading.ts';
import { updateMark } from '../state/marks.ts';
import type { SubmissionFile } from '../submissions/read-submissions.ts';
import { buildGradeRows } from './grade-rows.ts';
import { GradebookView } from './GradebookView.tsx';
import { useContentItems } from '../../../../ui/state/content/published-items.ts';

function closeGrades(): void {
  cleanup();
  clearSubmissions();
}

function deleteContent(): void {
  for (const [key, value] of contentStore.items) if (/^(mark|gradebook)\//.test(key)) contentStore.edit(key, value, null);
}

beforeEach(resetBrowserProfile);
afterEach(() => {
  closeGrades();
  deleteContent();
});

const GRADEBOOK = `Vorname,Nachname,E-Mail,Aufgabe: Homework 1 (Punkte),Aufgabe: Homework 1 (Rückmeldung),Zeit
Hùng,Nguyễn,hung@example.edu,-,,${DOWNLOAD_TIME}
Ada,Lovelace,ada@example.edu,-,,${DOWNLOAD_TIME}`;
const CLASS = [submission('Hung Nguyen', '1'), submission('Ada King', '')];

function View() {
  const grading = useGrading();
  return <GradebookView grading={grading} rows={buildGradeRows(grading, useContentItems().items)} />;
}

/** `run` is the text of every submitted file. */
async function show(text: BlobPart, change: Partial<GradingCriteria> = {}, run = 'first'): Promise<void> {
  closeGrades();
  const submissionFiles = CLASS.map(
    ({ name, student, studentId, studentKey }) =>
      ({ path: name, student, studentId, studentKey, kind: 'trace', text: run, refusal: '' }) as SubmissionFile,
  );
  const summary = { answer: '', actionTexts: [], actionsKey: '', firstActionsKey: '', altered: false, contentKey: run };
  const graded = new Map<number, GradedSubmission>(CLASS.map(({ grade }, id) => [id, { id, grade, ...summary }]));
  const assignment = { ...ASSIGNMENT, documentId: 'first', ...change };
  useGrading.setState({ stage: 'done', assignment, assignmentFile: 'homework.txt', submissionFiles, graded });
  render(<View />);
  await act(() => importGradebook(new File([text], 'grades.csv')));
}

const select = (name: string): HTMLElement => screen.getByRole('combobox', { name });
const pick = (name: string): void => void fireEvent.keyDown(screen.getByRole('option', { name }), { key: 'Enter' });
function choose(label: string, option: string): void {
  fireEvent.keyDown(select(label), { key: 'Enter' });
  pick(option);
}
const status = (): string => screen.getByRole('status').textContent;
const maxGradeField = (): HTMLInputElement => screen.getByLabelText('Grade for full points');
const filledText = (): string | undefined => screen.queryByRole('region', { name: 'Filled in' })?.textContent;
const matchesHeading = (): string => screen.getByText(/^Submissions to match/).textContent;

const offerText = (): string => screen.queryByText(/^You /)?.textContent ?? '';

function matchClass(): void {
  fireEvent.click(screen.getByRole('button', { name: 'Confirm' }));
  fireEvent.click(screen.getAllByRole('button', { name: 'Choose a student' })[0]!);
  pick('Ada Lovelace (ada@example.edu)');
}

it('shows what it inferred, and fills in a grade only after the teacher has said who is who', async () => {
  await show(GRADEBOOK);
  expect(['Feedback column', 'Number format', 'Last name column'].map((name) => select(name).textContent)).toEqual([
    'Aufgabe: Homework 1 (Rückmeldung)',
    'Decimal point (7.50)',
    'Nachname',
  ]);
  expect([status(), screen.queryByRole('button', { name: /Save/ })]).toEqual([
    expect.stringContaining('Enter the grade for full points'),
    null,
  ]);
  fireEvent.change(maxGradeField(), { target: { value: '16' } });
  expect([status(), screen.getByRole('group', { name: 'Hung Nguyen' }).textContent]).toEqual([
    expect.stringContaining('0 grades'),
    expect.stringContaining('may be Hùng Nguyễn'),
  ]);
  expect(screen.getByRole('region', { name: 'In the gradebook, but no submission' }).textContent).toMatch(/\(1\)Ada Lovelace$/);
  expect(screen.getByText(/^The file has no decimals/)).toBeTruthy();
  matchClass();
  expect(filledText()).toContain('Hùng Nguyễn: 6Ada Lovelace: 6');
  act(() => updateMark(buildGradeRows(useGrading.getState(), contentStore.items)[0]!, { comment: 'Good' }));
  choose('Feedback column', 'None');
  expect(screen.getByRole('region', { name: 'Comments not written' }).textContent).toContain('Ada Lovelace');
});

describe('the matches and the grade for full points', () => {
  beforeEach(async () => {
    await show(GRADEBOOK);
    fireEvent.change(maxGradeField(), { target: { value: '16' } });
    matchClass();
  });

  it.each([{}, { title: 'Elections' }, { by: 5_000 }, { answerPoints: 0 }])(
    'apply to a new download of the gradebook after the correction %j',
    async (change) => {
      const [header, ...rows] = GRADEBOOK.split('\n');
      await show([header, ...rows.reverse()].join('\n'), change);
      expect([maxGradeField().value, filledText()]).toEqual(['16', expect.stringMatching(/Ada Lovelace: \d+Hùng Nguyễn/)]);
    },
  );

  it('apply after a student has left the class', async () => {
    await show(GRADEBOOK.split('\n').slice(0, 2).join('\n'));
    expect([maxGradeField().value, filledText(), offerText()]).toEqual(['16', 'Filled in (1)Hùng Nguyễn: 6', '']);
  });

  it.each([
    ['another question', GRADEBOOK, { question: 'Another one?' }, 'against another assignment file'],
    ['a version without a stamp', GRADEBOOK, { documentId: undefined }, 'against another assignment file'],
    ['a class with another student', `${GRADEBOOK}\nKim,Lee,kim@example.edu,-,,${DOWNLOAD_TIME}`, {}, 'lacked some of these students'],
  ])('are offered for %s, and apply only on request', async (_, text, change, reason) => {
    await show(text, change);
    expect([maxGradeField().value, offerText()]).toEqual([
      '',
      expect.stringMatching(`points to 16,? and matched 2 submissions .*${reason}`),
    ]);
    fireEvent.click(screen.getByRole('button', { name: 'Use these choices' }));
    await waitFor(() => expect(filledText()).toMatch(/^Filled in \(2\)/));
    fireEvent.click(screen.getByRole('button', { name: 'Undo' }));
    await waitFor(() => expect(filledText()).toBeUndefined());
    fireEvent.click(screen.getByRole('button', { name: 'Use these choices' }));
    await act(() => contentStore.sync());
    await show(text, change);
    expect([maxGradeField().value, matchesHeading(), offerText()]).toEqual(['16', 'Submissions to match (0 left)', '']);
  });

  it('are restored from a backup', async () => {
    const items = [...contentStore.items].filter(([key]) => key.startsWith('gradebook/'));
    const backup = unwrapOrReject(
      await readBackup(writeBackup({ site: '/', runs: [], items, positions: [], drafts: [], preferences: {} })),
    );
    act(deleteContent);
    expect(filledText()).toBeUndefined();
    await act(() => contentStore.import(backup.items));
    expect(filledText()).toContain('Hùng Nguyễn: 6Ada Lovelace: 6');
  });

  it('follow a platform’s ID to a new upload, but not a name', async () => {
    await show(GRADEBOOK, {}, 'second');
    expect(filledText()).toBe('Filled in (1)Hùng Nguyễn: 6');
  });

  it.each([
    ['assignment from the same draft', GRADEBOOK, { goals: ['leader n1', 'leader n5'] }, 'second'],
    ['class with the same names', GRADEBOOK.replaceAll('@', '2@'), {}, 'first'],
  ])('do not apply to another %s', async (_, text, change, run) => {
    await show(text, change, run);
    expect([maxGradeField().value, matchesHeading()]).toEqual(['', 'Submissions to match (2 left)']);
    expect(offerText()).not.toMatch(/column|full points/);
  });
});

it('reads a file in a code page only after the teacher has chosen its encoding', async () => {
  await show(Uint8Array.from(Buffer.from(GRADEBOOK.replace('Nguyễn', 'Nguyen'), 'latin1')));
  expect([screen.getByRole('alert').textContent, useGrading.getState().gradebook]).toEqual([expect.stringContaining('is not UTF-8'), null]);
  choose('Encoding', 'Western European (windows-1252)');
  expect(select('Feedback column').textContent).toBe('Aufgabe: Homework 1 (Rückmeldung)');
});

it('cannot save before the teacher has chosen a column', async () => {
  await show(GRADEBOOK.replaceAll('Homework', 'Essay'));
  expect([status(), screen.queryByRole('button', { name: /Save/ })]).toEqual([expect.stringContaining('Choose the grade column'), null]);
  choose('Grade column', 'New column: Homework 1');
  expect(status()).toContain('give the grade 100');
});

it('offers only a decimal point for a new Moodle column', async () => {
  await show(GRADEBOOK.replace(',-,', ',"7,50",'));
  expect(select('Number format')).toMatchObject({ textContent: 'Decimal comma (7,50)', disabled: false });
  choose('Grade column', 'New column: Homework 1');
  expect(select('Number format')).toMatchObject({ textContent: 'Decimal point (7.50)', disabled: true });
});

it.each([
  [GRADEBOOK, 2, ''],
  ['a,b', undefined, expect.stringContaining('grades.xlsx is not a gradebook')],
])('takes a dropped workbook as the gradebook, never as a submission (%#)', async (text, students, error) => {
  const workbook = await writeXlsx({ sheets: [{ name: 'Grades', rows: text.split('\n').map((line) => line.split(',')) }] });
  await importSubmissionFiles([new File([workbook as Uint8Array<ArrayBuffer>], 'grades.xlsx'), new File(['%PDF-1.7'], 'essay.pdf')]);
  const { gradebook, gradebookError, submissionFiles } = useGrading.getState();
  expect([gradebook?.students.length, gradebookError, submissionFiles.map(({ path }) => path)]).toEqual([students, error, ['essay.pdf']]);
});
