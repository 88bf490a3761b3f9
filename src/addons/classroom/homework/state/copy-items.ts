import { sameJson } from '../../../../base/index.ts';
import { contentStore } from '../../../../ui/state/content/content.ts';

export type ContentEntries = readonly (readonly [key: string, value: unknown])[];

/** Merges the items into the stored ones, which take precedence. Returns a function that undoes this, except for items edited since. */
export function copyItems(entries: ContentEntries): () => Promise<void> {
  const before = contentStore.items;
  const copied = contentStore.import(entries).then(() => contentStore.items);
  return async () => {
    const after = await copied;
    for (const [key] of entries)
      if (sameJson(contentStore.items.get(key), after.get(key))) contentStore.edit(key, after.get(key) ?? null, before.get(key) ?? null);
  };
}
