// The steps of `record-release.spec.ts` that exchange files and links, grade a class, and build a lecture with parts.
import { test } from '@playwright/test';
import { readReleasedFile } from '../../src/app/released-files-testing.ts';
import { addRunToLecture } from '../support/class-lecture.ts';
import { answerLesson, COURSE_FILES, elect, visit } from '../support/course-work.ts';
import { dropFiles } from '../support/drop-files.ts';
import { expect, type LabPage } from '../support/lab.ts';
import { LESSON, START } from '../support/sample-course.ts';
import { addBookmark } from '../support/sample-lecture.ts';
import {
  COURSE_LECTURE,
  COURSE_PICTURE,
  DRAFTS,
  GRADING,
  openGrades,
  noteOn,
  OWN_LECTURE,
  RECEIVED,
  RECEIVED_LESSON,
  RECEIVED_ANSWERS,
  STUDENTS,
  type TextsByName,
} from './released-work.ts';

const PICTURE = '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 10 10"><circle cx="5" cy="5" r="4"/></svg>\n';

const openRun = (lab: LabPage, title: string): Promise<void> => lab.world(`title ${title}\n${START}`);

/** Opens a new run, and selects two steps. The first one has a question. The drawer stays open. */
async function prepareRun(lab: LabPage, title: string): Promise<void> {
  await openRun(lab, title);
  const steps = (await lab.openDrawer('Lecture and notes')).getByRole('list', { name: 'Steps of the lecture' });
  for (const [i, row] of [4, 1].entries()) {
    await steps.getByRole('checkbox').nth(row).click();
    await expect.poll(async () => (await lab.run()).bookmarks.length).toBe(i + 1);
  }
  await lab.button('Done').click();
  await addBookmark(lab.page, {
    title: `${title} begins`,
    notes: 'Wait for hands.',
    ask: `What does “${title}” show?`,
    ...RECEIVED_ANSWERS,
  });
}

/** A link's origin is the test's server, so only its fragment is kept. */
const toFragment = (link: string): string => `${new URL(link).hash}\n`;

async function shareStudentCopy(lab: LabPage, { file, link }: { readonly file: string; readonly link: string }): Promise<TextsByName> {
  const { text } = await lab.download(() => lab.share('Save as a file', 'Student copy'));
  await lab.page.evaluate(() => navigator.clipboard.writeText(''));
  await lab.share('Copy a link', 'Student copy');
  const readClipboard = (): Promise<string> => lab.page.evaluate(() => navigator.clipboard.readText());
  await expect.poll(readClipboard).not.toBe('');
  return { [file]: text, [link]: toFragment(await readClipboard()) };
}

async function prepareLecture(lab: LabPage, title: string, isFirst: boolean): Promise<void> {
  await prepareRun(lab, `${title} 1`);
  await startLecture(lab, title, isFirst);
  await openRun(lab, `${title} 2`);
  await lab.openDrawer('Lecture and notes');
  await addRunToLecture(lab, title);
}

async function startLecture(lab: LabPage, title: string, isFirst: boolean): Promise<void> {
  await lab.openDrawer('Lecture and notes');
  if (isFirst) return addRunToLecture(lab, title, { isFirst });
  await lab.button('Add this run to a lecture').click();
  await lab.page.getByRole('menuitem', { name: /new lecture/i }).click();
  await expect(lab.page.getByRole('textbox', { name: 'Lecture title' })).toHaveValue('My lecture');
  await lab.page.getByRole('textbox', { name: 'Lecture title' }).fill(title);
}

async function shareAssignment(lab: LabPage): Promise<TextsByName> {
  const { page } = lab;
  const { title, file, link } = RECEIVED.assignment;
  await openRun(lab, title);
  await fillInAssignment(lab, 'Make n5 the leader. Why does it win?');
  await page.getByText('More options', { exact: true }).click();
  await page.getByLabel('Points for the written answer').fill('2');
  const { text } = await lab.download(() => lab.button('Save as a file').click());
  await page.evaluate(() => navigator.clipboard.writeText(''));
  await lab.button('Copy a link').click();
  const readClipboard = (): Promise<string> => page.evaluate(() => navigator.clipboard.readText());
  await expect.poll(readClipboard).not.toBe('');
  await page.keyboard.press('Escape');
  return { [file]: text, [link]: toFragment(await readClipboard()) };
}

/** The editor stays open. */
export async function fillInAssignment(lab: LabPage, question: string): Promise<void> {
  const { page } = lab;
  await lab.choose('Teach', 'Make an assignment');
  await page.getByRole('dialog').getByLabel('Question').fill(question);
  await page.getByRole('combobox', { name: 'Goal type' }).click();
  await page.getByRole('option', { name: 'Custom condition' }).click();
  await page.getByLabel('Condition').fill('leader n5');
  await page.keyboard.press('Enter');
}

/** `teacher` has a profile of its own. */
export async function prepareMaterial(teacher: LabPage): Promise<Readonly<Record<'received' | 'published', TextsByName>>> {
  const lesson = COURSE_FILES['lesson.md'].replace('# Majorities\n', `# ${RECEIVED_LESSON.title}\n`);
  const received: Record<string, string> = { [RECEIVED_LESSON.file]: lesson, ...(await shareAssignment(teacher)) };
  for (const run of [RECEIVED.fileRun, RECEIVED.linkRun]) {
    await prepareRun(teacher, run.title);
    Object.assign(received, await shareStudentCopy(teacher, run));
  }
  await prepareLecture(teacher, RECEIVED.lecture.title, true);
  Object.assign(received, await shareStudentCopy(teacher, RECEIVED.lecture));
  await prepareLecture(teacher, COURSE_LECTURE.title, false);
  const { text } = await teacher.download(() => teacher.share('Save as a file', 'Teacher copy'));
  await teacher.page.close();
  return { received, published: { [COURSE_LECTURE.file]: text, [COURSE_PICTURE]: PICTURE } };
}

async function answerQuestion({ page }: LabPage): Promise<void> {
  await page.locator('.answer', { hasText: RECEIVED_ANSWERS.answers[0]! }).click();
  await expect(page.locator('.answer[aria-pressed="true"]')).toBeVisible();
}

async function writeNote(lab: LabPage, title: string): Promise<void> {
  const notes = (await lab.openDrawer('Lecture and notes')).getByRole('textbox', { name: 'Notes' });
  await notes.fill(noteOn(title));
  await notes.blur();
  await expect.poll(async () => (await lab.run()).notes).toBe(noteOn(title));
  await lab.button('Close Lecture and notes').click();
}

async function solveAs(lab: LabPage, { name, answer }: (typeof STUDENTS)[number]): Promise<string> {
  const { page } = lab;
  await page.getByLabel('Your answer').fill(answer);
  await elect(lab, 5);
  await page.getByLabel('Your name').fill(name);
  return (await lab.download(() => lab.button('Save submission').click())).text;
}

async function enterStudentId(lab: LabPage, id: string): Promise<void> {
  await lab.page.getByRole('textbox', { name: 'Student ID' }).fill(id);
  await lab.button('Start my variant').click();
  await expect(lab.page.getByText(`Variant for student ID ${id}`)).toBeVisible();
}

/** Returns the submissions. */
export async function workOnMaterial(lab: LabPage, address: string, received: TextsByName): Promise<TextsByName> {
  const { page } = lab;
  const receive = async ({ title, file, link, route }: (typeof RECEIVED)[keyof typeof RECEIVED]): Promise<void> => {
    await (route === 'file' ? dropFiles(page, [[file, received[file]!]]) : visit(lab, address + received[link]!.trim()));
    await expect.poll(async () => (await lab.run()).title).toContain(title);
  };

  await test.step('a run from a file, and one from a link', async () => {
    for (const run of [RECEIVED.fileRun, RECEIVED.linkRun]) {
      await receive(run);
      await answerQuestion(lab);
      await writeNote(lab, run.title);
    }
  });

  await test.step('a lecture from a file, and one from the course', async () => {
    await receive(RECEIVED.lecture);
    await answerQuestion(lab);
    await visit(lab, `${address}#course=${COURSE_LECTURE.id}`);
    await answerQuestion(lab);
    await writeNote(lab, COURSE_LECTURE.title);
  });

  await test.step('a lesson from a file', async () => {
    await dropFiles(page, [[RECEIVED_LESSON.file, received[RECEIVED_LESSON.file]!]]);
    await expect(page.locator('.lesson-where')).toContainText(RECEIVED_LESSON.title);
    await answerLesson(lab);
  });

  return test.step('attempts under two student IDs', async () => {
    const [ada, ben] = STUDENTS;
    await receive(RECEIVED.assignment);
    await enterStudentId(lab, ada.id);
    const first = await solveAs(lab, ada);
    await lab.button('Change ID').click();
    await enterStudentId(lab, ben.id);
    await page.getByLabel('Your answer').fill('A first try.');
    await lab.button('Start again').click();
    await expect(page.getByLabel('Your answer')).toHaveValue('');
    return { [ada.file]: first, [ben.file]: await solveAs(lab, ben) };
  });
}

export async function gradeClass(lab: LabPage, received: TextsByName): Promise<void> {
  const { page } = lab;
  const grader = await openGrades(lab, received);
  await grader.getByRole('radio', { name: /Written answers/ }).click();
  await grader.getByLabel('Maximum mark').fill(GRADING.maxMark);
  await page.keyboard.press('Tab');
  const mark = grader.getByRole('group', { name: `Mark for ${STUDENTS[0].name}` });
  await mark.getByLabel(`Mark (of ${GRADING.maxMark})`).fill(GRADING.mark);
  await mark.getByLabel('Comment').fill(GRADING.comment);
  await grader.getByRole('radio', { name: 'Gradebook' }).click();
  await grader.getByLabel('Grade for full points').fill(GRADING.maxGrade);
  await grader.getByRole('group', { name: STUDENTS[0].name }).getByRole('button', { name: 'Choose a student' }).click();
  await page.getByRole('option', { name: /^Ada Lovelace/ }).click();
  await grader.getByRole('radio', { name: /^Submissions/ }).click();
  await grader.getByRole('button', { name: /^Ignore the ID/ }).click();
  await grader.getByRole('radio', { name: 'Gradebook' }).click();
  await expect(grader.getByRole('region', { name: 'Filled in', exact: true })).toContainText('Ada Lovelace');
  await page.keyboard.press('Escape');
  await expect(grader).toHaveCount(0);
}

/** Returns the lecture's teacher copy. */
export async function prepareOwnLecture(lab: LabPage): Promise<string> {
  const { title, parts } = OWN_LECTURE;
  await prepareRun(lab, parts[0]);
  await startLecture(lab, title, false);
  for (const part of parts.slice(1)) {
    await openRun(lab, part);
    if (part === parts[2]) {
      await lab.button('Back').click();
      await elect(lab, 3);
      expect((await lab.run()).branches.map(({ current }) => current)).toEqual([false, true]);
    }
    await lab.openDrawer('Lecture and notes');
    await addRunToLecture(lab, title);
  }
  return (await lab.download(() => lab.share('Save as a file', 'Teacher copy'))).text;
}

/** Leaves the records that no other step has stored. */
export async function useOtherFeatures(lab: LabPage, address: string): Promise<void> {
  const { page } = lab;
  await test.step('a new attempt that follows a saved submission', async () => {
    await dropFiles(page, [['submission.synod', readReleasedFile('0.5.0', 'submission.synod')]]);
    await lab.button('Start again').click();
    await expect(page.getByLabel('Your answer')).toHaveValue('');
  });

  await test.step('a finished lesson, with a review question', async () => {
    await dropFiles(page, [
      ['review.md', LESSON.replace('# Majorities', '# A review').replace('## One', '- Builds on: one-log\n\n## One')],
    ]);
    await lab.button('Finish').click();
    await page.getByRole('group', { name: 'From earlier lessons' }).locator('.answer').first().click();
  });

  await test.step('a move in Be the node', async () => {
    await visit(lab, `${address}#practise=acceptor&seed=7&edition=2`);
    await expect(page.getByRole('dialog', { name: /^You are n\d$/ }).locator(':focus')).toHaveCount(1);
    for (const key of ['1', '1', '1', 'Enter']) await page.keyboard.press(key);
    await page.waitForFunction(() => Object.keys(localStorage).some((key) => key.includes('practice/')));
    await page.keyboard.press('Escape');
  });

  await test.step('a run with a broken rule, and its original', async () => {
    await visit(lab, `${address}#world=calm`);
    await openRun(lab, 'The original');
    const rules = await lab.openDrawer('Break a rule');
    await rules.getByRole('switch', { name: 'Overwrite lease' }).click();
    await rules.getByRole('button', { name: /^Find what/ }).click();
    await rules.getByRole('button', { name: 'Show the example' }).click();
    await lab.button('Back to the original run').click();
    await expect.poll(async () => (await lab.run()).title).toBe('The original');
  });

  await test.step('the drafts of an assignment and of slides', async () => {
    await openRun(lab, DRAFTS.run);
    await fillInAssignment(lab, DRAFTS.question);
    await page.keyboard.press('Escape');
    await lab.command('Export slides…');
    await page.getByRole('dialog').getByText('More options').click();
    await page.getByRole('switch', { name: 'Fixed slot range' }).click();
    await page.keyboard.press('Escape');
  });

  await test.step('preferences', async () => {
    await lab.command('Theme, panels and notation…');
    await page.getByRole('radio', { name: 'Dark', exact: true }).click();
    await page.keyboard.press('Escape');
  });
}
