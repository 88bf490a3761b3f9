import { waitForStablePage } from '../../tools/tests/screenshots/settle.ts';
import { expect, test } from '../support/lab.ts';

const BEFORE_GAP = `
title Before the gap
cluster 3 seed=11 clients=0 heartbeat=40ms
timeout n1
run until leader n1
command x=1
run until applied 1 everywhere
`;

test("dropping one Accept leaves a gap in one node's log, which is later filled", { tag: ['@shared', '@ci'] }, async ({ lab, page }) => {
  await lab.openWorld(BEFORE_GAP);
  await page.evaluate(() => window.synod.input({ kind: 'command', operation: { op: 'put', key: 'x', value: '2' } }));
  await lab.until('in flight 1 Accept 2 n1 -> n2');
  const accept = (await lab.frame()).flights.find((f) => f.type === 'Accept' && f.slot === 2 && f.to === 2)!;

  await test.step('select, inspect and drop the message', async () => {
    await waitForStablePage(page);
    await page.locator(`[data-flight="${accept.id}"]`).click({ force: true });
    const inspector = page.locator('[data-part="inspector"]');
    await expect(inspector.getByRole('heading', { name: 'Message' })).toBeVisible();
    await expect(inspector).toContainText('Accept');
    await expect(inspector).toContainText('x=2');
    await inspector.getByRole('button', { name: /^Drop(?! every)/ }).click();
    await expect.poll(async () => (await lab.frame()).flights.some((f) => f.id === accept.id && f.lostAt === undefined)).toBe(false);
    await page.keyboard.press('Escape');
    await expect(lab.event(/n1’s Accept \(2, .*to n2 is dropped manually/).first()).toBeVisible();
  });

  await test.step('a later slot arrives and reveals the gap', async () => {
    await page.evaluate(() => window.synod.input({ kind: 'command', operation: { op: 'put', key: 'x', value: '3' } }));
    await lab.until('voted 3 on n2');
    await expect(lab.cell(2, 2)).toHaveText('gap');
    await expect(lab.cell(2, 2)).toHaveAccessibleName(/a gap\./);
    await expect(lab.cell(3, 2)).not.toHaveText('gap');
  });

  await test.step('the gap is filled', async () => {
    await lab.until('applied 3 on n2');
    await expect(lab.cell(2, 2)).toHaveAttribute('data-state', 'applied');
    await expect(lab.cell(2, 2)).toHaveText('x=2');
  });
});

test('selecting a slot in the grid shows which nodes voted', { tag: '@shared' }, async ({ lab, page }) => {
  await lab.openWorld(BEFORE_GAP);
  await lab.cell(0, 1).click();
  const inspector = page.locator('[data-part="inspector"]');
  await expect(inspector.getByRole('heading', { name: 'Slot 1' })).toBeVisible();
  await expect(inspector).toContainText('x=1');
  for (const node of [1, 2, 3]) await expect(inspector.getByRole('button', { name: `n${node}`, exact: true })).toBeVisible();
  await inspector.getByRole('button', { name: 'n2', exact: true }).click();
  await expect(inspector.getByRole('heading', { name: 'Node n2' })).toBeVisible();
});
