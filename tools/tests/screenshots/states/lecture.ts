// Screenshot states for preparing a lecture, presenting it in one or two windows, and exporting it.
import { expect, type Locator, type Page } from '@playwright/test';
import { buildClassLecture, CLASS_PARTS } from '../../../../e2e/support/class-lecture.ts';
import { buildFailoverLecture, prepareSampleLecture } from '../../../../e2e/support/sample-lecture.ts';
import type { ScreenshotSetups, PageDriver } from '../page-driver.ts';

async function openPreparedLecture(t: PageDriver): Promise<void> {
  await t.open();
  await prepareSampleLecture(t.lab);
}

/** Starts the lecture and resolves with the audience window. */
async function presentInTwoWindows(t: PageDriver): Promise<Page> {
  await openPreparedLecture(t);
  const opening = t.page.waitForEvent('popup');
  await t.key('Shift+F');
  const audienceWindow = await opening;
  await expect(t.page.getByRole('region', { name: 'Lecture', exact: true })).toContainText('window is open');
  await t.lab.button('Skip to the next lecture step').click();
  return audienceWindow;
}

async function presentInOneWindow(t: PageDriver): Promise<Locator> {
  await openPreparedLecture(t);
  await t.page.evaluate(() => {
    window.open = () => null;
  });
  await t.key('Shift+F');
  await t.page.getByRole('button', { name: 'Use this window' }).click();
  await t.lab.button('Skip to the next lecture step').click();
  const question = t.page.getByRole('region', { name: 'Question' });
  await expect(question).toBeVisible();
  return question;
}

async function openLectureExport(t: PageDriver, format: 'Slides' | 'Video'): Promise<void> {
  await openPreparedLecture(t);
  await t.exportDialog(format);
  await expect(t.page.locator('.export-figure').getByRole('img')).toBeVisible();
}

async function buildLectureOfSixParts(t: PageDriver): Promise<void> {
  await t.open('', { view: 'guided' });
  await buildClassLecture(
    t.lab,
    CLASS_PARTS.map(({ scenario }) => ({ scenario })),
  );
  await t.page.getByRole('list', { name: 'Steps of the lecture' }).waitFor();
}

export const LECTURE_SCREENSHOTS: ScreenshotSetups = {
  'lecture-editor': async (t) => {
    await t.open('', { view: 'guided' });
    await buildFailoverLecture(t.lab);
  },
  'lecture-parts': buildLectureOfSixParts,
  'lecture-in-my-runs': async (t) => {
    await buildLectureOfSixParts(t);
    await expect(await t.lab.openDrawer('My runs')).toContainText('Part 1 of');
  },
  'lecture-desk': async (t) => void (await presentInTwoWindows(t)),
  'lecture-no-bookmarks': async (t) => {
    await t.world('leader-dies');
    await t.page.evaluate(() => {
      window.open = () => null;
    });
    await t.key('Shift+F');
    await expect(t.page.getByRole('region', { name: 'Lecture', exact: true })).toContainText('Edit this step');
  },
  'lecture-hall-asked': async (t) => void (await presentInOneWindow(t)),
  'lecture-hall-revealed': async (t) => {
    const question = await presentInOneWindow(t);
    await t.key('PageDown');
    await expect(question.locator('[data-verdict="right"]')).toBeVisible();
  },
  'lecture-hall-crash': async (t) => {
    const question = await presentInOneWindow(t);
    await t.key('PageDown', 'PageDown');
    await expect(question).toHaveCount(0);
  },
  'dialog-export-lecture': (t) => openLectureExport(t, 'Slides'),
  'dialog-export-with-answers': async (t) => {
    await openLectureExport(t, 'Slides');
    await t.page.getByRole('radio', { name: 'With answers' }).click();
  },
  'dialog-export-lecture-video': (t) => openLectureExport(t, 'Video'),
};
