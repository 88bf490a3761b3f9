// Adapts the lectures of a backup to this browser, where their runs may have other IDs.
import { jsonChecksum, sameJson } from '../../../base/index.ts';
import { ANNOTATION_LIMITS } from '../../../core/history/run-annotations.ts';
import type { ContentItem } from '../../../ui/state/content/content-items.ts';

type Lecture = ContentItem<'lecture'>;
type LectureEntry = readonly [id: string, lecture: Lecture];

export interface RestoreTarget {
  readonly site: string;
  /** Maps the ID of each restored run to its ID here. */
  readonly storedIds: ReadonlyMap<string, string>;
  /** The lectures of all sites in this browser. */
  readonly existing: readonly LectureEntry[];
}

const COPY_SUFFIX = ' (from backup)';

/**
 * Returns the lectures to add. A lecture that differs from its stored version is added beside it, under an ID that is derived from its
 * content, so a second restore adds nothing. A part whose run was not restored stays in the list as a missing run.
 */
export function listLecturesToRestore(lectures: readonly LectureEntry[], target: RestoreTarget): LectureEntry[] {
  const { site, storedIds } = target;
  const existing = new Map(target.existing);
  return lectures.flatMap(([id, saved]): LectureEntry[] => {
    const lecture = { ...saved, site, parts: [...new Set(saved.parts.map((run) => storedIds.get(run) ?? run))] };
    const ownId = saved.site === site ? id : jsonChecksum([id, site]);
    const stored = existing.get(ownId);
    if (stored === undefined) return [[ownId, lecture]];
    const copyId = jsonChecksum([ownId, lecture.title, lecture.parts]);
    if (hasAllOf(stored, lecture) || existing.has(copyId)) return [];
    return [[copyId, { ...lecture, title: lecture.title.slice(0, ANNOTATION_LIMITS.title - COPY_SUFFIX.length) + COPY_SUFFIX }]];
  });
}

const hasAllOf = (stored: Lecture, { title, parts }: Lecture): boolean =>
  stored.title === title &&
  sameJson(
    stored.parts.filter((run) => parts.includes(run)),
    parts,
  );
