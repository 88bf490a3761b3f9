// Connects the content store to the page: publishes its items, and reports failures.
import { sameJson } from '../../../base/index.ts';
import { fingerprintOfLesson } from '../../../core/documents/copy.ts';
import { showNotice } from '../page/notices.ts';
import { standalonePageData } from '../sharing/standalone.ts';
import { useUiState } from '../ui-state.ts';
import { contentIdFromKey, contentKindFromKey, type ContentItemMap } from './content-items.ts';
import { ContentStore } from './content-store.ts';
import { selectItems, updateItemIndex, type ItemsById } from './item-index.ts';
import { PREFERENCES_KEY, preferenceAutosave, readPreferences, pickCrossTabPreferences } from '../persistence/preferences.ts';
import { toRecordOrEmpty } from '../persistence/local-storage.ts';
import { convertUnlessMigrated, migrateProfile, syncAndMigrate } from '../documents/migrations/migrate-profile.ts';
import { findUserLesson, useUserLessons } from './user-lessons.ts';
import { watchAnnotationDrafts } from '../runs/run-drafts.ts';
import { useContentFailure } from '../persistence/storage-failure.ts';
import { useStoragePersistence } from '../persistence/storage-persistence.ts';
import { useContentItems } from './published-items.ts';

export const contentStore = new ContentStore({ changed: showItems, edited: reportEdit, synced: reportSync }, standalonePageData === null);

// Modules that import this one subscribe later, so they see the current list of lessons.
useContentItems.subscribe(({ index }, before) => index.lesson !== before.index.lesson && showUserLessons(selectItems(index, 'lesson')));

/** Resolves when the content is loaded and migrated, or has failed to load. */
export async function initContentStore(mayHaveStoredRuns: Promise<boolean>): Promise<void> {
  window.addEventListener('storage', ({ key }) => {
    if (key === PREFERENCES_KEY) showPreferences();
    else if (key?.startsWith('synod.') === true) void contentStore.sync();
  });
  // A suspended page misses storage events, and a full localStorage fires none.
  for (const type of ['focus', 'pageshow']) window.addEventListener(type, () => void contentStore.sync());
  window.addEventListener('beforeunload', (event) => {
    if (contentStore.hasUnsavedEdits) event.preventDefault();
  });
  watchAnnotationDrafts();
  await migrateProfile(contentStore, mayHaveStoredRuns);
  useUserLessons.setState({ loaded: true });
}

/** Like `contentStore.sync`, but also repeats a migration that has failed. */
export const syncMigratedContent = (): Promise<boolean> => syncAndMigrate(contentStore);

/** Returns the items with any site's records in their current form. Those of a site that has not been migrated are converted, but not stored. */
export const readItemsOfSite = (site: string): Promise<ContentItemMap> => convertUnlessMigrated(site, contentStore.items);

function showPreferences(): void {
  preferenceAutosave.on = false;
  useUiState.setState(pickCrossTabPreferences(readPreferences()));
  preferenceAutosave.on = true;
}

function showItems(items: ContentItemMap): void {
  useContentItems.setState((before) => ({ items, index: updateItemIndex(before.index, before.items, items) }));
}

function showUserLessons(byId: ItemsById<'lesson'>): void {
  const lessons = Object.entries(byId)
    .map(([id, lesson]) => ({ ...lesson, id }))
    .sort((a, b) => (a.created ?? 0) - (b.created ?? 0) || a.id.length - b.id.length || (a.id < b.id ? -1 : 1));
  if (useUserLessons.getState().loaded && lessons.some(({ id, copy }) => copy === 'conflict' && findUserLesson(id) === undefined))
    showNotice({
      id: 'lesson-conflict',
      tone: 'warning',
      title: 'A lesson was edited in two tabs',
      text: 'Both versions are kept. They are listed in Learn > Learning path, under “My lessons”.',
    });
  useUserLessons.setState({ lessons });
}

function reportEdit(key: string, value: unknown): void {
  const editedKind = contentKindFromKey(key);
  const item = toRecordOrEmpty(value);
  // Merely opening a document stores its record, a lesson's text and position, and the list of a lecture's parts.
  const copy = selectItems(useContentItems.getState().index, 'copy')[contentIdFromKey(key)];
  const isReceived =
    editedKind === 'lesson'
      ? sameJson(copy?.start.work, fingerprintOfLesson(String(item['text'])))
      : editedKind === 'lecture' && copy !== undefined;
  const isOwnWork =
    editedKind === 'copy' ? Object.keys(toRecordOrEmpty(item['answers'])).length > 0 : editedKind !== 'position' && !isReceived;
  if (value !== null && isOwnWork) useStoragePersistence.setState({ editedKind });
}

function reportSync(error: Error | null): void {
  if ((useContentFailure.getState().failure === null) === (error === null)) return;
  const why = `The browser’s storage for this site ${contentStore.isDiskFull ? 'is full' : 'is blocked or does not respond'}.`;
  useContentFailure.setState({ failure: error && { why, retry: () => contentStore.sync() } });
}
