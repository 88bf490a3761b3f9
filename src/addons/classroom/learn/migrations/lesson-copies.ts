// Gives the lessons that releases up to 0.6.0 have received their `Copy` records.
import { sameJson } from '../../../../base/index.ts';
import { fingerprintOfLesson, makeCopy, type Copy } from '../../../../core/documents/copy.ts';
import { findCopyIn, listReleasedItems, type ReleasedItem } from '../../../../core/documents/migrations/released-items.ts';
import type { ContentItemMap } from '../../../../ui/state/content/content-items.ts';
import type { Conversion, OldData } from '../../../../ui/state/documents/migrations/migration.ts';
import { toRecordOrEmpty } from '../../../../ui/state/persistence/local-storage.ts';
import { identifyLesson } from '../../lessons/model/identify-lesson.ts';
import { siteOfRunId } from '../../../../core/documents/run-ids.ts';

/** All sites shared their lessons, but each had its own runs. A lesson's run therefore identifies its site. */
export const findSiteOfLessonRun = (items: ContentItemMap, lesson: string): string | undefined =>
  siteOfRunId(String(toRecordOrEmpty(items.get(`position/${lesson}`))['run'])) ?? undefined;

/** An edit removed `imported`, so such a lesson has no known start, like one that the user has written. */
function convertLesson({ text, imported, copy, origin }: ReleasedItem<'lesson'>, site: string): Copy | null {
  const received = imported === true && { document: identifyLesson(text), start: { work: fingerprintOfLesson(text), trace: '' } };
  if (copy === 'correction') return makeCopy(site, 'earlier', { ...received });
  // A second version, such as one from a backup, did not follow the course.
  const item = origin !== undefined && copy === undefined && { item: { id: origin.item, checksum: origin.version } };
  return received === false ? null : makeCopy(site, 'received', { ...received, ...item });
}

export function recordLessonCopies({ site, items }: OldData): Promise<Conversion> {
  const rows = new Map<string, unknown>();
  for (const [id, lesson] of listReleasedItems(items, 'lesson')) {
    const known = findCopyIn(items, id);
    if (lesson.copy === 'correction') rows.set(`lesson/${id}`, { ...lesson, copy: undefined });
    // Another site has made the record, while this one still had an earlier release that attached or corrected the lesson.
    const isOutdated =
      known?.purpose === 'received' &&
      lesson.origin?.site === site &&
      (known.item === undefined || !sameJson(known.start.work, fingerprintOfLesson(lesson.text)));
    if (known !== undefined && known.purpose !== 'own' && !isOutdated) continue;
    const copy = convertLesson(lesson, lesson.origin?.site ?? findSiteOfLessonRun(items, id) ?? site);
    if (copy !== null) rows.set(`copy/${id}`, { ...copy, ...(known?.shared && { shared: known.shared }) });
  }
  return Promise.resolve({ items: rows });
}
