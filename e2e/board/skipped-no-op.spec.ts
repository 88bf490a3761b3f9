// The experiment "why no-ops?", whose harm is a stall.
import { expect, test } from '../support/new-user.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

test('without the line that proposes a no-op, a chosen write is not applied', async ({ lab, page }) => {
  await lab.open();
  await lab.nextUntil('The leader n1 crashes');
  await lab.nextUntil('with a no-op');
  await lab.button('Show the rule').click();
  await lab.button(/^Break this line.*no-op/).click();
  await expect(page.locator('.broken-line')).toContainText('the cluster stalls');
  await lab.button('Show me how').click();
  await lab.nextUntil('leaves a gap');
  await lab.nextUntil('never fills the gap');
  await expect(page.getByRole('region', { name: 'Explanation' })).toContainText('no reply');
  expect((await lab.frame()).violation).toBeNull();
  await lab.nextUntil('has settled');
  await expect(lab.button('Next')).toBeDisabled();
  await expect(lab.button('Back to the original run')).toBeVisible();
});
