// Editing the list of a lecture's parts: with the keyboard, in two tabs, after a reload, and on a phone.
import {
  addRunToLecture,
  buildClassLecture,
  CLASS_PARTS,
  CLASS_TITLE,
  listParts,
  openScenarioForLecture,
} from '../support/class-lecture.ts';
import { LabPage, reloadPage } from '../support/lab.ts';
import { expect, test } from '../support/new-user.ts';

const PARTS = CLASS_PARTS.slice(0, 3).map(({ scenario }) => ({ scenario }));
const [CALM, CASES, SPLIT] = PARTS.map(({ scenario }) => scenario) as [string, string, string];

async function chooseForPart(lab: LabPage, part: string, entry: string): Promise<void> {
  await lab.button(`More for “${part}”`).click();
  await lab.page.getByRole('menuitem', { name: entry }).click();
}

test('parts are reordered, renamed and removed, and every tab and visit shows the result', async ({ lab, page, context }) => {
  await lab.open();
  await buildClassLecture(lab, PARTS);

  await test.step('the keyboard moves a part, and keeps its focus', async () => {
    await lab.button(`Move “${CALM}” down`).focus();
    for (let i = 0; i < 3; i++) await page.keyboard.press('Enter');
    await expect(listParts(lab)).toHaveText([CASES, SPLIT, CALM]);
    await expect(lab.button(`Move “${CALM}” down`)).toBeFocused();
  });

  await test.step('a closed part is renamed', async () => {
    await chooseForPart(lab, CALM, 'Rename');
    await expect(page.getByRole('textbox', { name: /^New name/ })).toBeFocused();
    await page.keyboard.type('Election');
    await page.keyboard.press('Enter');
    await expect(listParts(lab)).toHaveText([CASES, SPLIT, 'Election']);
  });

  await test.step('a run is a part only once', async () => {
    await lab.button('More for the lecture').click();
    await expect(page.getByRole('menuitem', { name: 'This run is already part 2' })).toBeDisabled();
    await page.keyboard.press('Escape');
  });

  await test.step('a second tab follows a removal and its undo, and exports the part that the first tab has open', async () => {
    const second = new LabPage(await context.newPage());
    await second.open();
    await expect(listParts(second)).toHaveText([CASES, SPLIT, 'Election']);
    await chooseForPart(lab, CASES, 'Remove from the lecture');
    await expect(listParts(second)).toHaveText([SPLIT, 'Election']);
    await lab.pressInNotice('The part was removed', 'Undo');
    await expect(listParts(second)).toHaveText([CASES, SPLIT, 'Election']);
    const file = await second.download(() => second.share('Save as a file'));
    expect(JSON.parse(file.text)).toMatchObject({ title: CLASS_TITLE, parts: { length: 3 } });
    await second.page.close();
  });

  await test.step('deleting a part’s run warns first, and Undo restores the part', async () => {
    await reloadPage(page);
    await lab.ready();
    const runs = await lab.openDrawer('My runs');
    await lab.button('Delete “Election”').click();
    await expect(page.getByRole('dialog')).toContainText(`This run is part 3 of “${CLASS_TITLE}”.`);
    await lab.button('Delete').click();
    const lectures = runs.getByRole('list', { name: 'My lectures' });
    await expect(lectures).toContainText('2 parts');
    await lab.pressInNotice('The run was deleted', 'Undo');
    await expect(lectures).toContainText('3 parts');
    await lab.button(CLASS_TITLE).click();
    await expect(page.locator('.parts-open[aria-current]')).toHaveText(`1 ${CASES}`);
  });

  await test.step('an empty lecture cannot be presented, and can be deleted', async () => {
    for (const part of [SPLIT, 'Election', CASES]) await chooseForPart(lab, part, 'Remove from the lecture');
    await expect(lab.button('Present the lecture')).toBeDisabled();
    await lab.button('More for the lecture').click();
    await page.getByRole('menuitem', { name: 'Delete the lecture' }).click();
    await addRunToLecture(lab, 'Week 4', { isFirst: true });
  });
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true });

  test('a lecture is built, reordered and presented', { tag: '@ci' }, async ({ lab, page }) => {
    await lab.open();
    for (const scenario of [CALM, CASES]) {
      await openScenarioForLecture(lab, scenario);
      await addRunToLecture(lab, CLASS_TITLE, { isFirst: scenario === CALM });
    }
    await lab.button(`Move “${CASES}” up`).tap();
    await expect(listParts(lab)).toHaveText([CASES, CALM]);
    await listParts(lab).last().tap();
    await expect(page.locator('.parts-open[aria-current]')).toHaveText(`2 ${CALM}`);
    await lab.button('Present the lecture').tap();
    await page.getByRole('menuitem', { name: 'Present on this screen' }).tap();
    await expect(page.locator('.hall-sentence')).toBeVisible();
    expect((await lab.run()).title).toBe(CASES);
  });
});

test('the list shows where a part starts, and all steps of an overload', async ({ lab }) => {
  await lab.open();
  const steps = await openScenarioForLecture(lab, 'Overload, group commit and lost writes');
  await addRunToLecture(lab, CLASS_TITLE, { isFirst: true });
  await expect(steps).toContainText(/becomes the leader.*Start of the part.*The queue grows/);
});

test('the list scrolls to where the scenario opens', async ({ lab }) => {
  await lab.open();
  const steps = await openScenarioForLecture(lab, 'A torn write at the end of the log');
  const crash = steps.getByRole('button', { name: /^n3 crashes/ });
  await expect(crash).toBeInViewport();
  await addRunToLecture(lab, CLASS_TITLE, { isFirst: true });
  await expect(crash).toBeInViewport();
});
