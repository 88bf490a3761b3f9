// For tests: sets the user's content.
import type { ContentItemKind } from './content-items.ts';
import { editItem, getItems } from './item-access.ts';
import type { ItemsById } from './item-index.ts';

/** Stores `items`, and deletes all other items of their kind. */
export function replaceItems<Kind extends ContentItemKind>(kind: Kind, items: ItemsById<Kind>): void {
  for (const id of Object.keys({ ...getItems(kind), ...items })) editItem(kind, id, () => items[id] ?? null);
}
