// A run with rule code in links, storage and standalone pages.
import '../../src/protocols/register/all.ts';
import { writeFile } from 'node:fs/promises';
import { pathToFileURL } from 'node:url';
import { STANDALONE_HTML_FILENAME } from '../../src/core/trace/standalone-page.ts';
import { expect, test } from '../support/lab.ts';
import { recordRunWithCode } from '../support/run-with-code.ts';

test(
  'a run with code has Node’s digest from a link, after a reload, and in a standalone page',
  { tag: '@ci' },
  async ({ lab, page, context }, info) => {
    const { fragment, end } = await recordRunWithCode();
    await lab.open(fragment);
    await expect.poll(() => lab.digest()).toMatchObject(end);
    const { id } = await lab.run();
    await page.reload();
    await lab.ready();
    await expect.poll(() => lab.digest()).toMatchObject(end);
    expect((await lab.run()).id).toBe(id);

    await context.grantPermissions(['clipboard-read', 'clipboard-write']);
    await lab.command('Copy a link to this run');
    await expect(lab.notice(/Link copied/)).toContainText('Your code is included');
    const saved = await lab.download(() => lab.shareDisplayedStep('Save as a web page'));
    const path = info.outputPath('page.html');
    await writeFile(path, saved.bytes);
    await context.setOffline(true);
    await page.goto(pathToFileURL(path).href);
    await lab.ready();
    await expect.poll(() => lab.digest()).toMatchObject(end);
    await lab.command('Edit your code');
    await expect(page.locator('.cm-content')).toContainText('function onPrepare');
  },
);

test('a standalone page without code says that it cannot run any', async ({ lab }) => {
  await lab.open(`${STANDALONE_HTML_FILENAME}${(await recordRunWithCode()).fragment}`);
  await expect(lab.notice(/was not opened/)).toContainText('This web page cannot run rule code');
  await lab.command('Build Paxos');
  await expect(lab.notice('The code editor is not available')).toBeVisible();
});

for (const [result, code, button, outcome] of [
  ['a violation', 'const valueToPropose = (votes, wanted) => wanted;', 'Play the run', /^Violated at event /],
  ['an error', 'const restore = (node) => node.vote.ballot;', 'Open the run', 'Your code stops the run in line 1.'],
] as const)
  test(`random testing runs the code of the open run, and opens ${result}`, async ({ lab, page }) => {
    await lab.openWorld(`title Code\ncluster 3\nrules api=1\ncode ${code}`);
    await page.keyboard.press('v');
    const drawer = lab.drawer('Random testing');
    await expect(drawer.getByRole('combobox')).toContainText('test your code');
    await drawer.getByRole('button', { name: 'Find a violation', exact: true }).click();
    await drawer.getByRole('button', { name: button }).click();
    await expect(page.getByText(outcome).first()).toBeVisible();
  });
