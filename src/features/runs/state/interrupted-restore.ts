// Remembers that a restore is in progress, so that the next start can say if it was interrupted. The record is a content item, because a
// browser that is killed loses its latest writes to localStorage.
import { runJob } from '../../../runtime/jobs/run-job.ts';
import { contentStore } from '../../../ui/state/content/content.ts';
import { findItem } from '../../../ui/state/content/item-access.ts';
import { refreshPartTitles } from '../../../ui/state/lecture/follow-stored-lecture.ts';
import { showNotice } from '../../../ui/state/page/notices.ts';
import { currentSite } from '../../../ui/state/runs/tab-state.ts';

const setRecord = (name: string | null): Promise<boolean> =>
  contentStore.editAll([[`restoring/${currentSite()}`, findItem('restoring', currentSite()), name]]);

/** Waits for a restore in another tab. Over plain HTTP, or with blocked storage, there are no locks, and the task runs at once. */
async function withLock(task: () => Promise<void>): Promise<void> {
  let result: Promise<void> | undefined;
  const locks = navigator.locks as LockManager | undefined;
  await locks?.request(`synod ${currentSite()} restore`, () => (result = task())).catch(() => undefined);
  return result ?? task();
}

export const whileRestoring = (name: string, task: () => Promise<void>): Promise<void> =>
  withLock(async () => {
    await setRecord(name);
    await task().finally(() => setRecord(null));
  });

export const announceInterruptedRestore = (): Promise<void> =>
  withLock(async () => {
    await contentStore.sync();
    const name = findItem('restoring', currentSite());
    if (name === null) return;
    await runJob('repairRunList', { home: currentSite() }).catch(() => undefined);
    await refreshPartTitles();
    showNotice({
      id: 'backup',
      tone: 'warning',
      title: 'Restoring the backup was interrupted',
      text: `Restore ${name} again to add the rest.`,
    });
    await setRecord(null);
  });
