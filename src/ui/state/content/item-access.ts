// Reads, edits and watches user content by kind and ID. As in the content store, null means "no item".
import { sameJson } from '../../../base/index.ts';
import type { ContentItem, ContentItemKind } from './content-items.ts';
import { contentStore } from './content.ts';
import { selectItems, type ItemsById } from './item-index.ts';
import { useContentItems } from './published-items.ts';

/** Returns the same object until an item of this kind changes. */
export const getItems = <Kind extends ContentItemKind>(kind: Kind): ItemsById<Kind> => selectItems(useContentItems.getState().index, kind);

export const findItem = <Kind extends ContentItemKind>(kind: Kind, id: string): ContentItem<Kind> | null => getItems(kind)[id] ?? null;

/** The component renders again when an item of this kind changes. */
export const useItems = <Kind extends ContentItemKind>(kind: Kind): ItemsById<Kind> =>
  useContentItems(({ index }) => selectItems(index, kind));

/** The component renders again only when the result of `select` changes. */
export const useItemSelector = <Kind extends ContentItemKind, Selected>(
  kind: Kind,
  select: (items: ItemsById<Kind>) => Selected,
): Selected => useContentItems(({ index }) => select(selectItems(index, kind)));

export const useItem = <Kind extends ContentItemKind>(kind: Kind, id: string): ContentItem<Kind> | null =>
  useItemSelector(kind, (items) => items[id] ?? null);

/** Stores what `change` returns, unless it equals the current item. The content store merges the edit with those of other tabs. */
export function editItem<Kind extends ContentItemKind>(
  kind: Kind,
  id: string,
  change: (item: ContentItem<Kind> | null) => ContentItem<Kind> | null,
): void {
  const before = findItem(kind, id);
  const after = change(before);
  if (!sameJson(before, after)) contentStore.edit(`${kind}/${id}`, before, after);
}

/** Calls `listener` after each change to items of this kind, by any tab. Returns a function that unsubscribes. */
export const watchItems = <Kind extends ContentItemKind>(
  kind: Kind,
  listener: (now: ItemsById<Kind>, before: ItemsById<Kind>) => void,
): (() => void) =>
  useContentItems.subscribe((now, before) => {
    if (now.index[kind] !== before.index[kind]) listener(selectItems(now.index, kind), selectItems(before.index, kind));
  });
