// A course with a lecture, a lesson and an assignment, a student's work on it, and the teacher's corrections.
import type { Page } from '@playwright/test';
import { expect, type LabPage } from './lab.ts';
import { ASSIGNMENT, LESSON } from './sample-course.ts';

const QUESTION =
  '### Question: Is the value chosen?\n\n- [x] Certainly\n  > Right. A majority voted.\n- [ ] Not yet\n  > Count the votes.\n';

export const COURSE_FILES = {
  'course.txt': 'title Distributed Systems\npublish lecture.synod.json\npublish lesson.md\npublish homework.txt\n',
  'lesson.md': `${LESSON}\n## The votes\n\nAll servers voted.\n\n${QUESTION}\n## The end\n\nThat is all.\n`,
  'homework.txt': ASSIGNMENT,
};

export const CORRECTED_FILES = {
  'lesson.md': COURSE_FILES['lesson.md']
    .replace('# Majorities', '# Quorums')
    .replace('## The votes', '## A new step\n\nLook at the log.\n\n## The votes')
    .replace(/(- \[x\].*\n.*\n)(.*\n.*\n)/, '$2$1'),
  'homework.txt': ASSIGNMENT.replace('the leader.', 'the leader, then the fourth.').replace('from below', 'goal leader n4\nfrom below'),
};

const WRITTEN_ANSWER = 'It has the highest ballot.';

/** Loads the page anew, as a link on a learning platform does. */
export async function visit(lab: LabPage, url: string): Promise<void> {
  await lab.page.goto('about:blank');
  await lab.open(url);
}

export async function elect(lab: LabPage, node: number): Promise<void> {
  await lab.card(node).click({ button: 'right' });
  await lab.page.getByRole('menuitem', { name: /^Start an election/ }).click();
  await lab.until(`leader n${node}`);
}

export async function writeAnswer(lab: LabPage): Promise<void> {
  await lab.page.getByLabel('Your answer').fill(WRITTEN_ANSWER);
  await expect.poll(async () => (await lab.run()).notes).toBe(WRITTEN_ANSWER);
}

export async function answerLesson(lab: LabPage): Promise<void> {
  await lab.button('Next').click();
  await lab.page.locator('.answer', { hasText: 'Certainly' }).click();
  await expectLessonAnswer(lab.page, 'step 2 of 3');
}

export async function expectLessonAnswer(page: Page, position: string): Promise<void> {
  await expect(page.locator('.lesson-where')).toContainText(position);
  await expect(page.locator('.lesson-reply')).toHaveAttribute('data-right', 'true');
}

export async function expectHomework(page: Page, progress: string): Promise<void> {
  await expect(page.locator('.assignment-progress')).toContainText(progress);
  await expect(page.getByLabel('Your answer')).toHaveValue(WRITTEN_ANSWER);
}

export const listBookmarks = async (lab: LabPage): Promise<string[]> => (await lab.run()).bookmarks.map(({ title }) => title);
