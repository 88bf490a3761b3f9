// Lecture mode: preparing steps, presenting in two windows with a remote, recovering from closed windows, and exporting slides and video.
import { readFile } from 'node:fs/promises';
import type { Locator, Page } from '@playwright/test';
import { strFromU8, unzipSync } from 'fflate';
import { waitForStablePage } from '../../tools/tests/screenshots/settle.ts';
import { SAMPLE_STOPS, prepareSampleLecture, LECTURE_SCENARIO } from '../support/sample-lecture.ts';
import { expect, reloadPage, test, watchErrors } from '../support/lab.ts';

/** Presses a key of the remote until the caption is `title`, and returns the number of presses. Each press must change what is shown. */
async function pressUntil(page: Page, key: 'PageDown' | 'PageUp', caption: Locator, title: string): Promise<number> {
  const shown = (): Promise<string> =>
    page.evaluate(() => JSON.stringify([window.synod.frame()!.event, window.synod.frame()!.board?.step?.index]));
  let presses = 0;
  for (; !(await caption.allTextContents()).includes(title); presses++) {
    const before = await shown();
    await page.keyboard.press(key);
    await expect.poll(shown).not.toBe(before);
    await waitForStablePage(caption.page());
  }
  return presses;
}

/** Finds text that is smaller than 24 px or extends outside the window. */
const findUnreadableText = (page: Page): Promise<string[]> =>
  page.evaluate(() => {
    const found = new Set<string>();
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    while (walker.nextNode()) {
      const text = walker.currentNode.textContent!.trim();
      const element = walker.currentNode.parentElement!;
      const box = element.getBoundingClientRect();
      if (
        text === '' ||
        box.width < 2 ||
        element.closest('.unseen, script, style, noscript') !== null ||
        !element.checkVisibility({ opacityProperty: true })
      )
        continue;
      const size = parseFloat(getComputedStyle(element).fontSize);
      if (size < 23.95) found.add(`${size.toFixed(1)} px: ${text.slice(0, 30)}`);
      if (box.right > innerWidth + 1 || box.bottom > innerHeight + 1 || box.left < -1) found.add(`sticks out: ${text.slice(0, 30)}`);
    }
    return [...found];
  });

const eventOf = (page: Page): Promise<number> => page.evaluate(() => window.synod.frame()!.event);

test('a lecture with two windows: bookmarks, questions, a remote, an action, and closing either window', async ({ lab, page, context }) => {
  await prepareSampleLecture(lab);
  const [first, second, third] = (await lab.run()).bookmarks.map((b) => b.event) as [number, number, number];
  const opening = page.waitForEvent('popup');
  await lab.choose('Teach', 'Present on two screens');
  const audience = await opening;
  const errors = watchErrors(audience);
  await audience.setViewportSize({ width: 1920, height: 1080 });
  const presenter: Locator = page.getByRole('region', { name: 'Lecture', exact: true });
  const question = audience.getByRole('region', { name: 'Question' });
  await expect(audience.locator('.hall-sentence')).toHaveText('5 nodes start without a leader.');
  await lab.button('Skip to the next lecture step').click();

  await test.step('the audience sees the cluster, caption and question, but no notes or later bookmarks', async () => {
    await expect(audience.locator('.hall-sentence')).toHaveText(SAMPLE_STOPS[0].title);
    await expect(question).toContainText(SAMPLE_STOPS[0].ask!);
    await expect.poll(() => eventOf(audience)).toBe(first);
    await expect(audience.locator('.board [data-card]')).toHaveCount(5);
    const shown = await audience.locator('body').innerText();
    for (const hidden of [SAMPLE_STOPS[0].notes, SAMPLE_STOPS[0].why!, SAMPLE_STOPS[1].title, 'The leader dies'])
      expect(shown).not.toContain(hidden);
    await expect(audience.locator('.board')).not.toContainText('global view');
    expect(await audience.title()).not.toContain('dies');
    await expect.poll(() => findUnreadableText(audience)).toEqual([]);
    await expect(presenter).toContainText(SAMPLE_STOPS[0].notes);
    await expect(presenter.getByRole('region', { name: 'Next' })).toContainText(SAMPLE_STOPS[1].title);
    await expect(page.getByRole('slider', { name: 'Playhead' })).toBeVisible();
  });

  await test.step('Page Down reveals the answer, then shows the next bookmark; the remote works in either window', async () => {
    await page.keyboard.press('PageDown');
    await expect(question.locator('[data-verdict="right"]')).toContainText(SAMPLE_STOPS[0].answers![0]!);
    await expect(question).toContainText(SAMPLE_STOPS[0].why!);
    await expect(audience.locator('.board')).toContainText('global view');
    await expect.poll(() => findUnreadableText(audience)).toEqual([]);
    await audience.locator('.hall-sentence').click();
    await audience.keyboard.press('PageDown');
    await expect(audience.locator('.hall-sentence')).toHaveText(SAMPLE_STOPS[1].title);
    await expect(question).toHaveCount(0);
    await expect(audience.locator('[data-card="1"]')).toHaveAccessibleName(/crashed/);
  });

  await test.step('Page Up reverses each step', async () => {
    await page.keyboard.press('PageUp');
    await expect(question.locator('[data-verdict="right"]')).toBeVisible();
    await expect.poll(async () => (await lab.digest()).event).toBe(first);
    await page.keyboard.press('PageUp');
    await expect(question.locator('[data-verdict]')).toHaveCount(0);
    await expect(question).toContainText(SAMPLE_STOPS[0].ask!);
  });

  await test.step('playback pauses at the next bookmark', async () => {
    await page.keyboard.press('PageDown');
    await page.locator('body').press('Space');
    await expect.poll(() => eventOf(audience)).toBe(second);
    await expect(audience.locator('.hall-sentence')).toHaveText(SAMPLE_STOPS[1].title);
    await lab.waitUntilPaused();
  });

  await test.step('an action in the past does not change the planned bookmarks', async () => {
    await page.keyboard.press('2');
    await page.keyboard.press('i');
    await expect.poll(async () => (await lab.run()).branches.length).toBe(2);
    await expect(presenter.getByRole('region', { name: 'Next' })).toContainText(SAMPLE_STOPS[2].title);
    await presenter.getByRole('button', { name: 'Skip to the next lecture step' }).click();
    await expect(audience.locator('.hall-sentence')).toHaveText(SAMPLE_STOPS[2].title);
    await expect.poll(() => eventOf(audience)).toBe(third);
  });

  await test.step("the lecture continues in both windows after the presenter's page reloads", async () => {
    await expect(page).toHaveURL(new RegExp(`(event=${third}\\b|&now$)`)); // The URL updates shortly after the view.
    await reloadPage(page);
    await page.waitForFunction(() => window.synod?.ready());
    await expect(presenter).toContainText('The projector window is open.');
    await expect(presenter).toContainText(SAMPLE_STOPS[2].notes);
    const caption = audience.locator('.hall-sentence');
    const presses = await pressUntil(page, 'PageUp', caption, SAMPLE_STOPS[1].title);
    expect(presses, 'the steps of the election lie between the two bookmarks').toBeGreaterThan(2);
    expect(await pressUntil(page, 'PageDown', caption, SAMPLE_STOPS[2].title)).toBe(presses);
  });

  await test.step('the presenter view reports that the audience window was closed', async () => {
    await audience.close();
    await expect(presenter).toContainText('The projector window is closed.');
    await expect(presenter).toContainText(SAMPLE_STOPS[2].notes);
  });

  await test.step("the audience window takes over the run when the presenter's window closes", async () => {
    const reopening = page.waitForEvent('popup');
    await presenter.getByRole('button', { name: 'Open the window' }).click();
    const survivor = await reopening;
    const survivorErrors = watchErrors(survivor);
    await expect(survivor.locator('.hall-sentence')).toHaveText(SAMPLE_STOPS[2].title);
    await context.newPage(); // The browser exits when its last window closes, so keep another one open.
    await page.close();
    await expect(survivor.getByRole('group', { name: 'Lecture' })).toBeVisible();
    await survivor.waitForFunction(() => window.synod.ready());
    await expect.poll(() => survivor.evaluate(async () => (await window.synod.digest()).event)).toBe(third);
    await expect(survivor.locator('.hall-sentence')).toHaveText(SAMPLE_STOPS[2].title);
    await survivor.locator('body').press('PageDown');
    await expect(survivor.getByRole('region', { name: 'Question' })).toContainText(SAMPLE_STOPS[2].why!);
    await survivor.locator('body').press('Escape');
    await expect(survivor.locator('.step-play')).toBeEnabled();
    expect(survivorErrors).toEqual([]);
  });
  expect(errors).toEqual([]);
});

test('the projector keeps its question during an action, and when the presenter’s window reloads or closes', async ({
  lab,
  page,
  context,
}) => {
  await prepareSampleLecture(lab);
  const [audience] = await Promise.all([page.waitForEvent('popup'), lab.choose('Teach', 'Present on two screens')]);
  const question = audience.getByRole('region', { name: 'Question' });
  await lab.button('Skip to the next lecture step').click();
  await expect(question).toContainText(SAMPLE_STOPS[0].ask!);
  await waitForStablePage(audience);
  const seen = await audience.evaluateHandle(() => {
    const texts = new Set<string>();
    const record = (): unknown =>
      texts.add(['.hall-caption', '.hall-board .board-picture'].map((part) => document.querySelector(part)?.textContent).join());
    record();
    new MutationObserver(record).observe(document.body, { subtree: true, childList: true, characterData: true });
    return texts;
  });

  await lab.button('Send a write').click();
  await expect(lab.notice('The question comes first')).toBeVisible();
  await reloadPage(page);
  await expect(page.getByRole('region', { name: 'Lecture', exact: true })).toContainText('The projector window is open.');
  await context.newPage(); // The browser exits when its last window closes, so keep another one open.
  await page.close();
  await audience.waitForFunction(() => window.synod.ready());
  await waitForStablePage(audience);
  expect(await seen.evaluate((texts) => [...texts])).toHaveLength(1);
  await audience.locator('body').press('PageDown');
  await expect(question).toContainText(SAMPLE_STOPS[0].why!);
  await audience.locator('body').press('PageDown');
  await expect(audience.locator('.hall-sentence')).toHaveText(SAMPLE_STOPS[1].title);
});

test('single-screen mode, stable layout on hover, and reversing each kind of step', async ({ lab, page }) => {
  await lab.openWorld(LECTURE_SCENARIO);

  await test.step('hovering over a message dims the rest without moving anything, whichever panels are open', async () => {
    await lab.until('in flight 2 Accept');
    const positions = (): Promise<unknown[]> =>
      page.evaluate(() =>
        [...document.querySelectorAll('.board-target, .board-picture text, .track')].map((e) => {
          const { x, y, width } = e.getBoundingClientRect();
          return [e.textContent, Math.round(x), Math.round(y), Math.round(width)];
        }),
      );
    const dimmed = lab.clusterPicture().locator('[opacity="0.22"]').first();
    for (const panels of [[], ['Close Log'], ['Close Events']]) {
      for (const name of panels) await lab.button(name).click();
      await expect(dimmed).toHaveCount(0);
      await waitForStablePage(page); // The cluster diagram expands into a closed panel's space a few animation frames later.
      // Hovering over an in-flight message may add a label, but must not move the existing elements.
      const same = expect.arrayContaining(await positions());
      await page.locator('[data-flight][aria-label^="Accept "]').last().hover();
      await expect(dimmed).toBeVisible();
      expect(await positions()).toEqual(same);
      await page.mouse.move(0, 0);
      await page.keyboard.press('.');
      await expect(page.getByRole('region', { name: 'Message', exact: true })).toBeVisible();
      await expect(dimmed).toBeVisible();
      expect(await positions()).toEqual(same);
      await page.keyboard.press('Escape');
    }
    // A message that passes under a stationary pointer does not count as hovered.
    const messages = page.locator('[data-flight]');
    await messages.first().dispatchEvent('pointermove');
    await expect(dimmed).toHaveCount(1);
    await messages.nth(1).dispatchEvent('pointerover');
    await expect(dimmed).toHaveCount(0);
  });

  await test.step('steps of every kind are reversed one at a time', async () => {
    const at = [(await lab.digest()).event];
    for (const key of ['m', 'c', 'ArrowRight', 'c']) {
      await page.locator('body').press(key);
      await expect.poll(async () => (await lab.digest()).event).toBeGreaterThan(at.at(-1)!);
      await lab.waitForFrame();
      at.push((await lab.digest()).event);
    }
    for (const event of at.slice(0, -1).reverse()) {
      await page.locator('body').press('ArrowLeft');
      await expect.poll(async () => (await lab.digest()).event).toBe(event);
    }
    await page.locator('body').press('ArrowLeft');
    await expect.poll(async () => (await lab.digest()).event).toBe(at[0]! - 1);
  });

  await test.step('if the popup is blocked, the current window is used, and a world opens paused', async () => {
    await page.evaluate(() => {
      window.open = () => null;
    });
    await page.locator('body').press('Shift+F');
    const presenter = page.getByRole('region', { name: 'Lecture', exact: true });
    await expect(presenter).toContainText('The browser blocked the projector window');
    await lab.openDrawer('Scenarios');
    await lab.drawer('Scenarios').getByRole('button', { name: 'Phase 1 is skipped' }).first().click();
    await expect.poll(async () => (await lab.run()).title).toBe('Phase 1 is skipped');
    await lab.waitUntilPaused();
    await presenter.getByRole('button', { name: 'Use this window' }).click();
    await expect(page.getByRole('group', { name: 'Lecture' })).toBeVisible();
    await expect(page.getByRole('slider', { name: 'Playhead' })).toHaveCount(0);
    await expect(page).toHaveTitle('Synod, for the class');
    await page.keyboard.press('Escape');
    await expect(lab.playButton()).toBeVisible();
  });
});

test('a lesson with several runs can be presented as a lecture', async ({ lab, page }) => {
  await lab.open('#lesson=majority');
  await page.getByRole('region', { name: 'One of three is down' }).waitFor();
  const presenter = page.getByRole('region', { name: 'Lecture', exact: true });
  const caption = presenter.getByRole('region', { name: 'Now' }).getByRole('heading');
  const present = async (): Promise<void> => {
    await page.evaluate(() => {
      window.open = () => null;
    });
    await page.locator('body').press('Shift+F');
    await expect(caption).toHaveText('One of three is down');
  };
  await present();
  // After a reload, a lecture that spans several runs must still advance to the remaining runs.
  await lab.waitForFrame();
  await reloadPage(page);
  await lab.ready();
  await present();
  for (const title of [
    'One of three is down',
    'Two of three are enough',
    'Two majorities share a node',
    'One node cannot decide alone',
    'Two sides, two prices',
  ]) {
    await expect(caption).toHaveText(title);
    await expect(lab.button('Reveal')).toBeVisible();
    await page.keyboard.press('PageDown');
    await expect(page.getByRole('button', { name: 'Next', exact: true })).toBeEnabled();
    await presenter.getByRole('button', { name: 'Skip to the next lecture step' }).click();
  }
  await expect(caption).toHaveText('Only one side can decide');

  await test.step('Page Up returns to earlier runs, with their answers shown', async () => {
    await presenter.getByRole('button', { name: 'Use this window' }).click();
    for (const title of ['Two sides, two prices', 'One node cannot decide alone']) {
      await page.keyboard.press('PageUp');
      await expect(page.locator('.hall-sentence')).toHaveText(title);
      await expect(page.locator('.asked [data-verdict="right"]')).toBeVisible();
      await page.keyboard.press('PageUp');
      await expect(page.locator('.asked [data-verdict]')).toHaveCount(0);
    }
  });

  await test.step('the audience sees nothing of the next run before its bookmark', async () => {
    const read = await page.locator('.hall-caption').evaluateHandle((element) => {
      const texts = new Set<string>();
      const record = (): unknown => texts.add(element.querySelector('.hall-sentence')!.textContent);
      record();
      new MutationObserver(record).observe(element, { subtree: true, childList: true, characterData: true });
      return texts;
    });
    await page.keyboard.press('PageDown');
    await page.keyboard.press('PageDown');
    await expect(page.locator('.hall-sentence')).toHaveText('Two sides, two prices');
    expect(await read.evaluate((texts) => [...texts])).toEqual(['One node cannot decide alone', 'Two sides, two prices']);
  });
});

test('slides and video are exported from the bookmarks, including their questions', async ({ lab, page }) => {
  await prepareSampleLecture(lab);
  await (await lab.openDrawer('Lecture and notes')).getByRole('switch', { name: 'Skip the other steps' }).click();
  const downloadExport = async (): Promise<{ readonly name: string; readonly bytes: Buffer }> => {
    const downloading = page.waitForEvent('download');
    await page.getByRole('dialog', { name: 'Export' }).getByRole('button', { name: 'Export', exact: true }).click();
    const download = await downloading;
    return { name: download.suggestedFilename(), bytes: await readFile(await download.path()) };
  };
  await page.locator('body').press('Shift+S');
  const dialog = page.getByRole('dialog', { name: 'Export' });
  await dialog.getByRole('radio', { name: 'Slides', exact: true }).click();
  await dialog.getByRole('radio', { name: 'With answers' }).click();
  await expect(dialog).toContainText('5 slides from 3 steps. Includes the answers to 2 questions.');
  const pdf = await downloadExport();
  expect([pdf.name, pdf.bytes.subarray(0, 5).toString('latin1')]).toEqual(['the-leader-dies-in-class-lecture.pdf', '%PDF-']);
  await dialog.getByRole('radio', { name: 'SVG' }).click();
  const slides = Object.values(unzipSync((await downloadExport()).bytes)).map((b) => strFromU8(b));
  expect(slides).toHaveLength(5);
  expect(slides[0]).toContain('Nobody: the cluster stops');
  expect(slides[0]).not.toContain('promises from a majority');
  expect(slides[1]).toContain('promises from a majority');
  await dialog.getByRole('radio', { name: 'Without answers' }).click();
  await expect(dialog).toContainText('1 slide from 1 step. Leaves out the answer to 1 question. Stops at the first question');
  await dialog.getByRole('combobox', { name: 'Last step' }).click();
  await expect(page.getByRole('option')).toHaveCount(1);
  await page.getByRole('option').click();
  const copy = await downloadExport();
  expect([copy.name, Object.keys(unzipSync(copy.bytes))]).toEqual(['the-leader-dies-in-class-student-copy.zip', ['1.svg']]);
  await dialog.getByRole('radio', { name: 'Video', exact: true }).click();
  await dialog.getByRole('radio', { name: 'With answers' }).click();
  const videoFile = await downloadExport();
  expect(videoFile.name).toMatch(/^the-leader-dies-in-class-lecture\.(mp4|webm)$/);
  const seconds = await page.evaluate(
    async ([bytes, type]) => {
      const video = document.createElement('video');
      video.src = URL.createObjectURL(new Blob([new Uint8Array(bytes)], { type }));
      await new Promise((done, failed) => Object.assign(video, { onloadedmetadata: done, onerror: failed }));
      return video.duration;
    },
    [[...videoFile.bytes], videoFile.name.endsWith('mp4') ? 'video/mp4' : 'video/webm'] as const,
  );
  const shown = Number(/(\d+\.\d) seconds/.exec((await dialog.textContent())!)![1]);
  expect(Math.abs(seconds - shown)).toBeLessThan(1.5);
});
