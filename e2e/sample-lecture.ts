// A sample lecture with three stops, two of which have questions. Used by end-to-end tests and screenshots.
import type { Page } from '@playwright/test';
import { expect, type LabPage } from './lab.ts';

export const LECTURE_SCENARIO = `
title The leader dies in class
cluster 5 seed=4 clients=2
timeout n1
run until leader n1
run until acknowledged 3
`;

interface SampleStop {
  readonly title: string;
  readonly notes: string;
  readonly ask?: string;
  /** Answer choices for the stop's question, with the correct choice first. */
  readonly answers?: readonly string[];
  readonly why?: string;
}

export const SAMPLE_STOPS: readonly [SampleStop, SampleStop, SampleStop] = [
  {
    title: 'n1 leads: every command goes through it',
    notes: 'Let them count the messages first.',
    ask: 'n1 crashes now. Who can lead next?',
    answers: ['Any node that a majority promises', 'n2, because it is the next', 'Nobody: the cluster stops'],
    why: 'A candidate needs promises from a majority, and no more.',
  },
  { title: 'n1 is gone, and its clients wait', notes: 'Point at the time-outs.' },
  {
    title: 'Another node leads',
    notes: 'Ask for the ballot.',
    ask: 'What did it have to find out first?',
    why: 'What a majority had voted for.',
  },
];

export async function addBookmark(page: Page, { title, notes, ask, answers = [], why = '' }: SampleStop): Promise<void> {
  await page.locator('body').press('b');
  const dialog = page.getByRole('dialog', { name: 'Bookmark' });
  await dialog.getByLabel('Title').fill(title);
  await dialog.getByLabel('Text').fill(notes);
  if (ask !== undefined) {
    await dialog.getByRole('button', { name: 'Ask a question here' }).click();
    await dialog.getByLabel('Question text').fill(ask);
    if (answers.length === 3) await dialog.getByRole('button', { name: 'Add an answer' }).click();
    for (const [i, text] of answers.entries()) await dialog.getByLabel(`Answer ${'ABC'[i]}`, { exact: true }).fill(text);
    if (answers.length > 0) await dialog.getByLabel('Answer A is right').check();
    await dialog.getByLabel('Why').fill(why);
  }
  await dialog.getByRole('button', { name: 'Done' }).click();
  await expect(dialog).toHaveCount(0);
}

/** Creates a run with three bookmarks and leaves the playhead at the third. */
export async function prepareSampleLecture(lab: LabPage): Promise<void> {
  const { page } = lab;
  await lab.openWorld(LECTURE_SCENARIO);
  await addBookmark(page, SAMPLE_STOPS[0]);
  await page.keyboard.press('x');
  await expect(lab.card(1)).toHaveAttribute('data-status', 'crashed');
  await addBookmark(page, SAMPLE_STOPS[1]);
  await lab.until('leader');
  await addBookmark(page, SAMPLE_STOPS[2]);
  await expect.poll(async () => (await lab.run()).bookmarks.map((b) => b.question?.answers.length)).toEqual([3, undefined, 0]);
}
