// The course's notation, in every panel and dialog, and for the recipient of a file.
import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { findDefaultNotation, KEPT_ELEMENTS } from '../../src/base/notation/testing.ts';
import { expect, test, type LabPage } from '../support/lab.ts';

const FAILOVER = `
title A failover
cluster 5 clients=0 pre-vote=no
timeout n5
run until leader n5
command v=add to n5
run until acknowledged 1
crash n5
timeout n2
run until leader n2
`;

const DRAWERS = ['Cluster', 'Network', 'Disks', 'Clients', 'Break a rule', 'Invariants', 'Metrics', 'Scenarios', 'My runs', 'Help'];
const COMMANDS = [
  'Lecture and notes',
  'Model checker',
  'Random testing',
  'Legend',
  'Run until a condition holds',
  'Compare…',
  'All branches',
  'What if…',
  'Measure',
  'Practice',
  'Export…',
  'Export slides…',
  'Export a figure for print…',
  'Exams and handouts…',
  'Make an assignment…',
  'Grade submissions…',
];

/** Includes labels, tooltips and the text that style sheets generate. */
async function expectConverted(page: Page, place: string): Promise<void> {
  await page.waitForLoadState('networkidle');
  const texts = await page.evaluate(
    (kept) =>
      [...document.body.querySelectorAll('*')]
        .filter((element) => element.closest(kept) === null)
        .flatMap((element) => [
          ...[...element.childNodes].flatMap((child) => (child.nodeType === Node.TEXT_NODE ? child.textContent! : [])),
          ...['title', 'aria-label', 'aria-valuetext', 'placeholder'].map((name) => element.getAttribute(name) ?? ''),
          ...['::before', '::after'].map((part) => getComputedStyle(element, part).content),
          element instanceof HTMLInputElement && element.type === 'text' ? element.value : '',
        ]),
    KEPT_ELEMENTS,
  );
  expect.soft(findDefaultNotation(texts), place).toEqual([]);
}

async function chooseCourseNotation(lab: LabPage, page: Page): Promise<void> {
  await lab.command('Theme, panels and notation…');
  for (const name of ['S1', '2.5', 'add', 'Proposal number, accepted value']) {
    await page.getByRole('radio', { name, exact: true }).click();
    await expect(page.getByRole('radio', { name, exact: true })).toBeChecked();
  }
  await page.keyboard.press('Escape');
}

test('no panel or dialog shows the default notation, and the digest stays', async ({ lab, page }) => {
  test.slow();
  await lab.openWorld(FAILOVER);
  const { digest } = await lab.digest();
  await chooseCourseNotation(lab, page);
  await lab.card(2).click();
  await expect(page.locator('.inspector-body')).toContainText('2.2');
  await expectConverted(page, 'All panels');
  await page.keyboard.press('q');
  await expect(page.locator('.space-time-legend')).toBeVisible();
  await expectConverted(page, 'the space-time diagram');
  await lab.button('Guided view').click();
  await lab.button('Show the rule').click();
  await expect(page.locator('.pseudocode')).toContainText('proposal number');
  await expectConverted(page, 'the guided view');
  await lab.showAllPanels();
  for (const name of DRAWERS) {
    await lab.openDrawer(name);
    await expectConverted(page, name);
  }
  for (const command of COMMANDS) {
    await lab.command(command);
    // Both load on demand, and Escape would not close one that appears later.
    await expect(page.getByRole('dialog').or(lab.drawer(command))).toBeVisible();
    await expectConverted(page, command);
    await page.keyboard.press('Escape');
    await expect(page.getByRole('dialog')).toHaveCount(0);
  }
  expect((await lab.digest()).digest).toBe(digest);
});

test('the table of corresponding terms has the course’s words for Multi-Paxos, and Raft’s own', async ({ lab, page }) => {
  await lab.openWorld(FAILOVER);
  await chooseCourseNotation(lab, page);
  await page.keyboard.press('Shift+R');
  await page.getByRole('radio', { name: 'Terms and rules' }).click();
  const cellsOf = (text: RegExp) => page.locator('.protocols-report tr').filter({ hasText: text }).locator('th, td');
  await expect(cellsOf(/^promise/)).toHaveText(['promise', 'vote', /A Raft vote carries no entries\.$/]);
  await expect(cellsOf(/^proposal number/)).toHaveText(['proposal number', 'term', /^A proposal number belongs to one node/]);
  await expect(page.getByRole('dialog')).toContainText('Each server has one vote per term. If the votes are split');
});

test('the notation survives a reload, and reaches a figure and the projector', { tag: '@ci' }, async ({ lab, page }) => {
  await lab.openWorld(FAILOVER);
  await chooseCourseNotation(lab, page);
  await expect.poll(async () => (await lab.run()).notation).toBe('names=S1 ballots=2.5 values=plain words=proposal');
  await page.reload();
  await lab.ready();
  await expect(lab.clusterPicture()).toContainText(/S2.*leader\D+\d\.S?2/);

  await lab.command('Export a figure for print…');
  await page.getByRole('radio', { name: 'SVG', exact: true }).click();
  const download = page.waitForEvent('download');
  await page.getByRole('dialog').getByRole('button', { name: 'Export', exact: true }).click();
  const svg = await readFile(await (await download).path(), 'utf8');
  expect(svg).toContain('>S5');
  expect(findDefaultNotation(svg.match(/>[^<>]+</g)!)).toEqual([]);
  await page.keyboard.press('Escape');

  const popup = page.waitForEvent('popup');
  await lab.command('Present on two screens');
  const projector = await popup;
  await expect(projector.locator('.hall-board')).toContainText(/S2.*leader\D+\d\.S?2/);
  await expectConverted(projector, 'the projector');
});

test('a built-in lesson keeps the default notation', async ({ lab, page }) => {
  await lab.openWorld(FAILOVER);
  await chooseCourseNotation(lab, page);
  await page.goto('#lesson=leader-dies');
  await expect(page.locator('.lesson-body')).toBeVisible();
  await expect(page.locator('main')).toContainText('n1');
  await expect(page.locator('main')).not.toContainText('S1');
});
