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
  readonly explanation?: string;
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

export async function addBookmark(page: Page, { title, notes, explanation, ask, answers = [], why = '' }: SampleStop): Promise<void> {
  await page.locator('body').press('b');
  const editor = page.getByRole('region', { name: 'Edit this step' });
  await editor.getByLabel('Caption').fill(title);
  await editor.getByLabel('Private note').fill(notes);
  if (explanation !== undefined) await editor.getByLabel('Explanation for the class').fill(explanation);
  if (ask !== undefined) {
    await editor.getByRole('button', { name: 'Ask a question' }).click();
    await editor.getByLabel('Question text').fill(ask);
    for (const [i, text] of answers.entries()) await editor.getByLabel(`Answer ${'ABC'[i]}`, { exact: true }).fill(text);
    if (answers.length > 0) await editor.getByLabel('Answer A is right').check();
    await editor.getByLabel('Explanation for the class').fill(why);
  }
  await editor.getByRole('button', { name: 'Done' }).click();
  await expect(editor).toHaveCount(0);
  await page.waitForFunction(
    ([caption, text, reason]) =>
      window.synod
        .run()!
        .bookmarks.some((b) => b.title === caption && b.text === text && (b.question === undefined || b.explanation === reason)),
    [title, notes, why],
  );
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

export const FAILOVER_LECTURE = {
  title: 'Lecture 5',
  caption: 'The leader is gone',
  note: 'Let them vote by hand.',
  ask: 'Who can lead next?',
  answers: ['Any node that a majority promises', 'Nobody'],
  why: 'A candidate needs promises from a majority.',
};

/** Follows the lecture guide with the mouse: eight steps of a five-node failover. The editor stays open at the fourth, the crash. */
export async function buildFailoverLecture(lab: LabPage): Promise<void> {
  const { page } = lab;
  const { title, caption, note, ask, answers, why } = FAILOVER_LECTURE;
  const type = async (name: string, text: string): Promise<void> => {
    const field = page.getByRole('textbox', { name, exact: true });
    await field.click();
    await field.fill(text);
  };
  await lab.choose('Scenarios', 'New run');
  await expect(lab.card(5)).toBeVisible();
  const steps = (await lab.openDrawer('Lecture and notes')).getByRole('list', { name: 'Steps of the lecture' });
  await lab.button('Send a write').click();
  await expect(steps).toContainText('x=1');
  await steps.getByRole('button').last().click();
  await expect(steps.getByRole('button').last()).toHaveAttribute('aria-current', 'true');
  await lab.button('Crash the leader').click();
  await expect(steps).toContainText('crashes');
  await type('Title', title);
  const captions = await steps.getByRole('button').allInnerTexts();
  const crash = captions.findIndex((text) => text.includes('crashes'));
  for (const offset of [-6, -4, -1, 1, 2, 3, 4, 0])
    await steps
      .getByRole('checkbox')
      .nth(crash + offset)
      .click();
  await expect.poll(async () => (await lab.run()).bookmarks.length).toBe(8);
  await expect(page.getByRole('textbox', { name: 'Caption' })).toHaveValue(captions[crash]!);
  await type('Caption', caption);
  await type('Private note', note);
  await lab.button('Ask a question').click();
  await page.keyboard.type(ask);
  await type('Answer A', answers[0]!);
  await type('Answer B', answers[1]!);
  await page.getByLabel('Answer A is right').click();
  await type('Explanation for the class', why);
}
