// Follows the lecture guide with the mouse: a class of six scenarios with two questions. Used by end-to-end tests and screenshots.
import type { Locator } from '@playwright/test';
import { expect, type LabPage } from './lab.ts';

export const CLASS_TITLE = 'Week 3: Multi-Paxos';

interface ClassPart {
  readonly scenario: string;
  /** Patterns for the captions of the selected steps. A part without any keeps all its steps. */
  readonly steps?: readonly RegExp[];
  /** Asked at the last selected step. The first answer is right. */
  readonly question?: { readonly ask: string; readonly answers: readonly [string, string]; readonly note: string };
}

export const CLASS_PARTS: readonly ClassPart[] = [
  {
    scenario: 'Three nodes, calm',
    steps: [/starts an election/, /sends Prepare/, /becomes the leader/],
    question: { ask: 'How many promises did n2 need?', answers: ['Two', 'Three'], note: 'Count the promises aloud.' },
  },
  {
    scenario: 'A new leader finds four cases',
    steps: [/sends Prepare/, /fills that gap/],
    question: { ask: 'What fills the empty slot?', answers: ['A no-op', 'Nothing'], note: 'Take a show of hands.' },
  },
  { scenario: 'Split brain: from a minority partition back to one leader' },
  { scenario: 'A torn write at the end of the log' },
  { scenario: 'Slow fsync outside the quorum' },
  { scenario: 'Overload, group commit and lost writes' },
];

export const listParts = (lab: LabPage): Locator => lab.page.getByRole('list', { name: 'Parts of the lecture' }).locator('.parts-name');

async function typeInto(lab: LabPage, name: string, text: string): Promise<void> {
  const field = lab.page.getByRole('textbox', { name, exact: true });
  await field.click();
  await field.fill(text);
}

/** Opens a scenario, and then the drawer that lists its steps. */
export async function openScenarioForLecture(lab: LabPage, scenario: string): Promise<Locator> {
  const drawer = await lab.openDrawer('Scenarios');
  await drawer.getByRole('textbox', { name: 'Search scenarios' }).fill(scenario);
  await drawer.getByRole('button', { name: scenario, exact: true }).first().click();
  await expect.poll(async () => (await lab.run()).title).toBe(scenario);
  return (await lab.openDrawer('Lecture and notes')).getByRole('list', { name: 'Steps of the lecture' });
}

/** Without a stored lecture, the button starts one. Otherwise it lists the lectures. */
export async function addRunToLecture(lab: LabPage, title: string, { isFirst = false } = {}): Promise<void> {
  await lab.button('Add this run to a lecture').click();
  await (isFirst ? typeInto(lab, 'Lecture title', title) : lab.page.getByRole('menuitem', { name: title }).click());
  await expect(listParts(lab).last()).toHaveText((await lab.run()).title);
}

async function askQuestion(lab: LabPage, { ask, answers, note }: NonNullable<ClassPart['question']>): Promise<void> {
  await typeInto(lab, 'Private note', note);
  await lab.button('Ask a question').click();
  await typeInto(lab, 'Question text', ask);
  await typeInto(lab, 'Answer A', answers[0]);
  await typeInto(lab, 'Answer B', answers[1]);
  await lab.page.getByLabel('Answer A is right').click();
}

/** The drawer stays open, with the last part. */
export async function buildClassLecture(lab: LabPage, parts = CLASS_PARTS): Promise<void> {
  for (const [index, { scenario, steps = [], question }] of parts.entries()) {
    const list = await openScenarioForLecture(lab, scenario);
    for (const [count, name] of steps.entries()) {
      await list.getByRole('checkbox', { name, checked: false }).first().click();
      await expect.poll(async () => (await lab.run()).bookmarks.length).toBe(count + 1);
    }
    if (question !== undefined) await askQuestion(lab, question);
    await addRunToLecture(lab, CLASS_TITLE, { isFirst: index === 0 });
  }
}
