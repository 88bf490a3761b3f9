// Deletes runs that the user no longer needs. Every automatic deletion goes through this file, because none may delete work or a part of a lecture.
import { contentStore } from '../content/content.ts';
import { engine } from '../engine/engine-client.ts';
import { listStoredLectures } from '../lecture/stored-lectures.ts';
import { mayHaveWork, setCopy } from '../documents/copies.ts';
import type { Copy } from '../../../core/documents/copy.ts';
import { useRunState } from '../engine/run-state.ts';
import { getPermissions } from '../page/permissions.ts';
import { announceRunChange } from './other-tabs.ts';

/** Call it as soon as Synod has opened a run that it may discard. Every later change then counts as work. A run in memory needs no record. */
export function recordScratchRun(maker: NonNullable<Copy['maker']>): void {
  const { id, work } = useRunState.getState().run!;
  if (getPermissions().mayReopenRun) setCopy(id, { purpose: 'scratch', maker, start: { work, trace: '' } });
}

function forgetRun(run: string): void {
  setCopy(run, null);
  announceRunChange();
}

/** Another tab may just have added a part. Resolves to null if the lectures cannot be read, in which case any run may be a part. */
async function listParts(): Promise<string[] | null> {
  return (await contentStore.sync()) ? listStoredLectures().flatMap(({ parts }) => parts) : null;
}

/** Deletes a run that another one has replaced. Resolves to false if the run stays, as it also does if another tab has it open. */
export async function discardRun(run: string): Promise<boolean> {
  if ((await listParts())?.includes(run) !== false || (await mayHaveWork(run))) return false;
  const isRemoved = await engine.request('remove-run', { run }).then(
    () => true,
    () => false,
  );
  if (isRemoved) forgetRun(run);
  return isRemoved;
}

/** Deletes the oldest runs of unchanged built-in scenarios. */
export async function evictRuns(): Promise<void> {
  const keep = await listParts();
  if (keep !== null) for (const run of await engine.request('evict-runs', { keep }).catch(() => [])) forgetRun(run);
}
