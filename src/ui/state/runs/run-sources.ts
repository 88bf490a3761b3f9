// Records the file, link or run from which each stored run came. The record is not part of the run, so files and links never contain it.
import { contentItemsOfKind, isValidContentItem, type ContentItem } from '../content/content-items.ts';
import { contentStore } from '../content/content.ts';
import { engine } from '../engine/engine-client.ts';
import { useRunState } from '../engine/run-state.ts';
import type { StoredRunSummary } from '../../../runtime/host/protocol.ts';
import { currentSite } from './tab-state.ts';

export type RunSource = Omit<ContentItem<'source'>, 'site'>;

/** Returns null if the run has no recorded source: the user created it, or release 0.5.0 or earlier stored it. */
export function findRunSource(run: string | undefined): RunSource | null {
  const source = contentStore.items.get(`source/${run}`);
  return isValidContentItem(`source/${run}`, source) ? (source as RunSource) : null;
}

export const setRunSource = (run: string, source: RunSource | null): void =>
  contentStore.edit(`source/${run}`, findRunSource(run), source && { ...source, site: currentSite() });

/** Lists the stored runs, most recently used first, and removes the records of deleted runs. */
export async function listRunsAndPruneSources(): Promise<readonly StoredRunSummary[]> {
  // Another tab may store a run and its record meanwhile, so the records are read first.
  const sources = contentItemsOfKind(contentStore.items, 'source').filter(([, { site }]) => site === currentSite());
  const runs = await engine.request('runs');
  // While storage fails, the list may lack runs that still exist.
  if (useRunState.getState().run?.storage.kind !== 'indexeddb') return runs;
  for (const [run] of sources) if (!runs.some(({ id }) => id === run)) setRunSource(run, null);
  return runs;
}
