// Screenshot states for preparing a lecture, presenting it in one or two windows, and exporting it.
import { expect, type Locator, type Page } from '@playwright/test';
import { prepare } from '../../../e2e/cues.ts';
import type { States, Tour } from '../tour.ts';

async function prepared(t: Tour): Promise<void> {
  await t.open();
  await prepare(t.lab);
}

/** Starts the lecture and resolves with the audience window. */
async function withTwoWindows(t: Tour): Promise<Page> {
  await prepared(t);
  const opening = t.page.waitForEvent('popup');
  await t.key('Shift+F');
  const hall = await opening;
  await expect(t.page.getByRole('region', { name: 'Lecture', exact: true })).toContainText('window is open');
  return hall;
}

async function inOneWindow(t: Tour): Promise<Locator> {
  await prepared(t);
  await t.page.evaluate(() => {
    window.open = () => null;
  });
  await t.key('Shift+F');
  await t.page.getByRole('button', { name: 'Use this window' }).click();
  const asked = t.page.getByRole('region', { name: 'Question' });
  await expect(asked).toBeVisible();
  return asked;
}

async function ofCues(t: Tour, format: 'Slides from the cues' | 'Film'): Promise<void> {
  await prepared(t);
  const dialog = await t.dialog('Shift+S');
  if (t.phone) {
    await dialog.getByRole('combobox').first().click();
    await t.page.getByRole('option', { name: new RegExp(`^${format}`) }).click();
  } else await dialog.getByRole('radio', { name: format, exact: true }).click();
}

export const LECTURE: States = {
  'dialog-cue': async (t) => {
    await prepared(t);
    await t.dialog('b');
  },
  'lecture-desk': async (t) => void (await withTwoWindows(t)),
  'lecture-no-cues': async (t) => {
    await t.world('leader-dies');
    await t.page.evaluate(() => {
      window.open = () => null;
    });
    await t.key('Shift+F');
    await expect(t.page.getByRole('region', { name: 'Lecture', exact: true })).toContainText('No cues yet');
  },
  'lecture-hall-asked': async (t) => void (await inOneWindow(t)),
  'lecture-hall-revealed': async (t) => {
    const asked = await inOneWindow(t);
    await t.key('PageDown');
    await expect(asked.locator('[data-verdict="right"]')).toBeVisible();
  },
  'lecture-hall-crash': async (t) => {
    const asked = await inOneWindow(t);
    await t.key('PageDown', 'PageDown');
    await expect(asked).toHaveCount(0);
  },
  'dialog-export-cues': (t) => ofCues(t, 'Slides from the cues'),
  'dialog-export-cue-film': (t) => ofCues(t, 'Film'),
};
