// Screen reader support: roles, names, focus and announcements, by keyboard alone.
import '../../src/protocols/register/all.ts';
import { listBuiltInLessons, inlineToPlainText, type Lesson, type LessonQuestion } from '../../src/addons/classroom/lessons/model/index.ts';
import { turnOf } from '../../src/addons/classroom/lessons/model/lesson.ts';
import { KeyboardPageDriver } from '../support/keyboard-user.ts';
import { HEALTHY_SCENARIO, expect, test, type LabPage } from '../support/lab.ts';
import { stepUntilVisible } from '../support/lesson-steps.ts';
import type { Locator, Page } from '@playwright/test';

const liveRegionOf = (page: Page): Locator => page.getByRole('region', { name: 'Recent announcements' });

test('a blind student finishes the first three lessons', async ({ lab, page }) => {
  await lab.openPaused();
  const user = new KeyboardPageDriver(lab);
  await user.press(page.getByRole('button', { name: 'Start lesson 1' }));
  for (const [n, lesson] of listBuiltInLessons().slice(0, 3).entries())
    await test.step(lesson.title, async () => {
      for (const i of lesson.stops.keys()) await takeStop(page, user, lesson, i);
      const end = page.getByRole('region', { name: 'End of the lesson' });
      await expect(end).toBeFocused();
      await expect(liveRegionOf(page)).toContainText(`You finished “${lesson.title}”.`);
      const recall = end.getByRole('group', { name: 'From earlier lessons' });
      for (let remaining = await recall.count(); remaining > 0; remaining = await recall.count()) {
        await user.press(recall.getByRole('button').first());
        await expect(recall.getByRole('button', { name: /^(Next question|Done)$/ })).toBeFocused();
        await page.keyboard.press('Enter');
      }
      if (n < 2) await user.press(end.getByRole('button', { name: /^Next: / }));
    });
});

async function takeStop(page: Page, user: KeyboardPageDriver, lesson: Lesson, i: number): Promise<void> {
  const { title, question } = lesson.stops[i]!;
  const name = inlineToPlainText(title);
  const heading = page.getByRole('heading', { name, exact: true });
  // The heading takes focus when it appears, so a screen reader announces it.
  await expect(heading).toBeFocused();
  const stop = page.getByRole('region', { name, exact: true });
  if (question !== null) await user.press(stop.getByRole('button', { name: correctAnswerOf(question), exact: true }));
  const reply = inlineToPlainText(question?.options.find((o) => o.right)?.feedback ?? '').replace(/^Right\. /, '');
  // Feedback on an answer comes either immediately or after playback reaches the next lesson step.
  if (question?.answered === 'at-once') await expect(liveRegionOf(page)).toContainText(reply);
  const next = lesson.stops[i + 1];
  const destination =
    next === undefined
      ? page.getByRole('region', { name: 'End of the lesson' })
      : page.getByRole('heading', { name: inlineToPlainText(next.title), exact: true });
  const turn = turnOf(lesson.stops[i]!);
  if (turn !== null) await expect(liveRegionOf(page)).toContainText(inlineToPlainText(turn.ask));
  if (question?.answered !== 'as-it-happens' || turn !== null) await page.keyboard.press('ArrowRight');
  await stepUntilVisible(destination);
  await expect(destination).toBeFocused();
  await expect(liveRegionOf(page)).toContainText(reply);
}

const correctAnswerOf = ({ options }: LessonQuestion): string => inlineToPlainText(options.find((o) => o.right)!.text);

test('announces the selected message, the result of an action, and leader changes', { tag: ['@shared', '@ci'] }, async ({ lab, page }) => {
  await lab.openWorld(HEALTHY_SCENARIO);
  const liveRegion = liveRegionOf(page);
  await expect(liveRegion).toBeAttached(); // The ARIA live region loads later than the cluster diagram.
  await page.keyboard.press('.');
  const { flights } = await lab.frame();
  await expect(liveRegion).toContainText(/Selected: .* from n?c?\d to .*Message 1 of \d/);
  await page.keyboard.press('d');
  await expect(liveRegion).toContainText('is dropped manually');
  await expect.poll(async () => (await lab.frame()).flights.length).toBe(flights.length - 1);
  // Play slowly, so that the crash is announced before any election.
  await page.evaluate(() => window.synod.speed(0.01));
  await page.keyboard.press('Space');
  await expect(lab.playButton()).toHaveAccessibleName('Pause');
  await page.keyboard.press('x');
  // Screen readers must announce both the crash and the new leader.
  await expect(liveRegion).toContainText(/There is no leader\..*n1 crashes\./);
  await page.evaluate(() => window.synod.speed(1));
  await expect(liveRegion).toContainText(/n[23] leads ballot/);
  await expectStableNames(lab);
});

/** A screen reader announces every change to the focused element's name or value, so these must rarely change during playback. */
async function expectStableNames({ page }: LabPage): Promise<void> {
  for (const role of ['slider', 'button'] as const) {
    const focused = role === 'slider' ? page.getByRole('slider', { name: 'Playhead' }) : page.getByRole('button', { name: /^n2, / });
    await focused.focus();
    const changes = await focused.evaluate(async (element) => {
      let count = 0;
      const observer = new MutationObserver((found) => (count += found.length));
      observer.observe(element, { attributes: true, attributeFilter: ['aria-label', 'aria-valuetext', 'aria-valuenow', 'aria-valuemax'] });
      await new Promise((done) => setTimeout(done, 1_500));
      observer.disconnect();
      return count;
    });
    expect(changes, role).toBeLessThan(4);
  }
}

test('focus is not lost after closing a menu, dropping a message or leaving the log', { tag: '@shared' }, async ({ lab, page }) => {
  await lab.openWorld(HEALTHY_SCENARIO);
  const user = new KeyboardPageDriver(lab);
  await test.step("a node's menu returns focus to the node", async () => {
    const node = page.getByRole('button', { name: /^n2, / });
    await node.focus();
    await page.keyboard.press('Shift+F10');
    await expect(page.getByRole('menuitem').first()).toBeFocused();
    await page.keyboard.press('Escape');
    await expect(node).toBeFocused();
  });
  await test.step('when the Drop button disappears, focus moves to its group', async () => {
    await page.keyboard.press('.');
    const message = page.getByRole('region', { name: 'Message', exact: true });
    await user.press(message.getByRole('button', { name: /^Drop(?! every)/ }));
    await expect(message.getByRole('group', { name: 'Actions on this message' })).toBeFocused();
  });
  await test.step('Tab leaves the log during playback, and focus does not jump back', async () => {
    await page.keyboard.press('Space');
    const grid = page.getByRole('grid', { name: 'Log: slots by nodes' });
    await user.tabTo(grid);
    for (let n = 0; n < 40; n++) await page.keyboard.press('ArrowRight');
    await page.keyboard.press('Tab');
    await expect(grid.locator(':focus')).toHaveCount(0);
    const { event } = await lab.frame();
    await expect.poll(async () => (await lab.frame()).event).toBeGreaterThan(event + 20);
    await expect(grid.locator(':focus')).toHaveCount(0);
    await expect(page.locator(':focus')).toHaveCount(1);
  });
});
