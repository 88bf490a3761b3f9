// A week of a course. The teacher and the student restart their browsers before each task.
import { readFile, writeFile } from 'node:fs/promises';
import type { Locator } from '@playwright/test';
import { strToU8, zipSync } from 'fflate';
import { answerLesson, COURSE_FILES, expectHomework, expectLessonAnswer, writeAnswer } from '../support/course-work.ts';
import { dropFiles } from '../support/drop-files.ts';
import type { LabPage } from '../support/lab.ts';
import { expect, test as base } from '../support/new-user.ts';
import { RESTART_FIXTURES, type RestartFixtures } from '../support/restarts.ts';
import { COURSE_FIXTURES, START, synod, withList, type CourseFixtures } from '../support/sample-course.ts';

const test = base.extend<CourseFixtures>(COURSE_FIXTURES).extend<RestartFixtures>(RESTART_FIXTURES);

const TABLE = 'cluster 3 exact election=lazy\nholds n1 promised 1.n1, voted 1 1.n1 x=4\nholds n2 promised 1.n1\n';
const FIRST_DRAFT = `title Table
question n1 has voted for x=4.
goal leader n3 and crashed n1
answer-points 2
variants nodes:123,213
from below
${TABLE}`;
const WORKSHEET = `Identifier,"Full name","Email address",Status,Grade,"Maximum grade","Grade can be changed","Last modified (grade)","Feedback comments"
"Participant 101","Ada Lovelace",ada@example.edu,Submitted,,100.00,Yes,-,
`;

/** Opens an assignment's file, changes it in the editor, and returns the new file. */
async function editAssignment(lab: LabPage, file: string, change: (editor: Locator) => Promise<void>): Promise<string> {
  await dropFiles(lab.page, [['homework.txt', file]]);
  await lab.button('Edit').click();
  const editor = lab.page.getByRole('dialog', { name: 'Make an assignment' });
  await editor.getByText('More options', { exact: true }).click();
  await change(editor);
  await expect(editor.getByText('Earlier submissions still count.')).toBeVisible();
  return (await lab.download(() => editor.getByRole('button', { name: 'Save as a file' }).click())).text;
}

async function solveVariant(lab: LabPage): Promise<void> {
  const { page } = lab;
  await page.getByRole('textbox', { name: 'Student ID' }).fill('ada@example.edu');
  await lab.button('Start my variant').click();
  await expect(page.getByText('Variant for student ID ada@example.edu')).toBeVisible();
  const crashed = Number(/n(\d) is down/.exec(await page.locator('.assignment-goal').innerText())![1]);
  await page.evaluate(async (node) => {
    await window.synod.input({ kind: 'crash', node });
    await window.synod.input({ kind: 'campaign', node: 3 });
  }, crashed);
  await lab.until('leader n3');
  await writeAnswer(lab);
  await expectHomework(page, '1 of 1');
}

test('work, corrections and grades last through a week of a course', { tag: '@ci' }, async ({ restart, at, server, publish }) => {
  test.slow();
  const item = (id: string): string => `${server.address}#course=${id}`;
  const startTeacher = (): Promise<LabPage> => restart('#world=calm', 'teacher');
  const lesson = COURSE_FILES['lesson.md'];
  let homework = await test.step('the teacher publishes', async () => {
    const file = await editAssignment(await startTeacher(), FIRST_DRAFT, (editor) => editor.getByLabel('Title').fill('Week 3'));
    await publish(withList({ 'lecture.txt': `title A write\n${START}`, 'lesson.md': lesson, 'homework.synod.json': file }));
    return file;
  });

  const lectureStep = await test.step('the student works', async () => {
    await answerLesson(await restart(item('lesson')));
    await solveVariant(await restart(item('homework')));
    const student = await restart(item('lecture'));
    await student.nextUntil('x=1');
    return student.headline().innerText();
  });

  await test.step('the teacher corrects the titles, the points and an answer', async () => {
    homework = await editAssignment(await startTeacher(), homework, async (editor) => {
      await editor.getByLabel('Title').fill('Week 4');
      await editor.getByLabel('Points', { exact: true }).fill('2');
    });
    const corrected = lesson.replace('# Majorities', '# Quorums').replace('Certainly', 'Certainly, by now');
    await publish({ 'lesson.md': corrected, 'homework.synod.json': homework });
  });

  const submission = await test.step('the student returns and hands in', async () => {
    await expect((await restart(item('lecture'))).headline()).toHaveText(lectureStep);
    let student = await restart(item('lesson'));
    await expect(student.notice('Your teacher changed a question')).toBeVisible();
    await student.page.locator('.answer', { hasText: 'Certainly, by now' }).click();
    await expectLessonAnswer(student.page, 'Quorums step 2 of 3');
    await expectLessonAnswer((await restart(item('lesson'))).page, 'Quorums step 2 of 3');
    student = await restart(item('homework'));
    await expect(student.page.getByRole('region', { name: 'Week 4' })).toContainText('Variant for student ID ada@example.edu');
    await expectHomework(student.page, '1 of 1');
    await student.page.getByLabel('Your name').fill('Ada Lovelace');
    return (await student.download(() => student.button('Save submission').click())).text;
  });

  await test.step('the teacher corrects the time limit', async () => {
    homework = await editAssignment(await startTeacher(), homework, (editor) => editor.getByLabel('Time limit').fill('5000'));
  });

  await test.step('the teacher grades', async () => {
    const archive = zipSync({ 'Ada Lovelace_101_assignsubmission_file/homework.synod.json': strToU8(submission) });
    const openGrader = async (): Promise<[LabPage, Locator]> => {
      const teacher = await startTeacher();
      await dropFiles(teacher.page, [
        ['homework.synod.json', homework],
        ['class.zip', archive],
        ['Grades.csv', WORKSHEET],
      ]);
      const dialog = teacher.page.getByRole('dialog', { name: 'Grade submissions' });
      await expect(dialog.getByText('1 reached every goal')).toBeVisible();
      return [teacher, dialog];
    };
    const [, marking] = await openGrader();
    await marking.getByRole('radio', { name: /Written answers/ }).click();
    await marking.getByLabel('Mark (of 2)').fill('1');
    await marking.getByRole('radio', { name: 'Gradebook' }).click();
    await expect(marking.getByText('1 grade filled in')).toBeVisible();

    const [teacher, grader] = await openGrader();
    await grader.getByRole('radio', { name: 'Gradebook' }).click();
    const filled = (await teacher.download(() => grader.getByRole('button', { name: 'Save the filled gradebook' }).click())).text;
    expect(filled).toContain('ada@example.edu,Submitted,75.00,');

    await grader.getByRole('radio', { name: /^Submissions/ }).click();
    const marks = (await teacher.download(() => grader.getByRole('button', { name: 'Save as CSV', exact: true }).click())).text;
    const files = { 'homework.json': homework, 'class.zip': archive, 'grades.csv': WORKSHEET, 'marks.csv': marks };
    for (const [name, content] of Object.entries(files)) await writeFile(at(name), content);
    const options = ['--marks', at('marks.csv'), '--gradebook', at('grades.csv'), '--out', at('filled.csv')];
    await synod('grade', at('homework.json'), at('class.zip'), ...options);
    expect(await readFile(at('filled.csv'), 'utf8')).toBe(filled);
  });
});
