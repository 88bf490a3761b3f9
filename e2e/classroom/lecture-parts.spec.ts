// A lecture with several parts as a link, a saved web page and a course's item: on two screens, and through reloads and closed windows.
import '../../src/protocols/register/all.ts';
import { readFile, writeFile } from 'node:fs/promises';
import { pathToFileURL } from 'node:url';
import type { JSHandle, Locator, Page } from '@playwright/test';
import { deflateSync, strToU8 } from 'fflate';
import { Moment } from '../../src/core/history/moment.ts';
import { makeRunAnnotations, type Bookmark } from '../../src/core/history/run-annotations.ts';
import { loadAndSetUpScenario } from '../../src/core/scenario/open-scenario.ts';
import { toBase64url } from '../../src/core/trace/compression.ts';
import { writeLectureFile } from '../../src/core/trace/lecture-file.ts';
import { buildStandalonePage, STANDALONE_HTML_FILENAME } from '../../src/core/trace/standalone-page.ts';
import { writeTrace } from '../../src/core/trace/trace-file.ts';
import { unwrapOrReject } from '../../src/runtime/host/rejected-error.ts';
import { reloadPage, watchErrors, type LabPage } from '../support/lab.ts';
import { expect, test as base } from '../support/new-user.ts';
import { COURSE_FIXTURES, withList, type CourseFixtures } from '../support/sample-course.ts';

const QUESTION = { ask: 'Who leads next?', answers: [], why: 'Any node that a majority promises.' };

/** Every part has two selected steps at the same events. Only the first step of part 2 has a question. */
function writePart(part: number, caption = 'Step'): string {
  const scenario = `cluster 3 exact\ntimeout n${part}\nrun until leader\ncrash n${part}\nrun until leader`;
  const { header, journal, startEvent } = unwrapOrReject(loadAndSetUpScenario(scenario));
  const moment = Moment.first(header);
  while (moment.event < startEvent) moment.step(journal);
  const bookmarks = [8, 9].map((event, i): Bookmark => {
    const question = part === 2 && i === 0 && { question: QUESTION };
    return { branch: 1, event, title: `${caption} ${part}.${i + 1}`, text: `Note ${part}.${i + 1}`, ...question };
  });
  const branches = [{ id: 1, name: 'First run', parent: null, forkEvent: 0, tip: moment.event }];
  const annotations = { ...makeRunAnnotations(`n${part} crashes`), bookmarks, lecture: 'bookmarks' as const };
  const digests = new Map([[1, [{ event: moment.event, digest: moment.world.digest() }]]]);
  return writeTrace({ ...annotations, header, branches, journal: new Map([[1, journal]]), current: 1 }, digests);
}

const LECTURE = writeLectureFile({ title: 'Week 3', parts: [1, 2, 3].map((part) => writePart(part)) });

async function openLinkOrPage(source: string, lab: LabPage): Promise<void> {
  if (source === 'link') return lab.open(`#lecture=${toBase64url(deflateSync(strToU8(LECTURE)))}`);
  const template = await readFile(new URL(`../../dist/${STANDALONE_HTML_FILENAME}`, import.meta.url), 'utf8');
  const path = test.info().outputPath('week-3.html');
  await writeFile(path, unwrapOrReject(buildStandalonePage(template, { title: 'Week 3', trace: LECTURE })));
  await lab.page.context().setOffline(true);
  await lab.page.goto(pathToFileURL(path).href);
  await lab.ready();
}

const test = base.extend<CourseFixtures>(COURSE_FIXTURES).extend<{ open: (source: string) => Promise<void> }>({
  open: ({ lab, publish, server }, use) =>
    use(async (source) => {
      if (source !== 'course') return openLinkOrPage(source, lab);
      await publish(withList({ 'week-3.synod-lecture.json': LECTURE }));
      await lab.open(`${server.address}#course=week-3`);
    }),
});

/** Records each caption that the audience view shows, with its answer. */
const recordCaptions = (page: Page): Promise<JSHandle<string[]>> =>
  page.evaluateHandle(() => {
    const captions: string[] = [];
    const record = (): void => {
      const caption = `${document.querySelector('.hall-sentence')?.textContent}${document.querySelector('.asked-why') ? ' answered' : ''}`;
      if (captions.at(-1) !== caption) captions.push(caption);
    };
    record();
    new MutationObserver(record).observe(document.body, { subtree: true, childList: true, characterData: true });
    return captions;
  });

async function press(page: Page, key: string, times = 1): Promise<void> {
  for (let i = 0; i < times; i++) await page.keyboard.press(key);
}

for (const source of ['link', 'web page', 'course']) {
  test(`a student steps through the parts of a ${source}, jumps, reloads and goes back`, async ({ lab, page, open }) => {
    await open(source);
    const caption: Locator = page.getByRole('region', { name: 'Explanation' });
    await expect(caption).toContainText('Step 1.1');
    await expect(lab.button('Part 1 of 3')).toBeVisible();
    await lab.button('Next').click({ clickCount: 2 });
    await expect(page.getByText(QUESTION.ask)).toBeVisible();
    await lab.button('Part 2 of 3').click();
    await page.getByRole('menu').getByText('3. n3 crashes').click();
    await expect(caption).toContainText('Step 3.1');
    await lab.button('Back').click();
    await expect(caption).toContainText('Step 2.2');
    await expect(page).toHaveURL(/n2-crashes/);
    await expect.poll(() => page.evaluate(() => JSON.stringify(history.state))).toContain('event=9');
    await reloadPage(page);
    await lab.ready();
    await expect(caption).toContainText('Step 2.2');
    await expect(lab.button('Part 2 of 3')).toBeVisible();
    await page.goBack();
    await expect(caption).toContainText('Step 3.1');
    await expect(lab.button('Part 3 of 3')).toBeVisible();
  });

  test(`a reload continues the presentation of a ${source} on one screen, and shows no private note`, async ({ lab, page, open }) => {
    await open(source);
    await lab.command('Present on this screen');
    const caption = page.locator('.hall-sentence');
    await expect(caption).toHaveText('Step 1.1');
    await press(page, 'PageDown', 2);
    await expect(caption).toHaveText('Step 2.1');
    await expect.poll(() => page.evaluate(() => JSON.stringify(history.state))).toMatch(/n2-crashes.*event=8/);
    await page.addInitScript(() => {
      const findNote = () => document.body?.innerText.includes('Note 2.1') && console.error('A private note is visible.');
      new MutationObserver(findNote).observe(document, { subtree: true, childList: true });
    });

    await reloadPage(page);
    await page.waitForFunction(() => window.synod?.ready());
    await expect(caption).toHaveText('Step 2.1');
    await expect(page.locator('.asked-why')).toHaveCount(0);
    await press(page, 'PageDown', 3);
    await expect(caption).toHaveText('Step 3.1');

    await page.keyboard.press('Escape');
    await expect(page).not.toHaveURL(/present/);
    await reloadPage(page);
    await expect(page.getByRole('region', { name: 'Explanation' })).toBeVisible();
  });

  test(`the parts of a ${source} are presented on two screens, through a reload and a closed window`, async ({ page, context, open }) => {
    await open(source);
    const [audience] = await Promise.all([page.waitForEvent('popup'), page.locator('body').press('Shift+F')]);
    const errors = watchErrors(audience);
    const caption = audience.locator('.hall-sentence');
    const presenter = page.getByRole('region', { name: 'Lecture', exact: true });
    await expect(caption).toHaveText('Step 1.1');
    await expect(presenter).toContainText('Part 2 of 3 follows: n2 crashes');
    const captions = await recordCaptions(audience);

    await press(page, 'PageDown', 5);
    await expect(caption).toHaveText('Step 3.1');
    await expect(audience.locator('.hall-part')).toHaveText('Part 3 of 3: n3 crashes');
    await press(audience, 'PageUp', 4);
    await expect(caption).toHaveText('Step 1.2');
    await press(audience, 'PageDown');
    // A course has no private notes.
    const note = source === 'course' ? 'Step 2.2' : 'Note 2.1';
    await expect(presenter).toContainText(note);
    await expect(caption).toHaveText('Step 2.1');

    await reloadPage(page);
    await expect(presenter).toContainText('The projector window is open.');
    await expect(presenter).toContainText(note);
    await expect(presenter).toContainText('Part 3 of 3 follows');
    await context.newPage(); // The browser exits when its last window closes, so keep another one open.
    await page.close();
    await expect(audience.getByRole('button', { name: 'Part 2 of 3' })).toBeVisible();
    await press(audience, 'PageDown', 3);
    await expect(caption).toHaveText('Step 3.1');

    const forward = ['2.1', '2.1 answered', '2.2', '3.1'];
    const expected = ['1.1', '1.2', ...forward, '2.2', '2.1 answered', '2.1', '1.2', ...forward];
    expect(await captions.jsonValue()).toEqual(expected.map((step) => `Step ${step}`));
    expect(errors).toEqual([]);
  });
}

test('a second visit by the link continues where the student left, in the same runs', async ({ lab, page, open }) => {
  const caption = page.getByRole('region', { name: 'Explanation' });
  const countDatabases = (): Promise<number> => page.evaluate(async () => (await indexedDB.databases()).length);
  await open('link');
  await lab.button('Part 1 of 3').click();
  await page.getByRole('menu').getByText('3. n3 crashes').click();
  await expect(caption).toContainText('Step 3.1');
  await lab.button('Next').click();
  await expect(caption).toContainText('Step 3.2');
  const [{ id }, databases] = [await lab.run(), await countDatabases()];
  await lab.choose('Scenarios', 'New run');
  await expect(lab.button('Part 3 of 3')).toHaveCount(0);
  await page.goto('about:blank');
  await open('link');
  await expect(caption).toContainText('Step 3.2');
  expect((await lab.run()).id).toBe(id);
  await lab.pressInNotice('You have opened this lecture before', 'Go to the start');
  await expect(caption).toContainText('Step 1.1');
  expect(await countDatabases(), 'only the new run has added its events and keyframes').toBeLessThanOrEqual(databases + 2);
});

test('a course lists the lecture once, resumes it, and corrects it', { tag: '@ci' }, async ({ lab, page, open, publish, server }) => {
  await open('course');
  const caption = page.getByRole('region', { name: 'Explanation' });
  await lab.button('Part 1 of 3').click();
  await page.getByRole('menu').getByText('3. n3 crashes').click();
  await expect(caption).toContainText('Step 3.1');
  await lab.button('Next').click();
  await expect(caption).toContainText('Step 3.2');

  const parts = [writePart(3, 'Corrected step'), writePart(1)];
  await publish({ 'week-3.synod-lecture.json': writeLectureFile({ title: 'Week 3', parts }) });
  await page.goto('about:blank');
  await page.goto(server.address);
  const links = page.getByRole('list', { name: 'Material' }).getByRole('link');
  await expect(links).toHaveText([/^Week 3.*2 parts$/]);
  await links.click();
  await expect(caption).toContainText('Corrected step 3.2');
  await expect(lab.button('Part 1 of 2')).toBeVisible();
  await lab.button('Next').click();
  await expect(caption).toContainText('Step 1.1');
});
