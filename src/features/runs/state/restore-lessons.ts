// Restores a lesson and its position. If the two sides have different texts, the answers carry over as they do in an update.
import { jsonChecksum } from '../../../base/index.ts';
import { fingerprintOfLesson, makeCopy, type Copy } from '../../../core/documents/copy.ts';
import {
  compareVersions,
  isAncestor,
  makeRestoreRecord,
  supersedes,
  type CopyState,
  type SavedState,
} from '../../../core/documents/lineage.ts';
import { listWork } from '../../../core/documents/work.ts';
import { contentItemsOfKind, type ContentItem, type ContentItemMap } from '../../../ui/state/content/content-items.ts';
import type { RunPosition } from '../../../ui/state/persistence/preferences.ts';
import { idOnSite, rootOf } from '../model/restore-match.ts';
import { restoreCopy } from './copy-rules.ts';
import { findItemIn, type RestoreDraft } from './restore-draft.ts';

type Lesson = ContentItem<'lesson'>;

/** A lesson that no course keeps up to date is available on all sites. */
export function isLessonOnSite(items: ContentItemMap, id: string, site: string): boolean {
  const copy = findItemIn(items, 'copy', id);
  return copy?.item === undefined || copy.site === site;
}

export function restoreLesson(from: string, lesson: Lesson, draft: RestoreDraft): void {
  const theirs = draft.theirState(from, fingerprintOfLesson(lesson.text));
  const site = draft.siteOf(theirs.copy);
  const family = theirs.copy?.restoredFrom ?? rootOf(from);
  const stored = contentItemsOfKind(draft.before, 'lesson').flatMap(([id]) => (isLessonOnSite(draft.before, id, site) ? id : []));
  const main = stored.includes(from) ? from : stored.find((id) => rootOf(id) === rootOf(from));
  // Releases up to 0.6.0 derived the ID of a duplicate in the same way.
  const duplicateId = deriveId(from, lesson.text);
  const isRelated = (id: string): boolean =>
    id === duplicateId || [rootOf(id), draft.find('copy', id)?.restoredFrom].some((each) => each === family || each === rootOf(from));
  const archive = theirs.copy?.purpose === 'earlier' ? findArchive(lesson.text, draft) : undefined;
  const candidates = [...new Set([main ?? [], stored.filter(isRelated), archive ?? []].flat())];
  const stateOf = (id: string): CopyState => draft.ourState(id, fingerprintOfLesson(draft.find('lesson', id)!.text));

  function record(id: string, ours: CopyState | null, takesVersion: boolean): void {
    const restoredFrom = rootOf(id) === rootOf(from) ? theirs.copy?.restoredFrom : family;
    const copy = { ...(theirs.copy ?? makeCopy(site, 'own')), restored: makeRestoreRecord(theirs, ours), restoredFrom };
    const isDuplicate = main !== undefined && id !== main;
    restoreCopy({ from, id, outcome: ours === null ? 'added' : 'changed', isDuplicate, takesVersion, copy }, draft);
    draft.storedIds.set(from, id);
  }

  const same = candidates.find((id) => draft.find('lesson', id)!.text === lesson.text);
  if (same !== undefined) return record(same, stateOf(same), compareVersions(draft.find('copy', same), theirs.copy) === 'later');
  for (const id of draft.carryLessonWork === undefined ? [] : candidates) {
    const [own, ours] = [draft.find('lesson', id)!, stateOf(id)];
    const choice = chooseText(ours, theirs);
    if (choice === null) continue;
    if (choice.winner === 'ours') carryWork({ items: draft.theirs, id: from, lesson, state: theirs }, own.text, choice.isSuperseded, draft);
    else {
      carryWork({ items: draft.ours, id, lesson: own, state: ours }, lesson.text, choice.isSuperseded, draft);
      draft.set('lesson', id, { ...own, name: lesson.name, text: lesson.text });
    }
    return record(id, ours, choice.winner === 'theirs');
  }
  const id = findFreeId(main !== undefined ? duplicateId : draft.find('lesson', from) === undefined ? from : idOnSite(from, site), draft);
  draft.set('lesson', id, main === undefined ? lesson : { ...lesson, copy: 'backup' });
  record(id, null, true);
}

const deriveId = (id: string, text: string): string => `own-${jsonChecksum([`lesson/${id}`, text])}`;

const findFreeId = (id: string, draft: RestoreDraft): string =>
  draft.find('lesson', id) === undefined ? id : findFreeId(deriveId(id, ''), draft);

const findArchive = (text: string, draft: RestoreDraft): string | undefined =>
  contentItemsOfKind(draft.ours, 'lesson').find(([id, each]) => each.text === text && draft.find('copy', id)?.purpose === 'earlier')?.[0];

const isEdited = ({ work, copy }: CopyState): boolean => listWork(work, copy?.start.work).length > 0;

/** Returns null if both texts must stay. `isSuperseded` means that the winner's author has had the other text, and has changed it. */
function chooseText(ours: CopyState, theirs: SavedState): { readonly winner: 'ours' | 'theirs'; readonly isSuperseded: boolean } | null {
  const order = compareVersions(ours.copy, theirs.copy);
  if (order !== 'earlier' && supersedes(theirs, ours)) return { winner: 'theirs', isSuperseded: order === 'same' };
  if (order !== 'later' && isAncestor(theirs, ours)) return { winner: 'ours', isSuperseded: order === 'same' };
  // Early releases numbered their lessons, so two lessons with one ID may be unrelated.
  if (!ours.copy?.document?.checksum || !theirs.copy?.document?.checksum || order === 'unordered') return null;
  if (order !== 'same') return { winner: order === 'later' ? 'theirs' : 'ours', isSuperseded: false };
  if (isEdited(ours) && isEdited(theirs)) return null;
  return { winner: isEdited(theirs) ? 'theirs' : 'ours', isSuperseded: isEdited(ours) || isEdited(theirs) };
}

interface ReplacedLesson {
  readonly items: Map<string, unknown>;
  readonly id: string;
  readonly lesson: Lesson;
  readonly state: CopyState;
}

/** Rewrites a lesson's progress and position for another text. If that loses work, the lesson first stays as an earlier version. */
function carryWork({ items, id, lesson, state }: ReplacedLesson, text: string, isSuperseded: boolean, draft: RestoreDraft): void {
  const [progress, position] = [findItemIn(items, 'progress', id), findItemIn(items, 'position', id)];
  const carried = draft.carryLessonWork!({ progress, position }, lesson.text, text);
  // The hidden text of a course's copy is the teacher's.
  const losesText = !isSuperseded && (isEdited(state) || (carried.losesHiddenText && state.copy?.item === undefined));
  if (losesText || carried.hasDroppedAnswers) {
    const archive = findArchive(lesson.text, draft) ?? addArchive(id, lesson, state.copy, draft);
    if (progress !== undefined) draft.import('progress', archive, progress);
  }
  items.set(`progress/${id}`, carried.progress ?? null);
  items.set(`position/${id}`, carried.position ?? null);
}

function addArchive(from: string, lesson: Lesson, copy: Copy | undefined, draft: RestoreDraft): string {
  const id = findFreeId(deriveId(from, lesson.text), draft);
  draft.set('lesson', id, lesson);
  draft.set('copy', id, makeCopy(draft.site, 'earlier', copy && { document: copy.document, start: copy.start }));
  return id;
}

/** The position that is further in the lesson wins. Of two equal ones, it is the one whose run this site has. */
export function restoreLessonPosition(lesson: string, { run, at }: ContentItem<'position'>, draft: RestoreDraft): void {
  const move = (place: RunPosition | null): RunPosition | null => place && { ...place, session: draft.sessionOf(run, place.session) };
  const theirs = { run: draft.runIdOf(run), at: { ...at, place: move(at.place), left: move(at.left) } };
  const ours = draft.find('position', lesson);
  const rankOf = (position: typeof theirs): readonly number[] => [
    position.at.stop,
    Number(draft.hasRun(position.run)),
    position.at.place?.event ?? 0,
  ];
  const difference = ours && rankOf(theirs).map((rank, index) => rank - rankOf(ours)[index]!);
  if (difference === undefined || (difference.find((each) => each !== 0) ?? 0) > 0) draft.set('position', lesson, theirs);
}
