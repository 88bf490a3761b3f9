// Groups the valid items by kind, so that a lookup neither scans nor validates.
import { sameJson } from '../../../base/index.ts';
import {
  contentIdFromKey,
  contentKindFromKey,
  isValidContentItem,
  type ContentItem,
  type ContentItemKind,
  type ContentItemMap,
} from './content-items.ts';

export type ItemsById<Kind extends ContentItemKind> = Readonly<Record<string, ContentItem<Kind>>>;
export type ItemIndex = { readonly [Kind in ContentItemKind]?: ItemsById<Kind> };

/** It has no prototype, so an ID such as `constructor` finds nothing. */
const NO_ITEMS: Readonly<Record<string, never>> = Object.create(null);

export const selectItems = <Kind extends ContentItemKind>(index: ItemIndex, kind: Kind): ItemsById<Kind> => index[kind] ?? NO_ITEMS;

/** `index` describes `before`. Only changed items are validated. All other items, and kinds without a change, keep their identity. */
export function updateItemIndex(index: ItemIndex, before: ContentItemMap, after: ContentItemMap): ItemIndex {
  const changed: Partial<Record<ContentItemKind, Record<string, unknown>>> = {};
  for (const key of new Set([...before.keys(), ...after.keys()])) {
    const value = after.get(key);
    if (value === before.get(key)) continue;
    const [kind, id] = [contentKindFromKey(key) as ContentItemKind, contentIdFromKey(key)];
    const [items, item] = [selectItems(index, kind), isValidContentItem(key, value) ? value : null];
    if (sameJson(items[id] ?? null, item)) continue;
    const copy = (changed[kind] ??= Object.assign(Object.create(null), items));
    if (item === null) delete copy[id];
    else copy[id] = item;
  }
  return { ...index, ...changed } as ItemIndex;
}
