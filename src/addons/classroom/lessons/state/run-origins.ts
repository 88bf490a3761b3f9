// Records which published item each stored run is a copy of. The record is not part of the run, so files and links never contain it.
import { isValidContentItem, type ContentItem } from '../../../../ui/state/content/content-items.ts';
import { contentStore } from '../../../../ui/state/content/content.ts';

export function findRunOrigin(run: string | undefined): ContentItem<'origin'> | null {
  const origin = contentStore.items.get(`origin/${run}`);
  return isValidContentItem(`origin/${run}`, origin) ? (origin as ContentItem<'origin'>) : null;
}

export const setRunOrigin = (run: string, origin: ContentItem<'origin'> | null): void =>
  contentStore.edit(`origin/${run}`, findRunOrigin(run), origin);
