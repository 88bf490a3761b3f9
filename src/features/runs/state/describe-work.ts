// Lists the content of a backup, or the changes of a restore, in the words of the page. Records that no user sees are not counted.
import { formatWordList, pluralize } from '../../../base/index.ts';
import { contentKindFromKey, type ContentItem, type ContentItemKind } from '../../../ui/state/content/content-items.ts';
import type { ItemEdit } from './restore-draft.ts';
import type { RestoredWork } from './restore-work.ts';
import type { SiteWork } from './site-work.ts';

type Label = 'lecture' | 'lesson' | 'your marks of submissions' | 'your code' | 'your progress';

const LABELS: Readonly<Record<ContentItemKind, Label | null>> = {
  lecture: 'lecture',
  lesson: 'lesson',
  mark: 'your marks of submissions',
  gradebook: 'your marks of submissions',
  code: 'your code',
  copy: 'your progress',
  progress: 'your progress',
  position: 'your progress',
  recall: 'your progress',
  practice: 'your progress',
  restoring: null,
};

const countAnswers = (copy: unknown): number => Object.keys((copy as ContentItem<'copy'> | null)?.answers ?? {}).length;

function labelOf([key, before, after]: ItemEdit): Label | null {
  const kind = contentKindFromKey(key) as ContentItemKind;
  return after === null || (kind === 'copy' && countAnswers(after) === countAnswers(before)) ? null : LABELS[kind];
}

/** Returns '' if there is nothing to list. */
function describe(runs: number, labels: readonly (Label | null)[], drafts: number): string {
  const count = (noun: string, n = labels.filter((label) => label === noun).length): string[] => (n === 0 ? [] : [pluralize(n, noun)]);
  const uncounted = (['your marks of submissions', 'your code', 'your progress'] as const).filter((label) => labels.includes(label));
  const parts = [...count('run', runs), ...count('lecture'), ...count('lesson'), ...uncounted, ...count('draft', drafts)];
  return parts.length === 0 ? '' : formatWordList(parts);
}

export const describeWork = ({ runs, items }: SiteWork, drafts: number): string =>
  describe(
    runs.length,
    items.map(([key, value]) => labelOf([key, null, value])),
    drafts,
  );

/** Returns no sentence if the restore has changed nothing that a user would notice. */
export function describeRestore({ runs, edits }: RestoredWork, drafts: number): string[] {
  const isUpdate = (edit: ItemEdit): boolean => edit[1] !== null && ['lecture', 'lesson'].includes(labelOf(edit) ?? '');
  const newRuns = runs.filter(({ outcome }) => outcome === 'added');
  const changedRuns = new Set(runs.filter(({ outcome }) => outcome === 'changed').map(({ id }) => id));
  const labels = edits.filter((edit) => !isUpdate(edit)).map(labelOf);
  if (runs.some(({ outcome, position }) => outcome === 'unchanged' && position)) labels.push('your progress');
  const added = describe(newRuns.length, labels, drafts);
  const updated = describe(changedRuns.size, edits.filter(isUpdate).map(labelOf), 0);
  const duplicates = newRuns.filter(({ isDuplicate }) => isDuplicate).length;
  return [
    added !== '' && `Added ${added}.`,
    updated !== '' && `Updated ${updated}.`,
    duplicates > 0 && `The backup and this browser have different work in ${pluralize(duplicates, 'run')}, so My runs has both versions.`,
  ].filter((sentence) => sentence !== false);
}
