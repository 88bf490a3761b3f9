// @vitest-environment happy-dom
// @module-tag slow
import { act, cleanup, fireEvent, render, screen } from '@testing-library/react';
import { writeXlsx } from 'hucre/xlsx';
import { afterEach, expect, it } from 'vitest';
import { ASSIGNMENT, submission } from '../gradebook/gradebook-testing.ts';
import { NO_MARK, scoreClass } from '../gradebook/scores.ts';
import { clearSubmissions, importGradebook, importSubmissionFiles, useGrading } from '../state/grading.ts';
import type { GradeRow } from './grade-rows.ts';
import { GradebookView } from './GradebookView.tsx';

afterEach(() => {
  cleanup();
  clearSubmissions();
});

const GRADEBOOK = `Vorname,Nachname,E-Mail,Aufgabe: Homework 1 (Punkte),Aufgabe: Homework 1 (Rückmeldung),Zeit
Hùng,Nguyễn,hung@example.edu,-,,1772366400
Ada,Lovelace,ada@example.edu,-,,1772366400`;
const CLASS = [submission('Hung Nguyen', '1'), submission('Ada King', '2', { mark: { ...NO_MARK, comment: 'Good' } })];

function View() {
  const grading = useGrading();
  const rows = scoreClass(CLASS, ASSIGNMENT, grading.gradebook).map((score) => ({ score }) as GradeRow);
  return <GradebookView grading={{ ...grading, assignment: ASSIGNMENT, stage: 'done' }} rows={rows} />;
}

async function show(text: BlobPart): Promise<void> {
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

it('shows what it inferred, and fills in a grade only after the teacher has said who is who', async () => {
  await show(GRADEBOOK);
  expect(['Feedback column', 'Number format', 'Last name column'].map((name) => select(name).textContent)).toEqual([
    'Aufgabe: Homework 1 (Rückmeldung)',
    'Decimal point (7.50)',
    'Nachname',
  ]);
  expect([status(), screen.getByRole('group', { name: 'Hung Nguyen' }).textContent]).toEqual([
    expect.stringContaining('0 grades'),
    expect.stringContaining('may be Hùng Nguyễn'),
  ]);
  expect(screen.getByRole('region', { name: 'In the gradebook, but no submission' }).textContent).toMatch(/\(1\)Ada Lovelace$/);
  expect(screen.getByText(/^The file has no decimals/)).toBeTruthy();
  fireEvent.click(screen.getByRole('button', { name: 'Confirm' }));
  fireEvent.click(screen.getAllByRole('button', { name: 'Choose a student' })[1]!);
  pick('Ada Lovelace (ada@example.edu)');
  fireEvent.change(screen.getByLabelText('Grade for full points'), { target: { value: '16' } });
  expect(screen.getByRole('region', { name: 'Filled in' }).textContent).toContain('Hùng Nguyễn: 6Ada Lovelace: 6');
  choose('Feedback column', 'None');
  expect(screen.getByRole('region', { name: 'Comments not written' }).textContent).toContain('Ada King');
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
