// The full classroom workflow: a teacher shares a run as a link, students solve it in their own profiles and submit files, and the CLI
// grades twenty submissions.
import { execFile } from 'node:child_process';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Browser } from '@playwright/test';
import { expect, LabPage, test, findPageText, watchErrors } from '../support/lab.ts';
import { addBookmark } from '../support/sample-lecture.ts';

const CHALLENGE = [
  'title Mend the gap, and bring n5 back',
  'from world:leader-dies',
  'goal no-op 8',
  'goal applied 9 everywhere',
  'by 3s',
].join('\n');
const NOTES = 'See who is elected. Fill the gap in slot 8, bring n5 back, and hand your run in.';
const QUESTION = 'What will the next leader propose in slot 8, and why?';
const PRESENTER_NOTES = 'The answer is a no-op.';
const CLASS_SIZE = 20;

test.use({ permissions: ['clipboard-read', 'clipboard-write'] });

/** Adds the teacher's notes and bookmark, and returns a link to the run. */
async function prepareTeacherRun(lab: LabPage): Promise<string> {
  const { page } = lab;
  await lab.openPaused();
  await page.keyboard.press('Shift+Digit9');
  const runDrawer = lab.drawer('Lecture and notes');
  await runDrawer.getByLabel('Author').focus();
  await page.keyboard.type('A. Teacher');
  await runDrawer.getByRole('textbox', { name: 'Notes' }).focus();
  await page.keyboard.type(NOTES);
  await page.keyboard.press('Tab');
  await expect.poll(async () => (await lab.run()).notes).toBe(NOTES);
  await page.locator('.step-play').focus();
  await addBookmark(page, { title: QUESTION, notes: PRESENTER_NOTES });
  await lab.shareDisplayedStep('Copy a link');
  await expect(lab.notice('Link copied')).toBeVisible();
  return page.evaluate(() => navigator.clipboard.readText());
}

/** Opens the link in a new browser profile, runs `solve`, and returns the text of the saved file. */
async function submitAsStudent(browser: Browser, link: string, author: string, solve: (lab: LabPage) => Promise<void>): Promise<string> {
  const profile = await browser.newContext({ acceptDownloads: true });
  try {
    const lab = new LabPage(await profile.newPage());
    const errors = watchErrors(lab.page);
    await lab.open(link);
    await lab.waitUntilPaused();
    await expect(findPageText(lab.page, QUESTION).first()).toBeVisible();
    expect((await lab.run()).bookmarks.map((b) => b.text)).toEqual(['']);
    const runDrawer = await lab.openDrawer('Lecture and notes');
    await expect(runDrawer.getByRole('textbox', { name: 'Notes' })).toHaveValue(NOTES);
    await runDrawer.getByLabel('Author').fill(author);
    await runDrawer.getByLabel('Author').blur();
    await expect.poll(async () => (await lab.run()).author).toBe(author);
    await solve(lab);
    await lab.page.locator('.step-play').focus();
    const [download] = await Promise.all([lab.page.waitForEvent('download'), lab.page.keyboard.press('s')]);
    expect(errors).toEqual([]);
    return await readFile(await download.path(), 'utf8');
  } finally {
    await profile.close();
  }
}

/** Restarts n5 and runs until every node has applied slot 9. */
async function solveFully(lab: LabPage): Promise<void> {
  await lab.until('leader');
  await lab.page.keyboard.press('5');
  await lab.page.keyboard.press('r');
  await expect(lab.card(5)).toHaveAttribute('data-status', 'up');
  await lab.until('applied 9 everywhere');
}

/** Solves part of the exercise: runs until a no-op fills slot 8, but does not restart n5. */
const solvePartly = (lab: LabPage): Promise<void> => lab.until('no-op 8');

interface Grades {
  readonly challenge: string;
  readonly grades: readonly { readonly author: string; readonly verdict: string; readonly acts: number; readonly why: string }[];
}

async function grade(challenge: string, traces: readonly string[]): Promise<{ readonly code: number; readonly said: Grades }> {
  const root = fileURLToPath(new URL('../../', import.meta.url));
  const args = ['tools/synod.ts', 'grade', challenge, ...traces, '--json'];
  return new Promise((resolve, reject) => {
    execFile(process.execPath, args, { cwd: root, maxBuffer: 1 << 24 }, (error, out, err) => {
      if (out === '') reject(new Error(err));
      else resolve({ code: Number(error?.code ?? 0), said: JSON.parse(out) as Grades });
    });
  });
}

test('a run is prepared, shared, solved and submitted, and twenty submissions are graded', async ({ lab, browser }) => {
  const link = await prepareTeacherRun(lab);
  const right = await submitAsStudent(browser, link, 'S. Right', solveFully);
  const wrong = await submitAsStudent(browser, link, 'S. Wrong', solvePartly);
  const folder = await mkdtemp(join(tmpdir(), 'synod-class-'));
  try {
    const challenge = join(folder, 'challenge.txt');
    await writeFile(challenge, CHALLENGE);
    const submissions = Array.from({ length: CLASS_SIZE }, (_, i) => {
      const solved = i % 3 !== 0;
      const text = solved ? right.replace('"S. Right"', `"Student ${i}"`) : wrong.replace('"S. Wrong"', `"Student ${i}"`);
      return { file: join(folder, `${i}.synod`), author: `Student ${i}`, text: i === 7 ? text.slice(0, -200) : text, solved };
    });
    for (const { file, text } of submissions) await writeFile(file, text);
    const { code, said: output } = await grade(
      challenge,
      submissions.map((h) => h.file),
    );
    expect(code).toBe(1);
    expect(output.challenge).toBe('Mend the gap, and bring n5 back');
    expect(output.grades.map((g) => g.verdict)).toEqual(submissions.map((h, i) => (i === 7 ? 'refused' : h.solved ? 'passed' : 'failed')));
    expect(output.grades[1]).toMatchObject({ author: 'Student 1', acts: 1 });
    expect(output.grades[0]!.why).toContain('applied 9 everywhere');
  } finally {
    await rm(folder, { recursive: true });
  }
});
