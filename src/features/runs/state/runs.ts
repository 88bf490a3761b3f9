// The runs that this browser keeps: asked for when somebody looks at them, and changed through the engine.
import { create } from 'zustand';
import type { KeptRun } from '../../../runtime/host/protocol.ts';
import { attempt } from '../../../ui/state/actions.ts';
import { engine } from '../../../ui/state/engine.ts';
import { download, openKept } from '../../../ui/state/files.ts';
import { askOthers } from '../../../ui/state/others.ts';
import { askRunStorage } from './run-storage.ts';
import { showNotice } from '../../../ui/state/run-state.ts';

interface Runs {
  /** Null: not asked for yet. */
  readonly runs: readonly KeptRun[] | null;
  /** When they were asked for, in milliseconds since 1970. */
  readonly asked: number;
  /** What is being done with one of them, by its id: it may take a while. */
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

/** Whether it was opened. The one before is kept. */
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

/** Downloads a run as a trace file, without opening it. Whether there is a file. */
export const saveRun = (run: KeptRun): Promise<boolean> =>
  withRun(run, async () => {
    const file = await attempt('The run was not saved', () => engine.request('save-run', { run: run.id }));
    if (file !== null) download(file.name, file.text);
    return file !== null;
  });
