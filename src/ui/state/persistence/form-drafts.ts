// Lets a form's unfinished input survive a reload. Each tab keeps its own draft, and a new tab resumes the draft that was edited last.
import * as v from 'valibot';
import type { StoreApi } from 'zustand';
import { sameJson } from '../../../base/index.ts';
import { listLocalKeys, readLocalJson, removeLocalItem, STORAGE_AREAS, writeLocalJson } from './local-storage.ts';

/** Leaves room in localStorage for the user content and its write-ahead log. */
const MAX_DRAFT_CHARACTERS = 250_000;
const KEY_PREFIX = 'synod form ';

export type NamedDraft = readonly [form: string, draft: object];

/** The forms whose code has loaded. `load` shows the stored draft, and `unsaved` returns a draft that could not be stored. */
const loadedForms = new Map<string, { readonly load: () => void; readonly unsaved: () => object | null }>();

/**
 * Restores a stored draft into `store` if it matches `schema`, and stores each later change. `selectDraft` returns null if the form has
 * nothing worth keeping. While closing the tab would lose a draft, the browser asks before it leaves the page.
 */
export function persistDraft<Draft extends object, State extends Draft>(
  name: string,
  store: StoreApi<State>,
  schema: v.GenericSchema<unknown, Draft>,
  selectDraft: (state: State) => NoInfer<Draft> | null,
): void {
  const key = KEY_PREFIX + name;
  const load = (): void => {
    const stored = STORAGE_AREAS.map((area) => v.safeParse(schema, readLocalJson(key, area))).find(({ success }) => success);
    if (stored?.success === true) store.setState((state) => ({ ...state, ...stored.output }));
  };
  load();
  let isUnsaved = false;
  loadedForms.set(name, { load, unsaved: () => (isUnsaved ? selectDraft(store.getState()) : null) });
  if (typeof window !== 'undefined')
    window.addEventListener('beforeunload', (event) => void ((isUnsaved || isOnlyInThisTab(key)) && event.preventDefault()));
  store.subscribe((state, previousState) => {
    const [draft, previous] = [selectDraft(state), selectDraft(previousState)];
    if (sameJson(draft, previous)) return;
    if (draft === null) discardDraft(key, previous);
    isUnsaved = draft !== null && !writeDraft(key, draft);
  });
}

/** Whether closing this tab would lose its draft, because `localStorage` holds another tab's draft. */
function isOnlyInThisTab(key: string): boolean {
  const own = readLocalJson(key, 'sessionStorage');
  return own !== null && !sameJson(own, readLocalJson(key));
}

/** Returns the draft that each form would show in this tab. */
export function listDrafts(): readonly NamedDraft[] {
  const names = new Set([...listLocalKeys(KEY_PREFIX).map((key) => key.slice(KEY_PREFIX.length)), ...loadedForms.keys()]);
  return [...names].flatMap((name) => {
    const draft =
      loadedForms.get(name)?.unsaved() ?? readLocalJson(KEY_PREFIX + name, 'sessionStorage') ?? readLocalJson(KEY_PREFIX + name);
    return typeof draft === 'object' && draft !== null ? [[name, draft] as const] : [];
  });
}

/** Gives each form that has no draft its draft from a backup. `skipped` counts the drafts that this browser still lacks. */
export function restoreDrafts(drafts: readonly NamedDraft[]): { readonly added: number; readonly skipped: number } {
  const present = new Map(listDrafts());
  const missing = drafts.filter(([name, draft]) => !sameJson(present.get(name), draft));
  const added = missing.filter(([name, draft]) => !present.has(name) && writeLocalJson(KEY_PREFIX + name, draft));
  for (const [name] of added) loadedForms.get(name)?.load();
  return { added: added.length, skipped: missing.length - added.length };
}

const writeDraft = (key: string, draft: object): boolean =>
  JSON.stringify(draft).length <= MAX_DRAFT_CHARACTERS && STORAGE_AREAS.map((area) => writeLocalJson(key, draft, area)).every(Boolean);

function discardDraft(key: string, draft: object | null): void {
  // The shared copy may be another tab's draft. This tab's copy is older than `draft` if the last write failed.
  const ownVersions = [draft, readLocalJson(key, 'sessionStorage')];
  if (ownVersions.some((version) => sameJson(version, readLocalJson(key)))) removeLocalItem(key);
  removeLocalItem(key, 'sessionStorage');
}
