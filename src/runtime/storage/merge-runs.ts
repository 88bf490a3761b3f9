// Compares a stored run with its version in a backup.
import { sameJson } from '../../base/index.ts';
import type { RunAnnotations } from '../../core/history/run-annotations.ts';
import type { InputJournalEntry } from '../../core/sim/inputs.ts';
import type { RunWithoutDisks } from './run-content.ts';

/**
 * Returns `stored` itself if it has everything that `backup` has, and a longer run if the backup was only played further. Returns null if
 * the backup has other work, or if the two have different events.
 */
export function mergeRuns(stored: RunWithoutDisks, backup: RunWithoutDisks): RunWithoutDisks | null {
  if (!hasAnnotationsOf(stored, backup)) return null;
  let merged = stored;
  for (const branch of backup.branches) {
    const own = stored.branches.find(({ id }) => id === branch.id);
    if (own === undefined || !sameJson({ ...own, tip: branch.tip }, branch)) return null;
    const [ours, theirs] = [stored.journal.get(own.id) ?? [], backup.journal.get(own.id) ?? []];
    const isContinuation =
      ours.length >= theirs.length
        ? continues(ours, theirs, branch.tip)
        : continues(theirs, ours, own.tip) && theirs.slice(ours.length).every(isStoryInput);
    if (!isContinuation) return null;
    if (branch.tip <= own.tip && theirs.length <= ours.length) continue;
    // The two may be on different engines, and agree only on the stored events.
    if (!sameJson(stored.header, backup.header)) return null;
    const tip = Math.max(own.tip, branch.tip);
    const at = backup.cut.branch === own.id ? Math.max(backup.cut.at, stored.cut.at) : stored.cut.at;
    merged = {
      ...merged,
      branches: merged.branches.map((each) => (each === own ? { ...own, tip } : each)),
      journal: new Map([...merged.journal, [own.id, theirs.length > ours.length ? theirs : ours]]),
      cut: stored.cut.branch === own.id ? { branch: own.id, event: tip, at } : merged.cut,
    };
  }
  return merged;
}

/** Whether `longer` only adds inputs to `shorter`, after its `tip` events. */
const continues = (longer: readonly InputJournalEntry[], shorter: readonly InputJournalEntry[], tip: number): boolean =>
  sameJson(longer.slice(0, shorter.length), shorter) && (longer[shorter.length]?.event ?? tip) >= tip;

/** Playing a story adds the inputs of its chapters. */
const isStoryInput = ({ script }: InputJournalEntry): boolean => script?.isChapter === true && script.role !== 'touch';

function hasAnnotationsOf(stored: RunAnnotations, backup: RunAnnotations): boolean {
  return (
    stored.title === backup.title &&
    (['author', 'notes', 'privateNotes', 'submittedCode', 'notation'] as const).every((text) =>
      (stored[text] ?? '').includes(backup[text] ?? ''),
    ) &&
    (backup.lecture === undefined || sameJson(stored.lecture, backup.lecture)) &&
    backup.bookmarks.every((bookmark) => stored.bookmarks.some((other) => sameJson(other, bookmark)))
  );
}
