// Adapts the lectures of a backup, or of another site, to this site, where their runs may have other IDs.
import { jsonChecksum, sameJson, truncateText } from '../../../base/index.ts';
import { ANNOTATION_LIMITS } from '../../../core/history/run-annotations.ts';
import { contentItemsOfKind, type ContentItem } from '../../../ui/state/content/content-items.ts';
import { contentStore } from '../../../ui/state/content/content.ts';
import { currentSite } from '../../../ui/state/runs/tab-state.ts';

type Lecture = ContentItem<'lecture'>;
type LectureEntry = readonly [key: string, lecture: Lecture];

const COPY_SUFFIX = ' (from backup)';

/**
 * Returns the content items to import. `storedIds` maps the ID of each restored run to its ID here. A lecture that differs from its stored
 * version is added beside it, under an ID that is derived from its content, so a second restore adds nothing. A part whose run was not
 * restored stays in the list as a missing run.
 */
export function listLecturesToRestore(lectures: readonly LectureEntry[], storedIds: ReadonlyMap<string, string>): LectureEntry[] {
  const site = currentSite();
  const existing = new Map(contentItemsOfKind(contentStore.items, 'lecture'));
  return lectures.flatMap(([id, saved]): LectureEntry[] => {
    const lecture = { ...saved, site, parts: [...new Set(saved.parts.map((run) => storedIds.get(run) ?? run))] };
    const ownId = saved.site === site ? id : jsonChecksum([id, site]);
    const stored = existing.get(ownId);
    if (stored === undefined) return [[`lecture/${ownId}`, lecture]];
    const copyId = jsonChecksum([ownId, lecture.title, lecture.parts]);
    if (hasAllOf(stored, lecture) || existing.has(copyId)) return [];
    return [
      [`lecture/${copyId}`, { ...lecture, title: truncateText(lecture.title, ANNOTATION_LIMITS.title - COPY_SUFFIX.length) + COPY_SUFFIX }],
    ];
  });
}

const hasAllOf = (stored: Lecture, { title, parts }: Lecture): boolean =>
  stored.title === title &&
  sameJson(
    stored.parts.filter((run) => parts.includes(run)),
    parts,
  );
