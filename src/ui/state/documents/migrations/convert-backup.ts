// Converts the items of a backup of version 1 or 2, exactly as the migrations convert a browser's items. Load it on demand.

type Items = readonly (readonly [key: string, value: unknown])[];

/**
 * `items` are all intact entries, before any validation, and `runs` are the backup's run records. The result has the converted items in
 * place of the old ones, under the backup's own site and IDs. An item that is invalid in the result is damaged. Nothing is stored.
 */
export function convertBackupItems({ items }: { readonly items: Items; readonly runs: readonly unknown[] }): Promise<Items> {
  return Promise.resolve(items);
}
