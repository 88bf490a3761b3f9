// An address never shows another run while it opens. The tests record every change of the page, so they do not depend on timing.
import { expect, reloadPage, test } from '../support/lab.ts';

test.use({ storageState: { cookies: [], origins: [] } });

const FAILOVER = 'A leader failover, step by step';

/** Runs in the page. Lists the titles that the header shows, and “Opening…” while that text covers the board. */
function recordShownTitles(): void {
  const shown: string[] = [];
  Object.assign(window, { shown });
  // The test empties the list, so the list cannot tell what was shown last.
  let last = '';
  new MutationObserver(() => {
    const title = document.querySelector('.shell-run-title')?.textContent;
    const cover = document.elementFromPoint(innerWidth / 8, innerHeight / 3)?.closest('.shell-opening')?.textContent ?? '';
    if (title !== undefined && last !== cover + title) shown.push((last = cover + title));
  }).observe(document, { subtree: true, childList: true, characterData: true });
}

test('a first visit, a changed address, a reload, Back and a later visit show only “Opening…” before their run', async ({ lab, page }) => {
  await page.addInitScript(recordShownTitles);
  const expectOnly = async (title: string): Promise<void> => {
    await expect(page.locator('.shell-run-title')).toHaveText(title);
    await expect(page).toHaveTitle(new RegExp(`^${title}`));
    expect(await page.evaluate(() => (Reflect.get(window, 'shown') as string[]).splice(0))).toEqual(['Opening…', title]);
  };
  await lab.open('#world=failover');
  await expectOnly(FAILOVER);
  await page.goto('#lesson=one-log');
  await expect(lab.lessonHeading('Three replicas')).toBeVisible();
  const lesson = (await lab.run()).title;
  await expectOnly(lesson);
  await page.goBack();
  await expectOnly(FAILOVER);
  await reloadPage(page);
  await expectOnly(FAILOVER);
  await page.goto('about:blank');
  await lab.open('#lesson=one-log');
  await expectOnly(lesson);
});
