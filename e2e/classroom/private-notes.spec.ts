// While a class is watching, no private note is in the audience's document, or in the presenter's announcements.
import type { Page } from '@playwright/test';
import { dropFiles } from '../support/drop-files.ts';
import { expect, test, type LabPage } from '../support/lab.ts';
import { addBookmark, LECTURE_SCENARIO } from '../support/sample-lecture.ts';

const NOTE = 'Ask Zebedee.';

/** Each prepares the steps “First” and “Second”, with a private note at both. */
const MATERIALS: Readonly<Record<string, (lab: LabPage) => Promise<void>>> = {
  async lecture(lab) {
    await lab.openWorld(LECTURE_SCENARIO);
    await addBookmark(lab.page, { title: 'First', notes: NOTE });
    await lab.until('acknowledged 5');
    await addBookmark(lab.page, { title: 'Second', notes: NOTE, explanation: 'Public.' });
    await lab.page.locator('body').press('Shift+J');
    await expect(lab.page.getByTestId('spoken')).toContainText(NOTE);
  },
  async lesson(lab) {
    await lab.openPaused();
    const step = (title: string, scenario: string): string => `## ${title}\n\n~~~scenario\n${scenario}\n~~~\n\n${NOTE}\n\n`;
    await dropFiles(lab.page, [['a.md', `# Notes\n\n${step('First', 'cluster 3')}${step('Second', 'run until leader')}`]]);
    await expect(lab.lessonHeading('First')).toBeVisible();
  },
};

for (const [material, prepare] of Object.entries(MATERIALS))
  for (const screens of ['this screen', 'two screens'])
    test(`a ${material} on ${screens} gives away no private note`, async ({ lab, page }) => {
      await prepare(lab);
      const opened: Promise<Page> = screens === 'two screens' ? page.waitForEvent('popup') : Promise.resolve(page);
      await lab.command(`Present on ${screens}`);
      const audience = await opened;
      for (const title of ['First', 'Second']) {
        if (title === 'Second' || material === 'lecture') await page.getByRole('button', { name: 'Skip to the next lecture step' }).click();
        await expect(audience.locator('.hall-sentence')).toContainText(title);
        if (title === 'Second') await expect(page.getByTestId('spoken')).toContainText(title);
        await expect(page.getByTestId('spoken')).not.toContainText(NOTE);
        expect(await audience.content()).not.toContain(NOTE);
      }
    });
