// Converts the items of an old backup, exactly as the migrations convert those of a browser. Load it on demand.
import { listReplacedKeys } from '../../../../core/documents/migrations/released-items.ts';
import { contentItemsOfKind } from '../../content/content-items.ts';
import { findItem } from '../../content/item-access.ts';
import { toRecordOrEmpty } from '../../persistence/local-storage.ts';
import { currentSite } from '../../runs/tab-state.ts';
import { convertItems } from './run-migrations.ts';
import { siteOfRunId } from '../../../../core/documents/run-ids.ts';

type Items = readonly (readonly [key: string, value: unknown])[];

/**
 * For a backup of version 1 or 2. `items` are all intact entries, before any validation, and `runs` are its run records. The result has the
 * converted items in place of the old ones, under the backup's own site and IDs. An item that is invalid in the result is damaged.
 */
export async function convertBackupItems({ items, runs }: { readonly items: Items; readonly runs: readonly unknown[] }): Promise<Items> {
  const [site = currentSite()] = runs.flatMap((run) => siteOfRunId(String(toRecordOrEmpty(run)['id'])) ?? []);
  const converted = new Map(await convertItems({ site, items: new Map(items), records: runs }, 0));
  for (const key of listReplacedKeys(converted)) converted.delete(key);
  // Such a backup also has the lessons of other sites' courses. They must not join this one, and this browser may already have them.
  for (const [id, { item, ...copy }] of contentItemsOfKind(converted, 'copy')) {
    if (item === undefined || copy.site === site) continue;
    converted.set(`copy/${id}`, copy);
    if (findItem('lesson', id) !== null) for (const kind of ['copy', 'lesson', 'position']) converted.delete(`${kind}/${id}`);
  }
  return [...converted];
}
