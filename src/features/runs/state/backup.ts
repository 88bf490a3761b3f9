// "Back up everything" and restore: all runs, lectures, lessons, answers and preferences in one file.
import { create } from 'zustand';
import { pluralize } from '../../../base/index.ts';
import { downloadFile } from '../../../ui/state/sharing/download.ts';
import { useRunState } from '../../../ui/state/engine/run-state.ts';
import { listFeatureHooks } from '../../../ui/state/feature-registry.ts';
import { dismissNotice, showNotice } from '../../../ui/state/page/notices.ts';
import { listDrafts, restoreDrafts } from '../../../ui/state/persistence/form-drafts.ts';
import { readPreferences, pickCrossTabPreferences } from '../../../ui/state/persistence/preferences.ts';
import { currentSite } from '../../../ui/state/runs/tab-state.ts';
import { useUiState } from '../../../ui/state/ui-state.ts';
import { MAX_BACKUP_BYTES, readBackup, writeBackup, type ParsedBackup } from './backup-file.ts';
import { describeRestore, describeWork } from './describe-work.ts';
import { completeInterruptedRestore, discardKeptFile, whileRestoring } from './interrupted-restore.ts';
import { restoreWork } from './restore-work.ts';
import { collectWork } from './site-work.ts';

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

export function backUpEverything(): Promise<void> {
  const cancellation = new AbortController();
  return whileBusy('Backing up', () => saveBackup(cancellation.signal), cancellation);
}

async function saveBackup(signal: AbortSignal): Promise<void> {
  const { work, problems } = await collectWork(currentSite(), signal);
  if (signal.aborted) return;
  const drafts = listDrafts();
  const file = writeBackup({ ...work, drafts, preferences: pickCrossTabPreferences(useUiState.getState()) });
  if (file.size > MAX_BACKUP_BYTES) {
    const text = `It would exceed ${MAX_BACKUP_BYTES / 1e6} MB. Save the largest runs as files, delete them, and try again.`;
    return showNotice({ id: 'backup', tone: 'error', title: 'The backup was not saved', text, showsInDialog: true });
  }
  if (useRunState.getState().run?.storage.kind === 'memory')
    problems.unshift('The open run is only in memory: save it as a separate file.');
  const name = `synod-backup-${new Date().toLocaleDateString('sv')}.json`;
  downloadFile(name, file);
  const contents = describeWork(work, drafts.length) || 'only your preferences';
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
    await whileRestoring(file, name, () => restore(read.value));
    return null;
  });

export const resumeRestore = (): Promise<void> =>
  completeInterruptedRestore((file, name) =>
    whileBusy('Completing the interrupted restore', async () => {
      const read = await readBackup(file);
      if (read.ok) return restore(read.value, `Synod has continued the interrupted restore of ${name}.`);
      showNotice({ id: 'backup', tone: 'error', title: `${name} was not fully restored`, text: read.error });
      return false;
    }),
  );

/** Resolves to false if another attempt may add more. */
async function restore({ site, drafts, preferences, damaged, ...rest }: ParsedBackup, preface = ''): Promise<boolean> {
  const work = { ...rest, site: site ?? currentSite() };
  useUiState.setState({ ...preferences, ...pickCrossTabPreferences(readPreferences()) });
  const restored = await restoreWork(work, { freeSpace: discardKeptFile });
  const problems = [...(damaged === 0 ? [] : [`Skipped ${pluralize(damaged, 'damaged item')}.`]), ...restored.problems];
  const backup = { site: work.site, storedIds: restored.storedIds, items: new Map(work.items) };
  if (restored.storedIds.size > 0) for (const onBackupRestored of listFeatureHooks('onBackupRestored')) await onBackupRestored(backup);
  const restoredDrafts = restoreDrafts(drafts);
  if (restoredDrafts.skipped > 0)
    problems.push('A form has another draft in this browser, or the storage is full. Keep the backup file for its draft.');
  const changes = describeRestore(restored, restoredDrafts.added);
  const nothing = problems.length === 0 ? 'This browser already has everything in the backup.' : 'Nothing was added.';
  const summary = `${preface} ${changes.join(' ') || nothing}`.trim();
  report(problems.length === 0 ? 'The backup was restored' : 'The backup was not fully restored', summary, problems);
  return restored.isComplete;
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
