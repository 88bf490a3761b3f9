// The command palette and the user guide.
import '../../src/protocols/register/all.ts';
import { getBuiltInLesson } from '../../src/addons/classroom/lessons/model/built-in-lessons.ts';
import { findAxeViolations } from '../../tools/tests/axe.ts';
import { waitForStablePage } from '../../tools/tests/screenshots/settle.ts';
import { HEALTHY_SCENARIO, expect, test, type LabPage } from '../support/lab.ts';

const LESSON_TITLE = getBuiltInLesson('ballots').title;

async function choose({ page }: LabPage, query: string): Promise<void> {
  await page.keyboard.press('Control+k');
  // Typing starts before the palette has loaded.
  await page.keyboard.type(query);
  await expect(page.getByRole('dialog', { name: 'Command palette' }).getByRole('combobox')).toHaveValue(query);
  await page.keyboard.press('Enter');
}

async function expectAccessibleDialog({ page }: LabPage): Promise<void> {
  await waitForStablePage(page);
  const violations = (await findAxeViolations(page, '[role=dialog]')).map(({ id }) => id);
  // axe mistakes the guide's `#guide=` links for skip links without a target.
  expect(violations.filter((id) => id !== 'skip-link')).toEqual([]);
}

test('the palette focuses a setting’s control, also in a collapsed section', { tag: ['@shared', '@ci'] }, async ({ lab, page }) => {
  await lab.openWorld(HEALTHY_SCENARIO);
  const settings = { 'fsync latency': 'syncMicros', seed: 'seed', prevote: 'preVote', 'checkpoint-mode': 'checkpointMode' };
  for (const [query, name] of Object.entries(settings)) {
    await choose(lab, query);
    await expect(page.locator(`[data-setting=${name}] :focus`)).toBeInViewport();
  }
});

test('the palette opens a scenario, a lesson and the user guide', async ({ lab, page }) => {
  await lab.openPaused();
  await choose(lab, 'asymmetric partition');
  await expect.poll(async () => (await lab.run()).title).toBe('An asymmetric partition');
  await choose(lab, LESSON_TITLE);
  await expect.poll(async () => (await lab.run()).title).toBe(LESSON_TITLE);
  await choose(lab, 'compare two runs side by side');
  const guide = page.getByRole('dialog', { name: 'User guide' });
  await expect(guide.getByRole('heading', { name: 'Compare two runs side by side' })).toBeFocused();
  await expectAccessibleDialog(lab);
  await guide.getByRole('link', { name: 'branches', exact: true }).click();
  await expect(guide.getByRole('heading', { name: 'Branches', exact: true })).toBeInViewport();
});

test.describe('while the palette downloads', () => {
  test.use({ serviceWorkers: 'block' });

  test('a question and Enter are kept, and open the step that answers it', async ({ lab, page }) => {
    await lab.openPaused();
    let resumeDownload = (): void => undefined;
    const typingDone = new Promise<void>((resolve) => (resumeDownload = resolve));
    await page.route('**/CommandPalette-*.js', (route) => typingDone.then(() => route.continue()));
    await page.keyboard.press('Control+k');
    await page.keyboard.type('what is a fencing tokn');
    await page.keyboard.press('Enter');
    resumeDownload();
    await expect(page.getByRole('heading', { name: 'Chubby adds locks', exact: true })).toBeVisible();
  });
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true });

  test('a link opens the user guide, and the palette works by touch', async ({ lab, page }) => {
    await lab.open('#guide=glossary/livelock');
    await expect(page.getByRole('heading', { name: 'livelock' })).toBeInViewport();
    await page.getByRole('dialog').getByRole('button', { name: 'Close' }).tap();
    await lab.button('Menu').tap();
    await page.getByRole('menuitem', { name: /^Search/ }).tap();
    await page.getByRole('dialog').getByRole('combobox').fill('split brain');
    await expectAccessibleDialog(lab);
    await page.getByRole('option', { name: /^Split brain.*minority partition/ }).tap();
    await expect.poll(async () => (await lab.run()).title).toMatch(/^Split brain/);
  });
});
