// The leader crashes with slots in flight. The new leader adopts what may have been chosen and fills the gap, and the cluster, log, event
// list and timeline must agree.
import { expect, test } from '../support/lab.ts';

/** A failover scenario before the crash. Slot 7's Accepts are in flight; all of slot 8's and some of slot 9's are lost. */
const OPEN_SLOTS = `
title Three slots open
cluster 5 seed=7 timeout=120ms heartbeat=40ms think=30ms client-timeout=300ms
run until acknowledged 6 and sent Request c1 -> n5
command w=1
run until open 3
drop all Accept 8
drop Accept 9 n5 -> n1
drop Accept 9 n5 -> n2
`;

test(
  'the leader crashes with slots in flight: the next leader adopts entries, fills the gap with a no-op, and all views agree',
  { tag: ['@shared', '@ci'] },
  async ({ lab, page }) => {
    await lab.openWorld(OPEN_SLOTS);
    await expect(lab.leaderStatus()).toHaveText('n5 leads ballot 1.n5');

    await test.step('crash', async () => {
      await page.getByRole('group', { name: 'Try it' }).getByRole('button', { name: 'Crash the leader' }).click();
      await expect(lab.card(5)).toHaveAttribute('data-status', 'crashed');
      await expect(lab.event(/^n5 crashes/).first()).toBeVisible();
      await expect(page.locator('.log-row[data-status="crashed"]')).toContainText('n5');
      await expect(lab.leaderStatus()).toHaveText('No leader');
    });

    await test.step('slot 9 gets a vote while slot 8 is a gap', async () => {
      await lab.until('voted 9 on n3');
      await expect(lab.cell(3, 8)).toHaveAttribute('data-state', 'gap');
    });

    await test.step('a new leader is elected', async () => {
      await lab.until('leader');
      const { leader } = await lab.frame();
      await expect(lab.card(leader!.node)).toHaveAttribute('data-role', 'leader');
      await expect(lab.leaderStatus()).toHaveText(`n${leader!.node} leads ballot ${leader!.ballot.text}`);
      await expect(lab.event(`n${leader!.node} becomes the leader of ballot ${leader!.ballot.text}`).first()).toBeVisible();
      await expect(page.locator('.track-leader').last()).toHaveAttribute('data-node', String(leader!.node));
      await expect(lab.event(/proposes a no-op in slot 8 \(ballot 2\.n\d\), because no promise reported a vote/).first()).toBeVisible();
      await expect(lab.event(/adopts .* in slot 7 and .* in slot 9/).first()).toBeVisible();
    });

    await test.step('the gap is filled and progress resumes', async () => {
      const { leader } = await lab.frame();
      await lab.until('no-op 8 and applied 9 on n1 and applied 9 on n2 and applied 9 on n3 and applied 9 on n4');
      await expect(lab.cell(0, 8)).toHaveText('no-op');
      for (const node of [1, 2, 3, 4]) {
        await expect(lab.cell(node, 8)).toHaveAccessibleName(new RegExp(`^n${node}, slot 8: has applied a no-op`));
        await expect(lab.cell(node, 9)).toHaveAttribute('data-state', 'applied');
      }
      const { log, nodes } = await lab.frame();
      expect(log.truth[8 - log.first]!.ballot!.node).toBe(leader!.node);
      // Each running node's card must show that node's applied index.
      for (const n of nodes.filter((n) => n.status === 'up'))
        await expect(lab.card(n.id)).toHaveAccessibleName(new RegExp(`applied up to slot ${n.appliedIndex}`));
      const kinds = (await lab.run()).marks.map((m) => m.kind);
      for (const kind of ['crash', 'election', 'filled', 'adopted'] as const) expect(kinds).toContain(kind);
    });

    await test.step('the crashed node restarts and catches up', async () => {
      await lab.button('Restart n5').click();
      await lab.until('applied 9 on n5');
      await expect(lab.cell(5, 8)).toHaveText('no-op');
      await expect(lab.card(5)).toHaveAttribute('data-status', 'up');
    });
    expect((await lab.digest()).disksMatchStore).toBe(true);
  },
);

test('a new leader fills the gap shortly after the crash', { tag: '@shared' }, async ({ lab, page }) => {
  await lab.openWorld(OPEN_SLOTS);
  await page.keyboard.press('x');
  await lab.until('filling 8');
  await page.keyboard.press('m');
  await lab.waitForFrame();
  const { leader, flights, log } = await lab.frame();
  expect(leader).not.toBeNull();
  expect(flights.length).toBeGreaterThan(0);
  expect(log.rows.some((row) => row.cells.some((cell) => cell.noop))).toBe(true);
  await expect(lab.event(/no promise reported a vote/).first()).toBeVisible();
});
