// The browser profile that `record-release.spec.ts` has recorded in a release opens whole.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import type { RunAnnotations } from '../../src/core/history/run-annotations.ts';
import { listReplacedKeys } from '../../src/core/documents/migrations/released-items.ts';
import type { RunViewModel } from '../../src/runtime/host/protocol.ts';
import type { Course } from '../../src/addons/classroom/learn/model/course.ts';
import { CORRECTED_FILES, expectHomework, expectLessonAnswer, listBookmarks, visit } from '../support/course-work.ts';
import { listParts } from '../support/class-lecture.ts';
import { dropFiles } from '../support/drop-files.ts';
import { LabPage, watchErrors } from '../support/lab.ts';
import { expect, test as base } from '../support/new-user.ts';
import {
  backupPath,
  CHAPTER_STOP,
  COURSE_LECTURE,
  COURSE_PICTURE,
  DRAFT_TABLE,
  DRAFTS,
  GRADING,
  LEVEL_DRAFT,
  LEVEL_REPAIR,
  listRecordedCourseFiles,
  noteOn,
  openGrades,
  openReleasedProfile,
  OWN_LECTURE,
  readRecord,
  readRecordedFolder,
  RECEIVED,
  RECEIVED_ANSWERS,
  RECEIVED_LESSON,
  RECORDED_COURSE_FILES,
  RECORDED_COURSE_ID,
  RECORDS_FOLDER,
  STUDENTS,
} from './released-work.ts';
import { COURSE_FIXTURES, type CourseFixtures } from '../support/sample-course.ts';
import { FAILOVER_LECTURE } from '../support/sample-lecture.ts';

const test = base.extend<CourseFixtures>(COURSE_FIXTURES);
test.use({ contextOptions: { reducedMotion: 'reduce' } });

interface BackupJson {
  readonly items: readonly { readonly data: [key: string, value: unknown] }[];
  readonly runs: readonly { readonly data: { readonly id: string; readonly about: RunAnnotations; readonly journals: unknown } }[];
}

const contentByRunId = ({ runs }: BackupJson): Record<string, object> =>
  Object.fromEntries(runs.map(({ data: { id, about, journals } }) => [id, { about, journals }]));

/** Opens a stored lecture, and goes through its steps. */
async function expectLecture(lab: LabPage, { title, bookmarks }: RunAnnotations): Promise<void> {
  await (await lab.openDrawer('My runs')).getByText(title, { exact: true }).click();
  await expect.poll(async () => (await lab.run()).title).toBe(title);
  await lab.command('Go to the start');
  const shown = lab.page.getByRole('region', { name: 'Lecture step', exact: true });
  for (const [i, { event, title: caption, generatedTitle, question }] of bookmarks.entries()) {
    if (i > 0 || event > 0) await lab.button('Next').click();
    await expect.poll(async () => (await lab.frame()).event).toBe(event);
    await expect(shown).toContainText(generatedTitle ? /\w/ : caption);
    if (question === undefined) continue;
    await expect(shown).toContainText(question.ask);
    await shown.locator('.answer', { hasText: question.answers[0]!.text }).click();
    await expect(shown).toContainText(question.why);
  }
}

// `early-profiles.spec.ts` checks the releases that are named by commit. The profile of 0.2.0 has only course work, which
// `course-corrections.spec.ts` checks.
for (const release of readdirSync(RECORDS_FOLDER).filter((name) => /^\d+\./.test(name) && name !== '0.2.0'))
  test(`a profile of release ${release} opens whole`, { tag: '@ci' }, async ({ browser, server, publish }) => {
    const course = readRecord(release, 'course.json');
    const backup = JSON.parse(readFileSync(backupPath(release), 'utf8')) as BackupJson;
    const lecture = RECORDED_COURSE_FILES['lecture.synod.json'].replace('Caption 0', 'Corrected');
    const files = listRecordedCourseFiles((JSON.parse(course) as Course).id, readRecordedFolder(release, 'published'));
    await publish({ ...files, ...CORRECTED_FILES, 'lecture.synod.json': lecture });
    const correctedSite = server.files;
    server.files = new Map([...correctedSite, ['course.json', Buffer.from(course)]]);
    const profile = await openReleasedProfile(browser, release, server.address);
    const page = await profile.newPage();
    const [lab, errors] = [new LabPage(page), watchErrors(page)];
    await lab.open(server.address);
    await page.getByText('Open the laboratory').click();

    await test.step('a new backup has everything that the release backed up', async () => {
      await lab.openDrawer('My runs');
      const current = JSON.parse((await lab.download(() => lab.button('Back up everything').click())).text) as BackupJson;
      // The steps below check the records that have replaced the others.
      const replaced = listReplacedKeys(new Map(backup.items.map(({ data }) => data)));
      expect(current.items).toEqual(expect.arrayContaining(backup.items.filter(({ data: [key] }) => !replaced.includes(key))));
      expect(contentByRunId(current)).toMatchObject(contentByRunId(backup));
      await page.keyboard.press('Escape');
    });

    await test.step('the lectures', async () => {
      const findLecture = (caption: string): RunAnnotations =>
        backup.runs.find(({ data }) => data.about.bookmarks.some(({ title }) => title === caption))!.data.about;
      await expectLecture(lab, findLecture(CHAPTER_STOP.title));
      expect((await lab.frame()).board!.story, 'the run is still a chapter').toBeDefined();
      await expectLecture(lab, findLecture(FAILOVER_LECTURE.caption));
    });

    if (release !== '0.3.0')
      await test.step('the drafts of an exam and a table', async () => {
        await lab.choose('Teach', 'Exams and handouts');
        await page.getByRole('switch', { name: 'Answers' }).click();
        await expect(page.getByRole('article', { name: 'Question 6' })).toContainText(DRAFT_TABLE.answer);
        await lab.button('Close').click();
        await lab.choose('Scenarios', 'Start from a table or diagram');
        await expect(page.getByRole('dialog', { name: 'Table of logs' })).toContainText(DRAFT_TABLE.answer);
        await page.keyboard.press('Escape');
      });

    await test.step('Build Paxos', async () => {
      await lab.choose('Learn', 'Build Paxos');
      await expect(lab.button(/^Level 2 of \d+, 1 passed/)).toBeVisible();
      const { text } = await lab.download(() => lab.button('Download rules.js').click());
      for (const code of [LEVEL_REPAIR, LEVEL_DRAFT]) expect(text).toContain(code);
    });

    const expectCourseWork = async (caption: string, goals: string, step: string): Promise<void> => {
      await page.goto(`${server.address}#course=lecture`);
      await expect(lab.headline()).toHaveText(caption);
      expect(await listBookmarks(lab)).toContain('My experiment');
      await lab.button('Next').click();
      await expect(page.locator('.answer[aria-pressed="true"]')).toContainText('Yes');
      // The lecture's address continues at the step where it was left.
      await lab.button('Back').click();
      await expect(lab.headline()).toHaveText(caption);
      await page.goto(`${server.address}#course=homework`);
      await expectHomework(page, goals);
      expect(await lab.digest()).toMatchObject({ disksMatchStore: true });
      await page.goto(`${server.address}#course=lesson`);
      await expectLessonAnswer(page, step);
    };

    if (!['0.3.0', '0.5.0'].includes(release))
      await test.step('the position in the course’s lecture', async () => {
        await page.goto(`${server.address}#course=lecture`);
        await expect(lab.headline()).toHaveText('My experiment');
        await lab.command('Go to the start');
      });

    await test.step('the course work, before and after a correction', async () => {
      await expectCourseWork('Caption 0', '1 of 1', 'step 2 of 3');
      server.files = correctedSite;
      await page.goto('about:blank');
      await expectCourseWork('Corrected', '1 of 2', 'step 3 of 4');
    });
    await profile.close();
    expect(errors).toEqual([]);
  });

// `released-copies.test.ts` checks the files, links and course in CI, with the backup of the same profile.
for (const release of readdirSync(RECORDS_FOLDER).filter((name) => existsSync(`${RECORDS_FOLDER}/${name}/received`)))
  test(`a profile of release ${release} continues its files, links, lectures and grading`, async ({ browser, server, publish }) => {
    test.slow();
    const received = readRecordedFolder(release, 'received');
    await publish(listRecordedCourseFiles(RECORDED_COURSE_ID, readRecordedFolder(release, 'published')));
    const republishedSite = server.files;
    server.files = new Map([...republishedSite, ['course.json', Buffer.from(readRecord(release, 'course.json'))]]);
    const profile = await openReleasedProfile(browser, release, server.address);
    const page = await profile.newPage();
    const [lab, errors] = [new LabPage(page), watchErrors(page)];
    const expectRun = (expected: Partial<RunViewModel>): Promise<void> => expect.poll(() => lab.run()).toMatchObject(expected);
    const expectAnswer = (): Promise<void> =>
      expect(page.locator('.answer[aria-pressed="true"]')).toContainText(RECEIVED_ANSWERS.answers[0]!);
    const storedRuns = Object.keys(contentByRunId(JSON.parse(readFileSync(backupPath(release), 'utf8')) as BackupJson));
    const expectStoredRun = async (): Promise<void> => expect(storedRuns).toContain((await lab.run()).id);

    await test.step('the preferences, the open run and its drafts', async () => {
      await lab.open(server.address);
      await expect(page.getByRole('link', { name: /^Quorum/ })).toHaveAttribute('href', new RegExp(COURSE_PICTURE));
      await page.getByText('Open the laboratory').click();
      await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
      await expectRun({ title: DRAFTS.run });
      await lab.choose('Teach', 'Make an assignment');
      await expect(page.getByRole('dialog').getByLabel('Question')).toHaveValue(DRAFTS.question);
      await page.keyboard.press('Escape');
      await lab.command('Export slides…');
      await expect(page.getByRole('switch', { name: 'Fixed slot range' })).toBeChecked();
      await page.keyboard.press('Escape');
    });

    await test.step('each file and link continues its copy', async () => {
      for (const item of Object.values(RECEIVED))
        for (const route of ['link', 'file']) {
          if (route === 'link') await visit(lab, server.address + received[item.link]!.trim());
          else {
            await lab.choose('Scenarios', 'New run');
            await expect.poll(async () => (await lab.run()).title).not.toContain(item.title);
            await dropFiles(page, [[item.file, received[item.file]!]]);
          }
          if (item === RECEIVED.assignment) await expectRun({ student: STUDENTS[1].id, notes: STUDENTS[1].answer });
          else {
            await expectRun(item === RECEIVED.lecture ? { title: `${item.title} 1` } : { notes: noteOn(item.title) });
            await expectAnswer();
          }
          await expectStoredRun();
        }
      await dropFiles(page, [[RECEIVED_LESSON.file, received[RECEIVED_LESSON.file]!]]);
      await expectLessonAnswer(page, `${RECEIVED_LESSON.title} step 2 of 3`);
    });

    await test.step('the other student’s attempt', async () => {
      await visit(lab, server.address + received[RECEIVED.assignment.link]!.trim());
      await lab.button('Change ID').click();
      await page.getByRole('textbox', { name: 'Student ID' }).fill(STUDENTS[0].id);
      await lab.button('Start my variant').click();
      await expect(page.getByLabel('Your answer')).toHaveValue(STUDENTS[0].answer);
    });

    await test.step('the course’s lecture, before and after this release has published it', async () => {
      for (const site of [server.files, republishedSite]) {
        server.files = site;
        await visit(lab, `${server.address}#course=${COURSE_LECTURE.id}`);
        await expectRun({ notes: noteOn(COURSE_LECTURE.title) });
        await expectAnswer();
        await expect(lab.button('Part 1 of 2')).toBeVisible();
        await expectStoredRun();
      }
    });

    await test.step('the user’s own lecture', async () => {
      await lab.openDrawer('My runs');
      await lab.button(OWN_LECTURE.title).click();
      await expect(listParts(lab)).toHaveText([...OWN_LECTURE.parts]);
      await listParts(lab).last().click();
      await expectRun({ title: OWN_LECTURE.parts[2] });
      expect((await lab.run()).branches.map(({ current }) => current)).toEqual([false, true]);
    });

    await test.step('the marks and the gradebook', async () => {
      const grader = await openGrades(lab, received);
      await grader.getByRole('radio', { name: /Written answers/ }).click();
      const mark = grader.getByRole('group', { name: `Mark for ${STUDENTS[0].name}` });
      await expect(mark.getByLabel(`Mark (of ${GRADING.maxMark})`)).toHaveValue(GRADING.mark);
      await expect(mark.getByLabel('Comment')).toHaveValue(GRADING.comment);
      await grader.getByRole('radio', { name: 'Gradebook' }).click();
      await expect(grader.getByLabel('Grade for full points')).toHaveValue(GRADING.maxGrade);
      await expect(grader.getByRole('region', { name: 'Filled in', exact: true })).toContainText('Ada Lovelace: 16');
    });
    await profile.close();
    expect(errors).toEqual([]);
  });
