// A small course, and fixtures that publish it under a subpath.
import { execFile, type ExecFileException } from 'node:child_process';
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, relative, sep } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { test, type Fixtures, type Locator, type Page } from '@playwright/test';
import { expect, type LabPage } from './lab.ts';
import { STEP_TIMEOUT_MS } from '../playwright-config.ts';
import { TestServer } from './test-server.ts';

export const ROOT = fileURLToPath(new URL('../..', import.meta.url));
export const START = 'cluster 5 exact election=lazy\ntimeout n1\nrun until leader n1\ncommand x=1\nrun until applied 1 everywhere\n';
export const ASSIGNMENT = `title A new leader\nquestion Make the fifth server the leader.\ngoal leader n5\nfrom below\n${START}`;
export const LESSON = `# Majorities\n\nThree of five are enough.\n\n## One leader\n\n\`\`\`scenario\n${START}\`\`\`\n\nThe first server leads.\n`;
export const COURSE = {
  'course.txt':
    'title Distributed Systems\nnotation names=S1 ballots=2.5\npublish 01-lecture.scenario\npublish 02-majorities.md\npublish 03-homework-1.txt\n',
  '01-lecture.scenario': `title The first lecture\n${START}`,
  '02-majorities.md': LESSON,
  '03-homework-1.txt': ASSIGNMENT,
};

/** Adds a `course.txt` that lists all the files. */
export const withList = (files: Readonly<Record<string, string>>): Record<string, string> => ({
  ...files,
  'course.txt': Object.keys(files)
    .map((name) => `publish ${name}\n`)
    .join(''),
});

/** Runs the CLI. Kills a hung command before the test times out, so that the error names the command. */
export async function synod(...args: string[]): Promise<string> {
  const options = { cwd: ROOT, timeout: 4 * STEP_TIMEOUT_MS, killSignal: 'SIGKILL' } as const;
  try {
    return (await promisify(execFile)(process.execPath, ['tools/synod.ts', ...args], options)).stdout;
  } catch (error) {
    const { killed, stdout } = error as ExecFileException;
    // The output shows whether the command finished its work before it hung.
    throw killed ? new Error(`synod ${args.join(' ')} did not exit. Its output:\n${stdout}`, { cause: error }) : error;
  }
}

export interface CourseFixtures {
  /** Returns the path of a file in a temporary folder. */
  readonly at: (name: string) => string;
  readonly server: TestServer;
  /** Adds files to the course folder, writes the site and serves it. Returns the command's output. */
  readonly publish: (files: Readonly<Record<string, string>>) => Promise<string>;
}

export const COURSE_FIXTURES: Fixtures<CourseFixtures> = {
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
};

export async function saveDownload(button: Locator, path: string): Promise<string> {
  const [download] = await Promise.all([button.page().waitForEvent('download'), button.click()]);
  // saveAs has no timeout of its own.
  await test.step(`save ${download.suggestedFilename()}`, () => download.saveAs(path), { timeout: STEP_TIMEOUT_MS });
  return pathToFileURL(path).href;
}

/** Elects a node from its menu, and saves the submission. */
export async function solveAndSubmit(lab: LabPage, node: number, path: string): Promise<void> {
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
export async function expectCourseNotation(page: Page, ballot: string): Promise<void> {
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
