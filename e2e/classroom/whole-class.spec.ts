// The lecture guide from start to end, with the mouse alone: six runs, two screens, and one file of each format.
import { writeFile } from 'node:fs/promises';
import { pathToFileURL } from 'node:url';
import { strFromU8, unzipSync } from 'fflate';
import { buildClassLecture, CLASS_PARTS, CLASS_TITLE, listParts } from '../support/class-lecture.ts';
import { dropFiles } from '../support/drop-files.ts';
import { watchErrors, type DownloadedFile, type LabPage } from '../support/lab.ts';
import { expect, test } from '../support/new-user.ts';

const TITLES = CLASS_PARTS.map(({ scenario }) => scenario);
const QUESTIONS = CLASS_PARTS.flatMap(({ question }) => question ?? []);
const MAX_STEPS_OF_PART = 100;

const readPosition = (lab: LabPage): Promise<string> =>
  lab.page.evaluate(() => {
    const { event, board, openingCaption } = window.synod.frame()!;
    return JSON.stringify([window.synod.run()!.id, event, board?.step?.index, board?.step?.substep, openingCaption]);
  });

async function pressNext(lab: LabPage): Promise<void> {
  const before = await readPosition(lab);
  await lab.button('Next').click();
  await expect.poll(() => readPosition(lab)).not.toBe(before);
}

async function exportSlides(lab: LabPage, format: 'PDF' | 'PowerPoint'): Promise<DownloadedFile> {
  await lab.share('Slides');
  for (const name of [format, 'With answers']) await lab.page.getByRole('radio', { name, exact: true }).click();
  const file = await lab.download(() => lab.button('Export').click());
  await lab.page.getByRole('dialog').getByRole('button', { name: 'Close' }).first().click();
  return file;
}

test('a class of six runs is prepared, presented on two screens and exported', async ({ lab, page, openInNewProfile }) => {
  test.slow();
  await lab.open();
  await buildClassLecture(lab);
  await expect(listParts(lab)).toHaveText(TITLES);

  await test.step('Next goes through all parts, and the projector shows no note', async () => {
    await lab.button('Present the lecture').click();
    const opening = page.waitForEvent('popup');
    await page.getByRole('menuitem', { name: 'Present on two screens' }).click();
    const projector = await opening;
    const errors = watchErrors(projector);
    const presenter = page.getByRole('region', { name: 'Lecture', exact: true });
    for (const [index, { scenario, steps = [], question }] of CLASS_PARTS.entries()) {
      expect((await lab.run()).title).toBe(scenario);
      for (const [number, caption] of steps.entries()) {
        if (number > 0) await pressNext(lab);
        if (number < steps.length - 1) await expect(projector.locator('.hall-sentence')).toContainText(caption);
      }
      if (question !== undefined) {
        await expect(projector.getByRole('region', { name: 'Question' })).toContainText(question.ask);
        await expect(presenter).toContainText(question.note);
        await expect(projector.locator('body')).not.toContainText(question.note);
        await lab.button('Reveal').click();
        await expect(projector.locator('[data-verdict="right"]')).toContainText(question.answers[0]);
      } else await expect(projector.locator('.hall-sentence')).toHaveText(await lab.headline().innerText());
      if (index === CLASS_PARTS.length - 1) break;
      for (let n = 0; n < MAX_STEPS_OF_PART && (await lab.run()).title === scenario; n++) await pressNext(lab);
    }
    await lab.button('Back').click();
    await expect.poll(async () => (await lab.run()).title).toBe(TITLES[4]);
    await lab.button('End the lecture').click();
    expect(errors).toEqual([]);
  });

  await test.step('the web page has all parts, and needs no network', async () => {
    const path = test.info().outputPath('class.html');
    await writeFile(path, (await lab.download(() => lab.share('Save as a web page', 'Student copy'))).bytes);
    const student = await openInNewProfile();
    await student.page.context().setOffline(true);
    await student.open(pathToFileURL(path).href);
    for (const [index, title] of TITLES.entries()) {
      await student.button(/^Part \d of 6$/).click();
      await student.page
        .getByRole('menu')
        .getByText(`${index + 1}. ${title}`)
        .click();
      await expect.poll(async () => (await student.run()).title).toBe(title);
      const { bookmarks } = await student.run();
      expect(bookmarks.map(({ text }) => text)).toEqual((CLASS_PARTS[index]!.steps ?? []).map(() => ''));
    }
  });

  await test.step('the PDF and the PowerPoint file have the same number of slides', async () => {
    const [pdf, pptx] = [await exportSlides(lab, 'PDF'), await exportSlides(lab, 'PowerPoint')];
    for (const { name, bytes } of [pdf, pptx]) await writeFile(test.info().outputPath(name), bytes);
    const entries = Object.entries(unzipSync(pptx.bytes, { filter: ({ name }) => /^ppt\/(notesS|s)lides\/\w+\.xml$/.test(name) }));
    expect(pdf.text.match(/\/Type \/Page\b/g)).toHaveLength(entries.filter(([name]) => name.startsWith('ppt/slides/')).length);
    const text = entries.map(([, xml]) => strFromU8(xml).replaceAll(/<[^>]*>/g, '')).join('\n');
    for (const expected of [CLASS_TITLE, ...TITLES, ...QUESTIONS.map(({ ask }) => ask)]) expect(text).toContain(expected);
    for (const { note } of QUESTIONS) expect(text).not.toContain(note);
  });

  await test.step('the teacher copy opens on another computer, twice without duplicates', async () => {
    const file = await lab.download(() => lab.share('Save as a file', 'Teacher copy'));
    const other = await openInNewProfile();
    for (let i = 0; i < 2; i++) {
      await dropFiles(other.page, [[file.name, file.bytes]]);
      if (i > 0) await other.pressInNotice('You have opened this lecture before', 'Go to the start');
      await other.button('Part 1 of 6').click();
      expect((await other.run()).bookmarks.at(-1)!.text).toBe(QUESTIONS[0]!.note);
      await other.page.getByRole('menu').getByText(`6. ${TITLES[5]}`).click();
      await expect(other.headline()).toHaveText(TITLES[5]!);
    }
    const runs = await other.openDrawer('My runs');
    await expect(runs.getByRole('list', { name: 'My lectures' }).getByRole('listitem')).toHaveCount(1);
    await expect(runs.getByRole('list', { name: 'My runs' }).getByRole('listitem')).toHaveCount(TITLES.length + 1);
  });
});
