// A teacher publishes a course under a sub-path, or sends single files. Students use them in profiles of their own.
import { execFile } from 'node:child_process';
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, relative, sep } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import type { Locator, Page } from '@playwright/test';
import { strFromU8, unzipSync } from 'fflate';
import { expect, findPageText, HEALTHY_SCENARIO, test as base, type LabPage } from './lab.ts';
import { TestServer } from './test-server.ts';

const ROOT = fileURLToPath(new URL('..', import.meta.url));
const START = 'cluster 5 exact election=lazy\ntimeout n1\nrun until leader n1\ncommand x=1\nrun until applied 1 everywhere\n';
const ASSIGNMENT = `title A new leader\nquestion Make the fifth server the leader.\ngoal leader n5\nfrom below\n${START}`;
const LESSON = `# Majorities\n\nThree of five are enough.\n\n## One leader\n\n\`\`\`scenario\n${START}\`\`\`\n\nThe first server leads.\n`;
const COURSE = {
  'course.txt': 'title Distributed Systems\nnotation names=S1 ballots=2.5\n',
  '01-lecture.scenario': `title The first lecture\n${START}`,
  '02-majorities.md': LESSON,
  '03-homework-1.txt': ASSIGNMENT,
};

const synod = async (...args: string[]): Promise<string> =>
  (await promisify(execFile)(process.execPath, ['--import', 'tsx', 'tools/synod.ts', ...args], { cwd: ROOT })).stdout;

interface Fixtures {
  /** Returns the path of a file in a temporary folder. */
  readonly at: (name: string) => string;
  readonly server: TestServer;
  /** Adds files to the course folder, writes the site and serves it. Returns the command's output. */
  readonly publish: (files: Readonly<Record<string, string>>) => Promise<string>;
}

const test = base.extend<Fixtures>({
  at: async ({}, use) => {
    const folder = await mkdtemp(join(tmpdir(), 'synod-course-'));
    await use((name) => join(folder, name));
    await rm(folder, { recursive: true });
  },
  server: async ({}, use) => {
    const server = await new TestServer(new Map()).start();
    // Like many hosts, the server lets browsers reuse any file for ten minutes.
    server.intercept = (_, response) => !response.setHeader('cache-control', 'max-age=600');
    await use(server);
    await server.stop();
  },
  publish: ({ at, server }, use) =>
    use(async (files) => {
      await mkdir(at('course'), { recursive: true });
      for (const [name, text] of Object.entries(files)) await writeFile(at(`course/${name}`), text);
      const output = await synod('site', at('course'), '--out', at('site'));
      const entries = (await readdir(at('site'), { recursive: true, withFileTypes: true })).filter((entry) => entry.isFile());
      const paths = entries.map((entry) => join(entry.parentPath, entry.name));
      const read = async (path: string) => [relative(at('site'), path).replaceAll(sep, '/'), await readFile(path)] as const;
      server.files = new Map(await Promise.all(paths.map(read)));
      return output;
    }),
});

test.use({ permissions: ['clipboard-read', 'clipboard-write'] });

async function saveDownload(button: Locator, path: string): Promise<string> {
  const [download] = await Promise.all([button.page().waitForEvent('download'), button.click()]);
  await download.saveAs(path);
  return pathToFileURL(path).href;
}

/** Elects a node from its menu, and saves the submission. */
async function solveAndSubmit(lab: LabPage, node: number, path: string): Promise<void> {
  const sheet = lab.page.locator('.assignment');
  await expect(sheet).toContainText('0 of 1 goal reached');
  await lab.card(node).click({ button: 'right' });
  await lab.page.getByRole('menuitem', { name: /^Start an election/ }).click();
  await lab.until(`leader n${node}`);
  await expect(sheet).toContainText('1 of 1 goal reached');
  await sheet.getByLabel('Your name').fill('Ada');
  await saveDownload(sheet.getByRole('button', { name: 'Save submission' }), path);
}

/** Checks the page's text, its title, and the names and tooltips of its controls. */
async function expectCourseNotation(page: Page, ballot: string): Promise<void> {
  await expect(async () => {
    const text = await page.evaluate(() => {
      const labels = [...document.querySelectorAll('[aria-label], [title]')].map((e) => `${e.ariaLabel} ${e.getAttribute('title')}`);
      const drawn = [...document.querySelectorAll('svg text')].map((element) => element.textContent);
      return [document.title, document.body.innerText, ...drawn, ...labels].join('\n');
    });
    expect(text.split(/[^\w.]+|\.(?!\d)/)).toEqual(expect.arrayContaining(['S1', 'S2', 'S3', 'S4', 'S5', ballot]));
    expect(text.match(/.*\bn[1-5]\b.*/g)).toBeNull();
  }).toPass();
}

const lessonHeading = (page: Page, name: string): Locator => page.locator('[data-part="lesson"]').getByRole('heading', { name });

test('a student opens an assignment by its short address, solves it in the course’s notation, and is graded', async ({
  lab,
  page,
  at,
  server,
  publish,
}) => {
  expect(await publish(COURSE)).toMatch(/^#course=homework-1 +Assignment: A new leader$/m);
  await lab.open(`${server.address}#course=homework-1`);
  await expectCourseNotation(page, '1.1');
  await solveAndSubmit(lab, 5, at('ada.synod.json'));
  await expectCourseNotation(page, '2.5');
  await page.reload();
  await expectCourseNotation(page, '2.5');
  expect(JSON.parse(await synod('grade', at('course/03-homework-1.txt'), at('ada.synod.json'), '--json'))).toMatchObject({
    grades: [{ author: 'Ada', verdict: 'passed' }],
  });

  await test.step('the address opens a new copy, and offers the earlier work', async () => {
    await page.goto(`${server.address}#course=homework-1`);
    await lab.notice('You have worked on this assignment before').getByRole('button', { name: 'Continue my earlier work' }).click();
    await expect(page.locator('.assignment')).toContainText('1 of 1 goal reached');
  });

  await test.step('Learn lists the material, and a lesson only once', async () => {
    await (await lab.openDrawer('Learning path')).getByRole('button', { name: 'Majorities', exact: true }).click();
    await expect(lessonHeading(page, 'One leader')).toBeVisible();
    await expectCourseNotation(page, '1.1');
    const drawer = await lab.openDrawer('Learning path');
    await expect(drawer.locator('.course-items > li')).toHaveText([/^The first lecture/, /^Majorities/, /^A new leader/]);
    await expect(drawer.getByText('Majorities', { exact: true })).toHaveCount(1);
    await drawer.getByRole('button', { name: 'Copy a link: The first lecture' }).click();
    await expect(lab.notice('Link copied, but it works only on this computer')).toBeVisible();
    expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(`${server.address}#course=lecture`);
    await drawer.getByRole('button', { name: 'The first lecture', exact: true }).click();
    await expect.poll(async () => [(await lab.run()).title, (await lab.frame()).event]).toEqual(['The first lecture', 0]);
  });

  await page.goto(`${server.address}#course=homework-9`);
  await expect(lab.notice('“homework-9” was not opened')).toBeVisible();
});

test('no export that people read has a default node name', { tag: '@soak' }, async ({ lab, page, at, server, publish }) => {
  test.slow();
  await publish(COURSE);
  await lab.open(`${server.address}#course=lecture`);
  await lab.until('applied 1 everywhere');
  const dialog = page.getByRole('dialog');
  const choose = (name: string): Promise<void> => dialog.getByRole('radio', { name, exact: true }).click();
  const expectCourseNames = async (button: string, what: string): Promise<void> => {
    const bytes = await readFile(
      fileURLToPath(await saveDownload(dialog.getByRole('button', { name: button, exact: true }), at('export'))),
    );
    const files = bytes.subarray(0, 2).toString() === 'PK' ? Object.values(unzipSync(bytes)) : [bytes];
    // Embedded fonts and pictures are base64, and Mermaid displays only the alias of a participant.
    const text = files.map((file) => strFromU8(file).replaceAll(/base64[^"')<]*/g, '')).join('\n');
    const displayed = what === 'Mermaid diagram' ? text.match(/( as |: ).*/g)!.join('\n') : text;
    expect.soft(displayed, what).toMatch(/\bS1\b/);
    expect.soft(displayed.match(/.{0,40}\bn[1-5]\b.{0,40}/g), what).toBeNull();
  };

  await lab.command('Export…');
  // PDF, PNG and video are drawn from the same shapes as SVG.
  for (const choices of [
    ['Picture', 'SVG'],
    ['Figure for print', 'SVG'],
    ['Figure for print', 'TikZ'],
    ['Slides', 'SVG'],
    ['Picture for each message', 'SVG'],
    ['ShiViz log'],
    ['Trace events'],
    ['Mermaid diagram'],
  ]) {
    for (const choice of choices) await choose(choice);
    await expectCourseNames('Export', choices.join(' '));
  }
  await page.keyboard.press('Escape');
  await lab.command('Exams and handouts…');
  for (const format of ['LaTeX', 'Moodle XML']) {
    await choose(format);
    await expectCourseNames('Save the exam', format);
  }
});

test.describe('with the offline copy', () => {
  test.use({ serviceWorkers: 'allow' });

  test(
    'a republished course is current at once, and the last one opens without the server',
    { tag: '@soak' },
    async ({ page, server, publish }) => {
      await publish(COURSE);
      await page.goto(`${server.address}#course=majorities`);
      await expect(lessonHeading(page, 'One leader')).toBeVisible();
      await page.waitForFunction(() => navigator.serviceWorker.controller !== null);

      await publish({ '02-majorities.md': LESSON.replace('One leader', 'A corrected step') });
      await page.goto('about:blank');
      await page.goto(`${server.address}#course=majorities`);
      await expect(lessonHeading(page, 'A corrected step')).toBeVisible();

      await server.stop();
      await page.goto('about:blank');
      await page.goto(`${server.address}#course=homework-1`);
      await expect(page.locator('.assignment')).toContainText('Make the fifth server the leader.');
      await expect(findPageText(page, 'The course may be out of date')).toBeVisible();
    },
  );
});

test('an assignment that is saved as a web page opens ready to work, and its submission is graded', async ({ lab, page, at }) => {
  await lab.openWorld(`title Start\n${START}`);
  await lab.choose('Teach', 'Make an assignment');
  const dialog = page.getByRole('dialog', { name: 'Make an assignment' });
  await dialog.getByRole('combobox', { name: 'Goal type' }).click();
  await page.getByRole('option', { name: 'Custom condition' }).click();
  await dialog.getByLabel('Condition').fill('leader n5');
  await page.keyboard.press('Enter');
  await dialog.getByRole('switch', { name: 'A variant for each student' }).uncheck();
  await saveDownload(dialog.getByRole('button', { name: 'Save as a file' }), at('task.synod.json'));
  await lab.open(await saveDownload(dialog.getByRole('button', { name: 'Save as a web page' }), at('task.html')));
  await expect(lab.drawer('Notes and bookmarks')).toHaveCount(0);
  await solveAndSubmit(lab, 5, at('ada.synod.json'));
  expect(await synod('grade', at('task.synod.json'), at('ada.synod.json'))).toContain('Every goal is reached');
});

test('a lesson that is saved as a web page opens at its first step, also after a reload', { tag: '@soak' }, async ({ lab, page, at }) => {
  await lab.open('#notation=names=S1+ballots=2.5');
  const editor = await lab.openDrawer('Write a lesson');
  await editor.getByRole('button', { name: 'Start from an example' }).click();
  await editor.getByLabel('Lesson source').fill(LESSON);
  await page.goto(await saveDownload(editor.getByRole('button', { name: 'Save as a web page' }), at('lesson.html')));
  await expect(lessonHeading(page, 'One leader')).toBeVisible();
  await expectCourseNotation(page, '1.1');
  await expect(page).toHaveURL(/#world=majorities/);
  await page.reload();
  await expect(lessonHeading(page, 'One leader')).toBeVisible();
});

test('the command line saves a challenge and a lesson as web pages', { tag: '@soak' }, async ({ page, at }) => {
  for (const [text, heading] of [
    [ASSIGNMENT, 'A new leader'],
    [LESSON, 'One leader'],
  ] as const) {
    await writeFile(at('source.txt'), text);
    await synod('export', at('source.txt'), '--format', 'html', '--out', at(`${heading}.html`));
    await page.goto(pathToFileURL(at(`${heading}.html`)).href);
    await expect(lessonHeading(page, heading)).toBeVisible();
    await expect.poll(() => page.evaluate(() => window.synod.frame()?.event === window.synod.run()?.tipEvent)).toBe(true);
  }
});

test('the embed code shows the run inside another page', async ({ lab, page, server }) => {
  await lab.openWorld(HEALTHY_SCENARIO);
  await lab.choose('Share', 'Copy a link to this run');
  await lab.notice('Link copied').getByRole('button', { name: 'Embed…' }).click();
  const code = await page.getByRole('textbox', { name: 'Embed code' }).inputValue();
  server.files = new Map([['index.html', Buffer.from(`<!doctype html><link rel="icon" href="data:,">${code}`)]]);
  await page.goto(server.address);
  const frame = page.frameLocator('iframe[title="A calm cluster"]');
  await expect(frame.locator('[data-card="3"]')).toBeVisible();
  await expect(frame.locator('.shell-header')).toHaveCount(0);
  await expect.poll(() => page.frames()[1]!.evaluate(() => window.synod.run()?.title)).toBe('A calm cluster');
});

test('index.html explains itself when it is opened from a disk', async ({ page }) => {
  await page.goto(pathToFileURL(`${ROOT}index.html`).href);
  await expect(page.getByRole('listitem')).toHaveText([/npm start/]);
  await page.goto(pathToFileURL(`${ROOT}dist/index.html`).href);
  await expect(page.getByRole('heading')).toHaveText('Synod needs a web server');
  await page.getByRole('link', { name: 'the standalone page' }).click();
  await expect(page.locator('[data-card="1"]')).toBeVisible();
});
