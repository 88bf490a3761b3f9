// The drafts of rule code. They are items of the content store, so all tabs share them and backups include them.
import { create } from 'zustand';
import { codeVersionKey, type ContentItemMap } from '../../../ui/state/content/content-items.ts';
import { makeThrottle } from '../../../ui/state/page/throttle.ts';
import { contentStore } from '../../../ui/state/content/content.ts';
import { useContentItems } from '../../../ui/state/content/published-items.ts';

const SAVE_INTERVAL_MS = 300;

interface UnsavedEdit {
  readonly draftKey: string;
  /** The stored source on which the edit is based. */
  readonly before: string | null;
  readonly source: string;
}

const useUnsavedEdit = create<{ readonly edit: UnsavedEdit | null }>()(() => ({ edit: null }));

const itemKeyOf = (draftKey: string): string => `code/${draftKey}`;

function selectDraft(draftKey: string, items: ContentItemMap, edit: UnsavedEdit | null): string | null {
  const source = edit?.draftKey === draftKey ? edit.source : items.get(itemKeyOf(draftKey));
  return typeof source === 'string' ? source : null;
}

/** Returns null if the draft was never edited. */
export const readDraft = (draftKey: string): string | null => selectDraft(draftKey, contentStore.items, useUnsavedEdit.getState().edit);

export function useDraft(draftKey: string): string | null {
  const edit = useUnsavedEdit((s) => s.edit);
  return useContentItems(({ items }) => selectDraft(draftKey, items, edit));
}

export function saveDraftNow(): void {
  const { edit } = useUnsavedEdit.getState();
  if (edit === null) return;
  if (edit.source !== edit.before) contentStore.edit(itemKeyOf(edit.draftKey), edit.before, edit.source);
  useUnsavedEdit.setState({ edit: null });
}

const saveSoon = makeThrottle(saveDraftNow, SAVE_INTERVAL_MS).schedule;

export function writeDraft(draftKey: string, source: string): void {
  if (useUnsavedEdit.getState().edit?.draftKey !== draftKey) saveDraftNow();
  useUnsavedEdit.setState(({ edit }) => ({ edit: { draftKey, before: readDraft(draftKey), ...edit, source } }));
  saveSoon();
  // A phone may close a hidden page without another event. Adding a listener again has no effect.
  window.addEventListener('pagehide', saveDraftNow);
  document.addEventListener('visibilitychange', saveDraftNow);
}

/** Replaces the draft. Its present source is kept as another version, unless it is `initialSource`. */
export function replaceDraft(draftKey: string, source: string, initialSource: string): void {
  const present = readDraft(draftKey) ?? initialSource;
  if (present !== initialSource) contentStore.edit(codeVersionKey(itemKeyOf(draftKey), present), null, present);
  writeDraft(draftKey, source);
  saveDraftNow();
  discardOtherVersion(draftKey, source);
}

export function discardOtherVersion(draftKey: string, source: string): void {
  const key = codeVersionKey(itemKeyOf(draftKey), source);
  if (contentStore.items.get(key) === source) contentStore.edit(key, source, null);
}

/** Returns the versions of a draft that a reset, a backup or an edit in another tab has displaced. */
export function useOtherVersions(draftKey: string): readonly string[] {
  const items = useContentItems((s) => s.items);
  const prefix = `${itemKeyOf(draftKey)}~`;
  return [...items].flatMap(([key, source]) => (key.startsWith(prefix) && typeof source === 'string' ? [source] : []));
}
