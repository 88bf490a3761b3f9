// A course's exports, single files and embedded runs. guides/publishing.spec.ts covers the published site.
import { readFile, writeFile } from 'node:fs/promises';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { strFromU8, unzipSync } from 'fflate';
import { holdScripts } from '../support/hold-scripts.ts';
import { expect, HEALTHY_SCENARIO, reloadPage, test as base } from '../support/lab.ts';
import {
  ASSIGNMENT,
  COURSE,
  COURSE_FIXTURES,
  expectCourseNotation,
  LESSON,
  ROOT,
  saveDownload,
  solveAndSubmit,
  START,
  synod,
  type CourseFixtures,
} from '../support/sample-course.ts';

const test = base.extend<CourseFixtures>(COURSE_FIXTURES);

test.use({ permissions: ['clipboard-read', 'clipboard-write'] });

test('no export that people read has a default node name', async ({ lab, page, at, server, publish }) => {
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
    ['Figure for print', 'SVG'],
    ['Figure for print', 'TikZ'],
    ['Slides', 'SVG'],
  ]) {
    for (const choice of choices) await choose(choice);
    await expectCourseNames('Export', choices.join(' '));
  }
  for (const name of ['The current moment', 'Each message']) {
    await dialog.getByRole('combobox', { name: 'Content' }).click();
    await page.getByRole('option', { name }).click();
    await expectCourseNames('Export', name);
  }
  await choose('For other tools');
  for (const name of ['ShiViz log', 'Perfetto timeline', 'Mermaid diagram']) {
    await dialog.getByRole('combobox', { name: 'Format' }).click();
    await page.getByRole('option', { name }).click();
    await expectCourseNames('Export', name);
  }
  await page.keyboard.press('Escape');
  await lab.command('Exams and handouts…');
  for (const format of ['LaTeX', 'Moodle XML']) {
    await choose(format);
    await expectCourseNames('Save the exam', format);
  }
});

test('an assignment that is saved as a web page opens ready to work, and its submission is graded', async ({ lab, page, at }) => {
  await lab.openWorld(`title Start\n${START}`);
  await lab.choose('Teach', 'Make an assignment');
  const dialog = page.getByRole('dialog', { name: 'Make an assignment' });
  await dialog.getByRole('combobox', { name: 'Goal type' }).click();
  await page.getByRole('option', { name: 'Custom condition' }).click();
  await dialog.getByLabel('Condition').fill('leader n5');
  await page.keyboard.press('Enter');
  await dialog.getByText('More options', { exact: true }).click();
  await dialog.getByRole('switch', { name: 'A variant for each student' }).uncheck();
  await saveDownload(dialog.getByRole('button', { name: 'Save as a file' }), at('task.synod.json'));
  await lab.open(await saveDownload(dialog.getByRole('button', { name: 'Save as a web page' }), at('task.html')));
  await expect(lab.drawer('Lecture and notes')).toHaveCount(0);
  await solveAndSubmit(lab, 5, at('ada.synod.json'));
  expect(await synod('grade', at('task.synod.json'), at('ada.synod.json'))).toContain('Every goal is reached');
});

test('a lesson that is saved as a web page opens at its first step, also after a reload', async ({ lab, page, at }) => {
  await lab.open('#notation=names=S1+ballots=2.5');
  const editor = await lab.openDrawer('Write a lesson');
  await editor.getByRole('button', { name: 'Start from an example' }).click();
  await editor.getByLabel('Lesson source').fill(LESSON);
  await page.goto(await saveDownload(editor.getByRole('button', { name: 'Save as a web page' }), at('lesson.html')));
  await expect(lab.lessonHeading('One leader')).toBeVisible();
  await expectCourseNotation(page, '1.1');
  await expect(page).toHaveURL(/#world=majorities/);
  await reloadPage(page);
  await expect(lab.lessonHeading('One leader')).toBeVisible();
});

test('the command line saves a challenge and a lesson as web pages', async ({ lab, page, at }) => {
  for (const [text, heading] of [
    [ASSIGNMENT, 'A new leader'],
    [LESSON, 'One leader'],
  ] as const) {
    await writeFile(at('source.txt'), text);
    await synod('export', at('source.txt'), '--format', 'html', '--out', at(`${heading}.html`));
    await page.goto(pathToFileURL(at(`${heading}.html`)).href);
    await expect(lab.lessonHeading(heading)).toBeVisible();
    await expect.poll(() => page.evaluate(() => window.synod.frame()?.event === window.synod.run()?.tipEvent)).toBe(true);
  }
});

test('the embed code shows the run inside another page', { tag: '@ci' }, async ({ lab, page, server }) => {
  await lab.openWorld(HEALTHY_SCENARIO);
  await (await lab.openShare()).getByText('More options').click();
  const code = await page.getByRole('textbox', { name: 'Embed code' }).inputValue();
  server.files = new Map([['index.html', Buffer.from(`<!doctype html><link rel="icon" href="data:,">${code}`)]]);
  await page.goto(server.address);
  const frame = page.frameLocator('iframe[title="A calm cluster"]');
  await expect(frame.locator('[data-card="3"]')).toBeVisible();
  await expect(frame.locator('.shell-header')).toHaveCount(0);
  await expect.poll(() => page.frames()[1]!.evaluate(() => window.synod.run()?.title)).toBe('A calm cluster');
});

test('a frame whose sandbox blocks workers offers the address instead', async ({ page, server, baseURL }) => {
  const address = `${baseURL}#course=lecture`;
  server.files = new Map([['index.html', Buffer.from(`<!doctype html><iframe sandbox="allow-scripts" src="${address}"></iframe>`)]]);
  await page.goto(server.address);
  const frame = page.frameLocator('iframe');
  await expect(frame.getByRole('link', { name: 'Open it in a new tab' })).toHaveAttribute('href', address);
  await expect(frame.getByLabel('Address')).toHaveValue(address);
});

test('Search opens a step of the course’s lesson', async ({ lab, page, server, publish }) => {
  await publish({ ...COURSE, '02-majorities.md': `${LESSON}\n## The island\n\nThe priests vote.\n` });
  await lab.open(`${server.address}#world=failover`);
  await page.keyboard.press('ControlOrMeta+k');
  await page.getByRole('combobox').fill('priests');
  await page.getByRole('option', { name: /Majorities.*Step 2: The island/ }).click();
  await expect(page.locator('#lesson-title')).toHaveText('The island');
  await expect(page).toHaveURL(/#course=majorities$/);
});

test('the front page lists the material, opens it, and is where Back leads', async ({ lab, page, server, publish }) => {
  const figure = (width: number): string => `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="90"/>`;
  await publish({ ...COURSE, 'course.txt': `publish 강의.svg\n${COURSE['course.txt']}`, '강의.svg': figure(160) });
  await page.goto(server.address);
  const links = page.getByRole('list', { name: 'Material' }).getByRole('link');
  await expect(page.getByRole('dialog').getByRole('heading')).toHaveText('Distributed Systems');
  await expect(page).toHaveTitle('Distributed Systems · Synod');
  await expect(links).toHaveText([/^강의Picture/, /^The first lecture/, /^Majorities/, /^A new leader/]);

  await links.first().click();
  await expect(page.getByRole('img', { name: '강의' })).toHaveJSProperty('naturalWidth', 160);
  await publish({ '강의.svg': figure(200) });
  await reloadPage(page);
  await expect(page.getByRole('img', { name: '강의' })).toHaveJSProperty('naturalWidth', 200);
  await page.goBack();

  await links.nth(2).click();
  await expect(lab.lessonHeading('One leader')).toBeVisible();
  await page.goBack();
  await links.last().click();
  await expect(lab.lessonHeading('A new leader')).toBeVisible();
  await page.getByRole('link', { name: 'Distributed Systems' }).click();
  await expect(links).toHaveCount(4);
  await reloadPage(page);
  await page.waitForFunction(() => window.synod?.ready());
  await expect(page).toHaveURL(`${server.address}#course`);
  await page.getByRole('button', { name: 'Open the laboratory' }).click();
  await expect(lab.lessonHeading('A new leader')).toBeVisible();
});

test.describe('on a slow network', () => {
  test('the laboratory cannot be reached while the front page loads', async ({ lab, page, server, publish }) => {
    await publish(COURSE);
    const release = await holdScripts(page, 'CoursePage-');
    await page.goto(server.address, { waitUntil: 'commit' });
    await expect(lab.card(1)).toBeAttached();
    await expect(page.getByRole('button')).toHaveCount(0);
    await release();
    await expect(page.getByRole('dialog')).toBeFocused();
    await page.getByRole('button', { name: 'Open the laboratory' }).click();
    await expect(lab.card(1)).toBeVisible();
  });

  test('a menu stays open when the assignment’s panel appears', async ({ lab, page, server, publish }) => {
    await publish({ 'course.txt': 'publish homework.txt\n', 'homework.txt': ASSIGNMENT });
    const release = await holdScripts(page, 'AssignmentPanel-');
    await lab.open(`${server.address}#course=homework`);
    await lab.card(5).click({ button: 'right' });
    await expect(page.getByRole('menu')).toBeFocused();
    await release();
    await expect(page.locator('.assignment-progress')).toContainText('0 of 1');
    await page.getByRole('menuitem', { name: /^Start an election/ }).click();
    await lab.until('leader n5');
  });
});

test('index.html explains itself when it is opened from a disk', async ({ page }) => {
  await page.goto(pathToFileURL(`${ROOT}index.html`).href);
  await expect(page.getByRole('listitem')).toHaveText([/npm start/]);
  await page.goto(pathToFileURL(`${ROOT}dist/index.html`).href);
  await expect(page.getByRole('heading')).toHaveText('Synod needs a web server');
  await page.getByRole('link', { name: 'the standalone page' }).click();
  await expect(page.locator('[data-card="1"]')).toBeVisible();
});
