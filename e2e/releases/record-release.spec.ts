// With REWRITE=1, records what this release stores, under the package's version (docs/development/releasing.md). Without that
// variable, it goes through the same steps, and writes nothing.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { contentOf, RELEASED_FILES_FOLDER, type ReleasedContent, type RunContent } from '../../src/app/released-files-testing.ts';
import { contentKindFromKey, type ContentItemKind } from '../../src/ui/state/content/content-items.ts';
import type { LabPage } from '../support/lab.ts';
import { answerLesson, elect, expectHomework, visit, writeAnswer } from '../support/course-work.ts';
import { dropFiles } from '../support/drop-files.ts';
import { expect, test as base } from '../support/new-user.ts';
import { fillInAssignment, gradeClass, prepareMaterial, prepareOwnLecture, useOtherFeatures, workOnMaterial } from './record-work.ts';
import {
  backupPath,
  CHAPTER_STOP,
  DRAFT_TABLE,
  LEVEL_DRAFT,
  LEVEL_REPAIR,
  listRecordedCourseFiles,
  OWN_LECTURE,
  RECORDED_COURSE_ID,
  RECORDS_FOLDER,
} from './released-work.ts';
import { COURSE_FIXTURES, LESSON, START, type CourseFixtures } from '../support/sample-course.ts';
import { addBookmark, buildFailoverLecture, FAILOVER_LECTURE, SAMPLE_STOPS } from '../support/sample-lecture.ts';

const RELEASE = (JSON.parse(readFileSync('package.json', 'utf8')) as { version: string }).version;

/** Fails if the file exists, because the record of a release never changes. */
function record(path: string, text: string): void {
  if (process.env['REWRITE'] !== '1') return;
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text, { flag: 'wx' });
}

/** A new kind of item does not compile until the profile has one. */
const RECORDED_KINDS: Readonly<Record<Exclude<ContentItemKind, 'restoring'>, true>> = {
  copy: true,
  lesson: true,
  lecture: true,
  code: true,
  progress: true,
  position: true,
  recall: true,
  practice: true,
  mark: true,
  gradebook: true,
};

interface BackupItems {
  readonly items: readonly { readonly data: readonly [key: string, value: unknown] }[];
}

const test = base.extend<CourseFixtures>(COURSE_FIXTURES);
test.use({ contextOptions: { reducedMotion: 'reduce' } });

test('records a profile and a backup', async ({ lab, page, context, server, publish, openInNewProfile }) => {
  test.slow();
  const material = await test.step('a teacher prepares material', async () => prepareMaterial(await openInNewProfile()));
  await publish(listRecordedCourseFiles(RECORDED_COURSE_ID, material.published));

  const submission = await test.step('course work', async () => {
    await visit(lab, `${server.address}#course=lecture`);
    await lab.nextUntil('Caption 1');
    await page.locator('.answer', { hasText: 'Yes' }).click();
    await page.evaluate(() => window.synod.seek(3));
    await addBookmark(page, { title: 'My experiment', notes: 'Ask about this.' });
    await visit(lab, `${server.address}#course=lesson`);
    await answerLesson(lab);
    await visit(lab, `${server.address}#course=homework`);
    await writeAnswer(lab);
    await elect(lab, 5);
    await expectHomework(page, '1 of 1');
    await page.getByLabel('Your name').fill('Ada');
    return lab.download(() => lab.button('Save submission').click());
  });

  await test.step('a mark and a lesson', async () => {
    await lab.choose('Teach', 'Grade submissions');
    await dropFiles(page, [[submission.name, submission.bytes]]);
    await page.getByRole('radio', { name: /Written answers/ }).click();
    await page.getByLabel('Maximum mark').fill('2');
    await page.keyboard.press('Tab');
    await page.getByLabel('Mark (of 2)').fill('1.5');
    await page.getByLabel('Comment').fill('Name the quorum.');
    await page.keyboard.press('Escape');
    await expect(page.getByRole('dialog')).toHaveCount(0);
    await dropFiles(page, [['mine.md', LESSON.replace('Majorities', 'My lesson')]]);
    await expect(page.locator('.lesson-where')).toContainText('My lesson');
  });

  await test.step('Build Paxos', async () => {
    await visit(lab, `${server.address}#build=node-down`);
    const code = page.getByRole('textbox', { name: 'Your code' });
    await lab.button('Harm').click();
    await lab.button('Repair isChosen').click();
    await expect(code).toBeFocused();
    await page.keyboard.insertText(`\n${LEVEL_REPAIR}`);
    await page.keyboard.press('Control+Enter');
    await lab.button('Next level').click();
    await expect(lab.button('Watch it fail')).toBeVisible();
    await lab.button('Harm').click();
    await lab.button('Repair valueToPropose').click();
    await expect(code).toBeFocused();
    await page.keyboard.insertText(` ${LEVEL_DRAFT}`);
    await expect(code).toContainText(LEVEL_DRAFT);
  });

  await test.step('a lecture on a chapter of one value', async () => {
    await visit(lab, `${server.address}#world=late-proposer`);
    const steps = (await lab.openDrawer('Lecture and notes')).getByRole('list', { name: 'Steps of the lecture' });
    for (const [i, row] of [0, 9, 7, 4].entries()) {
      await steps.getByRole('checkbox').nth(row).click();
      await expect.poll(async () => (await lab.run()).bookmarks.length).toBe(i + 1);
    }
    await lab.button('Done').click();
    await addBookmark(page, CHAPTER_STOP);
  });

  await test.step('a lecture on a failover', async () => {
    await visit(lab, `${server.address}#world=story`); // A new run has the mode of the open one.
    await buildFailoverLecture(lab);
    await lab.button('Done').click();
    await expect.poll(async () => (await lab.run()).bookmarks.map(({ explanation }) => explanation)).toContain(FAILOVER_LECTURE.why);
  });

  await test.step('an exam about a table that starts at a later slot', async () => {
    await lab.choose('Teach', 'Exams and handouts');
    await lab.button('Add a question').click();
    await page.getByRole('menuitem', { name: 'Custom table' }).click();
    await lab.button('Paste a table or diagram').click();
    await page.getByLabel('Spreadsheet cells').fill(DRAFT_TABLE.text);
    await lab.button('Replace the table').click();
    await lab.button('Add to the exam').click();
    await expect(page.getByRole('article', { name: 'Question 6' })).toContainText(DRAFT_TABLE.answer);
    await lab.button('Close').click();
  });

  await test.step('a scenario with an introduction', async () => {
    await dropFiles(page, [['mine.txt', 'title My scenario\nabout Three idle nodes.\ntry Crash one.\ncluster 3 clients=0\ntimeout n1\n']]);
    await expect.poll(async () => (await lab.run()).title).toBe('My scenario');
  });

  const submissions = await workOnMaterial(lab, server.address, material.received);
  await test.step('marks and a gradebook', () => gradeClass(lab, { ...material.received, ...submissions }));
  const ownLecture = await test.step('a lecture with parts', () => prepareOwnLecture(lab));
  await useOtherFeatures(lab, server.address);

  await lab.openDrawer('My runs');
  const backup = await lab.download(() => lab.button('Back up everything').click());
  await page.goto('about:blank');
  const profile = JSON.stringify(await context.storageState({ indexedDB: true }));
  for (const text of ['My experiment', 'Name the quorum.', 'My lesson', LEVEL_REPAIR, LEVEL_DRAFT, CHAPTER_STOP.why, FAILOVER_LECTURE.why])
    expect([backup.text.includes(text), profile.includes(text)], text).toEqual([true, true]);
  for (const field of ['storyId', 'introduction', 'lectureEnd', 'isExercise', 'chosenPrefix'])
    expect(profile.includes(field), field).toBe(true);
  const storedKinds = (JSON.parse(backup.text) as BackupItems).items.map(({ data: [key] }) => contentKindFromKey(key));
  expect(new Set(storedKinds)).toEqual(new Set(Object.keys(RECORDED_KINDS)));
  for (const field of ['scratch', 'migrated/site', 'synod form assignment', 'synod form slides', ' position ', 'synod.lecture'])
    expect(profile.includes(field), field).toBe(true);

  for (const [name, text] of Object.entries({ ...material.received, ...submissions }))
    record(`${RECORDS_FOLDER}/${RELEASE}/received/${name}`, text);
  for (const [name, text] of Object.entries(material.published)) record(`${RECORDS_FOLDER}/${RELEASE}/published/${name}`, text);
  record(`${RECORDS_FOLDER}/${RELEASE}/${OWN_LECTURE.file}`, ownLecture);
  record(backupPath(RELEASE), backup.text);
  record(`${RECORDS_FOLDER}/${RELEASE}/profile.json`, profile);
  record(`${RECORDS_FOLDER}/${RELEASE}/course.json`, server.files.get('course.json')!.toString());
});

const readContent = async (lab: LabPage): Promise<RunContent> => contentOf(await lab.run(), await lab.digest());

test('records the files of a trace format', async ({ lab, page, context }) => {
  const recordFile = (name: string, text: string): void => record(`${RELEASED_FILES_FOLDER}/${RELEASE}/${name}`, text);
  const save = async (button: string): Promise<string> => (await lab.download(() => lab.button(button).click())).text;
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await lab.openWorld(`title A new leader\n${START}`);

  await addBookmark(page, SAMPLE_STOPS[0]);
  const start = await lab.digest();
  await elect(lab, 2);
  await addBookmark(page, { title: 'n2 leads', notes: 'Name its quorum.' });
  await page.evaluate((event) => window.synod.seek(event), start.event);
  await elect(lab, 3);
  await addBookmark(page, SAMPLE_STOPS[2]);
  const run = await readContent(lab);
  expect(run.branches).toHaveLength(2);
  recordFile('run.synod', (await page.evaluate(() => window.synod.save())).text);

  await page.keyboard.press('Shift+L');
  await page.getByRole('radio', { name: 'Teacher copy' }).click();
  const link = await lab.copyLink(lab.button('Copy a link'));
  recordFile('link.txt', `${new URL(link).hash}\n`);

  await page.keyboard.press('Shift+S');
  await page.getByRole('dialog', { name: 'Export' }).getByText('Lesson', { exact: true }).click();
  recordFile('lesson.md', await save('Export'));
  await page.keyboard.press('Escape');
  const lesson = [
    { title: SAMPLE_STOPS[0].title, event: start.event, digest: start.digest },
    { title: SAMPLE_STOPS[2].title, event: run.event, digest: run.digest },
  ];

  await fillInAssignment(lab, 'Make n5 the leader. Why does it win?');
  const assignmentText = await save('Save as a file');
  recordFile('assignment.synod', assignmentText);
  await page.keyboard.press('Escape');

  await dropFiles(page, [['assignment.synod', assignmentText]]);
  await page.getByLabel('Student ID').fill('ada@example.edu');
  const assignment = await readContent(lab);
  await lab.button('Start my variant').click();
  await writeAnswer(lab);
  await elect(lab, 5);
  await page.getByLabel('Your name').fill('Ada');
  recordFile('submission.synod', await save('Save submission'));
  const submission = await readContent(lab);

  await visit(lab, link);
  await expect.poll(async () => (await lab.run()).title).toBe(run.title);
  const content: ReleasedContent = { run, link: await readContent(lab), lesson, assignment, submission };
  recordFile('content.json', `${JSON.stringify(content)}\n`);
});
