// @vitest-environment happy-dom
// @module-tag slow
// Restores runs with their records, answers and positions, in browsers that have other states of them.
import { afterEach, describe, expect, it, vi } from 'vitest';
import { eachByTier } from '../base/tier-testing.ts';
import { jsonChecksum } from '../base/index.ts';
import { quitBrowser, type Browser } from './browser-testing.ts';
import { answer, backUp, crash, listAnswers, listTitles, makeProfile, openByTitle, publish, restore, START } from './restore-testing.ts';

afterEach(quitBrowser);

type Work = (browser: Browser) => Promise<unknown>;

/** Both profiles have the run that `open` has stored in the first. Each then does its work, and the second restores the first's backup. */
async function restoreAfter(open: Work, theirs: Work, ours: Work, path = '/'): Promise<{ browser: Browser; text: string }> {
  const [home, laptop] = [makeProfile(), makeProfile(path)];
  let browser = await home();
  await open(browser);
  const [{ title }, first] = [browser.run(), await backUp()];
  await theirs(browser);
  const second = await backUp();
  browser = await laptop();
  await browser.openTraceFile(first);
  await openByTitle(browser, title);
  await ours(browser);
  return { browser, text: await restore(browser, second) };
}

const openOwnRun: Work = async (browser) => {
  await browser.openScenarioPaused('Quick', START);
  await browser.write('First');
};
const openLecture: Work = async (browser) => browser.openFile(await publish(1));
const nothing: Work = () => Promise.resolve();
const addStep = ({ engine }: Browser, event: number, title = 'Mine'): Promise<unknown> =>
  engine.request('put-bookmark', { bookmark: { branch: 1, event, title, text: '' } });
const fork: Work = async (browser) => {
  await browser.engine.request('seek', { event: 9 });
  await crash(browser, 3);
};

/** Rewrites a backup as release 0.6.0 would have written it. */
async function toVersion2(backup: File, changeId = (id: string): string => id): Promise<File> {
  const { format, runs } = JSON.parse(await backup.text()) as { format: string; runs: { data: { id: string } }[] };
  const entries = runs.map(({ data }) => ({ ...data, id: changeId(data.id) })).map((data) => ({ sum: jsonChecksum(data), data }));
  return new File([JSON.stringify({ format, version: 2, items: [], runs: entries })], 'old.json');
}

/** Gives the runs of a backup other IDs, as a restore by release 0.6.0 did. */
async function renumber(backup: File): Promise<string> {
  const text = (await backup.text()).replace(/(?<=synod %2F\S* [\dT-]+ )\w{4}/g, '0000');
  return JSON.stringify(JSON.parse(text), (_, value: { sum?: string; data?: unknown } | null) =>
    value?.sum === undefined ? value : { ...value, sum: jsonChecksum(value.data) },
  );
}

describe('an empty profile', () => {
  it('continues a file with its answers and position, also at another path', async () => {
    const file = await publish(1);
    let browser = await makeProfile('/a/')();
    await browser.openFile(file);
    await answer(browser, 0, 1);
    await browser.engine.request('seek', { event: 5 });
    const [{ id, ...left }, backup] = [await browser.workAndPlace(), await backUp()];
    expect(browser.notice()!.text).toBe('The backup contains 2 runs and your progress.');
    browser = await makeProfile('/b/')();
    expect(await restore(browser, backup)).toBe('Added 2 runs and your progress.');
    await browser.openFile(file);
    expect([await listTitles(browser), await listAnswers(browser)]).toEqual([['Week 3'], [1, undefined]]);
    expect(await browser.workAndPlace()).toEqual({ ...left, id: id.replace('%2Fa%2F', '%2Fb%2F') });
  });

  it('gets a pending update, and completes it when the run opens', async () => {
    const file = await publish(2);
    let browser = await makeProfile('/a/')();
    await openLecture(browser);
    await browser.write('Mine');
    const { id } = browser.run();
    await browser.openScenarioPaused('Other', START);
    const { document } = await browser.engine.request('identify-file', { name: 'file', text: file });
    (await import('../ui/state/documents/update-run.ts')).recordUpdate(id, document, file, { id: 'week-3', checksum: '' });
    const backup = await backUp();
    browser = await makeProfile('/b/')();
    await restore(browser, backup);
    await openByTitle(browser, 'Week 3');
    await vi.waitFor(() => expect(browser.findCopy(browser.run().id)!.update).toBeUndefined(), { timeout: 20_000 });
    expect(browser.run()).toMatchObject({ notes: 'Mine', bookmarks: [{ explanation: 'Revision 2' }, {}] });
    expect(browser.findCopy(browser.run().id)).toMatchObject({ site: '/b/' });
    expect(browser.findCopy(browser.run().id)!.item).toBeUndefined();
  });

  it('names each run that it cannot read, and gets the others', async () => {
    await openOwnRun(await makeProfile()());
    const saved = JSON.parse(await (await backUp()).text()) as { runs: unknown[] };
    saved.runs.unshift(...[{ head: { engine: 999 } }, null].map((data) => ({ sum: jsonChecksum(data), data })));
    const browser = await makeProfile()();
    await browser.openTraceFile(new File([JSON.stringify(saved)], 'backup.json'));
    expect(browser.notice()!.text).toMatch(/^Added 2 runs\. Run 1: The run needs a newer version of Synod\. Run 2: /);
  });
});

it('backs up only the records of this site’s runs, and those of drafts', async () => {
  const profile = makeProfile();
  await openLecture(await profile('/other/'));
  const browser = await profile();
  await openLecture(browser);
  for (const id of ['deleted', 'assignment-1']) browser.setCopy(id, { purpose: 'own' });
  const { items } = JSON.parse(await (await backUp()).text()) as { items: { data: [string] }[] };
  expect(items.map(({ data }) => data[0])).toEqual([`copy/${browser.run().id}`, 'copy/assignment-1']);
});

describe('a run that both sides have', () => {
  it('takes everything from a later backup if it is unchanged here, even edits and deletions', async () => {
    const open: Work = (browser) => openOwnRun(browser).then(() => addStep(browser, 3));
    const edit: Work = async (browser) => {
      await browser.engine.request('remove-bookmark', { branch: 1, event: 3 });
      await browser.write('Other words', 'Renamed');
      await fork(browser);
    };
    const { browser, text } = await restoreAfter(open, edit, nothing, '/b/');
    expect([text, await listTitles(browser)]).toEqual(['Updated 1 run.', ['Renamed']]);
    expect(browser.run()).toMatchObject({ notes: 'Other words', bookmarks: [], branches: [{}, { current: true }] });
    expect(await browser.engine.request('digest')).toMatchObject({ disksMatchStore: true });
  });

  it('merges work of different kinds, and keeps this browser’s title and answers', async () => {
    const theirs: Work = async (browser) => {
      for (const question of [0, 1]) await answer(browser, question, 0);
      await addStep(browser, 9);
      await browser.write('A note, and more', 'Theirs');
      await fork(browser);
    };
    const ours: Work = async (browser) => {
      await answer(browser, 0, 1);
      await addStep(browser, 10);
      await browser.write('A note', 'Ours');
    };
    const { browser } = await restoreAfter(openLecture, theirs, ours);
    expect([await listTitles(browser), await listAnswers(browser)]).toEqual([['Ours'], [1, 0]]);
    const { notes, branches, bookmarks } = browser.run();
    expect([notes, branches.length, bookmarks.map(({ event }) => event)]).toEqual(['A note, and more', 2, [3, 7, 9, 10]]);
  });

  it('keeps both if they contradict each other, each with its own answers, and later updates the duplicate', async () => {
    const [home, laptop] = [makeProfile(), makeProfile()];
    let browser = await home();
    await openLecture(browser);
    const [{ id }, first] = [browser.run(), await backUp()];
    await answer(browser, 0, 0);
    await browser.write('At home');
    await (await import('../ui/state/documents/stamps.ts')).stampRun(id, (await browser.engine.request('save')).text);
    const second = await backUp();
    await browser.write('Rewritten');
    const third = await backUp();

    browser = await laptop();
    await browser.openTraceFile(first);
    await openByTitle(browser, 'Week 3');
    await answer(browser, 1, 1);
    await browser.write('On the train');
    expect(await restore(browser, second)).toContain('different work in 1 run');
    expect(await restore(browser, third)).toBe('Updated 1 run.');
    expect([browser.run().notes, await listAnswers(browser)]).toEqual(['On the train', [undefined, 1]]);
    await openByTitle(browser, 'Week 3 (from backup)');
    expect([browser.run().notes, await listAnswers(browser)]).toEqual(['Rewritten', [0, undefined]]);
    expect(browser.listCopies().filter(([, copy]) => copy.shared !== undefined)).toEqual([]);

    const back = await backUp();
    browser = await home();
    await restore(browser, back);
    expect([await listTitles(browser), browser.run().notes]).toEqual([['Week 3', 'Week 3 (from backup)'], 'Rewritten']);
  });

  it('is not replaced by the later backup of a third browser, which has never had its work', async () => {
    const first = await openOwnRun(await makeProfile()()).then(backUp);
    const backups: File[] = [];
    for (const notes of ['At home', 'At work']) {
      const browser = await makeProfile()();
      await browser.openTraceFile(first);
      await openByTitle(browser, 'Quick');
      await browser.write(notes);
      backups.push(await backUp());
    }
    const browser = await makeProfile()();
    for (const backup of backups) await browser.openTraceFile(backup);
    expect(await listTitles(browser)).toEqual(['Quick', 'Quick (from backup)']);
  });

  it('returns with its edits to the browser from which it came, and an older backup changes nothing', async () => {
    const [home, laptop] = [makeProfile(), makeProfile('/b/')];
    const first = await openOwnRun(await home()).then(backUp);
    let browser = await laptop();
    await browser.openTraceFile(first);
    await openByTitle(browser, 'Quick');
    const unchanged = await backUp();
    await browser.write('Edited', 'Renamed');
    expect(await restore(browser, first)).toContain('already has everything');
    const edited = await backUp();
    browser = await home();
    for (const backup of [edited, unchanged]) await restore(browser, backup);
    expect([await listTitles(browser), browser.run().notes]).toEqual([['Renamed'], 'Edited']);
  });

  it('is recognized by its session if an earlier release has restored it under another ID', async () => {
    let browser = await makeProfile('/a/')();
    await openOwnRun(browser);
    const first = await toVersion2(await backUp(), (id) => id.replace(/\w{16}$/, '0'.repeat(16)));
    await crash(browser, 2);
    await browser.write('First', 'Renamed');
    await browser.engine.request('runs');
    const [{ acts }, second] = [browser.run(), await toVersion2(await backUp())];
    browser = await makeProfile('/b/')();
    await browser.openTraceFile(first);
    expect(await restore(browser, second)).toBe('Updated 1 run.');
    await openByTitle(browser, 'Renamed');
    expect([await listTitles(browser), browser.run().acts]).toEqual([['Renamed'], acts]);
  });

  it('is still recognized after an update has given it another session', async () => {
    let browser = await makeProfile('/a/')();
    await openLecture(browser);
    await browser.write('Mine');
    const backup = await backUp();
    browser = await makeProfile('/b/')();
    await browser.openTraceFile(new File([await renumber(backup)], 'backup.json'));
    await browser.openFile(await publish(2), 'update');
    await restore(browser, backup);
    await openByTitle(browser, 'Week 3');
    expect(await listTitles(browser)).toEqual(['Week 3']);
    expect(browser.run()).toMatchObject({ notes: 'Mine', bookmarks: [{ explanation: 'Revision 2' }, {}] });
  });

  it('takes a new title even if the old one looks like that of a duplicate', async () => {
    const profiles = { home: makeProfile(), laptop: makeProfile() };
    let browser = await profiles.home();
    await browser.openScenarioPaused('Quick (from backup)', START);
    const first = await backUp();
    await browser.write('', 'Renamed');
    const second = await backUp();
    browser = await profiles.laptop();
    for (const backup of [first, second]) await browser.openTraceFile(backup);
    expect(await listTitles(browser)).toEqual(['Renamed']);
  });

  it.each([
    ['the backup’s', 'home'],
    ['this browser’s', 'laptop'],
  ])('opens at %s position if that is the later one', async (_, last) => {
    const profiles = { home: makeProfile(), laptop: makeProfile() };
    const first = await openOwnRun(await profiles.home()).then(backUp);
    await (await profiles.laptop()).openTraceFile(first);
    for (const name of last === 'home' ? (['laptop', 'home'] as const) : (['home', 'laptop'] as const)) {
      const browser = await profiles[name]();
      await openByTitle(browser, 'Quick');
      await browser.engine.request('seek', { event: name === last ? 4 : 8 });
    }
    const second = await profiles.home().then(backUp);
    const browser = await profiles.laptop();
    await restore(browser, second);
    expect(browser.run().title).toBe('Quick');
    expect(await browser.workAndPlace()).toMatchObject({ event: 4 });
  });
});

describe('two versions of a document', () => {
  const work =
    (question: number, change: Work, file?: () => Promise<string>): Work =>
    async (browser) => {
      await answer(browser, question, 1);
      await change(browser);
      if (file !== undefined) await browser.openFile(await file(), 'update');
    };
  const write: Work = (browser) => browser.write('Mine');
  const [corrected, otherRun] = [() => publish(2), () => publish(2, { scenario: START.replace('cluster 3', 'cluster 5') })];

  eachByTier(it, { slow: 2 }, [
    ['the backup', work(0, fork, corrected), work(1, write), 2, 'Mine'],
    ['this browser', work(0, fork), work(1, write, corrected), 2, 'Mine'],
    ['both', work(0, fork, corrected), work(1, write, corrected), 2, 'Mine'],
    ['the backup, and this browser has only answers', work(0, fork, corrected), work(1, nothing), 2, ''],
    ['this browser, and the backup has only answers', work(0, nothing), work(1, write, corrected), 1, 'Mine'],
  ] as const)('become one copy with the work of both, if the later one is in %s', async (_, theirs, ours, branches, notes) => {
    const { browser } = await restoreAfter(openLecture, theirs, ours, '/b/');
    await browser.openFile(await publish(1));
    expect(browser.notice()!.title).toBe('Your updated copy of this run is open');
    expect([await listTitles(browser), await listAnswers(browser)]).toEqual([['Week 3'], [1, 1]]);
    const run = browser.run();
    expect([run.notes, run.branches.length, run.bookmarks[0]!.explanation]).toEqual([notes, branches, 'Revision 2']);
  });

  eachByTier(it, { slow: 2 }, [
    ['the backup', work(0, fork, otherRun), work(1, write), 'Mine'],
    ['this browser', work(0, fork), work(1, nothing, otherRun), ''],
    ['both', work(0, fork, otherRun), work(1, write, otherRun), 'Mine'],
  ] as const)('keep the work that cannot carry over in one earlier version, if the later one is in %s', async (_, theirs, ours, notes) => {
    const { browser } = await restoreAfter(openLecture, theirs, ours);
    expect(await listTitles(browser)).toEqual(['Week 3', 'Week 3 (earlier version)']);
    expect([browser.run().bookmarks[0]!.explanation, await listAnswers(browser)]).toEqual(['Revision 2', [1, 1]]);
    await openByTitle(browser, 'Week 3 (earlier version)');
    expect([browser.run().notes, browser.run().branches.length]).toEqual([notes, 2]);
  });
});

it('undoes the deletion of a run with its record and position', async () => {
  const browser = await makeProfile()();
  await openLecture(browser);
  await answer(browser, 0, 1);
  await browser.engine.request('seek', { event: 5 });
  const [left, copy] = [await browser.workAndPlace(), browser.findCopy(browser.run().id)];
  await browser.openScenarioPaused('Other', START);
  await browser.deleteRunWithUndo((await browser.engine.request('runs')).find(({ id }) => id === left.id)!);
  expect(browser.findCopy(left.id)).toBeNull();
  (await import('../ui/state/runs/last-position.ts')).setLastPosition(left.id, null);
  browser.notice()!.action!.run();
  await vi.waitFor(() => expect(browser.useStoredRuns.getState().runs!.map(({ id }) => id)).toContain(left.id), { timeout: 20_000 });
  await openByTitle(browser, 'Week 3');
  expect([await browser.workAndPlace(), browser.findCopy(left.id)]).toEqual([left, copy]);
});
