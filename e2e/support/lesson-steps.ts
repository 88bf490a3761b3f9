// End-to-end helpers that work through a lesson as a student would.
import { inlineToPlainText, optionDisplayOrder, type Lesson, type LessonStop } from '../../src/addons/classroom/lessons/model/index.ts';
import { findFinishingStop, turnOf } from '../../src/addons/classroom/lessons/model/lesson.ts';
import { expect, type LabPage } from './lab.ts';
import type { Locator, Page } from '@playwright/test';

export async function beginLesson(lab: LabPage, lesson: Lesson): Promise<Locator> {
  await lab.openPaused();
  const drawer = await lab.openDrawer('Learning path');
  await drawer.locator('.path-more > summary').click();
  await drawer.getByRole('button', { name: `Start ${lesson.title}`, exact: true }).click();
  return waitForFirstLessonStop(lab, lesson);
}

/** Waits for the first lesson stop and returns the lesson player's locator. */
export async function waitForFirstLessonStop(lab: LabPage, lesson: Lesson): Promise<Locator> {
  const player = lab.page.locator('[data-part="lesson"]');
  await expect(player.getByRole('heading', { name: inlineToPlainText(lesson.stops[0]!.title) })).toBeVisible();
  return player;
}

/** Presses Next for each step between two stops, until `destination` is visible. */
export async function stepUntilVisible(destination: Locator): Promise<void> {
  await expect(async () => {
    // The check and the click are one task, so that Next is never pressed at the stop.
    await destination.page().evaluate(() => {
      if (document.querySelector('.lesson[data-phase="running"]') !== null) document.querySelector<HTMLElement>('.step-next')!.click();
    });
    expect(await destination.isVisible()).toBe(true);
  }).toPass({ intervals: [50] });
}

/** Leaves a stop whose question is answered. It leaves a turn to the lesson, and continues into the optional stops. */
export async function leaveAnsweredStop(page: Page, stop: LessonStop): Promise<void> {
  if (stop.question?.answered === 'as-it-happens' && turnOf(stop) === null) return;
  await page.getByRole('button', { name: /^(Next|Finish)$/ }).click();
  if (stop.endsRequiredPart === true) await page.getByRole('button', { name: 'Next', exact: true }).click();
}

/** Answers the question of stop `i`, checks the feedback, and advances to the next stop or the end of the lesson. */
export async function answerLessonStop(player: Locator, lesson: Lesson, i: number, right: boolean): Promise<void> {
  const stop = lesson.stops[i]!;
  await expect(player.getByRole('heading', { name: inlineToPlainText(stop.title) })).toBeVisible();
  await expect(player).toContainText(`step ${i + 1} of ${findFinishingStop(lesson, i) + 1}`);
  const { question } = stop;
  if (question === null) return;
  const chosen = question.options.findIndex((o) => o.right === right);
  const option = question.options[chosen]!;
  // The start of the step's text must be visible without scrolling.
  await expect(player.locator('.lesson-prose')).toBeInViewport();
  const position = optionDisplayOrder(question).indexOf(chosen);
  await expect(player.page().locator('.answer').nth(position)).toBeEnabled();
  await player.page().keyboard.press(String(position + 1));
  const reply = player.locator('.lesson-reply').filter({
    hasText: inlineToPlainText(option.feedback)
      .replace(/^Right\. /, '')
      .slice(0, 60),
  });
  if (question.answered === 'as-it-happens') await leaveAnsweredStop(player.page(), stop);
  await stepUntilVisible(reply);
  await expect(reply).toHaveAttribute('data-right', String(right));
  // After a wrong answer, the feedback includes the correct one.
  const answer = question.options.find((o) => o.right)!;
  if (!right) await expect(reply.locator('.lesson-right')).toContainText(inlineToPlainText(answer.text));
  await expect(reply).toBeInViewport();
  if (question.answered === 'at-once') await leaveAnsweredStop(player.page(), stop);
  const destination =
    i + 1 < lesson.stops.length
      ? player.getByRole('heading', { name: inlineToPlainText(lesson.stops[i + 1]!.title) })
      : player.getByText(`You finished “${lesson.title}”.`);
  await stepUntilVisible(destination);
}
