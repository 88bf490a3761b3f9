// @vitest-environment happy-dom
// @module-tag slow
// What My runs says about each run, and which runs and records Synod deletes by itself.
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { BUILT_IN_ASSIGNMENTS } from '../addons/classroom/homework/model/assignments.ts';
import { BUILT_IN_SCENARIOS } from '../core/scenario/built-in-scenarios.ts';
import { findStamp, withStamp } from '../core/trace/document-stamp.ts';
import { resetBrowserProfile } from '../ui/state/persistence/storage-testing.ts';
import { quitBrowser, restartBrowser, type Browser } from './browser-testing.ts';

const START = 'cluster 3 exact election=lazy\ntimeout n1\nrun until leader n1\n';
const TASK = `title Elect n3\nquestion Who leads?\ngoal leader n3\nfrom below\n${START}`;

beforeEach(resetBrowserProfile);
afterEach(quitBrowser);

/** Returns the lines of a run's entry that say what it is, without the date, and whether it is modified. */
async function readEntry(browser: Browser, id = browser.run().id): Promise<string[]> {
  const { describeAmongOthers, describeRunStatus } = await import('../features/runs/ui/describe-stored-run.ts');
  await browser.refreshStoredRuns();
  const runs = browser.useStoredRuns.getState().runs!;
  const run = runs.find((each) => each.id === id)!;
  return [describeAmongOthers(run, runs, 0).replace(/ · started.*/, ''), describeRunStatus(run, '', false)];
}

const addBookmark = ({ engine }: Browser, text = ''): Promise<unknown> =>
  engine.request('put-bookmark', { bookmark: { branch: 1, event: 3, title: 'One', text } });

async function followOwnLink(browser: Browser, audience: 'students' | 'teacher' = 'students'): Promise<string> {
  const { requestSharedRun } = await import('../ui/state/sharing/shared-run.ts');
  const { traceForAudience } = await import('../ui/state/sharing/shared-copy.ts');
  const trace = await traceForAudience({ audience }, (await requestSharedRun()).text);
  await browser.follow((await browser.buildTraceLink('', trace, 3)).fragment);
  return browser.run().id;
}

it('counts an answer or a new title as a modification, but not what the run came with', async () => {
  const browser = await restartBrowser();
  await browser.openScenarioPaused('Week 3', START);
  await addBookmark(browser);
  await browser.openFile((await browser.engine.request('save')).text.replace('Week 3', 'Week 4'));
  const { id } = browser.run();
  await browser.openScenarioPaused('Other', START);
  expect(await readEntry(browser, id)).toEqual(['', 'Unmodified']);
  browser.editCopy(id, (copy) => (copy.answers = { question: 0 }));
  expect(await readEntry(browser, id)).toEqual(['', 'Modified']);
  browser.editCopy(id, (copy) => (copy.answers = {}));
  await browser.engine.request('rename-run', { run: id, title: 'Mine' });
  expect(await readEntry(browser, id)).toEqual(['', 'Modified']);
});

it('labels the copies of the user’s own run for as long as the original exists', async () => {
  let browser = await restartBrowser();
  await browser.openScenarioPaused('Week 3', START);
  await addBookmark(browser, 'A private note');
  const { id } = browser.run();
  const studentCopy = await followOwnLink(browser);
  await browser.openStoredRun(id, '');
  const teacherCopy = await followOwnLink(browser, 'teacher');
  browser = await restartBrowser();
  expect(await readEntry(browser, id)).toEqual(['', 'Modified']);
  expect(await readEntry(browser, studentCopy)).toEqual(['Student copy of your run', 'Unmodified']);
  expect(await readEntry(browser, teacherCopy)).toEqual(['Copy of your run', 'Unmodified']);
  await browser.engine.request('remove-run', { run: id });
  expect((await readEntry(browser, studentCopy))[0]).toBe('Run 1 of 2');
});

it('finds the originals of a lecture and of its parts', async () => {
  const browser = await restartBrowser();
  const { findOriginal } = await import('../ui/state/documents/originals.ts');
  const { makeSharedLecture } = await import('../ui/state/sharing/shared-lecture.ts');
  await browser.openScenarioPaused('Week 3', START);
  browser.addOpenRun(null);
  const readIds = (): string[] => [browser.run().id, browser.getOpenPart()!.lecture.storedId!];
  const originals = readIds();
  await browser.follow((await makeSharedLecture().build({ audience: 'students', privateContent: [] })).fragment);
  const runs = await browser.engine.request('runs');
  expect(readIds().map((id) => findOriginal(id, runs)?.id)).toEqual(originals);
});

it('finds the run in which an assignment was made, but not for a student’s submission', async () => {
  const browser = await restartBrowser();
  const { findOriginal } = await import('../ui/state/documents/originals.ts');
  const [source, stamp] = [browser.run().id, { id: 'a', editor: 'b', revision: 1 }];
  browser.setCopy('assignment-a', { purpose: 'own', source, shared: { stamp, content: '' } });
  const { trace } = await browser.engine.request('identify-file', { name: 'task', text: TASK });
  await browser.openFile(withStamp(trace!, stamp));
  expect(findOriginal(browser.run().id, [{ id: source }])).toEqual({ id: source, kind: 'assignment' });
  await browser.write('My answer');
  await browser.openFile(withStamp((await browser.engine.request('save')).text, stamp));
  expect(findOriginal(browser.run().id, [{ id: source }])).toBeNull();
});

it('does not number the attempts of two students together', async () => {
  const browser = await restartBrowser();
  const { openVariant } = await import('../addons/classroom/homework/state/attempts.ts');
  await browser.openFile(TASK.replace('from below', 'variants on\nfrom below'));
  for (const student of ['ann', 'bob']) {
    await openVariant('Task', student);
    expect((await readEntry(browser))[0]).toBe(student);
  }
});

it('numbers the attempts at one assignment, whatever their titles', async () => {
  const browser = await restartBrowser();
  const { startAgain } = await import('../addons/classroom/homework/state/attempts.ts');
  await browser.openFile(TASK.replace('leader n3', 'leader n2'));
  const namesake = browser.run().id;
  await browser.openFile(TASK);
  const first = browser.run().id;
  await browser.write('My answer', 'My first try');
  await startAgain(browser.run().bookmarks[0]!);
  expect(await readEntry(browser, first)).toEqual(['Attempt 1 of 2 · Ada', 'Modified']);
  expect(await readEntry(browser)).toEqual(['Attempt 2 of 2', 'Unmodified']);
  expect((await readEntry(browser, namesake))[0]).not.toContain('Attempt');
});

it('tells an attempt at a built-in assignment from a teacher’s assignment with its title', async () => {
  const browser = await restartBrowser();
  const { isAttemptAtBuiltIn } = await import('../addons/classroom/learn/state/built-in-attempt.ts');
  const builtIn = BUILT_IN_ASSIGNMENTS[0]!;
  await browser.openFile(TASK.replace('Elect n3', builtIn.title));
  expect(await isAttemptAtBuiltIn(browser.run().id, builtIn)).toBe(false);
  await browser.follow(`world=${builtIn.id}&assignment`);
  expect(await isAttemptAtBuiltIn(browser.run().id, builtIn)).toBe(true);
  await browser.write('My answer');
  await browser.openFile((await browser.engine.request('save')).text);
  expect(await isAttemptAtBuiltIn(browser.run().id, builtIn)).toBe(true);
});

it('duplicates the whole run as a new document', async () => {
  const browser = await restartBrowser();
  const { requestSharedRun } = await import('../ui/state/sharing/shared-run.ts');
  await browser.openScenarioPaused('Week 3', START);
  await addBookmark(browser, 'A private note');
  await browser.engine.request('input', { input: { kind: 'crash', node: 2 } });
  const [original, stamp] = [browser.run(), findStamp((await requestSharedRun()).text)!];
  await browser.duplicateStoredRun((await browser.engine.request('runs'))[0]!);
  const { id } = browser.useStoredRuns.getState().runs!.find(({ title }) => title === 'Week 3 (copy)')!;
  await browser.openStoredRun(id, '');
  expect(browser.run()).toMatchObject({ tipEvent: original.tipEvent, work: { ...original.work, title: expect.any(String) } });
  expect(browser.run().session).not.toBe(original.session);
  expect(browser.findCopy(id)).toBeNull();
  expect(findStamp((await requestSharedRun()).text)!.id).not.toBe(stamp.id);
});

it('deletes a lecture’s record with the lecture, and restores both with Undo', async () => {
  const browser = await restartBrowser();
  browser.storeLecture('week', { title: 'Week 3', parts: [], created: 0 });
  browser.setCopy('week', { purpose: 'received', replaced: ['a'] });
  const copy = browser.findCopy('week');
  browser.deleteLecture('week');
  expect(browser.findCopy('week')).toBeNull();
  browser.notice()!.action!.run();
  expect([browser.findCopy('week'), browser.findStoredLecture('week')?.title]).toEqual([copy, 'Week 3']);
});

it('deletes the record of an evicted run', async () => {
  const browser = await restartBrowser();
  const calm = BUILT_IN_SCENARIOS.find(({ id }) => id === 'calm')!;
  await browser.openBuiltInScenario(calm);
  browser.setCopy(browser.run().id, { purpose: 'own' });
  for (let i = 0; i < 10; i++) await browser.openBuiltInScenario(calm);
  await vi.waitFor(() => expect(browser.listCopies()).toEqual([]), { timeout: 60_000 });
});

it('keeps a lesson’s run only if the student has worked on it, and leaves nothing of the others', async () => {
  let browser = await restartBrowser();
  const { findLessonById, openLessonStop } = await import('../addons/classroom/lessons/state/player.ts');
  const lesson = findLessonById('leader-dies')!;
  await openLessonStop(lesson, 0);
  await browser.engine.request('rename-run', { run: browser.run().id, title: 'Mine' });
  for (const stop of [1, 2, 3]) await openLessonStop(lesson, stop);
  await vi.waitFor(() => expect(browser.listCopies()).toHaveLength(2), { timeout: 60_000 });
  expect(await browser.titles()).toEqual([lesson.title, 'Mine']);
  browser = await restartBrowser();
  await browser.contentStore.sync();
  expect([...browser.contentStore.items.keys()].filter((key) => key.startsWith('copy/'))).toHaveLength(2);
});

it('says that a run was deleted if Back returns to it', async () => {
  const browser = await restartBrowser();
  const [{ id }, position] = [browser.run(), browser.formatPageHash()!];
  await browser.openScenarioPaused('Other', START);
  await browser.engine.request('remove-run', { run: id });
  const place = { run: id, lesson: '', dialog: null, sheet: null };
  history.replaceState({ index: 0, pageLoad: 0, openedBy: 'run', place, position }, '');
  await browser.follow(position);
  history.replaceState(null, '');
  expect(browser.notice()).toMatchObject({ title: 'That run has been deleted', text: expect.not.stringContaining('browser') });
});
