import { strFromU8, unzipSync } from 'fflate';
import type { DownloadedFile } from '../support/lab.ts';
import { expect, test } from '../support/new-user.ts';

test('a teacher exports chosen steps as slides, and the log as a figure for a question', { tag: '@ci' }, async ({ lab, page }) => {
  const dialog = page.getByRole('dialog', { name: 'Export' });
  const choose = (name: string): Promise<void> => dialog.getByRole('radio', { name, exact: true }).click();
  const save = (): Promise<DownloadedFile> => lab.download(() => dialog.getByRole('button', { name: 'Export', exact: true }).click());
  const saveSlides = async (): Promise<string[]> => Object.values(unzipSync((await save()).bytes)).map((slide) => strFromU8(slide));
  await lab.open('#world=failover');

  await test.step('the selected steps and their captions survive a reload', async () => {
    await page.keyboard.press('Shift+S');
    await choose('Slides');
    await lab.button('Edit the lecture').click();
    await lab.drawer('Lecture and notes').getByRole('checkbox').nth(1).check();
    await expect(page.getByRole('switch', { name: 'Skip the other steps' })).toBeChecked();
    await page.getByRole('textbox', { name: 'Caption' }).fill('Who may lead?');
    await lab.button('Done').click();
    await page.reload();
    await lab.ready();
    await page.keyboard.press('Shift+S');
    await choose('Slides');
    await expect(dialog).toContainText('1 slide from 1 step.');
    await expect(dialog.getByRole('img', { name: 'Who may lead?' })).toBeVisible();
  });

  await test.step('the slides follow the selection', async () => {
    await dialog.getByText('More options').click();
    await dialog.getByRole('switch', { name: 'Fixed slot range' }).check();
    expect((await save()).text.match(/\/Type \/Page\b/g)).toHaveLength(1);
    await choose('SVG');
    expect(await saveSlides()).toEqual([expect.stringContaining('>Who may lead?</text>')]);
    await dialog.getByRole('switch', { name: 'Board only' }).check();
    expect(await saveSlides()).toEqual([expect.not.stringContaining('>Who may lead?</text>')]);
  });

  await test.step('the question version of a figure does not say what is chosen', async () => {
    await choose('Figure for print');
    await choose('TikZ');
    expect((await save()).text).toMatch(/chosen/i);
    await dialog.getByRole('switch', { name: 'Hide the answers' }).check();
    const question = await save();
    expect(question.text).toContain('\\begin{tikzpicture}');
    expect(question.text).not.toMatch(/chosen/i);
  });
});
