// Deletes runs that the user no longer needs. Every automatic deletion goes through this file, because none may delete work or a part of a lecture.
import { contentStore } from '../content/content.ts';
import { engine } from '../engine/engine-client.ts';
import { listStoredLectures } from '../lecture/stored-lectures.ts';
import { mayHaveWork, setCopy } from '../documents/copies.ts';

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
  if (isRemoved) setCopy(run, null);
  return isRemoved;
}

/** Deletes the oldest runs of unchanged built-in scenarios. */
export async function evictRuns(): Promise<void> {
  const keep = await listParts();
  if (keep !== null) await engine.request('evict-runs', { keep }).catch(() => undefined);
}
