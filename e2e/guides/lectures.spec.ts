import { addRunToLecture, CLASS_PARTS, CLASS_TITLE, openScenarioForLecture } from '../support/class-lecture.ts';
import { dropFiles } from '../support/drop-files.ts';
import { watchErrors } from '../support/lab.ts';
import { expect, test } from '../support/new-user.ts';
import { buildFailoverLecture, FAILOVER_LECTURE } from '../support/sample-lecture.ts';

const { caption: CRASH, note, ask, answers, why } = FAILOVER_LECTURE;
const CALM = CLASS_PARTS[0]!.scenario;

test(
  'a lecture is prepared in 30 clicks, and the projector, a link and slides follow it',
  { tag: '@ci' },
  async ({ lab, page, openInNewProfile }) => {
    await lab.open();
    const clicks = await page.evaluateHandle(() => {
      const counter = { count: 0 };
      addEventListener('pointerdown', () => counter.count++, true);
      return counter;
    });
    await buildFailoverLecture(lab);
    await lab.button('Done').click();
    const file = await lab.download(() => lab.share('Save as a file', 'Teacher copy'));
    expect(file.name).toBe('lecture-5.synod.json');
    expect((await clicks.jsonValue()).count).toBeLessThanOrEqual(30);
    const titles = (await lab.run()).bookmarks.map(({ title }) => title);

    await test.step('a link opens at the first selected step, and has no private note', async () => {
      await lab.share('Copy a link', 'Student copy');
      await expect(lab.notice(/link copied/i)).toBeVisible();
      const student = await openInNewProfile(await page.evaluate(() => navigator.clipboard.readText()));
      const shown = student.page.getByRole('region', { name: 'Lecture step', exact: true });
      await expect(shown).toContainText(titles[0]!);
      await student.button('Crash the leader').click();
      await student.button('Back to the lecture').click();
      await expect(shown).toContainText(titles[0]!);
      await student.nextUntil(CRASH);
      await expect(shown).toContainText(ask);
      await expect(shown).not.toContainText(note);
    });

    await test.step('the slides have the eight steps and the answer', async () => {
      await lab.share('Slides');
      await page.getByRole('radio', { name: 'With answers' }).click();
      const slides = await lab.download(() => lab.button('Export').click());
      expect(slides.text.match(/\/Type \/Page\b/g)).toHaveLength(9);
    });

    const lecturer = await openInNewProfile();
    await dropFiles(lecturer.page, [[file.name, file.bytes]]);
    await expect(lecturer.page.getByRole('region', { name: 'Lecture step', exact: true })).toContainText(titles[0]!);
    const [projector] = await Promise.all([lecturer.page.waitForEvent('popup'), lecturer.choose('Teach', 'Present on two screens')]);
    const errors = watchErrors(projector);
    const notes = lecturer.page.getByRole('region', { name: 'Lecture', exact: true });
    const caption = projector.locator('.hall-sentence');
    const question = projector.getByRole('region', { name: 'Question' });

    await test.step('the class sees the selected steps and the question, and only the lecturer sees the note', async () => {
      for (const title of titles.slice(0, 3)) {
        await expect(caption).toHaveText(title);
        await lecturer.page.keyboard.press('PageDown');
      }
      await expect(caption).toHaveText(CRASH);
      await expect(question).toContainText(ask);
      await expect(notes).toContainText(note);
      await expect(notes.getByRole('region', { name: 'Next' })).toContainText(titles[4]!);
      for (const hidden of [note, why, titles[4]!]) await expect(projector.locator('body')).not.toContainText(hidden);
    });

    await test.step('the remote reveals the answer and moves on, in either window', async () => {
      await lecturer.page.keyboard.press('PageDown');
      await expect(question.locator('[data-verdict="right"]')).toContainText(answers[0]!);
      await projector.keyboard.press('PageDown');
      await expect(caption).toHaveText(titles[4]!);
      await projector.keyboard.press('PageUp');
      await expect(question).toContainText(why);
    });

    await test.step('after an experiment, the lecture returns to the prepared run', async () => {
      await lecturer.button(/^Restart n/).click();
      await expect(caption).toContainText('n1 restarts');
      await notes.getByRole('button', { name: 'Skip to the next lecture step' }).click();
      await expect(caption).toHaveText(titles[4]!);
      await expect(projector.locator('[data-card="1"]')).toHaveAccessibleName(/crashed/);
    });

    await test.step('with a second run, Next crosses to that part', async () => {
      await lecturer.button('End the lecture').click();
      await lecturer.openDrawer('Lecture and notes');
      await addRunToLecture(lecturer, CLASS_TITLE, { isFirst: true });
      await openScenarioForLecture(lecturer, CALM);
      await addRunToLecture(lecturer, CLASS_TITLE);
      await lecturer.button('Present the lecture').click();
      await lecturer.page.getByRole('menuitem', { name: 'Present on this screen' }).click();
      await expect(lecturer.page.locator('.hall-sentence')).toHaveText(titles[0]!);
      // One more press reveals the answer.
      for (let i = 0; i <= titles.length; i++) await lecturer.page.keyboard.press('PageDown');
      await expect(lecturer.button('Part 2 of 2')).toBeVisible();
    });

    await test.step('an action in a part without selected steps is a detour', async () => {
      await lecturer.page.locator('.disk-view-switch').getByText('Records').click();
      await lecturer.button('Power failure').click();
      await lecturer.button('Back to the lecture').click();
      await expect(lecturer.page.locator('.hall-sentence')).toHaveText(CALM);
    });
    expect(errors).toEqual([]);
  },
);
