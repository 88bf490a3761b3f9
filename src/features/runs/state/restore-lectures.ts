// Restores a lecture with parts. All sites of an origin share the content items, so a lecture may need another ID on this site.
import { jsonChecksum, sameJson } from '../../../base/index.ts';
import { makeCopy } from '../../../core/documents/copy.ts';
import {
  compareVersions,
  hasNewerTitle,
  isAncestor,
  makeRestoreRecord,
  supersedes,
  type CopyState,
  type SavedState,
} from '../../../core/documents/lineage.ts';
import { DUPLICATE_SUFFIX, withTitleSuffix } from '../../../core/documents/title-suffix.ts';
import { moveRunId } from '../../../core/documents/run-ids.ts';
import { contentItemsOfKind, type ContentItem } from '../../../ui/state/content/content-items.ts';
import { idOnSite, rootOf } from '../model/restore-match.ts';
import { restoreCopy } from './copy-rules.ts';
import type { RestoreDraft } from './restore-draft.ts';

type Lecture = ContentItem<'lecture'>;

interface LectureState extends CopyState {
  readonly lecture: Lecture;
  /** The parts that it was received with. */
  readonly received: readonly string[] | undefined;
}

const fingerprintOf = ({ title, parts }: Lecture): CopyState['work'] => ({
  title: jsonChecksum(title),
  steps: jsonChecksum(parts.map((run) => moveRunId(run, '/'))),
});

/** A part whose run was not restored stays in the list as a missing run. */
export function restoreLecture(from: string, saved: Lecture, draft: RestoreDraft): void {
  const { site } = draft;
  const lecture = { ...saved, site, parts: [...new Set(saved.parts.map((run) => draft.runIdOf(run)))] };
  const state = draft.theirState(from, fingerprintOf(lecture));
  const theirs = { ...state, lecture, received: state.copy?.start.parts?.map((run) => draft.runIdOf(run)) };
  const family = theirs.copy?.restoredFrom ?? rootOf(from);
  const stored = contentItemsOfKind(draft.before, 'lecture').flatMap(([id, each]) => (each.site === site ? id : []));
  // Release 0.6.0 derived the IDs on another site, and those of duplicates, in these two ways.
  const main = stored.find((id) => rootOf(id) === rootOf(from) || id === jsonChecksum([from, site]));
  const duplicateId = jsonChecksum([main ?? from, lecture.title, lecture.parts]);
  const isRelated = (id: string): boolean =>
    id === duplicateId || [rootOf(id), draft.find('copy', id)?.restoredFrom].some((each) => each === family || each === rootOf(from));

  function store(id: string, result: Lecture, ours: LectureState | null, takesVersion: boolean): void {
    const isDuplicate = main !== undefined && id !== main;
    const restoredFrom = rootOf(id) === rootOf(from) ? theirs.copy?.restoredFrom : family;
    const copy = { ...(theirs.copy ?? makeCopy(site, 'own')), restored: makeRestoreRecord(theirs, ours), restoredFrom };
    restoreCopy({ from, id, outcome: ours === null ? 'added' : 'changed', isDuplicate, takesVersion, copy }, draft);
    draft.set('lecture', id, result);
    draft.storedIds.set(from, id);
  }

  const duplicates = draft.runs.filter(({ isDuplicate, id }) => isDuplicate && lecture.parts.includes(id));
  for (const id of new Set([main ?? [], stored.filter(isRelated)].flat())) {
    const own = draft.find('lecture', id)!;
    const ours = { ...draft.ourState(id, fingerprintOf(own)), lecture: own, received: draft.find('copy', id)?.start.parts };
    // This browser's lecture keeps its own states of the parts.
    const parts = duplicates.every((run) => own.parts.includes(run.id)) ? mergeParts(ours, theirs) : null;
    if (parts === null) continue;
    // A duplicate and its original keep their different titles.
    const title = id === main ? chooseTitle(ours, theirs) : own.title;
    return store(id, { ...own, title, parts }, ours, compareVersions(ours.copy, theirs.copy) === 'later');
  }
  const freeId = (id: string): string => (draft.find('lecture', id) === undefined ? id : freeId(jsonChecksum(id)));
  if (main !== undefined) store(freeId(duplicateId), { ...lecture, title: withTitleSuffix(lecture.title, DUPLICATE_SUFFIX) }, null, true);
  else store(draft.find('lecture', from) === undefined ? from : freeId(idOnSite(from, site)), lecture, null, true);
}

/** Returns null if the two have their common parts in different orders. */
function mergeParts(ours: LectureState, theirs: LectureState & SavedState): string[] | null {
  const [our, their] = [ours.lecture.parts, theirs.lecture.parts];
  const order = compareVersions(ours.copy, theirs.copy);
  if (supersedes(theirs, ours) && order !== 'earlier') return their;
  if (order !== 'same') {
    // As in an update, the user's own parts follow those of the later version.
    const [later, earlier] = order === 'later' ? [theirs, ours] : [ours, theirs];
    return [...new Set([...later.lecture.parts, ...earlier.lecture.parts.filter((run) => earlier.received?.includes(run) !== true)])];
  }
  if (sameJson(their, theirs.received)) return our;
  if (sameJson(our, ours.received)) return their;
  const common = our.filter((run) => their.includes(run));
  if (common.some((run, index) => index > 0 && their.indexOf(run) < their.indexOf(common[index - 1]!)))
    return isAncestor(theirs, ours) ? our : null;
  const merged = [...our];
  for (const [index, run] of their.entries()) if (!merged.includes(run)) merged.splice(merged.indexOf(their[index - 1] ?? '') + 1, 0, run);
  return merged;
}

function chooseTitle(ours: LectureState, theirs: LectureState & SavedState): string {
  const isRenamed = ({ lecture, copy }: LectureState): boolean => lecture.title !== copy?.document?.title;
  const isNewer = isRenamed(ours)
    ? hasNewerTitle(theirs, ours, false)
    : isRenamed(theirs) || compareVersions(ours.copy, theirs.copy) === 'later';
  return (isNewer ? theirs : ours).lecture.title;
}
