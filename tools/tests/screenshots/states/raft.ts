// Screenshot states for a Raft run and its comparison with Multi-Paxos.
import { expect } from '@playwright/test';
import type { ScreenshotSetups } from '../page-driver.ts';

const FAILOVER =
  'title A failover in Raft\ncluster 5 protocol=raft clients=2\ntimeout n1\nrun until committed 6\ncrash n1\nrun until leader\nrun 6ms';

export const RAFT_SCREENSHOTS: ScreenshotSetups = {
  'raft-failover': (t) => t.scenario(FAILOVER),
  'raft-server': async (t) => {
    await t.scenario(FAILOVER);
    await t.node(2);
  },
  'raft-cluster': async (t) => {
    await t.scenario(FAILOVER);
    await t.drawer(3);
  },
  'raft-side-by-side': async (t) => {
    await t.scenario(FAILOVER);
    const dialog = await t.dialog('Shift+W');
    await dialog.getByRole('radio', { name: 'Multi-Paxos' }).click();
    await dialog.getByRole('button', { name: 'Compare' }).click();
    await expect(t.page.locator('.compared-side .board-picture text').first()).toBeVisible();
  },
};
