// Reads a stored run without executing it or taking ownership from the tab that has it open.
import { pickAnnotations } from '../../core/history/run-annotations.ts';
import type { RunDatabase, StoredRun } from './run-database.ts';
import type { FileDirectory } from './files.ts';
import { isDatabaseBehindBackup } from './recover.ts';
import { openBackupJournal } from './backup-journal.ts';
import { extendBranchToCommitPoint, toRunHeader } from './store-layout.ts';

/** Everything that defines a run. The nodes' disks can be rebuilt from it by replay. */
export type RunWithoutDisks = Omit<StoredRun, 'disks' | 'damage' | 'needsReplay'>;

/**
 * Reads the run from the database or the backup journal, whichever is newer. Returns null if the store is empty. Closes the database.
 * @throws if neither copy is complete
 */
export async function readRunWithoutDisks(durable: RunDatabase | null, files: FileDirectory | null): Promise<RunWithoutDisks | null> {
  const loaded = (await durable?.load({ rows: false }).finally(durable.close)) ?? null;
  const backupJournal = files === null ? null : await openBackupJournal(files);
  backupJournal?.close();
  const backup = backupJournal?.found ?? null;
  if (loaded === null && backup === null) return null;
  const isIntact = loaded !== null && 'run' in loaded && loaded.journalWhole && loaded.aboutWhole;
  if (isIntact && (backup === null || !isDatabaseBehindBackup(loaded, backup))) return loaded.run;
  if (backup?.whole !== true) throw new Error('The stored run is damaged.');
  const { copy, cut } = backup;
  const { session } = copy.head;
  const branches = extendBranchToCommitPoint(copy.branches, cut);
  return { session, header: toRunHeader(copy), ...pickAnnotations(copy.about), branches, journal: copy.journal, cut };
}
