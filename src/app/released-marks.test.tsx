// @vitest-environment happy-dom
// @module-tag slow
// The marks and gradebook decisions that a release has stored appear when the same files are graded again.
import { readFileSync } from 'node:fs';
import { act, cleanup, fireEvent, render, screen, within } from '@testing-library/react';
import { strToU8, zipSync } from 'fflate';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { readGradingAssignment } from '../addons/classroom/homework/job/load-assignment.ts';
import { makeTestSubmission } from '../addons/classroom/homework/job/submission-testing.ts';
import { resetBrowserProfile } from '../ui/state/persistence/storage-testing.ts';
import { quitBrowser, restartBrowser, type Browser } from './browser-testing.ts';

interface Profile {
  readonly origins: readonly [{ readonly localStorage: readonly { readonly name: string; readonly value: string }[] }];
}

let browser: Browser;

beforeEach(async () => {
  resetBrowserProfile();
  browser = await restartBrowser();
});

afterEach(async () => {
  cleanup();
  await quitBrowser();
});

const restoreBackup = (release: string): Promise<unknown> =>
  browser.openFile(readFileSync(`src/features/runs/state/testdata/backup-${release}.json`, 'utf8'));

async function showWrittenAnswers(...files: readonly File[]): Promise<void> {
  const { importSubmissionFiles, useGrading } = await import('../addons/classroom/homework/state/grading.ts');
  const { GradesDialog } = await import('../addons/classroom/homework/ui/GradesDialog.tsx');
  await importSubmissionFiles(files);
  await expect.poll(() => useGrading.getState().stage, { timeout: 30_000 }).toBe('done');
  render(<GradesDialog />);
  await act(() => browser.contentStore.sync());
  fireEvent.click(screen.getByText(/^Written answers/));
}

function expectMark(name: string, max: number, expected: readonly string[]): void {
  const group = within(screen.getByRole('group', { name: `Mark for ${name}` }));
  expect([`Mark (of ${max})`, 'Comment'].map((label) => group.getByLabelText<HTMLInputElement>(label).value)).toEqual(expected);
  expect(screen.queryByText(/^Earlier marks/)).toBeNull();
}

/** The backups contain the run that was marked. In one of them, its author has changed since. */
async function saveSubmission(): Promise<File> {
  const { id, title } = (await browser.engine.request('runs')).find((run) => run.title === 'A new leader')!;
  await browser.openStoredRun(id, title);
  const { text } = await browser.engine.request('save');
  return new File([text.replace('"author":"Ben"', '"author":"Ada"')], 'run.synod.json');
}

it.each([
  ['0.2.0', 'Schön'],
  ['0.3.0', 'Name the quorum.'],
  ['0.5.0', 'Name the quorum.'],
  ['0.6.0', 'Name the quorum.'],
])('shows the mark in the backup of release %s', async (release, comment) => {
  await restoreBackup(release);
  await showWrittenAnswers(await saveSubmission());
  expectMark('Ada', 2, ['1.5', comment]);
});

it('shows the mark in the profile of release 1549b79', async () => {
  const { origins } = JSON.parse(readFileSync('e2e/releases/testdata/1549b79/profile.json', 'utf8')) as Profile;
  for (const { name, value } of origins[0].localStorage) if (name.startsWith('synod.mirror.mark/')) localStorage.setItem(name, value);
  browser = await restartBrowser();
  const assignment = readGradingAssignment('a.txt', 'title Elect n3\ngoal leader n3\nfrom below\ncluster 3 exact', () => '');
  const submission = makeTestSubmission(assignment, 'timeout n3', { author: 'Ada', answer: 'It has the highest ballot.' });
  await showWrittenAnswers(new File([submission], 'run.synod.json'));
  expectMark('Ada', 2, ['1.5', 'Name the quorum.']);
});

it('shows the accepted ID, the match and the grade for full points of release 0.6.0', async () => {
  const read = (name: string): string => readFileSync(`e2e/releases/testdata/0.6.0/received/${name}.synod`, 'utf8');
  const archive = zipSync({
    'Ada King_100_assignsubmission_file/submission-ada.synod': strToU8(read('submission-ada')),
    'Ben Okafor_101_assignsubmission_file/submission-ben.synod': strToU8(read('submission-ben')),
  });
  const gradebook =
    'First name,Last name,Email address,Assignment: Sent with variants (Real)\nAda,Lovelace,al@example.edu,-\nBen,Okafor,ben@example.edu,-\n';
  await restoreBackup('0.6.0');
  await showWrittenAnswers(
    new File([read('assignment')], 'assignment.synod'),
    new File([archive as Uint8Array<ArrayBuffer>], 'class.zip'),
    new File([gradebook], 'Grades.csv'),
  );
  expectMark('Ada King', 4, ['3', 'Name the ballot.']);
  fireEvent.click(screen.getByText('Gradebook'));
  expect(screen.getByRole('region', { name: 'Filled in' }).textContent).toContain('Ada Lovelace: 16');
  expect(screen.queryByText(/^Earlier gradebook/)).toBeNull();
});
