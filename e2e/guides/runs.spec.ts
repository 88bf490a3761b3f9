import { writeFile } from 'node:fs/promises';
import { pathToFileURL } from 'node:url';
import { dropFiles } from '../support/drop-files.ts';
import { reloadPage, type LabPage } from '../support/lab.ts';
import { expect, test } from '../support/new-user.ts';

const TITLE = 'An early restart';

test(
  'a run with two branches is stored, and travels as a file, link, web page and backup',
  { tag: '@ci' },
  async ({ lab, page, openInNewProfile }, info) => {
    await lab.open('#world=failover');
    await lab.next();
    await lab.button('Back').click();
    await expect(lab.headline()).toHaveText('The leader n5 crashes.');
    await lab.button('Restart n5').click();
    await expect(lab.notice('New branch created')).toBeVisible();
    const { event, digest } = await lab.digest();
    const expectSameRun = async (other: LabPage): Promise<void> => {
      await expect.poll(() => other.run()).toMatchObject({ title: TITLE, branches: [{}, { current: true }] });
      await expect.poll(() => other.digest()).toMatchObject({ event, digest });
    };

    await test.step('the browser keeps the renamed run', async () => {
      const runs = await lab.openDrawer('My runs');
      await runs
        .getByRole('listitem')
        .filter({ hasText: 'Open now' })
        .getByRole('button', { name: /^Rename/ })
        .click();
      await page.keyboard.type(TITLE);
      await page.keyboard.press('Enter');
      await expectSameRun(lab);
      await reloadPage(page);
      await lab.ready();
      await expectSameRun(lab);
    });

    await test.step('a file', async () => {
      const file = await lab.download(() => page.keyboard.press('s'));
      const reader = await openInNewProfile();
      await dropFiles(reader.page, [[file.name, file.bytes]]);
      await expect(reader.headline()).toContainText('The run has settled');
      await reader.page.evaluate((shown) => window.synod.seek(shown), event);
      await expectSameRun(reader);
    });

    await test.step('a link and a web page', async () => {
      await lab.shareDisplayedStep('Copy a link');
      await expect(lab.notice('Link copied')).toBeVisible();
      const link = await page.evaluate(() => navigator.clipboard.readText());
      const webPage = await lab.download(() => lab.shareDisplayedStep('Save as a web page'));
      await writeFile(info.outputPath(webPage.name), webPage.bytes);
      await expectSameRun(await openInNewProfile(link));
      await expectSameRun(await openInNewProfile(pathToFileURL(info.outputPath(webPage.name)).href));
    });

    await test.step('a backup', async () => {
      await lab.openDrawer('My runs');
      const backup = await lab.download(() => lab.button('Back up everything').click());
      const elsewhere = await openInNewProfile();
      await dropFiles(elsewhere.page, [[backup.name, backup.bytes]]);
      await expect(elsewhere.notice('The backup was restored')).toBeVisible();
      await (await elsewhere.openDrawer('My runs')).getByText(TITLE, { exact: true }).click();
      await expectSameRun(elsewhere);
    });
  },
);
