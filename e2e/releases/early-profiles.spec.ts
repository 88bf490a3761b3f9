// The browser profiles of the first three releases open whole. Each was recorded with the files of `src/app/testdata/releases`, and has
// their runs. The events of “A new member” differ on engine 7.
import { contentOf, readReleasedContent, type RunContent } from '../../src/app/released-files-testing.ts';
import { LabPage, watchErrors } from '../support/lab.ts';
import { expect, test as base } from '../support/new-user.ts';
import { COURSE_FIXTURES, type CourseFixtures } from '../support/sample-course.ts';
import { readBuiltApp } from '../support/test-server.ts';
import { openReleasedProfile } from './released-work.ts';

const test = base.extend<CourseFixtures>(COURSE_FIXTURES);
test.use({ contextOptions: { reducedMotion: 'reduce' } });

const answered = (option: number): object => ({ stop: 1, answers: { 0: option }, done: false });
const PRACTICE = ['practice/A1', { right: 0, wrong: 1 }];

/** Some of the stored items other than runs. */
const ITEMS_BY_RELEASE = {
  '4b350a9': [['progress/leader-dies', answered(0)]],
  '5eccacf': [['progress/leader-dies', answered(0)], ['progress/own-1', answered(0)], PRACTICE],
  '1549b79': [
    ['progress/leader-dies', answered(1)],
    PRACTICE,
    [expect.stringMatching(/^mark\//), { points: 1.5, comment: 'Name the quorum.', idAccepted: false }],
  ],
};

async function expectRun(lab: LabPage, content: RunContent): Promise<void> {
  await expect.poll(async () => contentOf(await lab.run(), await lab.digest())).toEqual(content);
  expect(await lab.digest()).toMatchObject({ disksMatchStore: true });
}

for (const [release, items] of Object.entries(ITEMS_BY_RELEASE))
  test(`a profile of release ${release} opens whole`, { tag: '@ci' }, async ({ browser, server }) => {
    const { run, submission, lesson } = readReleasedContent(release);
    server.files = await readBuiltApp();
    const profile = await openReleasedProfile(browser, release, server.address);
    const page = await profile.newPage();
    const [lab, errors] = [new LabPage(page), watchErrors(page)];
    await lab.open(server.address);
    await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');

    // Release 4b350a9 stored only one run, and no lessons of the user.
    if (lesson !== undefined) {
      await expect(lab.lessonHeading(lesson[1]!.title)).toBeVisible();
      // Going back runs the lesson's text again.
      await lab.button('Back').click();
      await expect(page.locator('.answer', { hasText: 'The old members' })).toHaveAttribute('aria-pressed', 'true');
      await expect.poll(() => lab.digest()).toMatchObject({ digest: lesson[0]!.digest });
      while (!(await lab.lessonHeading(lesson[1]!.title).isVisible())) await lab.next();
      await expect.poll(() => lab.digest()).toMatchObject({ digest: lesson[1]!.digest });

      await (await lab.openDrawer('My runs')).getByText(submission.title, { exact: true }).click();
      await expectRun(lab, submission);
      await (await lab.openDrawer('My runs')).getByText(run.title, { exact: true }).last().click();
    }
    await expectRun(lab, run);

    await lab.openDrawer('My runs');
    const backup = JSON.parse((await lab.download(() => lab.button('Back up everything').click())).text) as { items: { data: unknown }[] };
    expect(backup.items.map(({ data }) => data)).toEqual(expect.arrayContaining([...items]));
    await profile.close();
    expect(errors).toEqual([]);
  });
