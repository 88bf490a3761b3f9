// Runs axe on every view in both themes, and checks reduced motion, forced colors and presenter font sizes.
import '../../src/protocols/register/all.ts';
import { BUILT_IN_ASSIGNMENTS } from '../../src/addons/classroom/homework/model/assignments.ts';
import { writeAnswersFile } from '../../src/addons/classroom/lessons/state/answers.ts';
import { makeTestSubmission } from '../../src/addons/classroom/homework/job/submission-testing.ts';
import { readGradingAssignment } from '../../src/addons/classroom/homework/job/load-assignment.ts';
import { findAxeViolations } from '../../tools/tests/axe.ts';
import { waitForStablePage } from '../../tools/tests/screenshots/settle.ts';
import { dropFiles } from '../support/drop-files.ts';
import { HEALTHY_SCENARIO, expect, test, type LabPage } from '../support/lab.ts';

const DRAWERS = [
  'Learning path',
  'Disks',
  'My runs',
  'Scenarios',
  'Cluster',
  'Network',
  'Clients',
  'Break a rule',
  'Invariants',
  'Metrics',
  'Lecture and notes',
  'Help',
];
const COLOR_RULES = ['color-contrast', 'link-in-text-block'];
const TAGS = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'];

/** Runs axe in both themes. `part` is a selector that limits the check when the rest of the page was already checked. */
async function expectNoViolations(lab: LabPage, part = 'html'): Promise<void> {
  const found = await violations(lab, part, TAGS);
  // The dark theme changes only colors, so rerun only the color rules of the axe accessibility checker.
  await switchTheme(lab, 'dark');
  found.push(...(await violations(lab, part, COLOR_RULES)));
  await switchTheme(lab, 'light');
  expect(found).toEqual([]);
}

async function violations(lab: LabPage, part: string, runOnly: readonly string[]): Promise<string[]> {
  const theme = await lab.page.locator('html').getAttribute('data-theme');
  await waitForStablePage(lab.page); // Elements that are fading in would fail the contrast check.
  const violations = await findAxeViolations(lab.page, part, runOnly);
  return violations.map(
    (v) =>
      `${v.id}, ${theme}: ${v.nodes
        .map((n) => `${n.target.join(' ')} ${n.html.slice(0, 80)} (${n.any[0]?.message ?? n.all[0]?.message ?? n.none[0]?.message})`)
        .slice(0, 4)
        .join(' | ')}`,
  );
}

async function switchTheme(lab: LabPage, colorScheme: 'light' | 'dark'): Promise<void> {
  await lab.page.emulateMedia({ colorScheme });
  const page = lab.page.locator('html');
  await expect(page).toHaveAttribute('data-theme', colorScheme);
  await expect(page).not.toHaveAttribute('data-turning');
}

test('the start page, a crash, and each kind of selection', { tag: ['@shared', '@ci'] }, async ({ lab, page }) => {
  await lab.openPaused();
  await expectNoViolations(lab);
  await lab.world(HEALTHY_SCENARIO);
  await page.keyboard.press('x');
  await expect(lab.card(1)).toHaveAttribute('data-status', 'crashed');
  for (const key of ['2', '.']) {
    await page.keyboard.press(key);
    await expect(page.locator('[data-part="inspector"]')).toBeVisible();
    await expectNoViolations(lab, '[data-part="inspector"]');
    await page.keyboard.press('Escape');
  }
  await page.keyboard.press('1');
  await page.keyboard.press('r');
  await expect(page.getByRole('button', { name: 'Step through the recovery' })).toBeVisible();
  await expectNoViolations(lab, '[data-part="inspector"]');
  await page.keyboard.press('?');
  await expect(page.getByRole('dialog')).toBeVisible();
  await expectNoViolations(lab, '[role="dialog"]');
  await page.keyboard.press('Escape');
  await (await lab.openShare()).getByText('More options').click();
  await expect(page.getByRole('textbox', { name: 'Embed code' })).toBeVisible();
  await expectNoViolations(lab, '[role="dialog"]');
  await lab.button('Slides').click();
  for (const format of ['Video', 'For other tools']) {
    await page.getByRole('radio', { name: format }).click();
    await expectNoViolations(lab, '[role="dialog"]');
  }
});

test('a completed sweep', { tag: '@shared' }, async ({ lab, page }) => {
  await lab.openWorld(HEALTHY_SCENARIO);
  await page.keyboard.press('Shift+Q');
  const dialog = page.getByRole('dialog', { name: 'Measure' });
  await dialog.getByLabel('Duration').fill('500');
  await dialog.getByRole('button', { name: /^Window/ }).click();
  await expect(dialog.getByRole('status')).toHaveText('All 6 values are measured.');
  await expectNoViolations(lab, '[role="dialog"]');
});

test('the branch tree and branch comparison', { tag: '@shared' }, async ({ lab, page }) => {
  await lab.openWorld(HEALTHY_SCENARIO);
  const { event } = await lab.digest();
  await lab.until('acknowledged 5');
  await page.evaluate((to) => window.synod.seek(to), event);
  await page.evaluate(() => window.synod.input({ kind: 'crash', node: 1 }));
  await lab.waitForFrame();
  await page.keyboard.press('a');
  await expect(page.getByRole('treeitem')).toHaveCount(2);
  await expectNoViolations(lab, '[role="dialog"]');
  await page.keyboard.press('c');
  await expect(page.getByRole('region', { name: 'The difference' })).toBeVisible();
  await expectNoViolations(lab, '[role="dialog"]');
});

test('drawers', { tag: '@shared' }, async ({ lab, page }) => {
  await lab.openWorld(HEALTHY_SCENARIO);
  for (const name of DRAWERS)
    await test.step(name, async () => {
      const drawer = await lab.openDrawer(name);
      await expect(drawer).toBeVisible();
      await expectNoViolations(lab, '.drawer');
      await page.keyboard.press('Escape');
    });
});

test('the “Random testing” drawer', async ({ lab, page }) => {
  await lab.openWorld(HEALTHY_SCENARIO);
  await page.keyboard.press('v');
  await expect(lab.drawer('Random testing').getByRole('combobox')).toBeVisible();
  await expectNoViolations(lab, '.drawer');
});

test("the explorer's form and results", { tag: '@shared' }, async ({ lab, page }) => {
  await lab.openWorld('title One command\ncluster 3 clients=0 window=1 alpha=1\ntimeout n1\nrun until leader n1\ncommand x=1 to n1');
  await page.keyboard.press('Shift+V');
  const drawer = lab.drawer('Model checker');
  await drawer.getByText('More bounds').click();
  await drawer.getByRole('radiogroup', { name: 'Election timeouts' }).getByRole('radio', { name: '0' }).click();
  await drawer.getByRole('button', { name: 'Try every order' }).click();
  await expect(drawer.getByText('Complete within your bounds.', { exact: true })).toBeVisible();
  await drawer.locator('.explore-leaf summary').first().click();
  await expectNoViolations(lab, '.drawer');
});

test('the bookmark editor, card and list', { tag: '@shared' }, async ({ lab, page }) => {
  await lab.openWorld(HEALTHY_SCENARIO);
  await page.keyboard.press('b');
  await page.getByRole('textbox', { name: 'Private note' }).fill('What do they know?');
  await lab.button('Ask a question').click();
  await expectNoViolations(lab, '.caption-editor');
  await lab.button('Done').click();
  await expect(page.getByRole('region', { name: 'Lecture step', exact: true })).toContainText('What do they know?');
  await expectNoViolations(lab, '.bookmark-card');
  await expect((await lab.openDrawer('Lecture and notes')).getByRole('list', { name: 'Steps of the lecture' })).toBeVisible();
  await expectNoViolations(lab, '.drawer');
});

test('the assignment editor, task sheet and grading table', async ({ lab, page }) => {
  await lab.openPaused();
  await lab.choose('Teach', 'Make an assignment');
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('button', { name: 'Add', exact: true }).click();
  await dialog.getByText('More options', { exact: true }).click();
  await expectNoViolations(lab, '.kit-dialog');
  await page.keyboard.press('Escape');
  const { text } = BUILT_IN_ASSIGNMENTS[0]!;
  await dropFiles(page, [['assignment.txt', text]]);
  await expect(page.locator('.assignment-goal')).toHaveCount(1);
  await expectNoViolations(lab, '.assignment');
  const assignment = readGradingAssignment('ready', text, (file) => file);
  const options = [
    { text: 'A promise', right: true },
    { text: 'A vote', right: false },
  ];
  await dropFiles(page, [
    ['Ada.synod.json', makeTestSubmission(assignment, 'crash n1\ntimeout n3\nrun until leader n3', { author: 'Ada' })],
    ['Ben.synod.json', makeTestSubmission(assignment, 'run 50ms', { author: 'Ben' })],
    ['Ben.pdf', '%PDF-1.7'],
    ['Ada.json', writeAnswersFile({ author: 'Ada', lesson: 'Leading', answers: [{ question: 'What is counted?', options, chosen: 1 }] })],
  ]);
  await expect(dialog.getByText('3 submissions: 1 reached every goal, 1 did not, 1 cannot be graded.')).toBeVisible();
  await expectNoViolations(lab, '.kit-dialog');
  await dialog.getByRole('radio', { name: /Lesson answers/ }).click();
  await expectNoViolations(lab, '.kit-dialog');
});

test('the lesson', async ({ lab, page }) => {
  await lab.openPaused();
  const drawer = await lab.openDrawer('Learning path');
  await drawer
    .getByRole('button', { name: /^Start / })
    .first()
    .click();
  await expect(page.locator('[data-part="lesson"] .answer').first()).toBeEnabled();
  await expectNoViolations(lab);
});

test('on a phone', async ({ lab, page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await lab.openPaused();
  await expectNoViolations(lab);
  await page.getByRole('tab', { name: 'Events' }).click();
  await expect(lab.event(/^n5 crashes/)).toBeVisible();
  await expectNoViolations(lab);
});

test('with reduced motion, a message is drawn at no more than three positions', async ({ lab, page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await lab.openWorld(HEALTHY_SCENARIO);
  await lab.until('in flight 1 any');
  const { flights } = await lab.frame();
  const flight = flights.find((f) => f.arrivesAt - f.sentAt > 4_000)!;
  const positions = new Set<string>();
  for (let part = 0; part < 20; part++) {
    const at = flight.sentAt + Math.floor(((flight.arrivesAt - flight.sentAt) * part) / 20);
    await page.evaluate((t) => window.synod.seekTime(t), at);
    await lab.waitForFrame();
    const body = page.locator(`[data-flight="${flight.id}"]`);
    if ((await body.count()) > 0) positions.add((await body.getAttribute('style')) ?? '');
  }
  expect(positions.size).toBeGreaterThan(0);
  expect(positions.size).toBeLessThanOrEqual(3);
});

test('with forced colors, everything remains visible', async ({ lab, page }) => {
  await page.emulateMedia({ forcedColors: 'active' });
  await lab.openWorld(HEALTHY_SCENARIO);
  for (const node of [1, 2, 3]) await expect(lab.card(node)).toBeVisible();
  await expect(lab.cell(0, 1)).toBeVisible();
  await page.keyboard.press('x');
  await expect(lab.card(1)).toHaveAttribute('data-status', 'crashed');
  expect(await findInvisibleText(lab)).toEqual([]);
  for (const key of ['n', 'l', 'v', 'Shift+O', 'Shift+S', 'Shift+Q', 'Shift+N', 'Shift+W'])
    await test.step(key, async () => {
      await page.keyboard.press(key);
      await expect(page.locator('.drawer, [role="dialog"]').first()).toBeVisible();
      await expect(page.locator('.drawer-waiting')).toHaveCount(0);
      expect(await findInvisibleText(lab)).toEqual([]);
      for (let n = 0; n < 3 && (await page.locator('.drawer, [role="dialog"]').count()) > 0; n++) await page.keyboard.press('Escape');
    });
});

/** Finds text that is invisible in forced-colors mode because its color equals the `Canvas` backplate. */
const findInvisibleText = ({ page }: LabPage): Promise<string[]> =>
  page.evaluate(() => {
    const probe = document.body.appendChild(document.createElement('i'));
    probe.style.cssText = 'forced-color-adjust: none; color: Canvas';
    const canvas = getComputedStyle(probe).color;
    probe.remove();
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    const found = new Set<string>();
    while (walker.nextNode()) {
      const element = walker.currentNode.parentElement!;
      const text = walker.currentNode.textContent!.trim();
      if (text === '' || element instanceof SVGElement || element.closest('script, style') !== null || !element.checkVisibility()) continue;
      const { color, forcedColorAdjust } = getComputedStyle(element) as CSSStyleDeclaration & { readonly forcedColorAdjust: string };
      if (color === canvas && forcedColorAdjust === 'auto') found.add(`${element.className}: ${text.slice(0, 30)}`);
    }
    return [...found];
  });

test('in presenter mode at 1920 × 1080, no text is smaller than 18 px', async ({ lab, page }) => {
  await page.setViewportSize({ width: 1920, height: 1080 });
  await lab.openPaused();
  await page.keyboard.press('f');
  await expect(page.locator('html[data-presenter]')).toHaveCount(1);
  await lab.waitForFrame();
  const findSmallText = (): Promise<string[]> =>
    page.evaluate(() => {
      const found = new Set<string>();
      const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
      while (walker.nextNode()) {
        const element = walker.currentNode.parentElement!;
        if (
          walker.currentNode.textContent!.trim() === '' ||
          element.closest('.unseen, [aria-hidden="true"].log-probe, script, style') !== null
        )
          continue;
        const box = element.getBoundingClientRect();
        const style = getComputedStyle(element);
        if (box.width < 2 || box.height < 2 || style.visibility === 'hidden') continue;
        const size = parseFloat(style.fontSize);
        if (size < 17.9)
          found.add(
            `${element.tagName.toLowerCase()}.${element.getAttribute('class') ?? ''} ${size.toFixed(1)}: ${walker.currentNode.textContent!.trim().slice(0, 20)}`,
          );
      }
      return [...found];
    });
  await expect.poll(findSmallText).toEqual([]);
});
