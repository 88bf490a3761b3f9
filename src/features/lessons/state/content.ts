// Connects the content store to the page: shows its items in the zustand stores, saves changes to progress, and reports failures.
import { equalJson } from '../../../base/fingerprint.ts';
import { alone } from '../../../ui/state/alone.ts';
import { useChoices } from '../../../ui/state/choices.ts';
import { CHOICE_FIELDS, itemsOfKind, type Items } from './content-items.ts';
import { ContentStore } from './content-store.ts';
import { CHOICES_KEY, keeping, LEGACY_LESSONS_KEY, readPreferences, sharedPreferences } from '../../../ui/state/kept.ts';
import { readLocalState } from '../../../ui/state/local-storage.ts';
import { ownLesson, useOwnLessons } from './own-lessons.ts';
import { watchDrafts } from '../../../ui/state/run-drafts.ts';
import { dismissNotice, showNotice } from '../../../ui/state/run-state.ts';

export const content = new ContentStore({ changed: showItems, synced: reportSync }, alone === null);

/** Set while stored items are copied into the UI state, so that the copy is not saved as an edit. */
let showing = false;
let failureReported = false;

/** Resolves when the content is loaded, or has failed to load. */
export async function startContent(): Promise<void> {
  useChoices.subscribe((now, before) => {
    if (showing) return;
    for (const [kind, field] of CHOICE_FIELDS) {
      if (now[field] === before[field]) continue;
      for (const id of Object.keys({ ...before[field], ...now[field] })) {
        const [from = null, to = null] = [before[field][id], now[field][id]];
        if (!equalJson(from, to)) content.edit(`${kind}/${id}`, from, to);
      }
    }
  });
  window.addEventListener('storage', ({ key }) => {
    if (key === CHOICES_KEY) showPreferences();
    else if (key?.startsWith('synod.') === true) void content.sync();
  });
  // A suspended page misses storage events, and a full localStorage causes none.
  // Work done in a tab of an earlier release is imported only here: that tab saves as the user types, and each save would become a copy.
  for (const type of ['focus', 'pageshow']) window.addEventListener(type, () => void content.load());
  window.addEventListener('beforeunload', (event) => {
    if (content.hasUnsavedEdits) event.preventDefault();
  });
  watchDrafts();
  const { writing } = readLocalState(LEGACY_LESSONS_KEY);
  if (readPreferences().writing === undefined && typeof writing === 'string') useChoices.setState({ writing });
  await content.load();
  useOwnLessons.setState({ loaded: true });
}

function showPreferences(): void {
  keeping.on = false;
  useChoices.setState(sharedPreferences(readPreferences()));
  keeping.on = true;
}

function showItems(items: Items): void {
  const lessons = itemsOfKind(items, 'lesson')
    .map(([id, lesson]) => ({ ...lesson, id }))
    .sort((a, b) => (a.created ?? 0) - (b.created ?? 0) || a.id.length - b.id.length || (a.id < b.id ? -1 : 1));
  if (useOwnLessons.getState().loaded && lessons.some(({ id, copy }) => copy === 'conflict' && ownLesson(id) === undefined))
    showNotice({
      id: 'lesson-conflict',
      tone: 'warning',
      title: 'A lesson was edited in two tabs',
      text: 'Both versions are kept. They are listed in Lessons, under “Your own”.',
    });
  useOwnLessons.setState({ lessons });
  showing = true;
  for (const [kind, field] of CHOICE_FIELDS) {
    const values = Object.fromEntries(itemsOfKind(items, kind));
    if (!equalJson(values, useChoices.getState()[field])) useChoices.setState({ [field]: values });
  }
  showing = false;
}

function reportSync(error: Error | null): void {
  if (failureReported === (error !== null)) return;
  failureReported = error !== null;
  if (error === null) return dismissNotice('content-storage');
  const cause = error.name === 'QuotaExceededError' ? 'is full' : 'is blocked or does not respond';
  showNotice({
    id: 'content-storage',
    tone: 'error',
    title: 'Your lessons and answers cannot be saved',
    text: `The browser’s storage for this site ${cause}. Before you close this tab, choose “Back up everything” in My runs.`,
    action: { label: 'Open My runs', run: () => useChoices.setState({ drawer: 'runs' }) },
  });
}
