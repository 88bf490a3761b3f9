import '../../src/protocols/register/all.ts';
import { readFile } from 'node:fs/promises';
import { getBuiltInLesson } from '../../src/addons/classroom/lessons/model/built-in-lessons.ts';
import { dropFiles } from '../support/drop-files.ts';
import { waitForFirstLessonStop } from '../support/lesson-steps.ts';
import { expect, test } from '../support/new-user.ts';

test('the phantom write is shown as a failure, with its fix, as a test scenario and as a lesson', { tag: '@ci' }, async ({ lab, page }) => {
  const status = page.getByRole('region', { name: 'Run status' });
  const openScenario = async (title: string): Promise<void> => {
    const drawer = await lab.openDrawer('Scenarios');
    await drawer.getByRole('textbox', { name: 'Search scenarios' }).fill(title);
    await drawer.getByText(title, { exact: true }).click();
    await expect.poll(async () => (await lab.run()).title).toBe(title);
  };
  await lab.open();

  await openScenario('Phantom write (reply early)');
  await expect(status).toContainText('Broken on purpose');
  await lab.nextUntil('violated');
  await expect(status).toContainText(/Violated at event .*\(I9\)/);

  await openScenario('Phantom write prevented');
  await lab.nextUntil('becomes the leader');
  expect(await lab.frame()).toMatchObject({ violation: null, config: { switches: [] } });

  const name = 'broken-reply-early-goes-on.txt';
  await dropFiles(page, [[name, await readFile(new URL(`../../src/core/scenario/testdata/${name}`, import.meta.url))]]);
  await expect(status).toContainText('Broken on purpose');

  await page.goto('#lesson=phantom');
  await waitForFirstLessonStop(lab, getBuiltInLesson('phantom'));
});
