// Exports a run in every format by keyboard and inspects each downloaded file.
import '../../src/protocols/register/all.ts';
import { readFile } from 'node:fs/promises';
import type { Download, Locator } from '@playwright/test';
import { strFromU8, unzipSync } from 'fflate';
import { EXPORT_FORMATS } from '../../src/core/trace/exports/formats.ts';
import { expect, test, type LabPage } from '../support/lab.ts';

const WORLD = `
title A run to export
cluster 3 seed=5 clients=2
timeout n1
run until leader n1
run until acknowledged 4
`;

async function openDialog(lab: LabPage): Promise<Locator> {
  await lab.openWorld(WORLD);
  await lab.page.keyboard.press('Shift+S');
  const dialog = lab.page.getByRole('dialog', { name: 'Export' });
  await expect(dialog).toBeVisible();
  return dialog;
}

/** A radio group moves its selection in a later task, and only while the key is down. Quick presses could pass the target. */
async function chooseRadio(dialog: Locator, group: string, name: string, key = 'ArrowRight'): Promise<void> {
  const radios = dialog.getByRole('radiogroup', { name: group });
  const [checked, { keyboard }] = [radios.getByRole('radio', { checked: true }), dialog.page()];
  await checked.focus();
  while (!(await radios.getByRole('radio', { name, exact: true }).isChecked())) {
    const before = (await checked.textContent())!;
    await keyboard.down(key);
    await expect(checked).not.toHaveText(before);
    await keyboard.up(key);
  }
}

const chooseFormat = (dialog: Locator, format: string): Promise<void> => chooseRadio(dialog, 'What to export', format, 'ArrowDown');

async function chooseOtherFormat(dialog: Locator, format: string): Promise<void> {
  await chooseFormat(dialog, 'For other tools');
  await dialog.getByRole('combobox', { name: 'Format' }).press('Enter');
  await dialog.page().getByRole('option', { name: format, exact: true }).press('Enter');
  await expect(dialog.getByRole('combobox', { name: 'Format' })).toBeFocused();
}

async function chooseSlidesContent(dialog: Locator, content: string): Promise<void> {
  await chooseFormat(dialog, 'Slides');
  await dialog.getByRole('combobox', { name: 'Content' }).press('Enter');
  await dialog.page().getByRole('option', { name: content, exact: true }).press('Enter');
  await expect(dialog.getByRole('combobox', { name: 'Content' })).toBeFocused();
}

async function chooseFixedSpeed(dialog: Locator): Promise<void> {
  await dialog.getByText('More options').press('Enter');
  await dialog.getByRole('switch', { name: 'Fixed speed' }).press('Space');
}

async function downloadExport(dialog: Locator): Promise<{ readonly name: string; readonly bytes: Buffer }> {
  const page = dialog.page();
  const downloading = page.waitForEvent('download');
  await expect(dialog.getByRole('button', { name: 'Export', exact: true })).toBeEnabled();
  await dialog.getByRole('button', { name: 'Export', exact: true }).focus();
  await page.keyboard.press('Enter');
  const download: Download = await downloading;
  await expect(dialog.getByRole('status')).toContainText('is in your downloads');
  return { name: download.suggestedFilename(), bytes: await readFile(await download.path()) };
}

/** A negative position counts from the end of the list. */
async function chooseStep(dialog: Locator, name: 'First step' | 'Last step', position: number): Promise<void> {
  await dialog.getByRole('combobox', { name }).click();
  const options = dialog.page().getByRole('option');
  await options.first().waitFor();
  await (await options.all()).at(position)!.click();
}

test('exports the current space-time diagram as a figure in every format', { tag: '@shared' }, async ({ lab, page }) => {
  await lab.openWorld(WORLD);
  await page.keyboard.press('q');
  await expect(page.getByRole('application', { name: 'Space–time diagram' })).toBeVisible();
  await page.getByRole('button', { name: 'Export the diagram' }).press('Enter');
  const dialog = page.getByRole('dialog', { name: 'Export' });
  await expect(dialog.getByRole('img', { name: /space–time diagram/ }).first()).toBeVisible();
  const pdf = await downloadExport(dialog);
  expect([pdf.name, pdf.bytes.subarray(0, 5).toString('latin1')]).toEqual(['a-run-to-export-space-time.pdf', '%PDF-']);
  await chooseRadio(dialog, 'File', 'SVG');
  const text = (await downloadExport(dialog)).bytes.toString('utf8');
  for (const expected of ['>n3<', '>clients<', 'Time runs downward']) expect(text).toContain(expected);
  await chooseRadio(dialog, 'File', 'TikZ');
  await dialog.getByRole('switch', { name: 'Hide the answers' }).click();
  const tikz = await downloadExport(dialog);
  expect(tikz.name).toBe('a-run-to-export-space-time-question.tex');
  expect(tikz.bytes.toString('utf8')).toContain('{n3};');
  expect(tikz.bytes.toString('utf8')).not.toMatch(/chosen|applied/);
  await dialog.getByRole('switch', { name: 'Hide the answers' }).click();
  await chooseRadio(dialog, 'File', 'PNG');
  const png = await downloadExport(dialog);
  expect(png.name).toBe('a-run-to-export-space-time.png');
  expect(png.bytes.subarray(1, 4).toString('latin1')).toBe('PNG');
});

test('exports an image of the current state as SVG and PNG', { tag: '@shared' }, async ({ lab, page }) => {
  const dialog = await openDialog(lab);
  const frame = await lab.frame();
  await chooseSlidesContent(dialog, 'The current moment');
  const svg = await downloadExport(dialog);
  expect(svg.name).toBe(`a-run-to-export-event-${frame.event}.svg`);
  const text = svg.bytes.toString('utf8');
  expect(text).toContain(`${frame.event.toLocaleString('en')} events`);
  expect(text).not.toMatch(/var\(|href=|url\(/);
  // The browser must be able to decode the file on its own.
  const drawn = await page.evaluate(async (file) => {
    const image = new Image();
    image.src = URL.createObjectURL(new Blob([file], { type: 'image/svg+xml' }));
    await image.decode();
    return [image.naturalWidth, image.naturalHeight];
  }, text);
  expect(drawn).toEqual([1280, 720]);
  await chooseRadio(dialog, 'File', 'PNG');
  await chooseRadio(dialog, 'Size', '3×');
  const png = await downloadExport(dialog);
  expect(png.bytes.subarray(1, 4).toString('latin1')).toBe('PNG');
  expect([png.bytes.readUInt32BE(16), png.bytes.readUInt32BE(20)]).toEqual([3840, 2160]);
});

test('exports a captioned image per message, and rejects a range with too many', async ({ lab }) => {
  const dialog = await openDialog(lab);
  const { event } = await lab.frame();
  await chooseSlidesContent(dialog, 'Each message');
  await chooseStep(dialog, 'First step', -6);
  const zip = await downloadExport(dialog);
  const from = Number(new RegExp(`events-(\\d+)-${event}\\.zip$`).exec(zip.name)![1]);
  expect(from).toBeGreaterThan(0);
  const files = unzipSync(zip.bytes);
  const names = Object.keys(files);
  const images = names.filter((n) => n.endsWith('.svg'));
  const sentences = await lab.eventDescriptions();
  const html = strFromU8(files['index.html']!);
  const markdown = strFromU8(files['index.md']!);
  expect(images.length).toBeGreaterThan(3);
  expect(names.length).toBe(images.length + 2);
  for (const [i, name] of images.entries()) {
    const number = Number(/^(\d+)-event-(\d+)\.svg$/.exec(name)![1]);
    const at = Number(/event-(\d+)/.exec(name)![1]);
    expect(number).toBe(i + 1);
    expect(at).toBeGreaterThan(from);
    const sentence = sentences[at - 1]!.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
    expect(strFromU8(files[name]!)).toContain(sentence);
    expect(html).toContain(`src="${name}"`);
    expect(markdown).toContain(`](${name})`);
  }
  await lab.page.keyboard.press('Escape');
  await lab.page.evaluate(() => window.synod.runUntil('acknowledged 120'));
  await lab.page.keyboard.press('Shift+S');
  await chooseRadio(dialog, 'File', 'PNG');
  await dialog.getByRole('button', { name: 'All steps' }).focus();
  await lab.page.keyboard.press('Enter');
  await dialog.getByRole('button', { name: 'Export', exact: true }).click();
  await expect(dialog.getByRole('alert')).toHaveText(
    /^There would be [\d,]+ pictures; expected at most 300 as PNG\. Choose fewer steps\.$/,
  );
});

test('WebM and GIF videos have the duration shown in the dialog', { tag: '@ci' }, async ({ lab, page }) => {
  const dialog = await openDialog(lab);
  await chooseFormat(dialog, 'Video');
  await chooseFixedSpeed(dialog);
  await chooseStep(dialog, 'First step', -3);
  const estimate = dialog.getByText(/a video of [\d.]+ seconds, \d+ frames/);
  await expect(estimate).toBeVisible();
  const seconds = async (): Promise<number> => Number(/video of ([\d.]+) seconds/.exec((await estimate.textContent())!)![1]);
  await chooseRadio(dialog, 'File', 'WebM');
  const webm = await downloadExport(dialog);
  expect(webm.bytes.subarray(0, 4).toString('hex')).toBe('1a45dfa3');
  const metadata = await page.evaluate(
    async (bytes) => {
      const video = document.createElement('video');
      video.src = URL.createObjectURL(new Blob([new Uint8Array(bytes)], { type: 'video/webm' }));
      await new Promise((done, failed) => {
        video.onloadedmetadata = done;
        video.onerror = failed;
      });
      return { seconds: video.duration, width: video.videoWidth, height: video.videoHeight };
    },
    [...webm.bytes],
  );
  expect(metadata).toMatchObject({ width: 1280, height: 720 });
  expect(Math.abs(metadata.seconds - (await seconds()))).toBeLessThan(0.11);
  await chooseRadio(dialog, 'File', 'GIF');
  const gif = readGif((await downloadExport(dialog)).bytes);
  expect(gif).toMatchObject({ width: 800, height: 450 });
  expect(gif.pictures).toBeGreaterThan(5);
  expect(Math.abs(gif.seconds - (await seconds()))).toBeLessThan(0.11);
});

/** Parses a GIF's blocks to get its size, frame count and total duration. */
function readGif(b: Buffer): { readonly width: number; readonly height: number; readonly pictures: number; readonly seconds: number } {
  expect(b.subarray(0, 6).toString('latin1')).toBe('GIF89a');
  let at = 13 + ((b[10]! & 0x80) === 0 ? 0 : 3 * 2 ** ((b[10]! & 7) + 1));
  let [images, hundredths] = [0, 0];
  const skipBlocks = (): void => {
    while (b[at]! !== 0) at += b[at]! + 1;
    at++;
  };
  while (b[at] !== 0x3b) {
    if (b[at] === 0x21) {
      if (b[at + 1] === 0xf9) hundredths += b.readUInt16LE(at + 4);
      at += 2;
    } else {
      expect(b[at]).toBe(0x2c);
      images++;
      at += 11 + ((b[at + 9]! & 0x80) === 0 ? 0 : 3 * 2 ** ((b[at + 9]! & 7) + 1));
    }
    skipBlocks();
  }
  return { width: b.readUInt16LE(6), height: b.readUInt16LE(8), pictures: images, seconds: hundredths / 100 };
}

test('exports every text format and the standalone page', async ({ lab }) => {
  const dialog = await openDialog(lab);
  const { event } = await lab.frame();
  for (const { title, extension } of EXPORT_FORMATS)
    await test.step(title, async () => {
      await chooseOtherFormat(dialog, title);
      const { name, bytes } = await downloadExport(dialog);
      expect(name).toBe(`a-run-to-export${extension}`);
      expect(bytes.length).toBeGreaterThan(100);
    });
  await chooseOtherFormat(dialog, 'Event log');
  await chooseStep(dialog, 'Last step', 3);
  const lines = (await downloadExport(dialog)).bytes.toString('utf8').trim().split('\n');
  expect(lines.every((l) => typeof JSON.parse(l) === 'object')).toBe(true);
  await lab.page.keyboard.press('Escape');
  const page = await lab.download(() => lab.shareDisplayedStep('Save as a web page'));
  expect(page.name).toBe('a-run-to-export.html');
  expect(page.bytes.toString('utf8')).toContain(`data-event="${event}"`);
});

test('a long export shows progress, continues while the dialog is closed, and can be canceled', async ({ lab, page }) => {
  const dialog = await openDialog(lab);
  await page.keyboard.press('Escape');
  await page.evaluate(() => window.synod.runUntil('acknowledged 400'));
  await page.keyboard.press('Shift+S');
  await chooseFormat(dialog, 'Video');
  await chooseFixedSpeed(dialog);
  await dialog.getByRole('button', { name: 'All steps' }).click();
  await dialog.getByRole('combobox', { name: 'Speed' }).focus();
  await page.keyboard.press('Enter');
  await page.getByRole('option', { name: /^1×/ }).press('Enter');
  await expect(dialog.getByRole('combobox', { name: 'Speed' })).toHaveText('1×');
  await dialog.getByRole('button', { name: 'Export', exact: true }).click();
  await expect(dialog.getByRole('status')).toHaveText(/^Drawing and encoding: [\d,]+ of [\d,]+\.$/);
  await expect(dialog.getByRole('progressbar')).toBeVisible();
  // The export continues while the dialog is closed, and can be canceled after reopening it.
  await page.keyboard.press('Escape');
  await expect(lab.notice('Exporting').getByRole('progressbar')).toBeVisible();
  await expect(lab.notice('Exporting').getByRole('button', { name: 'Cancel' })).toBeVisible();
  await page.keyboard.press('Shift+S');
  await dialog.getByRole('button', { name: 'Cancel the export' }).press('Enter');
  await expect(dialog.getByRole('button', { name: 'Export', exact: true })).toBeVisible();
  await expect(dialog.getByRole('status')).toHaveText('');
  await chooseSlidesContent(dialog, 'The current moment');
  expect((await downloadExport(dialog)).name).toMatch(/\.svg$/);
});
