// Opens a sample of the unit tests' malformed files in the app. Each must be rejected with a notice and leave the open run unchanged.
import '../../src/protocols/register/all.ts';
import { readFile } from 'node:fs/promises';
import { invalidTraceFiles } from '../../src/core/trace/hostile-testing.ts';
import { HEALTHY_SCENARIO, expect, test, type LabPage } from '../support/lab.ts';

/** Only one in this many generated malformed files is opened in the browser. */
const SAMPLE_INTERVAL = 60;
/** Larger files are slow to pass to the browser. The unit tests cover them. */
const MAX_BYTES = 4_000_000;
/** Matches the names of modified trace files that the app accepts: partly readable, reworded or differently encoded. */
const ACCEPTED_VARIANTS =
  /swapped|comes last|is a number as text|is a tag|hundred branches|parent is null|byte order mark|UTF-16|end with CR/;

async function openExpectingError(lab: LabPage, name: string, buffer: Buffer): Promise<string> {
  const choosing = lab.page.waitForEvent('filechooser');
  await lab.choose('Scenarios', 'Open a file');
  await (await choosing).setFiles({ name, mimeType: 'application/json', buffer });
  const notice = lab.notice(`${name} was not opened`);
  await expect(notice).toBeVisible();
  return (await notice.textContent()) ?? '';
}

/** Lists the properties of `Object.prototype` in the page and in its workers, where the files are parsed. */
async function objectPrototypeKeys({ page }: LabPage): Promise<string[][]> {
  const list = (): string[] => Object.getOwnPropertyNames(Object.prototype);
  expect(page.workers()).not.toHaveLength(0);
  return Promise.all([page.evaluate(list), ...page.workers().map((worker) => worker.evaluate(list))]);
}

test('hostile files are rejected, and the open run is unchanged', async ({ lab, page }) => {
  await lab.openWorld(HEALTHY_SCENARIO);
  const downloading = page.waitForEvent('download');
  await lab.share('Save as a file');
  const good = await readFile(await (await downloading).path(), 'utf8');
  const before = [await lab.digest(), (await lab.frame()).event];
  const files = [...invalidTraceFiles(good)].filter(
    ({ name }, i) =>
      !ACCEPTED_VARIANTS.test(name) &&
      (i % SAMPLE_INTERVAL === 0 || /list of a million|a lie every|lies every 9,999|million lists deep|^line 1 has __proto__/.test(name)),
  );
  const cases = [
    ...files.map(({ name, text }) => ({ name, buffer: Buffer.from(text) })),
    { name: 'Latin-1 text', buffer: Buffer.from(good.replace('"author":""', '"author":"é"'), 'latin1') },
  ].filter(({ buffer }) => buffer.length < MAX_BYTES);
  expect(cases.length).toBeGreaterThan(15);
  expect(cases.map(({ name }) => name)).toContain('line 1 has __proto__');
  const prototypeKeys = await objectPrototypeKeys(lab);
  for (const [i, { name, buffer }] of cases.entries()) {
    const message = await openExpectingError(lab, `h${i}.synod`, buffer);
    expect(message, name).toMatch(/expected|is incomplete|is not UTF-8|was not recognized/i);
    expect(message.length, name).toBeLessThan(800);
  }
  expect([await lab.digest(), (await lab.frame()).event]).toEqual(before);
  expect(await objectPrototypeKeys(lab)).toEqual(prototypeKeys);
});
