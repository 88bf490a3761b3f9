// Reads a stored run without executing it or taking it from the tab that has it open.
import { aboutOf } from '../../core/history/about.ts';
import type { Durable, StoredRun } from './durable.ts';
import type { Files } from './files.ts';
import { isBehind } from './recover.ts';
import { openSecondCopy } from './second-copy.ts';
import { tipsReach } from './stored.ts';

/** Everything that defines a run. The nodes' disks can be rebuilt from it by replay. */
export type RunContent = Omit<StoredRun, 'disks' | 'damage' | 'needsReplay'>;

/**
 * Reads the run from the database or the backup journal, whichever is newer. Returns null if the store is empty. Closes the database.
 * @throws if neither copy is complete
 */
export async function readRunContent(durable: Durable | null, files: Files | null): Promise<RunContent | null> {
  const loaded = (await durable?.load({ rows: false }).finally(durable.close)) ?? null;
  const secondCopy = files === null ? null : await openSecondCopy(files);
  secondCopy?.close();
  const second = secondCopy?.found ?? null;
  if (loaded === null && second === null) return null;
  if (loaded !== null && 'run' in loaded && loaded.journalWhole && loaded.aboutWhole && (second === null || !isBehind(loaded, second)))
    return loaded.run;
  if (second?.whole !== true) throw new Error('The stored run is damaged.');
  const { head, about, branches, journal } = second.copy;
  const { session, engine, header } = head;
  return { session, engine, header, ...aboutOf(about), branches: tipsReach(branches, second.cut), journal, cut: second.cut };
}
