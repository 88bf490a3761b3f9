// The list of migrations, and the two ways to apply it: to this site's stored data, and to data that is only read.
import { sameJson } from '../../../../base/index.ts';
import type { ContentItemMap } from '../../content/content-items.ts';
import type { ContentStore, ReplaceRows } from '../../content/content-store.ts';
import { listFeatureHooks } from '../../feature-registry.ts';
import { importLocalContent } from './local-content.ts';
import { migrationKeyOf, readMigrationNumber } from './migrate-profile.ts';
import type { Migration, OldData } from './migration.ts';
import { recordRunCopies } from './run-copies.ts';
import { dismissNotice, showNotice } from '../../page/notices.ts';

/** The classroom has numbers 2 and 3. */
const MIGRATIONS: readonly Migration[] = [
  { number: 1, convert: importLocalContent },
  { number: 4, convert: recordRunCopies },
];

export async function listMigrations(): Promise<readonly Migration[]> {
  const ofFeatures = await Promise.all(listFeatureHooks('loadMigrations').map((load) => load()));
  return [...MIGRATIONS, ...ofFeatures.flat()].sort((a, b) => a.number - b.number);
}

/** A conversion is outdated if another tab has changed one of its rows meanwhile, usually by the same migration. */
const MAX_ATTEMPTS = 3;

/** A small profile is converted before a notice could be read. */
const NOTICE_DELAY_MS = 1_500;

export async function runMigrations(site: string, store: Pick<ContentStore, 'items'>, replace: ReplaceRows): Promise<void> {
  const notice = { id: 'migration', title: 'Preparing your stored work', text: 'This new version of Synod does that only once.' };
  const timer = setTimeout(() => showNotice({ ...notice, progress: { done: 0, total: 0 } }), NOTICE_DELAY_MS);
  try {
    await storeConversions(site, store, replace);
  } finally {
    clearTimeout(timer);
    dismissNotice(notice.id);
  }
}

/** Stores the results of each migration together with its number. */
async function storeConversions(site: string, store: Pick<ContentStore, 'items'>, replace: ReplaceRows): Promise<void> {
  for (const { number, convert } of await listMigrations())
    for (let attempt = 0; readMigrationNumber(store.items, site) < number; attempt++) {
      if (attempt === MAX_ATTEMPTS) throw new Error(`The data keeps changing during migration ${number}.`);
      const { items } = store;
      const { items: results, isPartial = false } = await convert({ site, items });
      const rows = new Map([...results].filter(([key, value]) => !sameJson(items.get(key), value)));
      if (!isPartial && readMigrationNumber(items, site) === number - 1) rows.set(migrationKeyOf(site), number);
      if (rows.size > 0) await replace(items, rows);
      if ([...rows].every(([key, value]) => sameJson(store.items.get(key), value))) break;
    }
}

/** Returns all items, as they are after the migrations that follow number `done`. Stores nothing. */
export async function convertItems(data: OldData, done: number): Promise<ContentItemMap> {
  let { items } = data;
  for (const { number, convert } of await listMigrations())
    if (number > done) items = new Map([...items, ...(await convert({ ...data, items })).items]);
  return items;
}
