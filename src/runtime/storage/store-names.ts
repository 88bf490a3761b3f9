// The names under which the browser stores runs. The page's entry script imports this file, so it has no imports of its own.

/** Name of the legacy store, which held one run for the whole host. The first deployment to open it owns it. */
export const LEGACY_STORE_NAME = 'synod';
export const MARKER_SUFFIX = '-marker';

/** Names the run list of the site `home`. The names of the site's runs start with it. */
export const libraryNameOf = (home: string): string => `synod ${encodeURIComponent(home)}`;

export async function listDirectories(): Promise<readonly string[]> {
  const root = (await navigator.storage.getDirectory()) as FileSystemDirectoryHandle & { keys(): AsyncIterable<string> };
  const names: string[] = [];
  for await (const name of root.keys()) names.push(name);
  return names;
}

/** Every site's name starts with a slash. */
const belongsToRun = (name: string): boolean =>
  name.startsWith(libraryNameOf('/')) || name === LEGACY_STORE_NAME || name === LEGACY_STORE_NAME + MARKER_SUFFIX;

/** False only if no site of this origin has a part of a run: a database, a backup journal or a marker. Creates nothing. */
export async function mayHaveStoredRuns(): Promise<boolean> {
  const scans = [async () => (await indexedDB.databases()).map(({ name = '' }) => name), listDirectories, async () => caches.keys()];
  const results = await Promise.allSettled(scans.map((scan) => scan()));
  // Firefox before version 126 has databases that it cannot list. Without the other two APIs, nothing is stored in them.
  return results[0]!.status === 'rejected' || results.some((result) => result.status === 'fulfilled' && result.value.some(belongsToRun));
}
