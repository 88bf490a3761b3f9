import { formatInteger } from '../../../base/index.ts';
import type { RunViewModel } from '../../../runtime/host/protocol.ts';
import type { StorageStatus } from '../../state/persistence/storage-status.ts';

/** Says where the drawn records are kept. `isLatest` is set if the board shows the disks after the run's latest event. */
export function describeRecordStorage(
  { storage, readOnly }: Pick<RunViewModel, 'storage' | 'readOnly'>,
  status: StorageStatus,
  isLatest: boolean,
): string {
  if (status === 'memory') return 'These records are only in this tab’s memory.';
  // The tab that owns the run may have stored other records since.
  if (status !== 'stored' || storage.kind !== 'indexeddb' || readOnly) return '';
  const stored = isLatest ? 'The synced records are stored in IndexedDB.' : 'IndexedDB has the synced records as of the latest step.';
  const count = storage.verifiedRowCount;
  if (count === null || count === 0) return stored;
  return `${stored} On reopening, ${formatInteger(count)} ${count === 1 ? 'was' : 'were'} read and verified.`;
}
