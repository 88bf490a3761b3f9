// @vitest-environment happy-dom
// @module-tag slow
// Restores lectures with parts and lessons, in browsers that have other states of them.
import { afterEach, describe, expect, it } from 'vitest';
import { eachByTier } from '../base/tier-testing.ts';
import { writeLectureFile } from '../core/trace/lecture-file.ts';
import { quitBrowser, type Browser } from './browser-testing.ts';
import { answer, backUp, listAnswers, listTitles, makeProfile, publish, restore, START } from './restore-testing.ts';

afterEach(quitBrowser);

describe('a lecture', () => {
  async function publishLecture(revision: number, ...titles: string[]): Promise<string> {
    const parts = await Promise.all(titles.map((title) => publish(revision, { title })));
    return writeLectureFile({ title: 'Week 3', parts, document: { id: 'week', editor: 'teacher', revision } });
  }

  async function listLectures(browser: Browser): Promise<string[]> {
    const runs = await browser.engine.request('runs');
    const titleOf = (part: string): string | undefined => runs.find(({ id }) => id === part)?.title;
    return browser.listStoredLectures().map(({ title, parts }) => `${title}: ${parts.map(titleOf).join()}`);
  }

  it('continues its file at another path of the same browser, and returns from there as one lecture', async () => {
    const [profile, file] = [makeProfile(), await publishLecture(1, 'A', 'B')];
    let browser = await profile('/a/');
    await browser.openFile(file);
    await answer(browser, 0, 1);
    const first = await backUp();
    browser = await profile('/b/');
    expect(await restore(browser, first)).toBe('Added 3 runs, 1 lecture and your progress.');
    await browser.openFile(file);
    expect([await listLectures(browser), await listAnswers(browser)]).toEqual([['Week 3: A,B'], [1, undefined]]);
    await answer(browser, 1, 0);
    const second = await backUp();
    browser = await profile('/a/');
    await restore(browser, second);
    expect([await listLectures(browser), await listTitles(browser), await listAnswers(browser)]).toEqual([
      ['Week 3: A,B'],
      ['A', 'B'],
      [1, 0],
    ]);
  });

  eachByTier(it, { slow: 1 }, ['the backup', 'this browser'])('has the later version if that is in %s', async (updated) => {
    const [home, laptop] = [makeProfile(), makeProfile('/b/')];
    const [file, corrected] = [await publishLecture(1, 'A', 'B'), await publishLecture(2, 'A', 'C', 'B')];
    let browser = await home();
    await browser.openFile(file);
    const first = await backUp();
    await answer(browser, 0, 1);
    if (updated === 'the backup') await browser.openFile(corrected, 'update');
    const second = await backUp();
    browser = await laptop();
    await browser.openTraceFile(first);
    await browser.openFile(file);
    await browser.write('Mine');
    if (updated === 'this browser') await browser.openFile(corrected, 'update');
    await restore(browser, second);
    await browser.openFile(corrected);
    await browser.openPart(0);
    expect([await listLectures(browser), await listTitles(browser)]).toEqual([['Week 3: A,C,B'], ['A', 'B', 'C']]);
    expect([browser.run().notes, await listAnswers(browser)]).toEqual(['Mine', [1, undefined]]);
  });

  it('takes a later backup’s order and title if it is unchanged, and is otherwise kept beside it', async () => {
    const teacher = await makeProfile()();
    for (const title of ['A', 'B', 'C']) {
      await teacher.openScenarioPaused(title, START);
      teacher.addOpenRun(teacher.listStoredLectures()[0]?.id ?? null);
    }
    const [{ id, parts }, backups] = [teacher.listStoredLectures()[0]!, [await backUp()]];
    teacher.renameLecture(id, 'Renamed');
    for (const run of [parts[2]!, parts[1]!]) {
      teacher.movePart(id, run, 0);
      backups.push(await backUp());
    }
    const browser = await makeProfile()();
    await browser.openTraceFile(backups[0]!);
    expect([await restore(browser, backups[1]!), await listLectures(browser)]).toEqual(['Updated 1 lecture.', ['Renamed: C,A,B']]);
    browser.movePart(id, parts[0]!, 0);
    await restore(browser, backups[2]!);
    expect((await listLectures(browser)).sort()).toEqual(['Renamed (from backup): B,C,A', 'Renamed: A,C,B']);
  });
});

describe('a lesson', () => {
  const stepOf = (name: string): string =>
    `## ${name}\n\n\`\`\`scenario\n${name === 'One' ? 'cluster 3' : 'run 1ms'}\n\`\`\`\n\n### Question: ${name}?\n\n- [x] Yes\n  > Right.\n- [ ] No\n`;
  const textOf = (...steps: string[]): string => ['# Quorums\n', ...steps.map(stepOf)].join('\n');

  async function loadLessons() {
    const modules = {
      ...(await import('../addons/classroom/lessons/state/update-lesson.ts')),
      ...(await import('../addons/classroom/lessons/state/lesson-edits.ts')),
      ...(await import('../addons/classroom/lessons/model/identify-lesson.ts')),
      ...(await import('../ui/state/content/item-access.ts')),
      ...(await import('../ui/state/content/user-lessons.ts')),
    };
    return {
      ...modules,
      versionOf: (text: string, item?: string) => ({
        text,
        document: modules.identifyLesson(text),
        item: item === undefined ? undefined : { id: item, checksum: '' },
      }),
      setAnswers: (id: string, answers: Record<number, number>) =>
        modules.editItem('progress', id, () => ({ stop: 1, answers, done: false })),
      list: () =>
        modules.useUserLessons
          .getState()
          .lessons.toSorted((a, b) => a.text.localeCompare(b.text))
          .map(({ id, text }) => [text, modules.findItem('progress', id)?.answers]),
    };
  }

  const [FIRST, LONGER, CHANGED] = [textOf('One', 'Two'), textOf('One', 'New', 'Two'), textOf('One', 'Other')];

  eachByTier(it, { slow: 3 }, [
    ['the backup', 'another step', LONGER, [[LONGER, { 0: 0, 2: 1 }]]],
    ['this browser', 'another step', LONGER, [[LONGER, { 0: 0, 2: 1 }]]],
    [
      'the backup',
      'another question',
      CHANGED,
      [
        [CHANGED, { 0: 0 }],
        [FIRST, { 1: 1 }],
      ],
    ],
  ])('has the answers of both sides if %s has a later version with %s', async (updated, _, text, expected) => {
    await makeProfile()();
    let lessons = await loadLessons();
    const id = lessons.addReceivedLesson(lessons.versionOf(FIRST));
    const first = await backUp();
    lessons.setAnswers(id, { 0: 0 });
    if (updated === 'the backup') lessons.updateUserLesson(lessons.findUserLesson(id)!, lessons.versionOf(text));
    const second = await backUp();
    const browser = await makeProfile('/b/')();
    await browser.openTraceFile(first);
    lessons = await loadLessons();
    lessons.setAnswers(id, { 1: 1 });
    if (updated === 'this browser') lessons.updateUserLesson(lessons.findUserLesson(id)!, lessons.versionOf(text));
    await restore(browser, second);
    expect(lessons.list()).toEqual(expected);
    expect(browser.findCopy(id)!.document!.checksum).toBe(lessons.identifyLesson(text).checksum);
  });

  it('takes its author’s later text, unless it was edited here too', async () => {
    await makeProfile()();
    let lessons = await loadLessons();
    const id = lessons.addUserLesson({ name: 'quorums', text: FIRST });
    const backups = [await backUp()];
    for (const text of [LONGER, CHANGED]) {
      lessons.editUserLesson(lessons.findUserLesson(id)!, 'quorums', text);
      backups.push(await backUp());
    }
    const browser = await makeProfile()();
    lessons = await loadLessons();
    await browser.openTraceFile(backups[0]!);
    expect([await restore(browser, backups[1]!), lessons.list()]).toEqual(['Updated 1 lesson.', [[LONGER, undefined]]]);
    lessons.editUserLesson(lessons.findUserLesson(id)!, 'quorums', `${LONGER}\nMine.\n`);
    await restore(browser, backups[2]!);
    expect(lessons.list().map(([text]) => text)).toEqual([`${LONGER}\nMine.\n`, CHANGED]);
  });

  it('stays with the course of its site, and arrives elsewhere without it, with its position in this site’s run', async () => {
    const profile = makeProfile();
    let browser = await profile('/a/');
    const [lessons, { id: run, session }] = [await loadLessons(), browser.run()];
    const id = lessons.addReceivedLesson(lessons.versionOf(FIRST, 'quorums'));
    const at = { stop: 1, place: { session, branch: 1, event: 0, acts: 0 }, left: null };
    lessons.editItem('position', id, () => ({ run, at }));
    const backup = await backUp();
    browser = await profile('/b/');
    expect(await (await backUp()).text()).not.toContain(id);
    await restore(browser, backup);
    const { getItems } = await loadLessons();
    const [, other] = Object.keys(getItems('lesson')) as [string, string];
    expect([browser.findCopy(id)!.item?.id, browser.findCopy(other)!.item]).toEqual(['quorums', undefined]);
    expect(getItems('position')).toEqual({ [id]: { run, at }, [other]: { run: run.replace('%2Fa%2F', '%2Fb%2F'), at } });
  });

  it('of a third site’s course, which an old backup has too, stays with that site', async () => {
    const profile = makeProfile();
    await profile('/a/');
    const lessons = await loadLessons();
    const id = lessons.addReceivedLesson(lessons.versionOf(FIRST, 'quorums'));
    const text = JSON.stringify({ ...(JSON.parse(await (await backUp()).text()) as object), site: '/b/', runs: [] });
    for (const start of [profile, makeProfile()]) {
      const browser = await start('/b/');
      await restore(browser, new File([text], 'backup.json'));
      expect((await loadLessons()).list()).toHaveLength(1);
      expect(browser.findCopy(id)).toMatchObject({ site: '/a/', item: { id: 'quorums' } });
    }
  });
});
