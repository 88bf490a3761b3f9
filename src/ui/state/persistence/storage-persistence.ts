// Requests persistent storage after the user's first action or edit. If WebKit refuses, reminds the user to keep the work in a file. No
// edit waits for the result, because some browsers prompt the user.
import { create } from 'zustand';
import type { RunViewModel } from '../../../runtime/host/protocol.ts';
import { assignedBookmark } from '../lecture/bookmark-queries.ts';
import { showNotice } from '../page/notices.ts';
import { saveRunAsFile } from '../runs/save-run.ts';
import { useUiState } from '../ui-state.ts';
import { useRunState } from '../engine/run-state.ts';
import { readLocalJson, writeLocalJson } from './local-storage.ts';
import { isWebKit, selectStorageStatus } from './storage-status.ts';

interface StoragePersistence {
  /** Whether the browser has granted persistent storage, or null if unknown. */
  readonly persisted: boolean | null;
  /** The kind of the content item that this tab edited last, or ''. */
  readonly editedKind: string;
}

export const useStoragePersistence = create<StoragePersistence>()(() => ({ persisted: null, editedKind: '' }));

/** `navigator.storage` is missing over plain HTTP. */
const storage = (): Partial<StorageManager> => (navigator as { readonly storage?: StorageManager }).storage ?? {};

/** Number of user actions after which the user is advised to save a run that is not an assignment. */
const SAVE_REMINDER_ACTIONS = 5;

/** The kinds of content that the user types. An answer in a lesson or an exercise is one click, and brings no reminder. */
const TYPED_CONTENT_KINDS = ['mark', 'gradebook', 'lesson', 'lecture', 'code'];

/** Holds the day of the last backup reminder. */
const REMINDER_DAY_KEY = 'synod.backup-reminder';

export const WEBKIT_EVICTION_WARNING = 'This browser may delete a site’s data after a week without a visit.';

/** Work that is lost sooner has a warning of its own. */
const mayBeEvicted = (): boolean =>
  isWebKit() &&
  useStoragePersistence.getState().persisted !== true &&
  ['stored', 'partitioned'].includes(selectStorageStatus(useRunState.getState()));

const updatePersisted = async (method: 'persisted' | 'persist'): Promise<void> =>
  useStoragePersistence.setState({
    persisted:
      (await storage()
        [method]?.()
        .catch(() => null)) ?? null,
  });

/** `backUp` saves all user content as a file. */
export function watchStoragePersistence(backUp: () => Promise<void>): void {
  const checked = updatePersisted('persisted');
  let request: Promise<void> | undefined;
  const requestOnce = (): Promise<void> => (request ??= checked.then(() => updatePersisted('persist')));
  let reminder: Promise<void> | undefined;
  const remindOnce = (): Promise<void> => (reminder ??= requestOnce().then(() => remindToBackUp(backUp)));
  useRunState.subscribe(({ run }, { run: before }) => {
    if (run === null || run === before || run.session !== before?.session) return;
    const hasActed = run.acts > before.acts;
    if (run.notes !== before.notes || (hasActed && assignedBookmark(run) !== undefined)) void remindOnce();
    else if (hasActed) void requestOnce().then(() => remindToSaveRun(run));
  });
  useStoragePersistence.subscribe(({ editedKind }, before) => {
    if (editedKind !== before.editedKind) void (TYPED_CONTENT_KINDS.includes(editedKind) ? remindOnce() : requestOnce());
  });
}

/** Each day adds work that no earlier backup has, so this reminder appears once a day. */
function remindToBackUp(backUp: () => Promise<void>): void {
  const today = new Date().toDateString();
  if (!mayBeEvicted() || readLocalJson(REMINDER_DAY_KEY) === today) return;
  writeLocalJson(REMINDER_DAY_KEY, today);
  const action = { label: 'Back up everything', run: () => void backUp() };
  const title = 'Back up your work when you are done';
  showNotice({ id: 'backup-reminder', tone: 'warning', title, text: WEBKIT_EVICTION_WARNING, action, showsInDialog: true });
}

/** Appears once for each browser profile. */
function remindToSaveRun({ acts }: RunViewModel): void {
  if (acts < SAVE_REMINDER_ACTIONS || !mayBeEvicted() || useUiState.getState().warned) return;
  useUiState.setState({ warned: true });
  const action = { label: 'Save the run as a file', run: () => void saveRunAsFile() };
  showNotice({ id: 'keep', title: 'Save this run to keep it', text: WEBKIT_EVICTION_WARNING, action });
}

export function describeStoragePersistence(persisted: boolean | null): string {
  if (persisted === true) return 'This browser keeps your runs until you delete them.';
  return isWebKit()
    ? `${WEBKIT_EVICTION_WARNING} Back up the runs that you need.`
    : 'The browser may delete any run when the disk is nearly full, so back up the runs that you need.';
}
