// A student's work follows a course to an ID, to another path and to another browser, but never to another course.
import { readFileSync } from 'node:fs';
import { listCopiedItems, type Course } from '../../src/addons/classroom/learn/model/course.ts';
import {
  answerLesson,
  COURSE_FILES,
  elect,
  expectHomework,
  expectLessonAnswer,
  listBookmarks,
  visit,
  writeAnswer,
} from '../support/course-work.ts';
import { dropFiles } from '../support/drop-files.ts';
import { LabPage } from '../support/lab.ts';
import { expect, test as base } from '../support/new-user.ts';
import { backupPath, openReleasedProfile, readRecord } from '../releases/released-work.ts';
import { ASSIGNMENT, COURSE_FIXTURES, withList, type CourseFixtures } from '../support/sample-course.ts';
import type { TestServer } from '../support/test-server.ts';

const test = base.extend<CourseFixtures>(COURSE_FIXTURES);
test.use({ contextOptions: { reducedMotion: 'reduce' }, serviceWorkers: 'block' });

const OFFER = 'You have work from another address';

/** Returns the folder of a release's recorded course. */
function releasedFiles(release: string, settings = ''): Record<string, string> {
  const items = listCopiedItems(JSON.parse(readRecord(release, 'course.json')) as Course);
  const textOf = (id: string): string => items.find((item) => item.id === id)!.text;
  const files = { 'lecture.synod.json': textOf('lecture'), 'lesson.md': textOf('lesson'), 'homework.txt': textOf('homework') };
  return { ...files, 'course.txt': settings + COURSE_FILES['course.txt'] };
}

/** Moves the published site to the path of a revision of a Moodle resource, and returns its address. */
function moveToRevision(server: TestServer, revision: number): string {
  const path = `/pluginfile.php/77/mod_resource/content/${revision}/`;
  server.files = new Map([...server.files].map(([name, file]) => [path + name.replace(/^.*content\/\d+\//, ''), file]));
  return new URL(`${path}index.html`, server.address).href;
}

async function expectWork(lab: LabPage, address: string): Promise<void> {
  await visit(lab, address);
  await expect(lab.page.getByRole('link', { name: /A new leader/ }).getByRole('img', { name: 'Done' })).toBeVisible();
  await lab.page.getByRole('link', { name: /Lecture$/ }).click();
  await expect.poll(() => listBookmarks(lab)).toContain('My experiment');
  await expect(lab.page).toHaveURL(/#course=lecture/);
  await lab.page.goto(`${address}#course=homework`);
  await expectHomework(lab.page, '1 of 1');
  await lab.page.goto(`${address}#course=lesson`);
  await expectLessonAnswer(lab.page, 'step 2 of 3');
  await expect(lab.notice(OFFER)).toHaveCount(0);
}

async function expectNoWork(lab: LabPage, address: string): Promise<void> {
  await visit(lab, `${address}#course=homework`);
  await expect(lab.page.getByLabel('Your answer')).toHaveValue('');
  await lab.page.goto(`${address}#course=lesson`);
  await expect(lab.page.locator('.lesson-where')).toContainText('step 1 of 3');
}

for (const release of ['0.2.0', '0.3.0']) {
  test(`the work of release ${release} is offered at another path`, async ({ browser, server, publish }) => {
    await publish(releasedFiles(release));
    const profile = await openReleasedProfile(browser, release, server.address);
    const lab = new LabPage(await profile.newPage());
    const address = moveToRevision(server, 2);
    await expectNoWork(lab, address);
    await lab.pressInNotice(OFFER, 'Copy my work here');
    await expectLessonAnswer(lab.page, 'step 2 of 3');
    await expectWork(lab, address);
    await profile.close();
  });

  test(
    `the work of release ${release} follows a new ID, and no other`,
    { tag: release === '0.2.0' ? '@ci' : [] },
    async ({ browser, server, publish }) => {
      await publish(releasedFiles(release, 'id ds\n'));
      const profile = await openReleasedProfile(browser, release, server.address);
      const lab = new LabPage(await profile.newPage());
      await lab.open(`${server.address}#course=homework`);
      await expectHomework(lab.page, '1 of 1');
      await lab.page.goto('about:blank');
      await expectWork(lab, moveToRevision(server, 2));
      await publish(releasedFiles(release, 'id other\n'));
      await expectNoWork(lab, `${server.address}index.html`);
      await expect(lab.notice(OFFER)).toHaveCount(0);
      await profile.close();
    },
  );
}

test('a backup does not join a course with the same material and another title', async ({ lab, page, server, publish }) => {
  await publish({ ...releasedFiles('0.3.0'), 'course.txt': COURSE_FILES['course.txt'].replace('Distributed Systems', 'Databases') });
  const address = moveToRevision(server, 1);
  server.files = new Map([...server.files, ['course.json', Buffer.from(readRecord('0.3.0', 'course.json'))]]);
  await lab.open(address);
  await dropFiles(page, [['backup.json', readFileSync(backupPath('0.3.0'), 'utf8')]]);
  await expect(page.locator('.course-page')).toContainText('The backup was restored');
  await expect(page.locator('.course-page')).not.toContainText(OFFER);
  await expectNoWork(lab, address);
});

test('a backup of release 0.3.0 joins its course under a new ID', async ({ lab, page, server, publish }) => {
  await publish(releasedFiles('0.3.0', 'id ds\n'));
  await lab.open(server.address);
  for (const result of ['The backup was restored', 'already has everything']) {
    await dropFiles(page, [['backup.json', readFileSync(backupPath('0.3.0'), 'utf8')]]);
    await expect(page.locator('.course-page')).toContainText(result);
  }
  await expectWork(lab, server.address);
});

test('a backup of release 0.2.0 joins its course', async ({ lab, page, server, publish }) => {
  const backup = readFileSync(backupPath('0.2.0'), 'utf8');
  const { items } = JSON.parse(backup) as { items: { data: [string, { name?: string; text: string }] }[] };
  const lesson = items.find(({ data }) => data[1].name === 'majorities')!.data[1].text;
  await publish(withList({ 'homework-1.txt': ASSIGNMENT, 'majorities.md': lesson }));
  // The backup is from the path /. Like Moodle, the server still answers there.
  server.files = new Map([...server.files, ['/course.json', server.files.get('course.json')!]]);
  await lab.open(server.address);
  await dropFiles(page, [['backup.json', backup]]);
  await expect(page.locator('.course-page')).toContainText('The backup was restored');
  await expect(page.getByRole('img', { name: 'Done' })).toHaveCount(2);
  await page.getByRole('link', { name: /A new leader/ }).click();
  await expect(page.getByLabel('Your answer')).toHaveValue(/\w/);
});

test('work under an ID with “student-copy” stays at its address', async ({ lab, page, server, publish }) => {
  await publish(withList({ 'task-student-copy.txt': ASSIGNMENT, 'votes-student-copy.md': COURSE_FILES['lesson.md'] }));
  const site = server.files;
  const course = JSON.parse(String(site.get('course.json'))) as Course;
  const items = course.items.map((item) => ({ ...item, id: `${item.id}-student-copy`, aliases: [] }));
  server.files = new Map([...site, ['course.json', Buffer.from(JSON.stringify({ ...course, items }))]]);
  await lab.open(`${server.address}#course=votes-student-copy`);
  await answerLesson(lab);
  await page.goto(`${server.address}#course=task-student-copy`);
  await expect(page.locator('.assignment')).toBeVisible();
  await expect(lab.button('Edit')).toHaveCount(0);
  await writeAnswer(lab);
  await elect(lab, 5);
  server.files = site;
  await visit(lab, `${server.address}#course=votes-student-copy`);
  await expectLessonAnswer(page, 'step 2 of 3');
  await page.goto(`${server.address}#course=task`);
  await expectHomework(page, '1 of 1');
});

test('a teacher edits an assignment file, also with an unsaved draft of another', async ({ lab, page }) => {
  await lab.open();
  await lab.choose('Teach', 'Make an assignment…');
  const title = page.getByRole('textbox', { name: 'Title' });
  await title.fill('Unsaved');
  await page.keyboard.press('Escape');
  await dropFiles(page, [['task.txt', ASSIGNMENT.replace('from below', 'variants on\nfrom below')]]);
  await expect(page.getByRole('button', { name: 'Start my variant' })).toBeVisible();
  await lab.button('Edit').click();
  await expect(title).toHaveValue('A new leader');
  await expect(page.getByRole('textbox', { name: 'Question' })).toHaveValue('Make the fifth server the leader.');
  await page.getByRole('dialog').getByRole('button', { name: 'Undo' }).click();
  await expect(title).toHaveValue('Unsaved');
});
