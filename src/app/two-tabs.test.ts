// @module-tag slow
// Simulates tabs that share one browser profile. Each tab has its own module instances and engine, and uses the real stores.
import * as fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { eachByTier } from '../base/tier-testing.ts';
import { BUILT_IN_SCENARIOS } from '../core/scenario/built-in-scenarios.ts';
import { openBrowserRunLibrary } from '../runtime/storage/browser.ts';
import { exportRunRecords, planRunRestore, writeRestoredRuns } from '../features/runs/job/rescue.ts';
import { makeHost } from '../runtime/host/host.ts';
import '../runtime/host/second-stage.ts'; // After a reset of the modules, the router would register the handlers with another host.
import type { StoredRunSummary, RunViewModel, RunStartOptions } from '../runtime/host/protocol.ts';
import type { EngineListener, WorkerLike } from '../ui/state/engine/engine-client.ts';
import { resetBrowserProfile } from '../ui/state/persistence/storage-testing.ts';

const downloads: Blob[] = [];
vi.doMock('../ui/state/sharing/download.ts', () => ({
  downloadText: vi.fn(),
  downloadFile: (_: string, file: Blob) => downloads.push(file),
}));
const exportRuns = vi.fn(exportRunRecords);
const STORAGE_JOBS = {
  exportRuns: () => Promise.resolve(exportRuns),
  planRestore: () => Promise.resolve(planRunRestore),
  writeRuns: () => Promise.resolve(writeRestoredRuns),
};

const CALM = BUILT_IN_SCENARIOS.find((w) => w.id === 'calm')!;
const WORLD = { title: CALM.title, scenario: CALM.text };

/** Creates a fake worker that, like a real one, drops undelivered messages when terminated. */
function makeWorker(): WorkerLike {
  let alive = true;
  const host = makeHost({
    openLibrary: openBrowserRunLibrary,
    post: (data) => worker.onmessage?.({ data } as MessageEvent),
    now: () => 0,
    sleep: () => new Promise((resolve) => setImmediate(resolve)),
    failed: (error) => expect.unreachable(String(error)),
  });
  const worker: WorkerLike = {
    postMessage: (message) => void setImmediate(() => alive && host.receive(message)),
    terminate: () => void (alive = false),
    onmessage: null,
    onerror: null,
  };
  return worker;
}

async function openTab(start: RunStartOptions = { fresh: true }) {
  vi.resetModules();
  await import('../protocols/register/all.ts');
  (await import('../runtime/jobs/testing.ts')).serveJobsInProcess(STORAGE_JOBS);
  const events = new EventTarget();
  const modules = {
    ...(await import('../features/runs/state/backup.ts')),
    ...(await import('../features/bookmarks/state/bookmarks.ts')),
    ...(await import('../ui/state/ui-state.ts')),
    ...(await import('../ui/state/content/item-access.ts')),
    ...(await import('../ui/state/content/content.ts')),
    ...(await import('../ui/state/engine/engine-client.ts')),
    ...(await import('../addons/classroom/lessons/state/lesson-edits.ts')),
    ...(await import('../addons/classroom/lessons/state/update-lesson.ts')),
    ...(await import('../ui/state/content/user-lessons.ts')),
    ...(await import('../ui/state/engine/run-state.ts')),
    ...(await import('../features/runs/state/stored-runs.ts')),
  };
  const { engine, useRunState, useUserLessons, contentStore } = modules;
  vi.stubGlobal('window', events);
  await modules.initContentStore(Promise.resolve(false));
  const listener: EngineListener = {
    onMessage: (message) => void (message.type === 'run' && useRunState.setState({ run: message.run })),
    onUnavailable: () => undefined,
    onReady: () => undefined,
    onBusyChange: () => undefined,
  };
  await engine.begin(makeWorker, listener, () => ({ fallback: WORLD, home: '/', ...start }));
  await engine.request('digest');
  closers.push(async () => {
    engine.end();
    await contentStore.sync();
  });
  return {
    ...modules,
    events,
    run: (): RunViewModel => useRunState.getState().run!,
    lessons: () => useUserLessons.getState().lessons,
    notice: () => useRunState.getState().notices.at(-1)!,
  };
}
type Tab = Awaited<ReturnType<typeof openTab>>;

/** Closes the tab right after `lastAction`, before any of its asynchronous writes, and opens it again. */
function reload(tab: Tab, lastAction: () => void = () => undefined): Promise<Tab> {
  tab.contentStore.sync = () => Promise.resolve(false);
  lastAction();
  tab.engine.end();
  return openTab({ wanted: tab.run().id, left: [tab.run().token] });
}

const closers: (() => Promise<void>)[] = [];
async function newProfile(): Promise<void> {
  for (const close of closers.splice(0)) await close();
  resetBrowserProfile();
}
beforeEach(resetBrowserProfile);
afterEach(newProfile);

async function backUp(tab: Tab): Promise<Blob> {
  await tab.backUpEverything();
  return downloads.pop()!;
}

/** Model of all content that the user has created and not deleted. */
class ExpectedContent {
  readonly lessons = new Set<string>();
  /** Texts that each stored run must contain, keyed by run ID and then by field. */
  readonly runs = new Map<string, Record<string, string>>();
  readonly answers: Record<string, number> = {};
  attempts = 0;
  backup: Blob | null = null;

  inRun(id: string, field: string, text: string): void {
    this.runs.set(id, { ...this.runs.get(id), [field]: text });
  }

  async check(tab: Tab): Promise<void> {
    await tab.contentStore.sync();
    expect(tab.lessons().map((lesson) => lesson.text)).toEqual(expect.arrayContaining([...this.lessons]));
    const [progress, practice] = [tab.findItem('progress', 'gaps'), tab.findItem('practice', 'A1')];
    expect([progress?.answers ?? {}, practice?.right ?? 0]).toEqual([this.answers, this.attempts]);
    expect((await tab.engine.request('runs')).map((run) => run.id)).toEqual(expect.arrayContaining([...this.runs.keys()]));
    for (const [id, fields] of this.runs) {
      const run = (await openBrowserRunLibrary('/').read(id))!;
      for (const text of Object.values(fields)) expect(JSON.stringify([run, [...run.journal]])).toContain(text);
    }
  }
}

interface Step {
  readonly tab: Tab;
  readonly expected: ExpectedContent;
  /** A unique string for this test step. */
  readonly text: string;
  readonly pick: <T>(items: readonly T[]) => T | undefined;
  readonly closedRun: () => Promise<Parameters<Tab['deleteRunWithUndo']>[0] | undefined>;
  readonly reopen: (lastAction: () => void) => Promise<void>;
}

function addLesson({ tab, expected, text }: Step): void {
  tab.addUserLesson({ name: 'mine', text });
  expected.lessons.add(text);
}

function editLesson({ tab, expected, text, pick }: Step): void {
  const lesson = pick(tab.lessons());
  if (lesson === undefined) return;
  tab.editUserLesson(lesson, lesson.name, text);
  expected.lessons.add(text).delete(lesson.text);
}

function writeNotes({ tab, expected, text }: Step): Promise<unknown> {
  expected.inRun(tab.run().id, 'notes', text);
  return tab.saveRunMetadata(tab.run(), '', '', text);
}

const ACTIONS: Readonly<Record<string, (step: Step) => unknown>> = {
  addLesson,
  editLesson,
  writeNotes,
  editAndClose: (step) => step.reopen(() => void (editLesson(step), writeNotes(step))),
  deleteLesson({ tab, expected, pick }) {
    const lesson = pick(tab.lessons());
    if (lesson === undefined) return;
    tab.deleteUserLesson(lesson.id, lesson.name);
    if (pick([true, false])) tab.notice().action!.run();
    else expected.lessons.delete(lesson.text);
  },
  answer({ tab, expected, text }) {
    expected.answers[text] = 1;
    expected.attempts++;
    tab.editItem('progress', 'gaps', (progress) => ({ stop: 0, answers: { ...progress?.answers, [text]: 1 }, done: false }));
    tab.editItem('practice', 'A1', (score) => ({ right: (score?.right ?? 0) + 1, wrong: 0 }));
  },
  hearOtherTab: ({ tab }) => tab.contentStore.sync(),
  async act({ tab, expected }) {
    await tab.engine.request('input', { input: { kind: 'power-failure' } });
    expected.inRun(tab.run().id, 'input', 'power-failure');
  },
  async renameRun({ tab, expected, text, closedRun }) {
    const { id } = (await closedRun()) ?? tab.run();
    await tab.engine.request('rename-run', { run: id, title: text });
    expected.inRun(id, 'title', text);
  },
  async importScenario({ tab, expected, text }) {
    await tab.engine.request('open-trace', { name: 'mine.txt', text: `title ${text}\ncluster 3\n` });
    expected.inRun(tab.run().id, 'title', text);
  },
  async watchWorlds({ tab }) {
    for (let i = 0; i < 5; i++) await tab.engine.request('open-scenario', WORLD);
  },
  async openRun({ tab, closedRun }) {
    const run = await closedRun();
    if (run !== undefined) expect(await tab.openRunFromList(run)).toBe(true);
  },
  async deleteRun({ tab, expected, pick, closedRun }) {
    const run = await closedRun();
    if (run === undefined) return;
    await tab.deleteRunWithUndo(run);
    expect(await openBrowserRunLibrary('/').read(run.id)).toBeNull();
    if (pick([true, false])) return void expected.runs.delete(run.id);
    const { notices } = tab.useRunState.getState();
    notices.find(({ id }) => id === `deleted:${run.id}`)!.action!.run();
    await new Promise((listed) => tab.useStoredRuns.subscribe(listed));
  },
  async backUpOrRestore({ tab, expected }) {
    if (expected.backup === null) expected.backup = await backUp(tab);
    else await tab.restoreBackup(expected.backup, 'backup.json');
  },
};

eachByTier(
  it,
  { slow: 1 },
  [2, 5],
)('preserves all undeleted user content, in storage and in a backup: %i sequences of actions', async (numRuns) => {
  const step = fc.tuple(fc.nat(1), fc.constantFrom('editLesson', ...Object.keys(ACTIONS)), fc.nat(59));
  await fc.assert(
    fc.property(fc.noBias(fc.array(step, { minLength: 40, maxLength: 40 })), async (steps) => {
      await newProfile();
      const tabs = [await openTab(), await openTab()];
      const expected = new ExpectedContent();
      for (const [i, [which, action, choice]] of steps.entries()) {
        const tab = tabs[which]!;
        const pick: Step['pick'] = (items) => items[choice % items.length];
        await ACTIONS[action]!({
          tab,
          expected,
          pick,
          text: `text-${i}-end`,
          closedRun: async () => pick((await openBrowserRunLibrary('/').all()).filter(({ id }) => tabs.every((t) => t.run().id !== id))),
          reopen: async (lastAction) => void (tabs[which] = await reload(tab, lastAction)),
        });
      }
      for (const tab of tabs) await expected.check(tab);
      const file = await backUp(tabs[0]!);
      await newProfile();
      const freshTab = await openTab();
      await freshTab.restoreBackup(file, 'backup.json');
      await expected.check(freshTab);
      await freshTab.restoreBackup(file, 'backup.json');
      expect(freshTab.notice().text).toBe('This browser already has everything in the backup.');
    }),
    { numRuns, endOnFailure: true },
  );
});

it('keeps the preferences of both tabs, and shares the theme but not the drawer', async () => {
  const [a, b] = [await openTab(), await openTab()];
  a.useUiState.setState({ theme: 'dark', drawer: 'help' });
  b.useUiState.setState({ hints: false });
  b.events.dispatchEvent(Object.assign(new Event('storage'), { key: 'synod.choices' }));
  expect(b.useUiState.getState()).toMatchObject({ theme: 'dark', hints: false, drawer: null });
  expect((await reload(a)).useUiState.getState()).toMatchObject({ theme: 'dark', hints: false });
});

it('restores a bookmark typed just before closing, but never over a newer text', async () => {
  const first = await openTab();
  const bookmark = await first.engine.request('put-bookmark', { bookmark: { branch: 1, event: 0, title: 'Start', text: '' } });
  let drafts = {};
  const second = await reload(first, () => {
    void first.saveBookmarkEdits(bookmark, { text: 'typed' }, bookmark);
    drafts = { ...localStorage };
  });
  expect(second.run().bookmarks[0]!.text).toBe('typed');
  await second.saveBookmarkEdits(bookmark, { text: 'newer' }, bookmark);
  expect((await reload(second, () => Object.assign(localStorage, drafts))).run().bookmarks[0]!.text).toBe('newer');
});

it('saves no backup after Cancel, and reports no problem', async () => {
  const tab = await openTab();
  const count = downloads.length;
  const backup = tab.backUpEverything();
  tab.notice().action!.run();
  await backup;
  expect([downloads.length, tab.useRunState.getState().notices, tab.useBackupStatus.getState().busy]).toEqual([count, [], false]);
});

it('asks again before deleting a run that cannot be copied for undo', async () => {
  const tab = await openTab();
  await tab.engine.request('open-scenario', WORLD);
  const listRuns = (): Promise<readonly StoredRunSummary[]> => tab.engine.request('runs');
  exportRuns.mockRejectedValueOnce(new Error('The storage failed.'));
  await tab.deleteRunWithUndo((await listRuns()).find(({ id }) => id !== tab.run().id)!);
  expect(await listRuns()).toHaveLength(2);
  tab.notice().action!.run();
  await expect.poll(listRuns).toHaveLength(1);
});

describe('user lessons', () => {
  it('are not limited in number', async () => {
    const tab = await openTab();
    for (let i = 0; i < 51; i++) tab.addUserLesson({ name: `l${i}`, text: `# ${i}` });
    expect((await reload(tab)).lessons()).toHaveLength(51);
  });

  it('keep their own answers when a backup has another lesson with the same ID', async () => {
    const profileWith = async (text: string, stop: number): Promise<Tab> => {
      await newProfile();
      const tab = await openTab();
      tab.contentStore.edit('lesson/own-1', null, { name: text, text });
      tab.contentStore.edit('progress/own-1', null, { stop, answers: {}, done: false });
      return tab;
    };
    const file = await backUp(await profileWith('home', 5));
    const tab = await profileWith('office', 2);
    await tab.restoreBackup(file, 'backup.json');
    expect(tab.lessons().map(({ id, text }) => `${text} ${tab.findItem('progress', id)?.stop}`)).toEqual(['office 2', 'home 5']);
  });
});
