// The rows for the page: its exports, and the dialogs that do the most on the main thread. Each takes a user's way through the page.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator, Page } from '@playwright/test';
import { dropFiles } from '../../../e2e/support/drop-files.ts';
import { writeInputsOf } from './inputs.ts';
import { measurePage, waitForDownload, type PageAction } from './measure-page.ts';
import type { CallContext, TimedCall } from './timed-call.ts';

type PageCall = Omit<TimedCall, 'measure'> & PageAction;

/** A baseline may lack a choice, and its row should fail soon. */
const CHOICE_TIMEOUT_MS = 15_000;

const press = (page: Page, name: string): Promise<void> => page.getByRole('button', { name, exact: true }).last().click();

async function choose(page: Page, ...names: readonly string[]): Promise<void> {
  for (const name of names) await page.getByRole('dialog').getByRole('radio', { name, exact: true }).click({ timeout: CHOICE_TIMEOUT_MS });
}

async function search(page: Page, query: string): Promise<void> {
  await page.getByRole('button', { name: /^Search/ }).click();
  await page.getByRole('dialog').getByRole('combobox').fill(query);
}

const locateCommand = (page: Page, title: string): Locator =>
  page.locator('[role=option][data-kind=Command] .palette-title').getByText(title).first();

/** Search finds a command in every version, whatever its menu is. */
async function runCommand(page: Page, title: string): Promise<void> {
  await search(page, title);
  await locateCommand(page, title).click();
  await page.getByRole('dialog', { name: 'Command palette' }).waitFor({ state: 'detached' });
}

async function readInput(name: string, context: CallContext): Promise<string> {
  await writeInputsOf(name, context);
  return readFileSync(join(context.folder, name), 'utf8');
}

/** Drops a run or a lesson on the page, and waits until its run is open. Rejects with the page's error if it refuses the file. */
async function openInput(page: Page, name: string, context: CallContext): Promise<void> {
  const before = await page.evaluate(() => window.synod.run()?.id);
  await dropFiles(page, [[name, await readInput(name, context)]]);
  const ended = await page.waitForFunction(
    (id) => window.synod.run()?.id !== id || document.querySelector('.kit-notice[data-tone=error]')?.textContent,
    before,
  );
  const outcome = await ended.jsonValue();
  if (typeof outcome === 'string') throw new Error(outcome);
  await page.evaluate(() => window.synod.pause());
}

const openFile = (name: string): PageAction => ({
  prepare: (_page, context) => writeInputsOf(name, context),
  act: (page, context) => openInput(page, name, context),
});

/** The measurement includes the dialog, which draws a preview. */
const exportRun = (input: string, ...choices: readonly string[]): PageAction => ({
  prepare: (page, context) => openInput(page, input, context),
  async act(page) {
    await page.keyboard.press('Shift+S');
    await choose(page, ...choices);
    await waitForDownload(page, () => press(page, 'Export'));
  },
});

const saveHandout = (document: string): PageAction => ({
  async prepare(page, context) {
    await openInput(page, 'lesson.md', context);
    await runCommand(page, 'Exams and handouts');
    await choose(page, 'Lesson handouts', document);
  },
  act: (page) => waitForDownload(page, () => press(page, 'Save as a file')),
});

const SAVE_EXAM: PageAction = {
  async prepare(page, { scale }) {
    await runCommand(page, 'Exams and handouts');
    await page.getByLabel('Variants', { exact: true }).fill(String(4 * scale));
    await page.keyboard.press('Tab');
  },
  act: (page) => waitForDownload(page, () => press(page, 'Save the exam')),
};

const SAVE_BACKUP: PageAction = {
  async prepare(page, { scale }) {
    await page.evaluate(async (runs) => {
      for (let seed = 1; seed <= runs; seed++) await window.synod.openScenario(`Run ${seed}`, `cluster 3 seed=${seed}\nrun 500ms`);
      await window.synod.pause();
    }, 10 * scale);
    await runCommand(page, 'My runs');
  },
  act: (page) => waitForDownload(page, () => press(page, 'Back up everything')),
};

const MARK_ANSWERS: PageAction = {
  async prepare(page, context) {
    await writeInputsOf('homework.txt answers', context);
    await runCommand(page, 'Grade submissions');
  },
  async act(page, context) {
    const folder = join(context.folder, 'answers');
    const files = [join(context.folder, 'homework.txt'), ...readdirSync(folder).map((name) => join(folder, name))];
    await page.locator('[data-what=files] input').first().setInputFiles(files);
    // Queries by role would compute the name of every element on the main thread.
    await page.locator('.grades-about').waitFor();
    await page.locator('.grades-state').waitFor({ state: 'detached' });
    await page.locator('.grades-head').getByText('Written answers').click();
    await page.locator(`.grades-written li:nth-child(${files.length - 1})`).waitFor({ state: 'attached' });
    await page.locator('.grades-written input').first().fill('2');
    await page.locator('.grades-written li:last-child input').waitFor({ state: 'attached' });
  },
};

const PRESENT_COMMAND = 'Present on this screen';

/** The search is not measured, because it has its own row. */
const PRESENT_LESSON: PageAction = {
  async prepare(page, context) {
    await openInput(page, 'lesson.md', context);
    await search(page, PRESENT_COMMAND);
    await locateCommand(page, PRESENT_COMMAND).waitFor();
  },
  async act(page) {
    await locateCommand(page, PRESENT_COMMAND).click();
    // Wait for the caption of the lesson's first step, because the audience view itself appears before that step is ready.
    await page.waitForFunction(() => window.synod.run()!.bookmarks.length > 0);
    await page.locator('.hall-sentence', { hasText: /^Start$/ }).waitFor();
  },
};

const CALLS: readonly PageCall[] = [
  { name: 'page-open-lecture', description: 'Opening a lecture of six parts', ...openFile('lecture.json') },
  { name: 'page-open-lesson', description: 'Opening a lesson of 9 questions', ...openFile('lesson.md') },
  { name: 'page-present-lesson', description: 'Presenting that lesson', ...PRESENT_LESSON },
  {
    name: 'page-web-page',
    description: 'The run as a web page',
    prepare: (page, context) => openInput(page, 'run.synod', context),
    act: (page) => page.evaluate(async () => (await window.synod.standAlone()).length),
  },
  { name: 'page-slides-pdf', description: 'Slides of 10 steps as PDF', ...exportRun('steps.synod', 'Slides', 'PDF') },
  { name: 'page-slides-png', description: 'The same as PNG', ...exportRun('steps.synod', 'Slides', 'PNG') },
  { name: 'page-slides-pptx', description: 'The same as PowerPoint', ...exportRun('steps.synod', 'Slides', 'PowerPoint') },
  { name: 'page-mp4', description: 'An MP4 of 45 steps', hasOneSize: true, maxRatio: 0.5, ...exportRun('video.synod', 'Video', 'MP4') },
  { name: 'page-gif', description: 'A GIF of 45 steps', hasOneSize: true, ...exportRun('video.synod', 'Video', 'GIF') },
  { name: 'page-figure', description: 'A figure of the run’s log as PDF', ...exportRun('run.synod', 'Figure for print', 'PDF') },
  { name: 'page-handout', description: 'A handout of 9 questions as PDF', ...saveHandout('Handout') },
  { name: 'page-moodle', description: 'The same questions for Moodle', ...saveHandout('Questions for Moodle') },
  { name: 'page-exam', description: 'An exam of 4 variants as PDF', ...SAVE_EXAM },
  { name: 'page-backup', description: 'A backup of 10 runs', ...SAVE_BACKUP },
  { name: 'page-answers', description: 'Grading 100 submissions, and **Written answers**', ...MARK_ANSWERS },
  { name: 'page-search', description: 'The first search', hasOneSize: true, act: (page) => search(page, 'why does the leader crash') },
  {
    name: 'page-build-paxos',
    description: 'Opening Build Paxos',
    hasOneSize: true,
    async act(page) {
      await page.evaluate(() => (location.hash = 'build='));
      await page.locator('.cm-content').waitFor();
      await page.waitForFunction(() => window.synod.frame()?.config.rules !== undefined);
    },
  },
];

export const PAGE_CALLS: readonly TimedCall[] = CALLS.map((call) => ({
  ...call,
  isInPage: true,
  measure: (context) => measurePage(call, context),
}));
