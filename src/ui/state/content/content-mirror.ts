// A backup copy of the content rows in localStorage. Chromium may discard a site's IndexedDB after a crash, and this copy then refills it.
import * as v from 'valibot';
import { listLocalKeys, localItemLength, readLocalJson, writeLocalJson } from '../local-storage.ts';

const PREFIX = 'synod.mirror.';
/** Leaves room in localStorage for preferences and the write-ahead log. Rows beyond this limit are only in IndexedDB. */
const MAX_CHARACTERS = 1_500_000;

const RowSchema = v.object({ key: v.string(), value: v.unknown(), revision: v.number() });
/** A deleted item keeps a row with the value null, so that other tabs see the deletion. */
export type UserContentRow = v.InferOutput<typeof RowSchema>;

export const readUserContentBackup = (): readonly UserContentRow[] =>
  listLocalKeys(PREFIX)
    .map(readLocalJson)
    .filter((row) => v.is(RowSchema, row));

/** Copies user content rows to localStorage if they are newer than the copies there. Returns whether all of them fit. */
export function writeUserContentBackup(rows: readonly UserContentRow[]): boolean {
  if (rows.length === 0) return true;
  let used = listLocalKeys(PREFIX).reduce((sum, key) => sum + localItemLength(key), 0);
  let complete = true;
  for (const row of rows) {
    const copy = readLocalJson(PREFIX + row.key);
    if (v.is(RowSchema, copy) && copy.revision >= row.revision) continue;
    const growth = JSON.stringify(row).length - localItemLength(PREFIX + row.key);
    if (used + growth <= MAX_CHARACTERS && writeLocalJson(PREFIX + row.key, row)) used += growth;
    else complete = false;
  }
  return complete;
}
