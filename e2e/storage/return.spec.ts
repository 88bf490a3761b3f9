// Returning to a run or an assignment after the browser has quit.
import { deflateRawSync } from 'node:zlib';
import type { Page } from '@playwright/test';
import { elect, expectHomework, visit, writeAnswer } from '../support/course-work.ts';
import { dropFiles } from '../support/drop-files.ts';
import { expect, test as base } from '../support/lab.ts';
import { RESTART_FIXTURES, type RestartFixtures } from '../support/restarts.ts';
import { ASSIGNMENT, START } from '../support/sample-course.ts';

const test = base.extend<RestartFixtures>(RESTART_FIXTURES);

const readPlace = (page: Page): Promise<unknown> =>
  page.evaluate(() => {
    const [run, frame] = [window.synod.run()!, window.synod.frame()!];
    return [run.id, run.branches.find(({ current }) => current)!.id, frame.event, frame.board?.step?.headline];
  });

test('a run reopens at its step from the plain address, its own address and My runs', async ({ restart }) => {
  let lab = await restart();
  await lab.world(`title Отказ лидера\n${START}`);
  await lab.button('Back').click();
  await lab.button('Send a write').click();
  await expect.poll(async () => (await lab.run()).acts).toBe(1);
  await lab.until('acknowledged 2');
  await lab.button('Back').click();
  await lab.button('Back').click();
  await lab.waitForFrame();
  expect((await lab.frame()).event).toBeLessThan((await lab.run()).tipEvent);
  const place = await readPlace(lab.page);

  lab = await restart();
  await expect.poll(() => readPlace(lab.page)).toEqual(place);
  await expect(lab.page).toHaveURL(/#run=\w+&event=/);
  const { hash } = new URL(lab.page.url());
  expect((await lab.page.evaluate(() => window.synod.save())).name).toBe('отказ-лидера.synod.json');
  await lab.world('title 合意\ncluster 3');

  lab = await restart(hash);
  await expect.poll(() => readPlace(lab.page)).toEqual(place);
  await lab.world('title Another run\ncluster 3');

  lab = await restart();
  await (await lab.openDrawer('My runs')).getByRole('button', { name: /^Отказ лидера/ }).click();
  await expect.poll(() => readPlace(lab.page)).toEqual(place);
});

test(
  'the link and the file of an assignment continue it, and a corrected file updates it',
  { tag: '@ci' },
  async ({ restart, baseURL }) => {
    let lab = await restart();
    await dropFiles(lab.page, [['homework.txt', ASSIGNMENT]]);
    await expect(lab.page.locator('.assignment-progress')).toContainText('0 of 1');
    const { text } = await lab.page.evaluate(() => window.synod.save());
    const link = `#trace=${deflateRawSync(text).toString('base64url')}&event=${(await lab.run()).tipEvent}`;
    await elect(lab, 5);
    await writeAnswer(lab);
    const place = await readPlace(lab.page);
    await lab.world('title Another run\ncluster 3');

    lab = await restart(link);
    await expectHomework(lab.page, '1 of 1');
    await expect.poll(() => readPlace(lab.page)).toEqual(place);

    await dropFiles(lab.page, [['homework.txt', ASSIGNMENT.replace('from below', 'goal leader n4\nfrom below')]]);
    await lab.page.getByRole('dialog', { name: 'Update “A new leader”?' }).getByRole('button', { name: 'Update' }).click();
    await expect(lab.notice('The new version changed the goals')).toContainText('Your work is kept.');
    await expectHomework(lab.page, '1 of 2');
    await expect((await lab.openDrawer('My runs')).getByRole('button', { name: /^A new leader/ })).toHaveCount(1);

    await visit(lab, baseURL! + link);
    await expectHomework(lab.page, '1 of 2');
    await lab.pressInNotice('Your updated copy of this assignment is open', 'Open the earlier version');
    await expect(lab.page.locator('.assignment-progress')).toContainText('0 of 1');
    await expect((await lab.openDrawer('My runs')).getByRole('button', { name: /^A new leader/ })).toHaveCount(2);
  },
);

test('a broken run leads back to its original until that is deleted', async ({ restart }) => {
  let lab = await restart();
  await lab.world(`title The original\n${START}`);
  const { id } = await lab.run();
  const rules = await lab.openDrawer('Break a rule');
  await rules.getByRole('switch', { name: 'Overwrite lease' }).click();
  await rules.getByRole('button', { name: /^Find what/ }).click();
  await rules.getByRole('button', { name: 'Show the example' }).click();
  await expect(lab.button('Back to the original run')).toBeVisible();
  const { title } = await lab.run();

  lab = await restart();
  await lab.button('Back to the original run').click();
  await expect.poll(async () => (await lab.run()).id).toBe(id);
  const runs = await lab.openDrawer('My runs');
  await runs.getByRole('button', { name: new RegExp(`^${title}`) }).click();
  await expect(lab.button('Back to the original run')).toBeVisible();
  await runs.getByRole('button', { name: /^Delete.*The original/ }).click();
  await lab.page.getByRole('dialog').getByRole('button', { name: 'Delete', exact: true }).click();
  await expect(lab.notice('The run was deleted')).toBeVisible();
  await expect(lab.button('Back to the original run')).toHaveCount(0);
});
