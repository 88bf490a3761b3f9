// "Back up everything" and restore: all runs, lectures, lessons, answers and preferences in one file.
import { create } from 'zustand';
import { sameJson, formatWordList, pluralize } from '../../../base/index.ts';
import { dismissNotice, showNotice } from '../../../ui/state/page/notices.ts';
import { MAX_BACKUP_BYTES, readBackup, writeBackup, type BackupFileContents } from './backup-file.ts';
import { useUiState } from '../../../ui/state/ui-state.ts';
import {
  contentIdFromKey,
  contentItemsOfKind,
  isValidContentItem,
  uniqueLessonKey,
  contentKindFromKey,
  type ContentItem,
} from '../../../ui/state/content/content-items.ts';
import { contentStore } from '../../../ui/state/content/content.ts';
import { downloadFile } from '../../../ui/state/sharing/download.ts';
import { engine } from '../../../ui/state/engine/engine-client.ts';
import { listFeatureHooks } from '../../../ui/state/feature-registry.ts';
import { readPreferences, pickCrossTabPreferences } from '../../../ui/state/persistence/preferences.ts';
import { listDrafts, restoreDrafts } from '../../../ui/state/persistence/form-drafts.ts';
import type { JobResult } from '../../../runtime/jobs/job.ts';
import { exportStoredRuns, importStoredRuns } from './run-storage.ts';
import { useRunState } from '../../../ui/state/engine/run-state.ts';
import { currentSite } from '../../../ui/state/runs/tab-state.ts';
import { listLecturesToRestore } from './restore-lectures.ts';

export const useBackupStatus = create<{ readonly busy: boolean }>()(() => ({ busy: false }));

const MAX_PROBLEMS_SHOWN = 5;

/** Only a task that changes nothing can be canceled. */
async function whileBusy<T>(title: string, task: () => Promise<T>, cancellation?: AbortController): Promise<T> {
  useBackupStatus.setState({ busy: true });
  const action = cancellation && { label: 'Cancel', run: (): void => cancellation.abort() };
  showNotice({ id: 'backup-busy', title, text: 'Keep this tab open until it is done.', progress: { done: 0, total: 0 }, action });
  try {
    return await task();
  } finally {
    dismissNotice('backup-busy');
    useBackupStatus.setState({ busy: false });
  }
}

/** A backup has the runs of only this site. */
const isLectureOfOtherSite = (key: string, value: unknown): boolean =>
  contentKindFromKey(key) === 'lecture' && (value as ContentItem<'lecture'>).site !== currentSite();

export function backUpEverything(): Promise<void> {
  const cancellation = new AbortController();
  return whileBusy('Backing up', () => saveBackup(cancellation.signal), cancellation);
}

async function saveBackup(signal: AbortSignal): Promise<void> {
  // Flush pending storage writes: the engine replies only after it has stored the results of all earlier requests.
  await engine.request('digest').catch(() => null);
  const [exported, synced] = await Promise.all([exportStoredRuns(null, signal), contentStore.sync()]);
  if (signal.aborted) return;
  const runs = exported.records;
  const items = [...contentStore.items].filter(([key, value]) => isValidContentItem(key, value) && !isLectureOfOtherSite(key, value));
  const drafts = listDrafts();
  const file = writeBackup({ runs, items, drafts, preferences: pickCrossTabPreferences(useUiState.getState()) });
  if (file.size > MAX_BACKUP_BYTES) {
    const text = `It would exceed ${MAX_BACKUP_BYTES / 1e6} MB. Save the largest runs as files, delete them, and try again.`;
    return showNotice({ id: 'backup', tone: 'error', title: 'The backup was not saved', text, showsInDialog: true });
  }
  const problems = [...exported.problems];
  if (useRunState.getState().run?.storage.kind === 'memory')
    problems.unshift('The open run is only in memory: save it as a separate file.');
  if (!synced) problems.unshift('The storage failed, so the backup has only the lessons and answers that this tab shows.');
  const name = `synod-backup-${new Date().toLocaleDateString('sv')}.json`;
  downloadFile(name, file);
  const contents = describe(runs.length, items, drafts.length) || 'only your preferences';
  report(problems.length === 0 ? `Saved as ${name}` : `${name} may be incomplete`, `The backup contains ${contents}.`, problems);
}

/** Merges a backup into this browser's data. Resolves to an error message if the file was rejected, otherwise to null. */
export const restoreBackup = (file: Blob, name: string): Promise<string | null> =>
  whileBusy('Restoring the backup', async () => {
    const read = await readBackup(file);
    if (!read.ok) {
      showNotice({ id: 'backup', tone: 'error', title: `${name} was not restored`, text: `${read.error} Nothing was changed.` });
      return read.error;
    }
    const { runs, items, drafts, preferences, damaged } = read.value;
    const problems = damaged === 0 ? [] : [`Skipped ${pluralize(damaged, 'damaged item')}.`];
    await contentStore.sync();
    const before = contentStore.items;
    if (!(await contentStore.import(remapLessonIds(items.filter(([key]) => contentKindFromKey(key) !== 'lecture')))))
      problems.push('The lessons and answers could not be stored. Keep the backup file.');
    const changed = [...contentStore.items].filter(([key, value]) => isValidContentItem(key, value) && !sameJson(before.get(key), value));
    useUiState.setState({ ...preferences, ...pickCrossTabPreferences(readPreferences()) });
    const imported = runs.length === 0 ? null : await restoreRuns(runs);
    problems.push(...(imported?.problems ?? []));
    const lectures = listLecturesToRestore(contentItemsOfKind(new Map(items), 'lecture'), imported?.storedIds ?? new Map());
    if (lectures.length > 0 && !(await contentStore.import(lectures)))
      problems.push('The lectures could not be stored. Keep the backup file.');
    if (imported !== null && imported.sourceSite !== null) {
      const backup = { site: imported.sourceSite, storedIds: imported.storedIds, items: new Map(items) };
      for (const onBackupRestored of listFeatureHooks('onBackupRestored')) await onBackupRestored(backup);
    }
    const restoredDrafts = restoreDrafts(drafts);
    if (restoredDrafts.skipped > 0)
      problems.push('A form has another draft in this browser, or the storage is full. Keep the backup file for its draft.');
    const added = describe(imported?.added ?? 0, [...changed, ...lectures], restoredDrafts.added);
    const changes = [
      added !== '' && `Added ${added}.`,
      imported !== null && imported.extended > 0 && `Added the later events of ${pluralize(imported.extended, 'run')}.`,
    ].filter(Boolean);
    const nothing = problems.length === 0 ? 'This browser already has everything in the backup.' : 'Nothing was added.';
    const title = problems.length === 0 ? 'The backup was restored' : 'The backup was not fully restored';
    report(title, changes.length === 0 ? nothing : `${changes.join(' ')} Nothing was overwritten.`, problems);
    return null;
  });

/** Only the engine may write the open run, so it stops while that run gets the backup's later events. */
async function restoreRuns(records: readonly unknown[]): Promise<JobResult<'importRuns'>> {
  let imported = await importStoredRuns(records);
  const { run } = useRunState.getState();
  if (run?.storage.kind === 'indexeddb' && !run.readOnly && imported.inUse.some(({ id }) => id === run.id)) {
    engine.leave();
    const again = await importStoredRuns(records);
    await engine.restart().catch(() => undefined);
    const problems = [...new Set([...imported.problems, ...again.problems])];
    imported = { ...imported, extended: imported.extended + again.extended, inUse: again.inUse, problems };
  }
  const inUse = imported.inUse.map(
    ({ title }) => `“${title}” lacks its later events, because another tab has it open. Close that tab, and restore again.`,
  );
  return { ...imported, problems: [...imported.problems, ...inUse] };
}

/** If a restored lesson gets a new ID because a different lesson has its ID, moves its saved answers to the new ID. */
function remapLessonIds(items: BackupFileContents['items']): BackupFileContents['items'] {
  const ids = new Map<string, string>();
  for (const [key, value] of items)
    if (contentKindFromKey(key) === 'lesson')
      ids.set(contentIdFromKey(key), contentIdFromKey(uniqueLessonKey(contentStore.items, key, (value as ContentItem<'lesson'>).text)));
  return items.map(([key, value]) => [
    contentKindFromKey(key) === 'lesson' ? key : key.replace(/own-\w+/, (id) => ids.get(id) ?? id),
    value,
  ]);
}

function describe(runs: number, items: BackupFileContents['items'], formDrafts: number): string {
  const lessons = items.filter(([key]) => contentKindFromKey(key) === 'lesson').length;
  const lectures = items.filter(([key]) => contentKindFromKey(key) === 'lecture').length;
  const drafts = items.filter(([key]) => contentKindFromKey(key) === 'code').length;
  const marks = items.filter(([key]) => ['mark', 'gradebook'].includes(contentKindFromKey(key))).length;
  const parts = [
    runs > 0 && pluralize(runs, 'run'),
    lectures > 0 && pluralize(lectures, 'lecture'),
    lessons > 0 && pluralize(lessons, 'lesson'),
    marks > 0 && 'your marks of submissions',
    drafts > 0 && 'your code',
    items.length > lectures + lessons + marks + drafts && 'your progress',
    formDrafts > 0 && pluralize(formDrafts, 'draft'),
  ];
  return parts.some(Boolean) ? formatWordList(parts.filter((part) => part !== false)) : '';
}

function report(title: string, summary: string, problems: readonly string[]): void {
  const hidden = problems.length - MAX_PROBLEMS_SHOWN;
  const sentences = [
    summary,
    ...problems.slice(0, MAX_PROBLEMS_SHOWN),
    ...(hidden > 0 ? [`${pluralize(hidden, 'more run')} failed.`] : []),
  ];
  showNotice({
    id: 'backup',
    tone: problems.length === 0 ? 'info' : 'warning',
    title,
    text: sentences.join(' '),
    showsInDialog: problems.length > 0,
  });
}
