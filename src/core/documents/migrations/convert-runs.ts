// Gives the runs and lectures that releases up to 0.6.0 have stored their `Copy` records. A browser's data and a backup convert alike.
import { jsonChecksum } from '../../../base/index.ts';
import type { Run } from '../../history/run.ts';
import { makeCopy, type Copy, type DocumentVersion } from '../copy.ts';
import { identifyRun } from '../identify-run.ts';
import { fingerprintOf, listWork } from '../work.ts';
import { findAnswersBeforeContinuing, findRecordsBeforeMove, type ReleasedRun } from './former-ids.ts';
import { findCopyIn, listReleasedItems, readRunRecords, type Items, type ReleasedItem, type RunRecords } from './released-items.ts';
import { findStart, findTaskBookmark, readReceivedRun } from './released-start.ts';

export interface ReleasedSite {
  readonly site: string;
  /** The content items of all sites. */
  readonly items: Items;
  /** The site's runs, by ID. */
  readonly runs: ReadonlyMap<string, ReleasedRun>;
}

/** Returns the items to add or to replace. */
export function convertRuns({ site, items, runs }: ReleasedSite): Map<string, Copy> {
  const beforeMove = findRecordsBeforeMove(site, items, runs);
  // A grader's unrecorded runs with an assignment may be the students' submissions.
  const isGrader = [...items].some(([key, value]) => key.startsWith('mark/') && value !== null);
  const copies = new Map<string, Copy>();
  const guessed = new Set<string>();
  for (const [id, run] of runs) {
    const [own, former] = [readRunRecords(items, id), beforeMove.get(id)];
    const continued = own.source?.file === undefined ? {} : findAnswersBeforeContinuing(items, runs, run);
    // A former origin does not count, because the run may have come from another course.
    const records = { ...own, source: own.source ?? former?.source, answers: { ...former?.answers, ...continued, ...own.answers } };
    const isUnrecordedAttempt = (records.origin ?? records.source) === undefined && findTaskBookmark(run) !== undefined && !isGrader;
    const copy = convertRun(site, run, isUnrecordedAttempt ? { ...records, source: { site, isAttempt: true } } : records);
    if (copy !== null) copies.set(id, copy);
    if (isUnrecordedAttempt || (former !== undefined && (own.origin ?? own.source) === undefined)) guessed.add(id);
  }
  const lectures = listReleasedItems(items, 'lecture').filter(([, lecture]) => lecture.site === site);
  for (const id of listHidingCopies(copies, guessed, runs))
    if (!lectures.some(([, { parts }]) => parts.includes(id))) copies.set(id, makeCopy(site, 'own', { start: copies.get(id)!.start }));
  const checksumOf = (run: string): string | undefined => (copies.get(run) ?? findCopyIn(items, run))?.document?.checksum;
  for (const [id, lecture] of lectures) if (lecture.file !== undefined) copies.set(id, convertLecture(lecture, lecture.file, checksumOf));
  return new Map([...copies].flatMap(([id, copy]) => addUnlessRecorded(items, id, copy)));
}

/** The user may have shared a copy while its conversion had failed. Any other record is already the converted one, or a later one. */
function addUnlessRecorded(items: Items, id: string, copy: Copy): [key: string, copy: Copy][] {
  const { purpose = 'own', shared } = findCopyIn(items, id) ?? {};
  return purpose === 'own' ? [[`copy/${id}`, { ...copy, ...(shared && { shared }) }]] : [];
}

/** Returns null for a run that needs no record. */
function convertRun(site: string, run: Run, { origin, source, answers }: RunRecords): Copy | null {
  if (origin === undefined && source?.file === undefined && source?.isAttempt !== true) {
    if (source?.original !== undefined) return makeCopy(site, 'scratch', { source: source.original });
    return Object.keys(answers).length === 0 ? null : makeCopy(site, 'earlier', { answers });
  }
  // A correction recorded the origin first, so the source may still be that of the previous version.
  const published = readReceivedRun(origin?.trace ?? '');
  const file = published === undefined ? source?.file : undefined;
  const received = published ?? readReceivedRun(file?.base ?? '');
  const identity = identifyRun(received ?? run);
  const document: DocumentVersion =
    published !== undefined
      ? identity
      : {
          kind: file?.kind ?? (identity.kind === 'run' ? 'run' : 'assignment'),
          checksum: file?.version ?? '',
          title: identity.title,
          subject: file === undefined || file.kind === 'submission' ? identity.subject : file.subject,
        };
  const item = origin && { id: origin.item, checksum: origin.version };
  return makeCopy(site, 'received', { document, ...(item && { item }), start: findStart(run, file, received), answers });
}

/**
 * A file continues the copy that was used last. Where a release did not know the copy with the work, each visit has made another one.
 * A new attempt is different: the student has chosen it, and its release has recorded that.
 */
function listHidingCopies(copies: ReadonlyMap<string, Copy>, guessed: ReadonlySet<string>, runs: ReadonlyMap<string, Run>): string[] {
  const received = [...copies].flatMap(([id, { document, item, start, answers }]) =>
    document === undefined ? [] : [{ id, document, item, hasWork: listWork(fingerprintOf(runs.get(id)!), start.work, answers).length > 0 }],
  );
  const mayBeSame = (a: DocumentVersion, b: DocumentVersion): boolean =>
    a.checksum === '' ? a.kind === b.kind && a.title === b.title : a.checksum === b.checksum;
  return received
    .filter(({ item, hasWork }) => item === undefined && !hasWork)
    .filter(({ id, document }) =>
      received.some(
        (other) => other.hasWork && guessed.has(document.checksum === '' ? id : other.id) && mayBeSame(document, other.document),
      ),
    )
    .map(({ id }) => id);
}

/** A lecture whose received title and parts cannot be confirmed has none in its start, and so has work. */
function convertLecture({ site, title, parts }: ReleasedItem<'lecture'>, checksum: string, checksumOf: (run: string) => unknown): Copy {
  const received = parts.filter((run) => checksumOf(run) !== undefined);
  const isConfirmed = jsonChecksum([title, received.map(checksumOf)]) === checksum;
  const document: DocumentVersion = { kind: 'lecture', checksum, title, subject: title };
  return makeCopy(site, 'received', { document, start: { work: {}, trace: '', parts: isConfirmed ? received : [] } });
}
