// Remembers that a restore is in progress, so that the next start can say if it was interrupted. The record is a content item, because a
// browser that is killed loses its latest writes to localStorage.
import { runJob } from '../../../runtime/jobs/run-job.ts';
import { makeRandomToken, openTabCoordinator, type TabCoordinator } from '../../../runtime/storage/tab-ownership.ts';
import { contentStore } from '../../../ui/state/content/content.ts';
import { findItem } from '../../../ui/state/content/item-access.ts';
import { showNotice } from '../../../ui/state/page/notices.ts';
import { currentSite } from '../../../ui/state/runs/tab-state.ts';

const keyOfRecord = (): string => `restoring/${currentSite()}`;

let tabs: TabCoordinator | undefined;
const getTabs = (): TabCoordinator => (tabs ??= openTabCoordinator(`synod ${currentSite()} restore`));

export async function whileRestoring<T>(name: string, task: () => Promise<T>): Promise<T> {
  const record = { name, token: makeRandomToken() };
  getTabs().hold(record.token, () => Promise.resolve());
  await contentStore.editAll([[keyOfRecord(), findItem('restoring', currentSite()), record]]);
  try {
    return await task();
  } finally {
    await contentStore.editAll([[keyOfRecord(), record, null]]);
    getTabs().release();
  }
}

export async function announceInterruptedRestore(): Promise<void> {
  const record = findItem('restoring', currentSite());
  if (record === null || (await getTabs().isThere(record.token))) return;
  // The restore may just have ended.
  await contentStore.sync();
  if (findItem('restoring', currentSite())?.token !== record.token) return;
  await runJob('repairRunList', { home: currentSite() }).catch(() => undefined);
  const text = `Restore ${record.name} again to add the rest. Nothing will be doubled.`;
  showNotice({ id: 'backup', tone: 'warning', title: 'Restoring the backup was interrupted', text });
  await contentStore.editAll([[keyOfRecord(), record, null]]);
}
