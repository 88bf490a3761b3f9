// The journey that `npm test` runs.
import { dropFiles } from './support/drop-files.ts';
import { expect, test } from './support/new-user.ts';

test(
  'a first visitor crashes the leader, reloads, and exports the failover',
  { tag: '@smoke' },
  async ({ lab, page, openInNewProfile }) => {
    const leader = page.locator('[data-card][data-status=up][data-role=leader]');
    await lab.open();

    await test.step('another node replaces the leader', async () => {
      await lab.selectFastestAutomaticSpeed();
      await lab.button('Crash the leader').click();
      await expect(lab.card(1)).toHaveAttribute('data-status', 'crashed');
      await lab.playUntil(() => leader.isVisible());
      await lab.pause();
    });
    const { event, digest } = await lab.digest();

    await test.step('a reload shows the same state', async () => {
      await expect(page).toHaveURL(new RegExp(`=${event}\\b`));
      await page.reload();
      await lab.ready();
      await expect.poll(() => lab.digest()).toMatchObject({ event, digest, disksMatchStore: true });
      await expect(leader).toBeVisible();
    });

    await test.step('the exported trace shows it to a student', async () => {
      const file = await lab.download(() => lab.share('Save as a file'));
      const student = await openInNewProfile();
      await dropFiles(student.page, [[file.name, file.bytes]]);
      await expect(student.notice('This run is already under way')).toBeVisible();
      await student.page.evaluate((shown) => window.synod.seek(shown), event);
      await expect.poll(() => student.digest()).toMatchObject({ event, digest });
      await expect(student.card(1)).toHaveAttribute('data-status', 'crashed');
    });
  },
);
