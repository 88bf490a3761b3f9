// Screenshot states for each phase of the lesson player, and for the first stop of the first lesson in each course part.
import { expect, type Locator } from '@playwright/test';
import {
  COURSE_UNITS,
  getBuiltInLesson,
  inlineToPlainText,
  optionDisplayOrder,
} from '../../../../src/addons/classroom/lessons/model/index.ts';
import { leaveAnsweredStop, stepUntilVisible } from '../../../../e2e/support/lesson-steps.ts';
import type { ScreenshotSetups, PageDriver } from '../page-driver.ts';

/** A lesson that has both kinds of question and a task. */
const SAMPLE_LESSON = getBuiltInLesson('leader-dies');

async function beginLesson(t: PageDriver, id: string): Promise<Locator> {
  await t.open();
  const lesson = getBuiltInLesson(id);
  const drawer = await t.drawer(1);
  await drawer.locator('.path-more > summary').click();
  await drawer.getByRole('button', { name: `Start ${lesson.title}`, exact: true }).click();
  const player = t.page.locator('[data-part="lesson"]');
  await expect(player.getByRole('heading', { name: inlineToPlainText(lesson.stops[0]!.title) })).toBeVisible();
  await expect(player).toHaveAttribute('data-phase', 'there');
  return player;
}

/** Advances to the given lesson stop, answering every earlier question correctly. */
async function goToStop(t: PageDriver, stop: number): Promise<Locator> {
  const player = await beginLesson(t, SAMPLE_LESSON.id);
  for (let i = 0; i < stop; i++) await goToNextStop(player, i);
  return player;
}

/** Moves to the next lesson stop. `option` defaults to the correct answer. */
async function goToNextStop(player: Locator, stop: number, option?: number): Promise<void> {
  const { question } = SAMPLE_LESSON.stops[stop]!;
  if (question !== null)
    await player
      .locator('.answer')
      .nth(option ?? optionPosition(stop, true))
      .click();
  await leaveAnsweredStop(player.page(), SAMPLE_LESSON.stops[stop]!);
  const next = SAMPLE_LESSON.stops[stop + 1];
  const destination =
    next === undefined ? player.locator('.lesson-finish') : player.getByRole('heading', { name: inlineToPlainText(next.title) });
  await stepUntilVisible(destination);
}

/** Display position of the first option whose correctness equals `isCorrect`. */
function optionPosition(stop: number, isCorrect: boolean): number {
  const question = SAMPLE_LESSON.stops[stop]!.question!;
  return optionDisplayOrder(question).findIndex((option) => question.options[option]!.right === isCorrect);
}

async function answerAtOnce(t: PageDriver, isCorrect: boolean): Promise<void> {
  const stop = SAMPLE_LESSON.stops.findIndex((s) => s.question?.answered === 'at-once');
  const player = await goToStop(t, stop);
  await player.locator('.answer').nth(optionPosition(stop, isCorrect)).click();
  await expect(player.locator('.lesson-reply')).not.toHaveCount(0);
}

const FIRST_STOPS: ScreenshotSetups = Object.fromEntries(
  COURSE_UNITS.map(({ lessonIds }) => lessonIds[0]!).map((id) => [
    `lesson-first-${id}`,
    async (t: PageDriver) => void (await beginLesson(t, id)),
  ]),
);

export const LESSON_SCREENSHOTS: ScreenshotSetups = {
  ...FIRST_STOPS,
  'lesson-running': async (t) => {
    const player = await beginLesson(t, SAMPLE_LESSON.id);
    await player.locator('.answer').first().click();
    await expect(player).toHaveAttribute('data-phase', 'running');
  },
  'lesson-wrong': async (t) => {
    const player = await beginLesson(t, SAMPLE_LESSON.id);
    await goToNextStop(player, 0, optionPosition(0, false));
  },
  'lesson-right': async (t) => void (await goToStop(t, 1)),
  'lesson-wrong-at-once': (t) => answerAtOnce(t, false),
  'lesson-right-at-once': (t) => answerAtOnce(t, true),
  'lesson-strayed': async (t) => {
    const player = await beginLesson(t, SAMPLE_LESSON.id);
    await t.key('x');
    await expect(player.getByRole('button', { name: 'Back to the lesson' })).toBeVisible();
  },
  'lesson-task': async (t) => {
    const stop = SAMPLE_LESSON.stops.findLastIndex((s) => s.task !== null);
    const player = await goToStop(t, stop);
    await t.scrollToTop(player.locator('.lesson-task'));
  },
  'lesson-finish': async (t) => {
    const last = SAMPLE_LESSON.stops.length - 1;
    const player = await goToStop(t, last);
    await goToNextStop(player, last);
    await player.locator('.lesson-finish').scrollIntoViewIfNeeded();
  },
  'lesson-list-after': async (t) => {
    const player = await goToStop(t, 2);
    await player.getByRole('button', { name: 'Leave the lesson' }).click();
    await t.drawer(1);
  },
};
