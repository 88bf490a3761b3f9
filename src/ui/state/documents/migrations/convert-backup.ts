// Converts data that this site only reads, exactly as the migrations convert its own: an old backup, or another site. Load it on demand.
import { listReplacedKeys, siteOfReleasedRun } from '../../../../core/documents/migrations/released-items.ts';
import { toRecordOrEmpty } from '../../persistence/local-storage.ts';
import { currentSite } from '../../runs/tab-state.ts';
import { convertItems } from './run-migrations.ts';

type Items = readonly (readonly [key: string, value: unknown])[];

/**
 * For a backup of version 1 or 2. `items` are all intact entries, before any validation, and `runs` are its run records. The result has the
 * converted items in place of the old ones, under the backup's own site and IDs. An item that is invalid in the result is damaged.
 */
export async function convertBackupItems({ items, runs }: { readonly items: Items; readonly runs: readonly unknown[] }): Promise<Items> {
  const [site = currentSite()] = runs.flatMap((run) => siteOfReleasedRun(String(toRecordOrEmpty(run)['id'])) ?? []);
  const converted = new Map(await convertItems({ site, items: new Map(items), records: runs }, 0));
  for (const key of listReplacedKeys(converted)) converted.delete(key);
  return [...converted];
}
