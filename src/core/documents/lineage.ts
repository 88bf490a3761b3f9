// Relates two states of one copy: this browser's (`ours`), and the one that a backup or another site has (`theirs`).
import { sameJson } from '../../base/index.ts';
import type { Copy } from './copy.ts';

type Fingerprint = Readonly<Partial<Record<string, string>>>;

export interface CopyState {
  readonly copy: Copy | undefined;
  readonly work: Fingerprint;
  /** Identifies the browser, the site and the ID under which the state is stored. It is '' if a backup does not name its browser. */
  readonly origin: string;
}

/** `savedAt` is the time at which the state was read, by the clock of its browser. */
export type SavedState = CopyState & { readonly savedAt: number };

/** Says which version of the document `theirs` has, compared with `ours`. A known version counts as later than an unknown one. */
export function compareVersions(ours: Copy | undefined, theirs: Copy | undefined): 'same' | 'earlier' | 'later' | 'unordered' {
  const [our, their] = [ours?.document?.checksum ?? '', theirs?.document?.checksum ?? ''];
  if (our === their) return 'same';
  if (our === '' || their === '') return our === '' ? 'later' : 'earlier';
  const [a, b] = [ours!.document!.stamp, theirs!.document!.stamp];
  if (a !== undefined && a.id === b?.id && a.editor === b.editor && a.revision !== b.revision)
    return b.revision > a.revision ? 'later' : 'earlier';
  const [isLater, isEarlier] = [theirs!.replaced.includes(our), ours!.replaced.includes(their)];
  return isLater === isEarlier ? 'unordered' : isLater ? 'later' : 'earlier';
}

/** Titles are compared separately, because a duplicate gets another title without being changed. */
export const hasSameWork = (a: Fingerprint, b: Fingerprint | undefined): boolean =>
  b !== undefined && sameJson({ ...a, title: '' }, { ...b, title: '' });

/** Returns the earlier state of `child` that a restore has taken from `parent`, if that was its last restore. */
const findRestored = (child: CopyState, parent: CopyState): Copy['restored'] =>
  parent.origin !== '' && child.copy?.restored?.origin === parent.origin ? child.copy.restored : undefined;

/** Whether `theirs` is known to be an edited descendant of `ours`. It can then replace `ours`, even where it has deleted something. */
export function supersedes(theirs: SavedState, ours: CopyState): boolean {
  const [taken, given] = [findRestored(ours, theirs), findRestored(theirs, ours)];
  if (taken !== undefined && taken.savedAt >= theirs.savedAt) return false;
  return !isAncestor(theirs, ours) && (hasSameWork(ours.work, taken?.work) || hasSameWork(ours.work, given?.work));
}

/** Whether `theirs` is an earlier state of `ours`, according to the records of previous restores. */
export const isAncestor = (theirs: CopyState, ours: CopyState): boolean =>
  hasSameWork(theirs.work, ours.copy?.restored?.work) || hasSameWork(theirs.work, findRestored(theirs, ours)?.work);

/** Whether only `theirs` was renamed. If no earlier title is known, `isUsedLater` decides. */
export function hasNewerTitle(theirs: SavedState, ours: CopyState, isUsedLater: boolean): boolean {
  const { restored, start } = ours.copy ?? {};
  if (restored !== undefined) return ours.work['title'] === restored.work['title'] && theirs.savedAt > restored.savedAt;
  const known = findRestored(theirs, ours)?.work['title'] ?? start?.work['title'];
  return known === undefined ? isUsedLater : ours.work['title'] === known;
}

/** Returns the value of `Copy.restored` after `theirs` is restored into `ours`. `ours` is null for a new copy. */
export function makeRestoreRecord(theirs: SavedState, ours: CopyState | null): Copy['restored'] {
  const { origin, savedAt, work } = theirs;
  const known = ours?.copy?.restored;
  const isNew = ours?.origin !== origin && (known?.origin !== origin || known.savedAt < savedAt);
  return isNew ? { origin, savedAt, work: work as Record<string, string> } : known;
}
