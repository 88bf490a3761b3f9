// @vitest-environment happy-dom
// @module-tag slow
// Builds, stores, saves and restores lectures with several parts.
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { Run } from '../core/history/run.ts';
import { BUILT_IN_SCENARIOS } from '../core/scenario/built-in-scenarios.ts';
import { writeLectureFile, type LectureFile } from '../core/trace/lecture-file.ts';
import { readTrace } from '../core/trace/trace-file.ts';
import { unwrapOrReject } from '../runtime/host/rejected-error.ts';
import { findMarkers, makeMarkedLecture, RUN_MARKERS } from '../runtime/traces/marker-testing.ts';
import { resetBrowserProfile } from '../ui/state/persistence/storage-testing.ts';
import { quitBrowser, restartBrowser, type Browser } from './browser-testing.ts';

const downloads = vi.hoisted((): Blob[] => []);
vi.mock('../ui/state/sharing/download.ts', () => ({ downloadFile: (_name: string, file: Blob) => downloads.push(file) }));

const CALM = BUILT_IN_SCENARIOS.find(({ id }) => id === 'calm')!;
const ELECTION = 'cluster 3 exact election=lazy\ntimeout n1\nrun until leader n1\n';

const openLecture = ({ useOpenLecture }: Browser) => useOpenLecture.getState().lecture!;
const partTitles = (browser: Browser): string[] => openLecture(browser).parts.map(({ title }) => title);
const markersOf = (file: LectureFile): string[] => findMarkers(new TextEncoder().encode(writeLectureFile(file)));
/** A copy may have its digests at other events. */
const runsOf = ({ parts }: LectureFile): Run[] => parts.map((trace) => unwrapOrReject(readTrace(trace)).run);
const undo = (browser: Browser): void => browser.notice()!.action!.run();

/** Adds a new run for each title, and returns the lecture's ID. */
async function buildLecture(browser: Browser, ...titles: string[]): Promise<string> {
  let id: string | null = null;
  for (const title of titles) {
    await browser.openScenarioPaused(title, ELECTION);
    browser.addOpenRun(id);
    id = openLecture(browser).storedId!;
  }
  return id!;
}

async function saveLecture(...titles: string[]): Promise<LectureFile> {
  const teacher = await restartBrowser();
  await buildLecture(teacher, ...titles);
  const file = await teacher.collectLecture('teacher');
  await switchProfile();
  return file;
}

async function switchProfile(): Promise<void> {
  await quitBrowser();
  resetBrowserProfile();
}

beforeEach(resetBrowserProfile);
afterEach(quitBrowser);

describe('a stored lecture', () => {
  it('keeps its order, has each run once, and opens again with its run', async () => {
    let browser = await restartBrowser();
    const id = await buildLecture(browser, 'A', 'B', 'C');
    browser.addOpenRun(id);
    browser.movePart(id, browser.run().id, 1);
    await browser.renamePart(openLecture(browser).parts[0]!.run!, 'First');
    browser.renameLecture(id, 'Week 3');
    expect(partTitles(browser)).toEqual(['First', 'C', 'B']);

    browser = await restartBrowser();
    await vi.waitFor(() => expect(partTitles(browser)).toEqual(['First', 'C', 'B']));
    expect(browser.getOpenPart()).toMatchObject({ index: 1, lecture: { title: 'Week 3' } });
    await browser.openScenarioPaused('D', ELECTION);
    expect([browser.getOpenPart(), openLecture(browser).title]).toEqual([null, 'Week 3']);
  });

  it('undoes the removal of a part, the deletion of its run, and its own deletion', async () => {
    const browser = await restartBrowser();
    const id = await buildLecture(browser, 'A', 'B', 'C');
    const run = (await browser.engine.request('runs')).find(({ title }) => title === 'B')!;
    for (const remove of [() => browser.removePart(id, run.id, run.title), () => browser.deleteRunWithUndo(run)]) {
      await remove();
      expect(partTitles(browser)).toEqual(['A', 'C']);
      undo(browser);
      await vi.waitFor(() => expect(partTitles(browser)).toEqual(['A', 'B', 'C']));
    }
    browser.deleteLecture(id);
    expect([openLecture(browser), await browser.titles()]).toEqual([null, ['C', 'B', 'A']]);
    undo(browser);
    expect((await browser.collectLecture('teacher')).parts).toHaveLength(3);
  });

  it('keeps a part that would otherwise be evicted or discarded', async () => {
    const browser = await restartBrowser();
    const ids: string[] = [];
    for (let i = 0; i < 12; i++) {
      await browser.openBuiltInScenario(CALM);
      ids.push(browser.run().id);
      if (i === 0) browser.addOpenRun(null);
    }
    const listKept = async (): Promise<boolean[]> => {
      const runs = await browser.engine.request('runs');
      return ids.slice(0, 4).map((id) => runs.some((run) => run.id === id));
    };
    await vi.waitFor(async () => expect(await listKept()).toEqual([true, false, false, true]), { timeout: 20_000 });
    expect([await browser.discardRun(ids[0]!), await browser.discardRun(ids[3]!)]).toEqual([false, true]);
  });

  it('exports a closed part exactly as Share exports the open run', async () => {
    const browser = await restartBrowser();
    await browser.openBuiltInScenario(BUILT_IN_SCENARIOS.find(({ id }) => id === 'failover')!);
    browser.addOpenRun(null);
    const { text } = await (await import('../ui/state/sharing/shared-run.ts')).requestSharedRun();
    await browser.openScenarioPaused('Other', ELECTION);
    expect((await browser.collectLecture('teacher')).parts).toEqual([text]);
    expect(browser.run().title).toBe('Other');
  });

  it('names a missing run instead of exporting the other parts', async () => {
    const browser = await restartBrowser();
    await buildLecture(browser, 'A', 'B', 'C');
    await browser.engine.request('remove-run', { run: openLecture(browser).parts[1]!.run! });
    await expect(browser.collectLecture('students')).rejects.toThrow('Part 2, “B”, cannot be read. That run no longer exists.');
    await browser.refreshPartTitles();
    expect(partTitles(browser)).toEqual(['A', 'Missing run', 'C']);
  });

  it('has no private text in its student copy, whether or not the part is open', async () => {
    const browser = await restartBrowser();
    for (const part of [0, 1]) {
      await browser.engine.request('open-trace', { name: 'lecture', text: makeMarkedLecture() });
      browser.addOpenRun(part === 0 ? null : openLecture(browser).storedId!);
    }
    const teacherCopy = await browser.collectLecture('teacher');
    for (const part of teacherCopy.parts) expect(markersOf({ title: '', parts: [part] })).toEqual(RUN_MARKERS);
    for (const isForLink of [false, true]) expect(markersOf(await browser.collectLecture('students', { isForLink }))).toEqual([]);

    await switchProfile();
    const colleague = await restartBrowser();
    for (const embed of [true, false]) {
      colleague.useUiState.setState({ embed });
      await colleague.openFile(writeLectureFile(teacherCopy));
      expect(openLecture(colleague).storedId === undefined).toBe(embed);
      expect(markersOf(await colleague.collectLecture('teacher'))).toEqual(RUN_MARKERS);
      expect(markersOf(await colleague.collectLecture('students'))).toEqual([]);
    }
  });
});

describe('a lecture file', () => {
  it('opens at its first part, and a second time without duplicates', async () => {
    const titles = ['“A” – one\u00a0\u200b', 'B', 'B'];
    const file = await saveLecture(...titles);
    for (let visit = 0; visit < 2; visit++) {
      const student = await restartBrowser();
      await student.openFile(writeLectureFile(file));
      expect([student.getOpenPart()!.index, partTitles(student)]).toEqual([0, titles]);
      expect(student.notice()?.id).not.toBe('opened');
      expect([student.listStoredLectures().length, (await student.titles()).length]).toEqual([1, 3]);
      expect(runsOf(await student.collectLecture('teacher'))).toEqual(runsOf(file));
      await student.openPart(2);
    }
  });

  it('opens the lecture from which it was saved', async () => {
    const teacher = await restartBrowser();
    const id = await buildLecture(teacher, 'A', 'B');
    await teacher.openFile(writeLectureFile(await teacher.collectLecture('teacher')));
    expect([teacher.listStoredLectures().map((lecture) => lecture.id), (await teacher.titles()).length]).toEqual([[id], 2]);
  });

  it('continues a changed copy, and offers a new one', async () => {
    const text = writeLectureFile(await saveLecture('A', 'B'));
    const student = await restartBrowser();
    await student.openFile(text);
    await student.write('My notes');
    await student.openFile(text);
    const offer = student.useRunState.getState().notices.find(({ id }) => id === 'continued-copy')!;
    expect([student.run().notes, offer.title]).toEqual(['My notes', 'Your copy of this lecture is open']);
    offer.action!.run();
    await vi.waitFor(() => expect(student.run().notes).toBe(''), { timeout: 20_000 });
    expect([student.listStoredLectures().length, (await student.titles()).sort()]).toEqual([2, ['A', 'A', 'B', 'B']]);
  });

  it.each([
    ['truncated', (trace: string) => trace.slice(0, -40)],
    ['not a run', () => 'hello'],
    ['empty', () => ''],
    ['another run', (trace: string) => trace.replace(/"digest":"(\w)/g, (_, first: string) => `"digest":"${first === '0' ? 1 : 0}`)],
  ])('names a part that is %s, and stores nothing', async (_, damage) => {
    const file = await saveLecture('A', 'B', 'C');
    const student = await restartBrowser();
    const text = writeLectureFile({ ...file, parts: file.parts.with(1, damage(file.parts[1]!)) });
    expect(await student.openTraceFile(new File([text], 'week3'))).toMatchObject({ ok: false });
    expect(student.notice()).toMatchObject({
      title: 'week3 was not opened',
      text: expect.stringMatching(/^Part 2 cannot be read\./) as string,
    });
    expect([student.listStoredLectures(), await student.titles(), student.run().title]).toEqual([[], [], 'First visit']);
  });

  it('shows its progress, and stores nothing if it is canceled', async () => {
    const file = await saveLecture('A', 'B', 'C');
    const student = await restartBrowser();
    const { useRunState } = await import('../ui/state/engine/run-state.ts');
    useRunState.subscribe(({ notices }) => notices.find(({ progress }) => progress?.done === 1 && progress.total === 3)?.action!.run());
    expect(await student.openTraceFile(new File([writeLectureFile(file)], 'week3'))).toEqual({ ok: false, error: 'Opening was canceled.' });
    expect(useRunState.getState().notices.filter(({ progress }) => progress !== undefined)).toEqual([]);
    expect([student.listStoredLectures(), await student.titles()]).toEqual([[], []]);
  });
});

describe('a backup', () => {
  async function backUp(): Promise<File> {
    await (await import('../features/runs/state/backup.ts')).backUpEverything();
    return new File([downloads.pop()!], 'backup.json');
  }

  it('restores a lecture on a site where its runs get other IDs, and only once', async () => {
    history.replaceState(null, '', '/old/');
    const teacher = await restartBrowser();
    await buildLecture(teacher, 'A', 'B');
    const [file, backup, oldRun] = [await teacher.collectLecture('teacher'), await backUp(), teacher.run().id];
    expect(teacher.notice()!.text).toContain('3 runs and 1 lecture');
    await switchProfile();
    history.replaceState(null, '', '/');
    const other = await restartBrowser();
    for (let i = 0; i < 2; i++) await other.openTraceFile(backup);
    await vi.waitFor(() => expect(partTitles(other)).toEqual(['A', 'B']));
    expect(other.listStoredLectures()).toHaveLength(1);
    expect(other.listStoredLectures()[0]!.parts).not.toContain(oldRun);
    expect(await other.collectLecture('teacher')).toEqual(file);
  });

  it('adds its version beside a lecture whose part has contradicting work', async () => {
    const teacher = await restartBrowser();
    const id = await buildLecture(teacher, 'B', 'A');
    teacher.movePart(id, teacher.run().id, 0);
    await teacher.write('First');
    const backup = await backUp();
    await teacher.openScenarioPaused('C', ELECTION);
    teacher.addOpenRun(id);
    await teacher.openTraceFile(backup);
    expect(teacher.listStoredLectures()).toHaveLength(1);
    await teacher.openPart(0);
    await teacher.write('Second', 'Renamed');
    for (let i = 0; i < 2; i++) await teacher.openTraceFile(backup);
    const copy = teacher.listStoredLectures().filter((lecture) => lecture.id !== id);
    expect(copy.map(({ title }) => title)).toEqual(['My lecture (from backup)']);
    expect(partTitles(teacher)).toEqual(['Renamed', 'B', 'C']);
    teacher.selectStoredLecture(copy[0]!.id);
    await vi.waitFor(() => expect(partTitles(teacher)).toEqual(['A (from backup)', 'B']));
  });
});

it('My runs counts a received run as unchanged until the user changes it', async () => {
  const student = await restartBrowser();
  const isUnchanged = async (): Promise<boolean> => {
    await student.refreshStoredRuns();
    return !student.isModified(student.useStoredRuns.getState().runs!.find(({ id }) => id === student.run().id)!);
  };
  for (let i = 0; i < 2; i++) await student.openFile(makeMarkedLecture());
  expect([await student.titles(), await isUnchanged()]).toEqual([['Lecture'], true]);
  await student.write('My notes');
  expect(await isUnchanged()).toBe(false);
});
