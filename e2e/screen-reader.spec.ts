// The page as a screen reader has it: roles, names, the focus, and what is said; by keys alone.
import { LESSONS, plainText, type Lesson, type Question } from '../src/features/lessons/model/index.ts';
import { Hands } from './hands.ts';
import { CALM, expect, test, type Lab } from './lab.ts';
import type { Locator, Page } from '@playwright/test';

const spokenIn = (page: Page): Locator => page.getByRole('log', { name: 'What was said last' });

test('a blind student finishes the first three lessons', { tag: '@soak' }, async ({ lab, page }) => {
  await lab.openPaused();
  const hands = new Hands(lab);
  await hands.press(page.getByRole('button', { name: 'Start here' }));
  for (const [n, lesson] of LESSONS.slice(0, 3).entries())
    await test.step(lesson.title, async () => {
      for (const i of lesson.stops.keys()) await takeStop(page, hands, lesson, i);
      const end = page.getByRole('region', { name: 'End of the lesson' });
      await expect(end).toBeFocused();
      await expect(spokenIn(page)).toContainText(`That was “${lesson.title}”.`);
      // What is asked about the lessons before.
      const recall = end.getByRole('group', { name: 'From earlier lessons' });
      for (let left = await recall.count(); left > 0; left = await recall.count()) {
        await hands.press(recall.getByRole('button').first());
        await expect(recall.getByRole('button', { name: /^(Next question|Done)$/ })).toBeFocused();
        await page.keyboard.press('Enter');
      }
      if (n < 2) await hands.press(end.getByRole('button', { name: /^Next: / }));
    });
});

async function takeStop(page: Page, hands: Hands, lesson: Lesson, i: number): Promise<void> {
  const { title, question } = lesson.stops[i]!;
  const name = plainText(title);
  const heading = page.getByRole('heading', { name, exact: true });
  // It takes the focus when it comes: that reads it out.
  await expect(heading).toBeFocused();
  const stop = page.getByRole('region', { name, exact: true });
  if (question !== null) await hands.press(stop.getByRole('button', { name: rightOf(question), exact: true }));
  const reply = plainText(question?.options.find((o) => o.right)?.reply ?? '');
  // Given at once, or at the next stop, when the cluster has shown it.
  if (question?.answered === 'at-once') await expect(spokenIn(page)).toContainText(reply);
  const next = lesson.stops[i + 1];
  const there =
    next === undefined
      ? page.getByRole('region', { name: 'End of the lesson' })
      : page.getByRole('heading', { name: plainText(next.title), exact: true });
  // The way on has the focus: “Go on”, then “Skip ahead” for as long as the cluster is on its way.
  await expect(async () => {
    if (await isFocused(page.getByRole('button', { name: /^(Go on|Finish|Skip ahead)$/ }))) await page.keyboard.press('Enter');
    await expect(there).toBeFocused({ timeout: 700 });
  }).toPass();
  await expect(spokenIn(page)).toContainText(reply);
}

const rightOf = ({ options }: Question): string => plainText(options.find((o) => o.right)!.text);
const isFocused = (what: Locator): Promise<boolean> => what.evaluateAll((all) => all.some((e) => e === document.activeElement));

test('what happens is said: who leads, what was chosen, what an act did, and which message was chosen by a key', async ({ lab, page }) => {
  await lab.openWorld(CALM);
  const spoken = spokenIn(page);
  await expect(spoken).toBeAttached(); // it is loaded after the cluster
  await page.keyboard.press('.');
  const { flights } = await lab.frame();
  await expect(spoken).toContainText(/Selected: .* from n?c?\d to .*Message 1 of \d/);
  await page.keyboard.press('d');
  await expect(spoken).toContainText('is dropped by hand');
  await expect.poll(async () => (await lab.frame()).flights.length).toBe(flights.length - 1);
  // So slowly that nobody is elected before the crash is said.
  await page.evaluate(() => window.synod.speed(0.01));
  await page.keyboard.press('Space');
  await expect(lab.play()).toHaveAccessibleName('Pause');
  await page.keyboard.press('x');
  // The crash, and later the new leader: neither takes the other’s place.
  await expect(spoken).toContainText(/Nobody leads\..*n1 crashes\./);
  await page.evaluate(() => window.synod.speed(1));
  await expect(spoken).toContainText(/n[23] leads ballot/);
  await namesStandStill(lab);
});

/** What has the focus while the run plays: a screen reader says every change of its name and value. */
async function namesStandStill({ page }: Lab): Promise<void> {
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

test('the focus is never lost: after a menu, a message that is dropped, and in the log', async ({ lab, page }) => {
  await lab.openWorld(CALM);
  const hands = new Hands(lab);
  await test.step('a node’s menu gives it back to the node', async () => {
    const node = page.getByRole('button', { name: /^n2, / });
    await node.focus();
    await page.keyboard.press('Shift+F10');
    await expect(page.getByRole('menuitem').first()).toBeFocused();
    await page.keyboard.press('Escape');
    await expect(node).toBeFocused();
  });
  await test.step('its button is gone with the message: the focus stays beside it', async () => {
    await page.keyboard.press('.');
    const message = page.getByRole('region', { name: 'Message', exact: true });
    await hands.press(message.getByRole('button', { name: 'Drop' }));
    await expect(message.getByRole('group', { name: 'Acts on this message' })).toBeFocused();
  });
  await test.step('Tab leaves the log, also while the run plays, and nothing brings it back', async () => {
    await page.keyboard.press('Space');
    const grid = page.getByRole('grid', { name: 'Log: slots by nodes' });
    await hands.reach(grid);
    for (let n = 0; n < 40; n++) await page.keyboard.press('ArrowRight');
    await page.keyboard.press('Tab');
    await expect(grid.locator(':focus')).toHaveCount(0);
    const { event } = await lab.frame();
    await expect.poll(async () => (await lab.frame()).event).toBeGreaterThan(event + 20);
    await expect(grid.locator(':focus')).toHaveCount(0);
    await expect(page.locator(':focus')).toHaveCount(1);
  });
});
