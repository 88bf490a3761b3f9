// Completes the first three lessons, "The leader dies" (with off-script actions), and "The phantom write", which violates an invariant on
// purpose.
import '../../src/protocols/register/all.ts';
import { getBuiltInLesson } from '../../src/addons/classroom/lessons/model/built-in-lessons.ts';
import { listBuiltInLessons, inlineToPlainText, type Lesson, type LessonQuestion } from '../../src/addons/classroom/lessons/model/index.ts';
import { simulateToLessonStop } from '../../src/addons/classroom/lessons/model/testing.ts';
import { expect, reloadPage, test, type LabPage } from '../support/lab.ts';
import { beginLesson, answerLessonStop, stepUntilVisible } from '../support/lesson-steps.ts';
import type { Locator } from '@playwright/test';

const lesson = getBuiltInLesson('leader-dies');

const phantom = getBuiltInLesson('phantom');

/** This lesson's steps wait for conditions that hold only briefly (`candidacy` and `election`). */
const stability = getBuiltInLesson('stability');

const FIRST_THREE = listBuiltInLessons().slice(0, 3);

test('a beginner takes the first three lessons and is asked missed questions again', async ({ lab, page }) => {
  await lab.open();
  await page.getByRole('group', { name: 'Where to start' }).getByRole('button', { name: 'Start lesson 1' }).click();
  const player = page.locator('[data-part="lesson"]');
  const missed = FIRST_THREE[0]!.reviewQuestions![0]!;
  for (const [n, lesson] of FIRST_THREE.entries())
    await test.step(lesson.title, async () => {
      // Answer the second lesson incorrectly to check the feedback.
      const right = n !== 1;
      for (const i of lesson.stops.keys()) await answerLessonStop(player, lesson, i, right);
      const questionCount = lesson.stops.filter((s) => s.question !== null).length;
      await expect(player).toContainText(`You answered ${right ? questionCount : 0} of ${questionCount} correctly.`);
      if (n === 1) await answerReviewQuestions(player, [missed, false], [FIRST_THREE[0]!.reviewQuestions![1]!, true]);
      if (n === 2) await answerReviewQuestions(player, [missed, true], [FIRST_THREE[1]!.reviewQuestions![0]!, true]);
      await expect(player.getByRole('button', { name: `Next: ${listBuiltInLessons()[n + 1]!.title}` })).toBeInViewport();
      if (n < 2) await player.getByRole('button', { name: `Next: ${listBuiltInLessons()[n + 1]!.title}` }).click();
    });
  await player.getByRole('button', { name: 'Explore this cluster' }).click();
  await expect(player).toHaveCount(0);
  expect((await lab.frame()).violation).toBeNull();
});

/** Answers the expected review questions in order, the first one by keyboard. */
async function answerReviewQuestions(player: Locator, ...expected: readonly (readonly [LessonQuestion, boolean])[]): Promise<void> {
  const group = player.getByRole('group', { name: 'From earlier lessons' });
  for (const [n, [question, right]] of expected.entries()) {
    await expect(group.getByRole('heading')).toHaveText(inlineToPlainText(question.ask));
    const option = group.locator('.answer', { hasText: inlineToPlainText(question.options.find((o) => o.right === right)!.text) });
    if (n === 0) await player.page().keyboard.press((await option.getAttribute('aria-keyshortcuts'))!);
    else await option.click();
    await expect(group.locator('.lesson-reply')).toHaveAttribute('data-right', String(right));
    await expect(group.locator('[data-verdict="right"]')).toContainText(inlineToPlainText(question.options.find((o) => o.right)!.text));
    await group.getByRole('button', { name: n + 1 < expected.length ? 'Next question' : 'Done' }).click();
  }
}

test('on a phone, the question is visible, and the explanation takes its place between two stops', async ({ lab, page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('#lesson=persist-first');
  const player = page.locator('[data-part="lesson"]');
  const explanation = page.getByRole('region', { name: 'Explanation' });
  const option = explanation.locator('.answer').first();
  await lab.button('Guided view').click();
  await lab.button('Question').click();
  await expect(option).toBeInViewport({ ratio: 0.99 });
  await lab.button('Show the lesson').click();
  await expect(player.locator('.lesson-prose')).toBeInViewport();
  await lab.button('Question').click();
  await option.click();
  await expect(explanation.getByRole('heading')).toBeInViewport();
  await expect(player).toBeHidden();
  await stepUntilVisible(player.locator('.lesson-reply'));
  await expect(player.locator('.lesson-reply')).toBeInViewport();
});

for (const viewport of [
  { width: 1366, height: 650 },
  { width: 390, height: 664 },
])
  test(`after wrong answers, each step shows the start of its text at ${viewport.width}×${viewport.height}`, async ({ lab, page }) => {
    await page.setViewportSize(viewport);
    await page.goto(`#lesson=${lesson.id}`);
    await lab.ready();
    const player = page.locator('[data-part="lesson"]');
    const visibleTextHeight = (): Promise<number> =>
      player.locator('.lesson-prose').evaluate((text) => {
        const { bottom } = text.parentElement!.getBoundingClientRect();
        return Math.min(bottom, window.innerHeight) - text.getBoundingClientRect().top;
      });
    for (const [i, { title }] of lesson.stops.entries()) {
      await expect(player.getByRole('heading', { name: title })).toBeInViewport({ ratio: 0.99 });
      await expect.poll(visibleTextHeight).toBeGreaterThan(24);
      await answerLessonStop(player, lesson, i, false);
    }
  });

test("acting at a stop leaves the lesson's run, and the student can return to it", async ({ lab, page }) => {
  const player = await beginLesson(lab, lesson);
  await expect(player).toContainText('step 1 of');
  const { event, digest } = await lab.digest();
  await page.keyboard.press('x');
  await expect(player).toContainText('You changed the run');
  await player.getByRole('button', { name: 'Back to the lesson' }).click();
  await expect(player.getByRole('button', { name: 'Back to the lesson' })).toHaveCount(0);
  await expect.poll(async () => (await lab.digest()).event).toBe(event);
  expect((await lab.digest()).digest).toBe(digest);
  await expect(lab.card(1)).toHaveAttribute('data-status', 'up');
});

/** Asserts that the lesson player shows the given lesson step, and that the run is at the end of that step's scenario. */
async function expectAtStop(lab: LabPage, player: Locator, activeLesson: Lesson, stop: number): Promise<void> {
  await stepUntilVisible(player.getByRole('heading', { name: inlineToPlainText(activeLesson.stops[stop]!.title) }));
  await expect.poll(async () => (await lab.digest()).event).toBe(simulateToLessonStop(activeLesson, stop).world.events);
  await expect(player.getByRole('button', { name: 'Back to the lesson' })).toHaveCount(0);
}

/** Waits for the history entry to include the current event, then reloads. */
async function reload(lab: LabPage): Promise<void> {
  const { event } = await lab.digest();
  await expect.poll(() => lab.page.evaluate(() => JSON.stringify(history.state))).toMatch(new RegExp(`event=${event}\\b`));
  await reloadPage(lab.page);
  await lab.ready();
}

test('a lesson resumes after a reload, whether at a stop or between stops', async ({ lab, page }) => {
  const player = await beginLesson(lab, lesson);
  await player.locator('.answer').first().click();
  await expectAtStop(lab, player, lesson, 1);
  await reload(lab);
  await expectAtStop(lab, player, lesson, 1);
  await player.locator('.answer').first().click();
  await lab.button('Next').click();
  await expect(player).toHaveAttribute('data-phase', 'running');
  await reloadPage(page);
  await lab.ready();
  await expectAtStop(lab, player, lesson, 2);
  await player.getByRole('button', { name: 'Leave the lesson' }).click();
  const drawer = await lab.openDrawer('Learning path');
  await expect(drawer).toContainText('step 3 of 6');
});

test('Next and Back reach the same stops, even after a transient condition has passed', async ({ lab, page }) => {
  const player = await beginLesson(lab, stability);
  await player.locator('.answer').first().click();
  await expectAtStop(lab, player, stability, 1);
  await lab.button('Back').click();
  await expect(player).toContainText('step 1 of');
  await expectAtStop(lab, player, stability, 1);

  await lab.until(stability.stops[2]!.until!);
  for (let n = 0; n < 3; n++) await page.evaluate(() => window.synod.step('message', 1));
  await player.locator('.answer').first().click();
  await expectAtStop(lab, player, stability, 2);
});

test('a lesson shows a violation, continues past it, and then replays with all rules on', async ({ lab, page }) => {
  const player = await beginLesson(lab, phantom);
  const banners = page.getByRole('region', { name: 'Run status' });
  await expect(banners).toContainText('A rule is off.');
  await answerLessonStop(player, phantom, 0, true);
  const violationPanel = player.getByRole('region', { name: 'Invariant I9 is violated' });
  await expect(violationPanel).toContainText('The run stopped because Durable acknowledgments (I9) is violated.');
  await expect(lab.button('Compare with the rule on')).toHaveCount(0);
  await expect(page.getByRole('region', { name: 'Notices' }).locator('article')).toHaveCount(0);
  const stopped = await lab.digest();

  // The violation panel must reappear after returning to the current lesson step, and after a reload.
  await page.keyboard.press('ArrowLeft');
  await expect(violationPanel).toHaveCount(0);
  await stepUntilVisible(violationPanel);
  await reload(lab);
  await expect(violationPanel).toBeVisible();
  expect(await lab.digest()).toMatchObject({ event: stopped.event, digest: stopped.digest });

  // Continue past the violation, change the run, and return to the current stop.
  await answerLessonStop(player, phantom, 1, true);
  await expect(player.getByRole('heading', { name: phantom.stops[2]!.title })).toBeVisible();
  // The open question hides the checks, also after an action.
  await expect(banners).not.toContainText('Durable acknowledgments (I9)');
  const atReply = await lab.digest();
  await page.keyboard.press('x');
  await expect(player).toContainText('You changed the run');
  await expect(banners).not.toContainText('Durable acknowledgments (I9)');
  await player.getByRole('button', { name: 'Back to the lesson' }).click();
  await expect.poll(() => lab.digest()).toMatchObject({ event: atReply.event, digest: atReply.digest });

  for (const i of phantom.stops.keys()) {
    if (i >= 2) await answerLessonStop(player, phantom, i, true);
    if (phantom.stops[i + 1]?.id === 'right') await expect(player).toContainText('This run has all protocol rules enabled.');
  }
  await expect(banners).not.toContainText('A rule is off');
  await expect(await lab.openDrawer('Invariants')).toContainText('invariants hold');
});
