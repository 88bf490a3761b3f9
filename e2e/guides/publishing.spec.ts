import { findPageText, reloadPage } from '../support/lab.ts';
import { expect, test as base } from '../support/new-user.ts';
import {
  COURSE,
  COURSE_FIXTURES,
  expectCourseNotation,
  LESSON,
  solveAndSubmit,
  synod,
  type CourseFixtures,
} from '../support/sample-course.ts';
import { addBookmark } from '../support/sample-lecture.ts';

const test = base.extend<CourseFixtures>({ ...COURSE_FIXTURES, serviceWorkers: 'allow' });

const PRIVATE_TEXT = 'This will be in the exam';

test(
  'a teacher publishes a course, a student works through it, and a correction reaches the student',
  { tag: '@ci' },
  async ({ lab, page, at, server, publish, openInNewProfile }) => {
    await test.step('the site has the listed files, and nothing private', async () => {
      const teacher = await openInNewProfile('#world=failover');
      await addBookmark(teacher.page, { title: 'Where lecture 4 begins', notes: PRIVATE_TEXT });
      const run = await teacher.download(() => teacher.share('Save as a file', 'Teacher copy'));
      expect(run.text).toContain(PRIVATE_TEXT);
      const output = await publish({
        ...COURSE,
        'course.txt': `${COURSE['course.txt']}publish 04-failover.synod.json\n`,
        '04-failover.synod.json': run.text,
        'next-week.md': LESSON.replace('Majorities', PRIVATE_TEXT),
      });
      expect(output).toMatch(/^#course=homework-1 +Assignment: A new leader$/m);
      const findFiles = (text: string): string[] => [...server.files].filter(([, file]) => file.includes(text)).map(([name]) => name);
      expect(findFiles('Where lecture 4 begins')).not.toEqual([]);
      expect(findFiles(PRIVATE_TEXT)).toEqual([]);
    });

    await lab.open(`${server.address}#course=homework-1`);
    await expectCourseNotation(page, '1.1');
    await solveAndSubmit(lab, 5, at('ada.synod.json'));
    await expectCourseNotation(page, '2.5');
    await reloadPage(page);
    await expectCourseNotation(page, '2.5');
    expect(JSON.parse(await synod('grade', at('course/03-homework-1.txt'), at('ada.synod.json'), '--json'))).toMatchObject({
      grades: [{ author: 'Ada', verdict: 'passed' }],
    });

    await test.step('Learn lists the material, and a lesson only once', async () => {
      await (await lab.openDrawer('Learning path')).getByRole('button', { name: 'Majorities', exact: true }).click();
      await expect(lab.lessonHeading('One leader')).toBeVisible();
      await expectCourseNotation(page, '1.1');
      const drawer = await lab.openDrawer('Learning path');
      await expect(drawer.locator('.course-items > li')).toHaveText([/^The first lecture/, /^Majorities/, /^A new leader/, /failover/i]);
      await expect(drawer.getByText('Majorities', { exact: true })).toHaveCount(1);
      await drawer.getByRole('button', { name: 'Copy a link: The first lecture' }).click();
      await expect(lab.notice('Link copied, but it works only on this computer')).toBeVisible();
      expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(`${server.address}#course=lecture`);
      await drawer.getByRole('button', { name: 'The first lecture', exact: true }).click();
      await expect.poll(async () => [(await lab.run()).title, (await lab.frame()).event]).toEqual(['The first lecture', 0]);
    });

    await page.goto(`${server.address}#course=homework-9`);
    await expect(page.getByRole('alert').getByText('This course has no “homework-9”.')).toBeVisible();

    await test.step('a republished course is current at once, although the student has an offline copy', async () => {
      await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
      await publish({ '02-majorities.md': LESSON.replace('One leader', 'A corrected step') });
      await page.goto('about:blank');
      await page.goto(`${server.address}#course=majorities`);
      await expect(lab.lessonHeading('A corrected step')).toBeVisible();
    });

    await test.step('the course opens without the server', async () => {
      await page.close();
      await server.stop();
      // Requests now fail, which the `lab` fixture would report as errors of its page.
      const offline = await page.context().newPage();
      await offline.goto(`${server.address}#course=homework-1`);
      await expect(offline.locator('.assignment')).toContainText('Make the fifth server the leader.');
      await expect(findPageText(offline, 'The course may be out of date')).toBeVisible();
    });
  },
);
