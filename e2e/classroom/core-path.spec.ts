// The core path in the guided view: the student causes each lesson's fault, and finishes a lesson before its optional steps.
import '../../src/protocols/register/all.ts';
import { getBuiltInLesson } from '../../src/addons/classroom/lessons/model/built-in-lessons.ts';
import { stepUntilVisible } from '../support/lesson-steps.ts';
import { expect, test } from '../support/new-user.ts';

const TURNS = [
  { id: 'one-log', step: 4, target: '[data-flight][aria-label$="from n1 to n3"]', action: 'Drop' },
  { id: 'one-value', step: 5, target: '[data-card="1"]', action: 'Crash' },
  { id: 'ballots', step: 3, target: '[data-card="1"]', action: 'Start an election' },
  { id: 'retries', step: 2, target: '[data-flight][aria-label$="from n2 to n1"]', action: 'Drop' },
  { id: 'checkpoints', step: 3, target: '[data-card="2"]', action: 'Crash' },
];

for (const { id, step, target, action } of TURNS)
  test(`the student answers, causes the fault, and ${id} continues`, { tag: id === 'one-log' ? '@ci' : [] }, async ({ lab, page }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await lab.open(`#lesson=${id}&step=${step}`);
    const caption = page.getByRole('region', { name: 'Explanation' });
    await expect(page.locator('#lesson-title')).toBeFocused();
    await caption.locator('.answer').first().click();
    await expect(caption.getByRole('heading', { name: action })).toBeFocused();
    await page.locator(target).click();
    await page.getByRole('menuitem', { name: action }).first().click();
    await stepUntilVisible(page.getByRole('heading', { name: getBuiltInLesson(id).stops[step]!.title, exact: true }));
    await expect(lab.button('Back to the lesson')).toHaveCount(0);
  });

test('a lesson is done before its optional steps, which the student can resume', async ({ lab, page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await lab.open('#lesson=retries&step=5');
  const player = page.locator('[data-part="lesson"]');
  await expect(player).toContainText('step 5 of 5');
  await page.locator('.answer').first().click();
  await lab.button('Finish').click();
  for (const next of ['Next question', 'Done']) {
    await player.locator('.answer').first().click();
    await lab.button(next).click();
  }
  await expect(lab.button('Next: Persist before replying')).toBeVisible();
  await lab.button('Continue with 4 optional steps').click();
  await expect(player.getByRole('heading', { name: 'Without deduplication' })).toBeVisible();
  await lab.button('Leave the lesson').click();

  const drawer = await lab.openDrawer('Learning path');
  await expect(drawer).toContainText('1 of 11 done');
  await expect(drawer.getByText('The phantom write')).toBeHidden();
  await lab.button('Continue Why clients retry').click();
  await expect(player).toContainText('step 6 of 9');
  await (await lab.openDrawer('Learning path')).getByRole('button', { name: 'Start Build Paxos' }).click();
  await expect(page.getByRole('heading', { name: 'A node is down', exact: true })).toBeVisible();
});
