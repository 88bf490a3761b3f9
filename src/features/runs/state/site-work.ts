// All work that belongs to one site: the content of a backup, and what a student copies to another site.
import type { LastViewedPosition } from '../../../runtime/host/protocol.ts';
import { readItemsOfSite, syncMigratedContent } from '../../../ui/state/content/content.ts';
import { engine } from '../../../ui/state/engine/engine-client.ts';
import { findLastPosition } from '../../../ui/state/runs/last-position.ts';
import { currentSite } from '../../../ui/state/runs/tab-state.ts';
import type { WorkSource } from '../model/restore-match.ts';
import { getBrowserId } from './browser-id.ts';
import { listItemsOfSite } from './item-rules.ts';
import { exportStoredRuns } from './run-storage.ts';

export interface SiteWork extends WorkSource {
  /** Run records in the format of runtime/storage/run-backup.ts, which validates them. */
  readonly runs: readonly unknown[];
  /** Valid content items. */
  readonly items: readonly (readonly [key: string, value: unknown])[];
  readonly positions: readonly (readonly [run: string, position: LastViewedPosition])[];
}

export const listPositions = (runs: readonly string[], site = currentSite()): SiteWork['positions'] =>
  runs.flatMap((run) => {
    const position = findLastPosition(run, site);
    return position === null ? [] : [[run, position] as const];
  });

/** Reads the work of any site of this origin. `problems` has one message for each part that is missing from the result. */
export async function collectWork(site: string, signal?: AbortSignal): Promise<{ readonly work: SiteWork; readonly problems: string[] }> {
  // The engine replies only after it has stored the results of all earlier requests.
  await engine.request('digest').catch(() => null);
  const [{ records, ids, problems }, isSynced] = await Promise.all([
    exportStoredRuns({ home: site, run: null }, signal),
    syncMigratedContent(),
  ]);
  const items = listItemsOfSite(await readItemsOfSite(site), site, new Set(ids));
  return {
    work: { site, browser: getBrowserId(), savedAt: Date.now(), runs: records, items, positions: listPositions(ids, site) },
    problems: [...(isSynced ? [] : ['The storage failed, so only the lessons and answers that this tab shows are included.']), ...problems],
  };
}
