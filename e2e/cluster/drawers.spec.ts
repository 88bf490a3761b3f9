// The lists of scenarios and events. src/app/controls.test.tsx tests the forms of the other drawers.
import { LISTED_SCENARIOS } from '../../src/core/scenario/built-in-scenarios.ts';
import { HEALTHY_SCENARIO, expect, test } from '../support/lab.ts';

test('Scenarios: the fold has all, and one from each group opens paused and plays', async ({ lab, page }) => {
  await lab.openPaused();
  const drawer = (await lab.openDrawer('Scenarios')).locator('.scenarios-more');
  await drawer.getByText(/scenarios, by subject/).click();
  await expect(drawer.locator('.kit-list-card-button:visible')).toHaveCount(LISTED_SCENARIOS.length);
  for (const world of LISTED_SCENARIOS.filter((w, i) => LISTED_SCENARIOS.findIndex((other) => other.group === w.group) === i))
    await test.step(world.title, async () => {
      await drawer
        .locator('.kit-list-card')
        .filter({ has: page.getByText(world.title, { exact: true }) })
        .locator('.kit-list-card-button')
        .click();
      await expect.poll(async () => (await lab.run()).title).toBe(world.title);
      // The simulation opens paused. Ask the engine for the event number, because the page may still show the previous run.
      const { event } = await lab.digest();
      await drawer.getByRole('button', { name: 'Play the run' }).click();
      // No event happens in this scenario until the user delivers a message.
      if (world.id === 'by-hand') await lab.button('Deliver Prepare 1.n3').click();
      const hasAdvanced = async (): Promise<boolean> => {
        const shown = await lab.frame();
        return (shown.event > event || shown.violation !== null) && shown.event <= (await lab.digest()).event;
      };
      await expect.poll(hasAdvanced).toBe(true);
    });
});

test('Scenarios: the open scenario’s card is plain text, and keeps the focus', async ({ lab, page }) => {
  await lab.openPaused();
  const drawer = await lab.openDrawer('Scenarios');
  await drawer.getByText(/scenarios, by subject/).click();
  const title = 'A new leader finds four cases';
  const card = drawer.locator('.kit-list-card').filter({ has: page.getByText(title, { exact: true }) });
  await card.getByRole('button').press('Enter');
  await expect(card.getByRole('button')).toHaveText([/Play the run/, 'Start over']);
  await expect(card).toBeFocused();
});

test('Events: can be filtered by text, and link to their causes', { tag: ['@shared', '@ci'] }, async ({ lab, page }) => {
  await lab.openWorld(HEALTHY_SCENARIO);
  await page.keyboard.press('x');
  await lab.until('leader n2 or leader n3');
  await page.keyboard.press('/');
  await page.keyboard.type('promise');
  await expect(page.locator('.events-found')).toBeVisible();
  await expect(page.locator('.event-text mark').first()).toHaveText(/promise/i);
  await page.keyboard.press('Escape');
  await page.getByRole('radio', { name: 'All', exact: true }).click();
  const leads = page
    .locator('.event')
    .filter({ hasText: /becomes the leader of ballot 2\.n\d/ })
    .first();
  const cause = leads.locator('.event-link');
  await expect(cause).toBeVisible();
  const to = Number(await cause.getAttribute('data-cause'));
  await cause.click();
  await expect.poll(async () => (await lab.digest()).event).toBe(to + 1);
});
