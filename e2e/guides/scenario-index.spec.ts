import { START_IDEAS } from '../../src/core/scenario/start-ideas.ts';
import { reloadPage } from '../support/lab.ts';
import { expect, test } from '../support/new-user.ts';

test(
  'a reader opens an idea in three clicks, sees its point, and returns to it',
  { tag: '@ci' },
  async ({ lab, page, openInNewProfile }) => {
    const [label, point] = ['Split brain: two leaders at once', 'There are two leaders'];
    await lab.open();
    const list = (await lab.openDrawer('Scenarios')).getByRole('region', { name: 'Start here' });
    for (const idea of START_IDEAS) await expect(list.getByRole('button', { name: idea.label })).toBeInViewport({ ratio: 1 });

    await list.getByRole('button', { name: label }).click();
    await expect(lab.headline()).toHaveText(label);
    await lab.next();
    await lab.next();
    await expect(lab.headline()).toContainText(point);

    await test.step('a reload, and Back from another idea, keep the step', async () => {
      await expect(page).toHaveURL(/step-index=1/);
      await reloadPage(page);
      await lab.ready();
      await expect(lab.headline()).toContainText(point);
      if (!(await list.isVisible())) await lab.openDrawer('Scenarios');
      await list.getByRole('button', { name: 'A gap gets a no-op' }).click();
      await expect(lab.headline()).toHaveText('A gap gets a no-op');
      await expect(page).toHaveURL(/a-gap-gets-a-no-op/);
      await page.goBack();
      await expect(lab.headline()).toContainText(point);
    });

    await test.step('the open idea starts over, and its address opens in another browser', async () => {
      await list.getByRole('button', { name: label }).click();
      await expect(lab.headline()).toHaveText(label);
      await expect((await openInNewProfile('#world=two-leaders')).headline()).toHaveText(label);
    });

    await list.getByRole('button', { name: 'Durability against throughput' }).click();
    await expect(page.getByRole('dialog', { name: 'Durability against throughput' })).toBeVisible();
  },
);
