// Decides at the page's start whether this site has data to migrate. Only then do the migrations load.
import { MIGRATED_PREFIX, type ContentStore } from '../../content/content-store.ts';
import type { ContentItemMap } from '../../content/content-items.ts';
import { readLocalJson } from '../../persistence/local-storage.ts';
import { LEGACY_LESSONS_KEY, PREFERENCES_KEY } from '../../persistence/preferences.ts';
import { currentSite } from '../../runs/tab-state.ts';
import { LATEST_MIGRATION } from './migration.ts';

export const migrationKeyOf = (site: string): string => `${MIGRATED_PREFIX}site ${site}`;

/** Returns the number of the last migration that is complete on a site, or 0. */
export const readMigrationNumber = (items: ContentItemMap, site: string): number => Number(items.get(migrationKeyOf(site)) ?? 0);

const hadLocalData = [PREFERENCES_KEY, LEGACY_LESSONS_KEY].some((key) => readLocalJson(key) !== null);

/** A partial conversion is no failure. Only the next page repeats it. */
let hasFailed = false;

/**
 * Syncs the store, and then migrates this site. Every later sync waits for that, so its caller sees no old data. `mayHaveStoredRuns` must
 * describe the browser before this page has stored a run. Resolves to whether the store is in sync.
 */
export function migrateProfile(store: ContentStore, mayHaveStoredRuns: Promise<boolean>): Promise<boolean> {
  void store.sync();
  return store.runExclusively(async (replace) => {
    const [site, { items }] = [currentSite(), store];
    hasFailed = !store.isLoaded;
    if (hasFailed || readMigrationNumber(items, site) >= LATEST_MIGRATION) return;
    try {
      if (items.size === 0 && !hadLocalData && !(await mayHaveStoredRuns))
        await replace(items, new Map([[migrationKeyOf(site), LATEST_MIGRATION]]));
      else await (await import('./run-migrations.ts')).runMigrations(site, store, replace);
    } catch (error) {
      hasFailed = true;
      console.warn('The data of an earlier release was not migrated:', error);
    }
  });
}

/** Syncs the store, and repeats a migration that has failed. Resolves to whether both have succeeded. */
export const syncAndMigrate = async (store: ContentStore): Promise<boolean> =>
  (await (hasFailed ? migrateProfile(store, Promise.resolve(true)) : store.sync())) && !hasFailed;

/** Another site may still have an earlier release, so only its own page migrates it. */
export async function convertUnlessMigrated(site: string, items: ContentItemMap): Promise<ContentItemMap> {
  const done = readMigrationNumber(items, site);
  if (site === currentSite() || done >= LATEST_MIGRATION) return items;
  return (await import('./run-migrations.ts')).convertItems({ site, items }, done);
}
