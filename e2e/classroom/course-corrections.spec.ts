// A published item keeps its address, and a student's work survives corrections, other courses and an upgrade.
import {
  answerLesson,
  CORRECTED_FILES,
  COURSE_FILES,
  elect,
  expectHomework,
  expectLessonAnswer,
  listBookmarks,
  visit,
  writeAnswer,
} from '../support/course-work.ts';
import { LabPage, watchErrors, reloadPage } from '../support/lab.ts';
import { expect, test as base } from '../support/new-user.ts';
import { ASSIGNMENT, COURSE_FIXTURES, saveDownload, synod, type CourseFixtures } from '../support/sample-course.ts';
import { buildFailoverLecture, FAILOVER_LECTURE, addBookmark } from '../support/sample-lecture.ts';
import { TestServer } from '../support/test-server.ts';
import { openReleasedProfile, readRecord } from '../releases/released-work.ts';

const test = base.extend<CourseFixtures>(COURSE_FIXTURES);

const TEACHER_BOOKMARK = 'The value is chosen';
const CORRECTED_BOOKMARK = 'Every server knows the value';
const correctLecture = (trace: string): string => trace.replace(TEACHER_BOOKMARK, CORRECTED_BOOKMARK);

async function saveTeacherCopy(teacher: LabPage): Promise<string> {
  return (await teacher.download(() => teacher.share('Save as a file', 'Teacher copy'))).text;
}

async function expectDoneItems(lab: LabPage, count: number): Promise<void> {
  const drawer = await lab.openDrawer('Learning path');
  await expect(drawer.getByRole('button', { name: 'A new leader', exact: true })).toBeVisible();
  await expect(drawer.getByRole('img', { name: 'Done' })).toHaveCount(count);
  await expect(drawer.getByRole('button', { name: /^Edit: / })).toHaveCount(0);
}

test('corrections reach a student who has started, and no work is lost', async ({
  lab: teacher,
  at,
  server,
  publish,
  openInNewProfile,
}) => {
  await teacher.open();
  await buildFailoverLecture(teacher);
  const lecture = await saveTeacherCopy(teacher);
  const ownAddress = teacher.page.url();
  await publish({ ...COURSE_FILES, 'lecture.synod.json': lecture });
  const addressOf = (id: string): string => `${server.address}#course=${id}`;
  for (const id of ['homework', 'lesson', 'lecture']) {
    await visit(teacher, addressOf(id));
    expect(teacher.page.url()).toBe(addressOf(id));
  }
  const student = await openInNewProfile(teacher.page.url());
  const { page } = student;

  await test.step('the student starts all three', async () => {
    const { bookmarks } = await student.run();
    expect(bookmarks.map(({ text }) => text)).toEqual(Array(8).fill(''));
    await expect(student.headline()).toHaveText(bookmarks[0]!.title);
    await student.nextUntil(FAILOVER_LECTURE.caption);
    await page.locator('.answer', { hasText: FAILOVER_LECTURE.answers[0]! }).click();
    await elect(student, 3);
    await addBookmark(page, { title: 'My experiment', notes: 'Ask about this.' });
    await visit(student, addressOf('lesson'));
    await answerLesson(student);
    await visit(student, addressOf('homework'));
    await writeAnswer(student);
    await visit(student, addressOf('homework'));
    await elect(student, 5);
    await expectHomework(page, '1 of 1');
  });

  await visit(teacher, ownAddress);
  const lectureDrawer = await teacher.openDrawer('Lecture and notes');
  await teacher.button('Show the answers and all steps').click();
  await lectureDrawer.getByRole('button', { name: FAILOVER_LECTURE.caption }).click();
  const captionField = teacher.page.getByRole('textbox', { name: 'Caption' });
  await expect(captionField).toHaveValue(FAILOVER_LECTURE.caption);
  await captionField.fill('Nobody leads');
  await publish({ ...CORRECTED_FILES, 'lecture.synod.json': await saveTeacherCopy(teacher) });

  await test.step('a reload corrects the assignment', async () => {
    await reloadPage(page);
    await expect(student.notice('Your teacher changed the question and the goals')).toBeVisible();
    await expectHomework(page, '1 of 2');
    await expect(page).toHaveURL(addressOf('homework'));
    await expectDoneItems(student, 0);
    await elect(student, 4);
    await page.getByLabel('Your name').fill('Ada');
    await saveDownload(student.button('Save submission'), at('ada.synod.json'));
    expect(await synod('grade', at('course/homework.txt'), at('ada.synod.json'))).toContain('Every goal is reached');
  });

  await test.step('their addresses correct the lesson and the lecture', async () => {
    await visit(student, addressOf('lesson'));
    await expect(student.notice('Your teacher updated this lesson')).toContainText('Your progress is kept');
    await expectLessonAnswer(page, 'Quorums step 3 of 4');
    await visit(student, addressOf('lecture'));
    expect(await listBookmarks(student)).toEqual([...(await listBookmarks(teacher)), 'My experiment']);
    expect(await listBookmarks(student)).toContain('Nobody leads');
    expect((await student.run()).acts).toBe((await teacher.run()).acts + 1);
    await expect(student.headline()).toHaveText('My experiment');
    const [first] = (await student.run()).bookmarks;
    await visit(student, `${addressOf('lecture')}&event=${first!.event}`);
    await expect(student.headline()).toHaveText(first!.title);
    await student.nextUntil('Nobody leads');
    await expect(page.locator('.answer[aria-pressed="true"]')).toContainText(FAILOVER_LECTURE.answers[0]!);
    await expectDoneItems(student, 1);
  });

  await test.step('the plain address reports another starting run, and the earlier work stays reachable', async () => {
    await visit(student, addressOf('homework'));
    await publish({
      'homework.txt': ASSIGNMENT.replace('x=1', 'x=2'),
      'lesson.md': CORRECTED_FILES['lesson.md'].replace('Certainly', 'Yes'),
    });
    await visit(student, server.address);
    await page.keyboard.press('Escape');
    await expectHomework(page, '0 of 1');
    await student.pressInNotice('Your teacher changed the starting run', 'Open my earlier work');
    await expectHomework(page, '2 of 2');
  });

  await test.step('a question that lost the student’s option is asked again', async () => {
    await page.goto(addressOf('lesson'));
    await expect(student.notice('Your teacher changed a question')).toContainText('Step 3 has a new or changed question to answer');
    await expect(page.locator('.answer', { hasText: 'Yes' })).toBeEnabled();
    await (await student.openDrawer('Learning path')).getByRole('button', { name: 'Continue Quorums' }).click();
    await expectLessonAnswer(page, 'step 3 of 4');
  });
});

test('a profile of release 0.2.0 opens whole, and shares nothing with another course', async ({ browser, server, publish }) => {
  const releasedCourse = readRecord('0.2.0', 'course.json');
  const lecture = (JSON.parse(releasedCourse) as { items: { id: string; text: string }[] }).items.find(({ id }) => id === 'lecture')!.text;
  await publish({ ...COURSE_FILES, 'lecture.synod.json': lecture });
  const files = [...server.files, ['course.json', Buffer.from(releasedCourse)] as const];
  const otherCourse = ['course.json', Buffer.from(releasedCourse.replace('Distributed Systems', 'Databases'))] as const;
  const otherFiles = [...files, otherCourse].map(([name, file]) => [`/other/${name}`, file] as const);
  server.files = new Map([...files, ...otherFiles]);
  const profile = await openReleasedProfile(browser, '0.2.0', server.address);
  const page = await profile.newPage();
  const [student, errors] = [new LabPage(page), watchErrors(page)];

  const expectOtherCourseUntouched = async (): Promise<void> => {
    const other = new URL('/other/index.html', server.address).href;
    await visit(student, `${other}#event=0`);
    await expect(page.locator('.lesson')).toHaveCount(0);
    await visit(student, `${other}#course=lesson`);
    await expect(page.locator('.lesson-where')).toContainText('step 1 of 3');
    await expect(student.notice('You have work from another address')).toHaveCount(0);
  };
  const expectWork = async (bookmark: string, goals: string, step: string): Promise<void> => {
    await visit(student, `${server.address}#course=lecture`);
    expect(await listBookmarks(student)).toEqual([bookmark, 'My experiment']);
    await page.goto(`${server.address}#course=homework`);
    await expectHomework(page, goals);
    expect(await student.digest()).toMatchObject({ disksMatchStore: true });
    await page.goto(`${server.address}#course=lesson`);
    await expectLessonAnswer(page, step);
  };

  await expectOtherCourseUntouched();
  await visit(student, `${server.address}#course=lesson`);
  await expectDoneItems(student, 1);
  await expectWork(TEACHER_BOOKMARK, '1 of 1', 'step 2 of 3');
  await expectOtherCourseUntouched();
  await expectDoneItems(student, 0);
  await publish({ ...CORRECTED_FILES, 'lecture.synod.json': correctLecture(lecture) });
  server.files = new Map([...server.files, ...otherFiles]);
  await expectWork(CORRECTED_BOOKMARK, '1 of 2', 'step 3 of 4');
  await profile.close();
  expect(errors).toEqual([]);
});

test('a variant in a frame of another site says where it is stored, and is resumed there', async ({ page, server, publish }) => {
  await publish({ 'course.txt': 'publish homework.txt\n', 'homework.txt': ASSIGNMENT.replace('from below', 'variants on\nfrom below') });
  const html = `<!doctype html><link rel="icon" href="data:,"><iframe src="${server.address}#course=homework" width="1300" height="620"></iframe>`;
  const platform = await new TestServer(new Map([['index.html', Buffer.from(html)]])).start();
  try {
    await page.goto(platform.address);
    const frame = page.frameLocator('iframe');
    await frame.getByLabel('Student ID').fill('ada');
    await frame.getByRole('button', { name: 'Start my variant' }).click();
    await expect(frame.locator('.assignment')).toContainText('only for the site that embeds this page');
    await page.goto('about:blank');
    await page.goto(platform.address);
    await expect(frame.locator('.assignment')).toContainText('Variant for student ID ada');
  } finally {
    await platform.stop();
  }
});

test('a second tab takes the run over to correct it, and the first tab gets its work', async ({ lab, page, server, publish }) => {
  await publish({ 'course.txt': 'publish homework.txt\n', 'homework.txt': ASSIGNMENT });
  await lab.open(`${server.address}#course=homework`);
  await publish(CORRECTED_FILES);
  const second = new LabPage(await page.context().newPage());
  await second.open(page.url());
  await writeAnswer(second);
  await second.page.close();
  await reloadPage(page);
  await expectHomework(page, '0 of 2');
});
