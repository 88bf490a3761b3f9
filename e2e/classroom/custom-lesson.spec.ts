// Lesson files: mistakes, Markdown, and generating one from a run's bookmarks. guides/teaching.spec.ts covers the editor.
import { deflateRawSync } from 'node:zlib';
import '../../src/protocols/register/all.ts';
import { dropFiles } from '../support/drop-files.ts';
import { expect, test } from '../support/lab.ts';
import { addBookmark } from '../support/sample-lecture.ts';

test('a file with mistakes opens in the editor, and a run with bookmarks exports as a playable lesson', async ({ lab, page }) => {
  await lab.openPaused();
  await dropFiles(page, [['broken.md', '# Broken\n\n## One\n\n```\ncluster 3\nrun until leder\n```\n']]);
  await expect(lab.notice('broken.md has 1 error')).toContainText('Line 7:');
  await expect(lab.drawer('Write a lesson').getByRole('region', { name: 'Errors' })).toContainText('perhaps “leader”');
  await page.keyboard.press('Escape');

  await lab.world('title A story\ncluster 3 exact seed=1\ntimeout n1\nrun until leader n1');
  const bookmark = (title: string, explanation: string) => addBookmark(page, { title, explanation, notes: '' });
  await bookmark('n1 leads', 'See who promised.');
  await page.evaluate(() => window.synod.input({ kind: 'crash', node: 1 }));
  await lab.until('leader n2 or leader n3');
  const end = await lab.digest();
  await bookmark('Another leader', 'The other two are enough.');
  await page.keyboard.press('Shift+S');
  await page.getByRole('dialog', { name: 'Export' }).getByText('Lesson', { exact: true }).click();
  const { name, text } = await lab.download(() =>
    page.getByRole('dialog', { name: 'Export' }).getByRole('button', { name: 'Export', exact: true }).click(),
  );
  expect(name).toBe('a-story.md');
  const headings = text.match(/(?<=^## ).*/gm)!;
  expect(headings).toContain('n1 leads');
  await page.keyboard.press('Escape');

  await dropFiles(page, [[name, text]]);
  const player = page.locator('[data-part="lesson"]');
  await expect(player.getByRole('heading', { name: '3 nodes start without a leader.' })).toBeVisible();
  for (let step = 2; step <= headings.indexOf('Another leader') + 1; step++) {
    await lab.button('Next').click();
    await expect(page.getByText(`step ${step} of ${headings.length}`).first()).toBeVisible();
  }
  await expect(player.getByRole('heading', { name: 'Another leader' })).toBeVisible();
  await expect.poll(() => lab.digest()).toMatchObject({ event: end.event, digest: end.digest });
});

test('a Markdown lesson is rendered without comments or remote images, and its student copy leads back to it', async ({ lab, page }) => {
  await lab.openPaused();
  const text = [
    '---\ntags: [paxos]\n---\n# Quorums',
    '## Three nodes\n\n```scenario\ncluster 3\n```',
    'It is **chosen**: [paper](https://example.org/p). <!-- private --> ![figure](figure.png)',
    '1. Prepare\n2. Accept',
    '| nodes | quorum |\n|---|---|\n| 3 | 2 |',
    '### Question: How many?\n\n- [ ] One\n- [x] Two <!-- private -->\n  > Right. Either:\n  > - n1 and n2\n  > - n1 and n3',
  ].join('\n\n');
  await dropFiles(page, [['quorums.md', text]]);
  const player = page.locator('[data-part="lesson"]');
  await expect(player.locator('strong')).toHaveText('chosen');
  await expect(player.getByRole('link', { name: 'paper' })).toHaveAttribute('href', 'https://example.org/p');
  await expect(player.getByRole('columnheader')).toHaveText(['nodes', 'quorum']);
  await expect(player.locator('img')).toHaveCount(0);
  await expect(player).not.toContainText('private');
  await player.locator('.answer', { hasText: 'Two' }).click();
  await expect(player.locator('.lesson-reply li')).toHaveText(['n1 and n2', 'n1 and n3']);

  await lab.notice('quorums.md has 1 warning').getByRole('button', { name: 'Edit the lesson' }).click();
  const drawer = lab.drawer('Write a lesson');
  await expect(drawer.getByRole('region', { name: 'Warnings' })).toContainText('Line 12. Warning: The image');
  await drawer.getByRole('button', { name: 'Save as a file' }).click();
  const saved = await lab.download(() => lab.chooseCopy('Student copy'));
  expect(saved.text).not.toContain('private');
  expect(saved.text).toMatch(/^- Engine: \d+$/m);

  await page.goto(`#lesson-text=${deflateRawSync(saved.text).toString('base64url')}`);
  await expect(player.locator('.lesson-reply')).toHaveCount(0);
  await lab.button('Open the original').click();
  await expect(drawer.getByRole('textbox', { name: 'Lesson source' })).toHaveValue(text);
});

test('the editor’s delayed preview closes no dialog', async ({ lab, page }) => {
  await lab.openPaused();
  const drawer = await lab.openDrawer('Write a lesson');
  await drawer.getByRole('button', { name: 'Start from an example' }).click();
  const field = drawer.getByRole('textbox', { name: 'Lesson source' });
  const player = page.locator('[data-part="lesson"]');
  await expect(player).toContainText('step 1 of 2');
  await field.fill(`${await field.inputValue()}\n[//]: # (private)\n`);
  await expect(player).toContainText('step 2 of 2');
  await lab.waitForFrame();

  // The dialog opens at the moment when the preview starts to load the first step.
  await field.evaluate((source: HTMLTextAreaElement) => {
    const panel = document.querySelector('[data-part="lesson"]')!;
    const share = [...document.querySelectorAll('button')].find((button) => button.textContent === 'Save as a web page')!;
    const observer = new MutationObserver(() => (observer.disconnect(), share.click()));
    observer.observe(panel, { attributeFilter: ['data-phase'] });
    source.setSelectionRange(0, 0);
  });
  await expect(lab.shareDialog()).toBeVisible();
  await expect(player).toContainText('step 1 of 2');
  await expect(player).toHaveAttribute('data-phase', 'there');
  const saved = await lab.download(() => lab.chooseCopy('Student copy'));
  expect(saved.name).toMatch(/\.html$/);
});
