// List of the runs stored in this browser. Fetched on demand and modified through the engine.
import { create } from 'zustand';
import type { StoredRunSummary } from '../../../runtime/host/protocol.ts';
import { requestOrShowError } from '../../../ui/state/controls/actions.ts';
import { shareTraceFile } from '../../../ui/state/runs/save-run.ts';
import { downloadText } from '../../../ui/state/sharing/download.ts';
import { engine } from '../../../ui/state/engine/engine-client.ts';
import { showNotice } from '../../../ui/state/page/notices.ts';
import { openStoredRun } from '../../../ui/state/runs/open-run.ts';
import { announceRunChange, queryOtherTabs } from '../../../ui/state/runs/other-tabs.ts';
import { currentSite } from '../../../ui/state/runs/tab-state.ts';
import { restoreWork } from './restore-work.ts';
import { exportStoredRuns } from './run-storage.ts';
import { listPositions, type SiteWork } from './site-work.ts';
import { truncateText } from '../../../base/index.ts';
import { ANNOTATION_LIMITS, formatRunTitle } from '../../../core/history/run-annotations.ts';
import { takeOutPart } from '../../../ui/state/lecture/edit-lecture.ts';
import { setPartTitles } from '../../../ui/state/lecture/follow-stored-lecture.ts';
import { listLecturesWithRun } from '../../../ui/state/lecture/stored-lectures.ts';
import { stampRun } from '../../../ui/state/documents/stamps.ts';
import { contentStore } from '../../../ui/state/content/content.ts';
import { findCopy, listWorkOn, setCopy } from '../../../ui/state/documents/copies.ts';

interface StoredRunsState {
  /** Null until the list of stored runs has been loaded for the first time. */
  readonly runs: readonly StoredRunSummary[] | null;
  /** Time of the last fetch, in ms since the Unix epoch. */
  readonly fetchedAt: number;
  /** ID of the run with an operation in progress. */
  readonly busy: string | null;
}

export const useStoredRuns = create<StoredRunsState>()(() => ({ runs: null, fetchedAt: 0, busy: null }));

let refreshCount = 0;

export async function refreshStoredRuns(): Promise<void> {
  const number = ++refreshCount;
  queryOtherTabs();
  const listed = await requestOrShowError('The list of runs cannot be read', () => engine.request('runs'));
  if (listed === null) return;
  // The page may still be migrating the runs' records.
  await contentStore.sync();
  setPartTitles(listed);
  const runs: StoredRunSummary[] = [];
  // A later refresh may finish first, and must not be overwritten.
  for (const run of listed) if (number === refreshCount) runs.push(await withCurrentWork(run));
  if (number === refreshCount) useStoredRuns.setState({ runs, fetchedAt: Date.now() });
}

/** A closed tab leaves a stale entry, so a copy is read before it counts as unmodified. The library does that for built-in scenarios. */
async function withCurrentWork(run: StoredRunSummary): Promise<StoredRunSummary> {
  if (!run.touched || findCopy(run.id) === null || (run.work !== undefined && isModified(run))) return run;
  return { ...run, work: (await engine.request('identify-work', { run: run.id }).catch(() => null))?.work };
}

/** Without a fingerprint, all work in the run counts as the user's. */
export const isModified = ({ id, touched, work }: StoredRunSummary, copy = findCopy(id)): boolean =>
  (work === undefined && touched) || listWorkOn({ id, work: work ?? copy?.start.work ?? {} }, copy).length > 0;

async function withRunBusy<T>({ id }: StoredRunSummary, operation: () => Promise<T>): Promise<T> {
  useStoredRuns.setState({ busy: id });
  try {
    return await operation();
  } finally {
    useStoredRuns.setState({ busy: null });
    await refreshStoredRuns();
  }
}

/** Returns whether the run was opened. The previously open run stays in storage. */
export const openRunFromList = (run: StoredRunSummary): Promise<boolean> =>
  withRunBusy(run, async () => (await openStoredRun(run.id, run.title)).ok);

export const renameStoredRun = (run: StoredRunSummary, title: string): Promise<null> =>
  withRunBusy(run, () => requestOrShowError('The run was not renamed', () => engine.request('rename-run', { run: run.id, title })));

const DUPLICATE_SUFFIX = ' (copy)';

/** The duplicate has no record, so it is a new document once it is shared. */
export const duplicateStoredRun = (run: StoredRunSummary): Promise<void> =>
  withRunBusy(run, async () => {
    const title = truncateText(formatRunTitle(run.title), ANNOTATION_LIMITS.title - DUPLICATE_SUFFIX.length) + DUPLICATE_SUFFIX;
    const duplicate = await requestOrShowError('The run was not duplicated', () => engine.request('duplicate-run', { run: run.id, title }));
    if (duplicate === null) return;
    announceRunChange();
    const action = { label: 'Open the duplicate', run: () => void openStoredRun(duplicate, title) };
    showNotice({
      id: 'duplicated',
      title: 'The run was duplicated',
      text: 'Sharing the duplicate updates nobody’s copy of the original.',
      action,
    });
  });

/**
 * Deletes a run, which frees its space at once. The undo notification keeps a copy. If no copy can be made, the user must confirm again.
 */
export const deleteRunWithUndo = (run: StoredRunSummary): Promise<void> =>
  withRunBusy(run, async () => {
    const copy = await exportStoredRuns({ home: currentSite(), run: run.id });
    const problem = copy.problems[0];
    if (problem === undefined) return deleteRun(run, copy.records);
    showNotice({
      id: `deleted:${run.id}`,
      tone: 'error',
      title: 'The run was not deleted',
      text: `Synod could not make a copy, so deleting the run could not be undone. ${problem}`,
      action: { label: 'Delete without undo', run: () => void withRunBusy(run, () => deleteRun(run, [])) },
    });
  });

async function deleteRun(run: StoredRunSummary, records: readonly unknown[]): Promise<void> {
  const removed = await requestOrShowError('The run was not deleted', () => engine.request('remove-run', { run: run.id }).then(() => true));
  if (removed === null) return;
  announceRunChange();
  const copy = findCopy(run.id);
  const items = copy === null ? [] : [[`copy/${run.id}`, copy] as const];
  const work = { site: currentSite(), runs: records, items, positions: listPositions([run.id]) };
  setCopy(run.id, null);
  const restorers = listLecturesWithRun(run.id).map(({ id }) => takeOutPart(id, run.id));
  const undo = (): void => void undoRemoval(run, work, restorers);
  showNotice({
    id: `deleted:${run.id}`,
    title: 'The run was deleted',
    text: `“${formatRunTitle(run.title)}”.`,
    action: records.length === 0 ? undefined : { label: 'Undo', run: undo },
  });
}

async function undoRemoval(run: StoredRunSummary, work: SiteWork, restorers: readonly (() => void)[]): Promise<void> {
  const [problem] = (await restoreWork(work, { isUndo: true })).problems;
  if (problem === undefined) {
    for (const restore of restorers) restore();
    return refreshStoredRuns();
  }
  const action = { label: 'Try again', run: () => void undoRemoval(run, work, restorers) };
  showNotice({ id: `deleted:${run.id}`, tone: 'error', title: 'The run was not restored', text: problem, action });
}

/** Downloads a run as a trace file without opening it. Returns whether the run could be read. */
export const downloadRunFromList = (run: StoredRunSummary, { offersStudentCopy = false } = {}): Promise<boolean> =>
  withRunBusy(run, async () => {
    const file = await requestOrShowError('The run was not saved', async () => {
      const saved = await engine.request('save-run', { run: run.id });
      return { ...saved, text: await stampRun(run.id, saved.text) };
    });
    if (file === null) return false;
    if (offersStudentCopy) await shareTraceFile(file);
    else downloadText(file.name, file.text);
    return true;
  });
