// The random ID by which a backup names the browser profile that has made it.
import { randomId } from '../../../ui/state/content/content-store.ts';
import { readLocalJson, writeLocalJson } from '../../../ui/state/persistence/local-storage.ts';

const BROWSER_KEY = 'synod browser';

/** If the ID is lost, a restore keeps both states of an edited run where it would have replaced one. */
export function getBrowserId(): string {
  const stored = readLocalJson(BROWSER_KEY);
  if (typeof stored === 'string') return stored;
  const id = randomId();
  writeLocalJson(BROWSER_KEY, id);
  return id;
}
