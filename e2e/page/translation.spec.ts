// Uses the page while an imitated browser translator replaces its text nodes. The imitation translates to uppercase.
import '../../src/protocols/register/all.ts';
import { getBuiltInLesson } from '../../src/addons/classroom/lessons/model/built-in-lessons.ts';
import { inlineToPlainText } from '../../src/addons/classroom/lessons/model/index.ts';
import { translatePage } from '../../src/ui/jsx/translator-testing.ts';
import { expect, test } from '../support/lab.ts';
import { stepUntilVisible } from '../support/lesson-steps.ts';
import type { Page } from '@playwright/test';

/** Translates the page now and after each change to the DOM. */
const keepTranslating = (page: Page): Promise<void> =>
  page.evaluate(`{
    const translate = ${translatePage.toString()};
    translate();
    new MutationObserver(translate).observe(document.body, { childList: true, characterData: true, subtree: true });
  }`);

/** Lists the text nodes that React references. React cannot update or remove them after a translator has replaced them. */
const findUnsafeText = (page: Page): Promise<string[]> =>
  page.evaluate(() =>
    [...document.querySelectorAll('body *:not(svg *)')].flatMap((element) =>
      [...element.childNodes]
        .filter((node) => node instanceof Text && Object.keys(node).some((key) => key.startsWith('__reactFiber')))
        .map((node) => `“${node.textContent}” in ${element.outerHTML.slice(0, 200)}`),
    ),
  );

test('a translated page keeps working, and its text stays current', { tag: '@ci' }, async ({ lab, page }) => {
  await lab.openPaused();
  expect(await findUnsafeText(page)).toEqual([]);
  await keepTranslating(page);
  await expect(page.locator('font').first()).toBeAttached();
  await lab.until('leader n1');
  await expect(lab.leaderStatus()).toContainText('n1');
  await page.keyboard.press('x');
  await expect(lab.card(1)).toHaveAttribute('data-status', 'crashed');
  await expect(lab.leaderStatus()).not.toContainText(/n1/i);

  const lesson = getBuiltInLesson('leader-dies');
  await page.evaluate((id) => (location.hash = `#lesson=${id}`), lesson.id);
  const player = page.locator('[data-part="lesson"]');
  await player.locator('.answer').first().click();
  await stepUntilVisible(player.getByRole('heading', { name: inlineToPlainText(lesson.stops[1]!.title) }));
  await expect(player).toContainText(/2 OF \d/);
});
