// @vitest-environment happy-dom
// @module-tag slow
// What a student finds when they return to a document, or receive a correction. copy-model/ tests random sequences of the same steps.
import { readFileSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { BUILT_IN_SCENARIOS } from '../core/scenario/built-in-scenarios.ts';
import { HostTestPage } from '../runtime/host/testing.ts';
import { resetBrowserProfile } from '../ui/state/persistence/storage-testing.ts';
import { startProfile } from '../ui/state/persistence/write-log-testing.ts';
import { quitBrowser, restartBrowser, type Browser } from './browser-testing.ts';
import { RunStore } from '../runtime/storage/persistent-store.ts';

const START = 'cluster 5 exact election=lazy\ntimeout n1\nrun until leader n1\ncommand x=1\nrun until applied 1 everywhere\n';
const QUESTION = { ask: 'Who leads?', why: '', answers: ['n1', 'n2'].map((text) => ({ text, right: text === 'n1' })) };
const STUDENTS = { audience: 'students', privateContent: [] } as const;

type Requester = Pick<Browser['engine'], 'request'>;

/** Selects a step with this caption, and a step with a question. */
async function selectSteps(engine: Requester, caption: string): Promise<void> {
  await engine.request('put-bookmark', { bookmark: { branch: 1, event: 3, title: caption, text: '' } });
  await engine.request('put-bookmark', { bookmark: { branch: 1, event: 7, title: 'A question', text: '', question: QUESTION } });
  await engine.request('lecture', { lecture: 'steps' });
}

/** Returns a file without a stamp. */
async function writeLecture(caption: string, start = START): Promise<string> {
  const page = await HostTestPage.open();
  await page.request('open-trace', { name: 'file', text: `title Week 3\n${start}` });
  await selectSteps(page, caption);
  return (await page.request('save')).text;
}

/** Does what Share > Copy a link does. */
async function copyLink(): Promise<string> {
  const { DEFAULT_SHARE_CHOICES } = await import('../ui/state/sharing/share.ts');
  const { toSharedRun } = await import('../ui/state/sharing/shared-run.ts');
  return (await toSharedRun(DEFAULT_SHARE_CHOICES).build(STUDENTS)).fragment;
}

async function startOtherProfile(): Promise<Browser> {
  await quitBrowser();
  resetBrowserProfile();
  return restartBrowser();
}

async function answer(browser: Browser): Promise<void> {
  browser.respondToBookmark(browser.run().bookmarks[1]!, 1);
  await vi.dynamicImportSettled();
}

const listAnswers = (browser: Browser): unknown[] => Object.values(browser.getBookmarkResponses());
const captionOf = (browser: Browser): string => browser.run().bookmarks[0]!.title;
const crashNode2 = ({ engine }: Browser): Promise<unknown> => engine.request('input', { input: { kind: 'crash', node: 2 } });

/** Chooses Update whenever the page asks. */
function chooseUpdate({ useUpdatePrompt }: Browser): void {
  useUpdatePrompt.subscribe(({ question }) => question?.answer('update'));
}

beforeEach(resetBrowserProfile);
afterEach(quitBrowser);

describe('a file', () => {
  it('offers its correction to a student who has only answered, and keeps the answer', async () => {
    let student = await restartBrowser();
    await student.openFile(await writeLecture('Tpyo'));
    await answer(student);
    await student.openFile(await writeLecture('Typo'), 'update');
    student = await restartBrowser();
    expect([captionOf(student), listAnswers(student), await student.titles()]).toEqual(['Typo', [1], ['Week 3']]);
  });

  it('opens a new copy without the answers of the first one', async () => {
    const [student, file] = [await restartBrowser(), await writeLecture('One')];
    await student.openFile(file);
    await answer(student);
    await student.openFile(file);
    const first = student.run().id;
    student.notice()!.action!.run();
    await vi.waitUntil(() => student.run().id !== first, { timeout: 60_000 });
    expect(listAnswers(student)).toEqual([]);
    await student.openStoredRun(first, 'Week 3');
    expect(listAnswers(student)).toEqual([1]);
  });

  it('has no work after it was only opened, although the page writes its notation', async () => {
    const [student, file] = [await restartBrowser(), readFileSync('e2e/releases/testdata/lecture.synod', 'utf8')];
    await student.openFile(file);
    await student.openFile(file);
    expect([student.notice()?.title, await student.readWork(student.run().id)]).toEqual(['You have opened this run before', []]);
  });

  it('keeps the work that was done between a failed update and its repetition', async () => {
    let browser = await restartBrowser();
    await browser.openFile(await writeLecture('Five nodes'));
    await browser.write('Before the update');
    const corrected = new File([await writeLecture('Three nodes', START.replace('cluster 5', 'cluster 3'))], 'file');
    chooseUpdate(browser);
    vi.spyOn(RunStore.prototype, 'begin').mockRejectedValueOnce(new Error('The disk is full.'));
    expect(await browser.openTraceFile(corrected)).toMatchObject({ ok: false });
    await browser.write('After the update');
    browser = await restartBrowser();
    await vi.waitFor(() => expect(browser.notice()?.action?.label).toBe('Open my earlier work'), { timeout: 60_000 });
    browser.notice()!.action!.run();
    await vi.waitFor(() => expect(browser.run().notes).toBe('After the update'), { timeout: 60_000 });
  });

  it('leaves one updated run, after whichever transaction of the update the browser is killed', async () => {
    // A killed browser answers no other tab.
    vi.stubGlobal('BroadcastChannel', undefined);
    const [log, corrected] = [await startProfile(), await writeLecture('New')];
    let student = await restartBrowser();
    await student.openFile(await writeLecture('Old'));
    await crashNode2(student);
    const start = log.length;
    await student.openFile(corrected, 'update');
    for (const end of [...log.keys()].filter((index) => index >= start && log[index]!.area === 'indexedDB')) {
      await quitBrowser();
      await startProfile(log.slice(0, end + 1));
      student = await restartBrowser();
      chooseUpdate(student);
      await student.openTraceFile(new File([corrected], 'file'));
      await vi.waitUntil(() => student.findCopy(student.run().id)!.update === undefined, { timeout: 60_000 });
      expect([captionOf(student), student.run().acts, await student.titles()]).toEqual(['New', 1, ['Week 3']]);
    }
    vi.unstubAllGlobals();
  });
});

describe('a link', () => {
  it('continues on the student’s branch, although it was copied at the end of the run', async () => {
    const teacher = await restartBrowser();
    await teacher.openBuiltInScenario(BUILT_IN_SCENARIOS.find(({ id }) => id === 'failover')!);
    await teacher.engine.request('show-step', { to: 'last' });
    const link = await copyLink();

    let student = await startOtherProfile();
    await student.follow(link);
    for (let i = 0; i < 4; i++) await student.engine.request('show-step', { to: 'next' });
    await student.engine.request('input', { input: { kind: 'command', operation: { op: 'put', key: 'z', value: '6' } } });
    for (let i = 0; i < 3; i++) await student.engine.request('show-step', { to: 'next' });
    const left = await student.workAndPlace();
    student = await restartBrowser();
    await student.follow(link);
    expect([await student.workAndPlace(), student.run().branches.length]).toEqual([left, 2]);
  });

  it('does not undo a later correction', async () => {
    const teacher = await restartBrowser();
    await teacher.openScenarioPaused('Week 3', START);
    await selectSteps(teacher.engine, 'Tpyo');
    const first = await copyLink();
    await selectSteps(teacher.engine, 'Typo');
    const second = await copyLink();

    const student = await startOtherProfile();
    chooseUpdate(student);
    await student.follow(first);
    await crashNode2(student);
    await student.follow(second);
    await student.follow(first);
    expect([captionOf(student), student.run().acts, await student.titles()]).toEqual(['Typo', 1, ['Week 3']]);
    expect(student.notice()!.text).toBe('That link or file has an earlier version.');
  });
});

it('gives the corrected time limit to every student ID on a shared computer', async () => {
  const writeTask = (limit: string): string => `title Elect n5\ngoal leader n5\nby ${limit}\nvariants nodes:21345\nfrom below\n${START}`;
  const browser = await restartBrowser();
  const { openVariant } = await import('../addons/classroom/homework/state/attempts.ts');
  await browser.openFile(writeTask('500ms'));
  for (const student of ['ada', 'bob']) {
    await openVariant('Elect n5', student);
    await browser.write(`The answer of ${student}`);
  }
  await browser.openFile(writeTask('900ms'), 'update');
  const corrected = browser.run().bookmarks[0]!.text;
  await openVariant('Elect n5', 'ada');
  await vi.waitFor(() => expect(browser.run().bookmarks[0]!.text).toBe(corrected), { timeout: 60_000 });
  expect([corrected, browser.run().notes]).toEqual([expect.stringContaining('900'), 'The answer of ada']);
});

it.each([
  ['the same address', 'calm'],
  ['another address', 'election'],
])('keeps the answer to a part that the teacher has renamed, and published at %s', async (_, address) => {
  const teacher = await restartBrowser();
  await teacher.openScenarioPaused('Calm', START);
  await selectSteps(teacher.engine, 'One');
  teacher.addOpenRun(null);
  const before = await teacher.collectLecture('students');
  await teacher.renamePart(teacher.run().id, 'An election');
  const after = await teacher.collectLecture('students');

  const student = await startOtherProfile();
  async function openPublished(id: string, text: string): Promise<void> {
    const course = { title: 'Course', notation: '', items: [{ id, kind: 'Run', title: id, description: '', text }] };
    vi.stubGlobal('fetch', async () => Response.json(course));
    await student.follow(`course=${id}`);
  }
  await openPublished('calm', before.parts[0]!);
  await answer(student);
  await openPublished(address, after.parts[0]!);
  expect([listAnswers(student), await student.titles()]).toEqual([[1], ['An election']]);
});
