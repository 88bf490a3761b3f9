// The content store's items, for subscribers. It is separate from content.ts, so that the first load can read them without that store.
import { create } from 'zustand';
import type { ContentItemMap } from './content-items.ts';
import type { ItemIndex } from './item-index.ts';

/** Only content.ts sets this state. item-access.ts reads and edits items by kind and ID. */
export const useContentItems = create<{ readonly items: ContentItemMap; readonly index: ItemIndex }>()(() => ({
  items: new Map(),
  index: {},
}));
