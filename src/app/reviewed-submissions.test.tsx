// @vitest-environment happy-dom
// @module-tag slow
// A submission that the teacher opens while grading never becomes the teacher's own attempt.
import { cleanup, fireEvent, render, screen } from '@testing-library/react';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { readGradingAssignment } from '../addons/classroom/homework/job/load-assignment.ts';
import { makeTestSubmission } from '../addons/classroom/homework/job/submission-testing.ts';
import { resetBrowserProfile } from '../ui/state/persistence/storage-testing.ts';
import { quitBrowser, restartBrowser, type Browser } from './browser-testing.ts';

let browser: Browser;
let openSubmission: (id: number) => Promise<void>;

beforeEach(async () => {
  resetBrowserProfile();
  browser = await restartBrowser();
  const grading = await import('../addons/classroom/homework/state/grading.ts');
  const assignment = readGradingAssignment('a.txt', 'title Elect n3\ngoal leader n3\nfrom below\ncluster 3 exact', () => '');
  const submit = (author: string): File => new File([makeTestSubmission(assignment, 'timeout n3', { author, answer: 'Why not?' })], author);
  await grading.importSubmissionFiles([submit('Ada'), submit('Ben')]);
  await expect.poll(() => grading.useGrading.getState().stage, { timeout: 30_000 }).toBe('done');
  openSubmission = (id) => grading.openSubmission(id, null);
  await openSubmission(0);
});

afterEach(async () => {
  cleanup();
  await quitBrowser();
});

it('stays under review after a restart, and leads back to grading', async () => {
  const { id, title } = browser.run();
  browser = await restartBrowser();
  await browser.openStoredRun(id, title);
  const { AssignmentPanel } = await import('../addons/classroom/homework/ui/AssignmentPanel.tsx');
  render(<AssignmentPanel />);
  expect(screen.getByRole('group', { name: 'Submission' }).textContent).toMatch(/^Submission by Ada.*add the class’s files again/);
  expect(screen.getByLabelText('Student’s answer')).toMatchObject({ value: 'Why not?', readOnly: true });
  expect(screen.queryAllByText(/^(Work of|Your name|Start again|Save submission|Edit)/)).toEqual([]);
  fireEvent.click(screen.getByText('Back to grades'));
  expect(browser.useUiState.getState().dialog).toBe('grades');
});

it('is deleted when the next one opens, unless the teacher has changed it', async () => {
  await openSubmission(1);
  expect(await browser.titles()).toHaveLength(1);
  await browser.engine.request('input', { input: { kind: 'crash', node: 1 } });
  await openSubmission(0);
  expect(await browser.titles()).toHaveLength(2);
});
