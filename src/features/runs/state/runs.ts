// List of the runs stored in this browser. Fetched on demand and modified through the engine.
import { create } from 'zustand';
import type { KeptRun } from '../../../runtime/host/protocol.ts';
import { attempt } from '../../../ui/state/actions.ts';
import { engine } from '../../../ui/state/engine.ts';
import { download, openKept } from '../../../ui/state/files.ts';
import { askOthers } from '../../../ui/state/others.ts';
import { askRunStorage } from './run-storage.ts';
import { showNotice } from '../../../ui/state/run-state.ts';

interface Runs {
  /** Null until the first fetch. */
  readonly runs: readonly KeptRun[] | null;
  /** Time of the last fetch, in ms since the Unix epoch. */
  readonly asked: number;
  /** ID of the run with an operation in progress. */
  readonly busy: string | null;
}

export const useRuns = create<Runs>()(() => ({ runs: null, asked: 0, busy: null }));

export async function lookAtRuns(): Promise<void> {
  askOthers();
  const runs = await attempt('The list of runs cannot be read', () => engine.request('runs'));
  if (runs !== null) useRuns.setState({ runs, asked: Date.now() });
}

async function withRun<T>({ id }: KeptRun, act: () => Promise<T>): Promise<T> {
  useRuns.setState({ busy: id });
  try {
    return await act();
  } finally {
    useRuns.setState({ busy: null });
    await lookAtRuns();
  }
}

/** Returns whether the run was opened. The previously open run stays in storage. */
export const openRun = (run: KeptRun): Promise<boolean> => withRun(run, async () => (await openKept(run.id, run.title)).ok);

export const renameRun = (run: KeptRun, title: string): Promise<null> =>
  withRun(run, () => attempt('The run keeps its name', () => engine.request('rename-run', { run: run.id, title })));

/** Deletes a run, which frees its space at once. The notice holds a copy for undo. If no copy can be made, the user must confirm again. */
export const removeRun = (run: KeptRun): Promise<void> =>
  withRun(run, async () => {
    const copy = await askRunStorage({ type: 'export', run: run.id });
    const problem = 'error' in copy ? copy.error : copy.problems[0];
    if (problem === undefined) return deleteRun(run, 'error' in copy ? [] : copy.records);
    showNotice({
      id: `deleted:${run.id}`,
      tone: 'error',
      title: 'The run was not deleted',
      text: `Synod could not make a copy, so deleting the run could not be undone. ${problem}`,
      action: { label: 'Delete without undo', run: () => void withRun(run, () => deleteRun(run, [])) },
    });
  });

async function deleteRun(run: KeptRun, records: readonly unknown[]): Promise<void> {
  const removed = await attempt('The run was not deleted', () => engine.request('remove-run', { run: run.id }).then(() => true));
  if (removed === null) return;
  showNotice({
    id: `deleted:${run.id}`,
    tone: 'info',
    title: 'The run was deleted',
    text: `“${run.title || 'Untitled run'}”.`,
    action: records.length === 0 ? undefined : { label: 'Undo', run: () => void undoRemoval(run, records) },
  });
}

async function undoRemoval(run: KeptRun, records: readonly unknown[]): Promise<void> {
  const reply = await askRunStorage({ type: 'import', records });
  const problem = 'error' in reply ? reply.error : reply.problems[0];
  if (problem === undefined) return lookAtRuns();
  const action = { label: 'Try again', run: () => void undoRemoval(run, records) };
  showNotice({ id: `deleted:${run.id}`, tone: 'error', title: 'The run was not restored', text: problem, action });
}

/** Downloads a run as a trace file without opening it. Returns whether the download started. */
export const saveRun = (run: KeptRun): Promise<boolean> =>
  withRun(run, async () => {
    const file = await attempt('The run was not saved', () => engine.request('save-run', { run: run.id }));
    if (file !== null) download(file.name, file.text);
    return file !== null;
  });
