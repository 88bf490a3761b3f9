// A student's work on a lesson continues by every route, after a real restart of the browser.
import { deflateRawSync } from 'node:zlib';
import { formatFragment, makeRandomStream, nextUint32, shuffled } from '../../src/base/index.ts';
import { propertySeeds } from '../../src/base/seed-testing.ts';
import { dropFiles } from '../support/drop-files.ts';
import { findPageText, LabPage } from '../support/lab.ts';
import { stepUntilVisible } from '../support/lesson-steps.ts';
import { expect, test as base } from '../support/new-user.ts';
import { RESTART_FIXTURES, type RestartFixtures } from '../support/restarts.ts';
import { COURSE_FIXTURES, LESSON, saveDownload, withList, type CourseFixtures } from '../support/sample-course.ts';

const test = base.extend<CourseFixtures>(COURSE_FIXTURES).extend<RestartFixtures>(RESTART_FIXTURES);

const question = (name: string): string =>
  `\n## Slot ${name}\n\nLook.\n\n### Question: Is ${name} chosen?\n\n- [ ] No\n- [x] Yes\n  > Right. A majority voted.\n`;
const TEXT = LESSON + ['A', 'B', 'C'].map(question).join('');

const linkTo = (text: string): string => `#${formatFragment({ 'lesson-text': deflateRawSync(text).toString('base64url') })}`;

async function answerNextStep(lab: LabPage, option: string): Promise<void> {
  await lab.button('Next').click();
  await lab.page.locator('.answer:not([aria-disabled="true"], :disabled)', { hasText: option }).click();
  await expect(lab.page.locator('.lesson-reply')).toBeVisible();
}

async function expectWork({ page }: LabPage, step: number, option: string): Promise<void> {
  await expect(page.locator('.lesson-where')).toContainText(`step ${step} of 4`);
  await expect(page.locator('.answer[aria-pressed="true"]')).toContainText(option);
}

for (const seed of propertySeeds(1))
  test(`every route finds the same answers at the same step, with seed ${seed}`, async ({ restart, server, publish }) => {
    test.slow();
    await publish(withList({ 'lesson.md': TEXT }));
    const home = `${server.address}#world=calm`;
    const openFile = (text: string) => async () => {
      const lab = await restart(home);
      await dropFiles(lab.page, [['lesson.md', text]]);
      return lab;
    };
    const openFromPath = async () => {
      const lab = await restart(home);
      await (
        await lab.openDrawer('Learning path')
      )
        .getByRole('button', { name: /^(Continue )?Majorities$/ })
        .first()
        .click();
      return lab;
    };
    const random = makeRandomStream(seed, 'routes');
    const routes = shuffled(random, [
      () => restart(server.address + linkTo(TEXT)),
      () => restart(`${server.address}#course=lesson`),
      openFile(TEXT.replaceAll('\n', '\r\n')),
      openFromPath,
    ]);
    const options = [0, 1].map(() => (nextUint32(random) % 2 === 0 ? 'Yes' : 'No'));
    const first = await restart(server.address + linkTo(TEXT));
    for (const option of options) await answerNextStep(first, option);
    for (const open of routes) await expectWork(await open(), 3, options[1]!);
    await expectWork(await restart(`${server.address}#course=lesson&step=2`), 2, options[0]!);
    await expectWork(await restart(server.address + linkTo(TEXT)), 2, options[0]!);
  });

test('a built-in lesson continues from its link, also in a second tab', { tag: '@ci' }, async ({ restart, baseURL }) => {
  const first = await restart(`${baseURL}#lesson=one-log`);
  await first.page.locator('.answer').first().click();
  await stepUntilVisible(first.page.locator('.lesson-where', { hasText: 'step 2 of' }));
  const { page } = await restart(`${baseURL}#lesson=one-log`);
  await expect(page.locator('.lesson-where')).toContainText('step 2 of');
  const second = new LabPage(await page.context().newPage());
  await second.open(`${baseURL}#lesson=one-log`);
  await expect(second.page.locator('.lesson-where')).toContainText('step 2 of');
  await expect.poll(async () => (await second.run()).readOnly).toBe(false);
});

test('a finished lesson keeps its answers, and a corrected link asks the changed question again', async ({ restart, baseURL }) => {
  test.slow();
  let lab = await restart(baseURL! + linkTo(TEXT));
  for (const option of ['Yes', 'Yes', 'No']) await answerNextStep(lab, option);
  await lab.button('Finish').click();
  await expect(findPageText(lab.page, 'You answered 2 of 3 correctly.')).toBeVisible();

  lab = await restart(`${baseURL}#world=calm`);
  await (await lab.openDrawer('Learning path')).getByRole('button', { name: 'Open Majorities' }).click();
  await lab.button('Submit answers').click();
  await lab.page.getByLabel('Your name').fill('Ada');
  expect((await lab.download(() => lab.button('Save my answers').click())).name).toBe('Ada - Majorities.synod-answers.json');

  const corrected = baseURL! + linkTo(TEXT.replace('Yes', 'Yes.'));
  // The page is not ready until its question has an answer.
  lab = await restart(`${baseURL}#world=calm`);
  await lab.page.goto(corrected);
  await lab.button('Update').click();
  await expect(lab.notice('The lesson was updated')).toContainText('Step 2 has a new or changed question');
  await expect(lab.lessonHeading('Slot A')).toBeVisible();

  lab = await restart(corrected);
  await lab.page.locator('.answer', { hasText: 'No' }).click();
  for (const [step, option] of [[3, 'Yes'] as const, [4, 'No'] as const]) {
    await lab.button('Next').click();
    await expectWork(lab, step, option);
  }
  await lab.button('Finish').click();
  await expect(findPageText(lab.page, 'You answered 1 of 3 correctly.')).toBeVisible();

  lab = await restart(baseURL! + linkTo(TEXT));
  await expect(findPageText(lab.page, 'You answered 1 of 3 correctly.')).toBeVisible();
  await lab.notice('Your updated copy of this lesson is open').getByRole('button', { name: 'Open the earlier version' }).click();
  await expect(findPageText(lab.page, 'You answered 2 of 3 correctly.')).toBeVisible();
});

test('a saved web page continues its lesson', async ({ lab, restart, at }) => {
  await lab.open();
  const editor = await lab.openDrawer('Write a lesson');
  await editor.getByRole('button', { name: 'Start from an example' }).click();
  await editor.getByLabel('Lesson source').fill(TEXT);
  const address = await saveDownload(editor.getByRole('button', { name: 'Save as a web page' }), at('lesson.html'));
  const first = await restart(address);
  for (const option of ['Yes', 'No']) await answerNextStep(first, option);
  await expectWork(await restart(address), 3, 'No');
});
