// Opens a received lecture with parts. Each part is a copy of its own, and the lecture's record only lists them.
import { jsonChecksum, sameJson } from '../../../base/index.ts';
import { setVersion, type DocumentVersion } from '../../../core/documents/copy.ts';
import { planOpening, relate, type CopySummary } from '../../../core/documents/plan-opening.ts';
import { laterStampOf } from '../../../core/trace/document-stamp.ts';
import { randomId } from '../content/content-store.ts';
import { engine } from '../engine/engine-client.ts';
import { refreshPartTitles, selectStoredLecture } from '../lecture/follow-stored-lecture.ts';
import { findLeftPart, showPart } from '../lecture/show-part.ts';
import { findStoredLecture, formatLectureTitle, listStoredLectures, storeLecture, type StoredLecture } from '../lecture/stored-lectures.ts';
import { showNotice } from '../page/notices.ts';
import { discardRun } from '../runs/discard-run.ts';
import { findLastPosition } from '../runs/last-position.ts';
import type { OpenRunResult } from '../runs/open-run.ts';
import { announceUpdate } from './announce-update.ts';
import { editCopy, findCopy, mayHaveWork, setCopy } from './copies.ts';
import { openDocument, type ShownCopy } from './open-document.ts';
import { isOriginalOf, readSharedChecksum } from './originals.ts';
import { refuseLecture, storeParts, verifyPart, type ReceivedLecture } from './received-parts.ts';
import { adoptVersion } from './run-opener.ts';
import { summarize } from './summarize-runs.ts';
import { completeUpdate, recordUpdate, type CompletedUpdate } from './update-run.ts';

const lectureChecksumOf = (title: string, parts: readonly (string | null)[]): string => jsonChecksum([title, parts]);

export function openReceivedLecture(lecture: ReceivedLecture, route: 'file' | 'link'): Promise<OpenRunResult> {
  const { title, identities } = lecture;
  const checksums = identities.map((part) => part.document.checksum);
  const document: DocumentVersion = {
    kind: 'lecture',
    checksum: lectureChecksumOf(title, checksums),
    stamp: lecture.document,
    title,
    subject: title,
  };
  return openDocument({
    received: { document },
    listCopies: () => summarizeLectures(document, route),
    create: () => createCopy(lecture, document).catch((error: unknown) => refuseLecture(lecture.name, error)),
    adopt(ids) {
      for (const id of ids) adopt(id, lecture, document);
    },
    show: async (id) => showLeftPart(id, await selectLecture(id)),
    goToStart: () => void showPart(0),
    update: (ids) => updateCopies(ids, lecture, document),
  });
}

async function summarizeLectures(document: DocumentVersion, route: 'file' | 'link'): Promise<readonly CopySummary[]> {
  const runs = (await engine.request('runs')).map(({ id }) => id);
  const lastUseOf = ({ parts }: StoredLecture): number => runs.findIndex((run) => parts.includes(run));
  const complete = listStoredLectures().filter(({ parts }) => parts.length > 0 && parts.every((run) => runs.includes(run)));
  const summaries: CopySummary[] = [];
  for (const lecture of complete.sort((a, b) => lastUseOf(a) - lastUseOf(b))) {
    const [summary, isOriginal] = [summarize(lecture.id), isOriginalOf(findCopy(lecture.id), document)];
    if (summary !== null && !isOriginal) {
      if (relate({ document }, summary) !== null) summaries.push({ ...summary, hasWork: await hasWorkOn(lecture) });
      continue;
    }
    // The user's own link opens as a student copy. A file without a stamp is recognized by its content alone.
    const mayBeOriginal = isOriginal ? route === 'file' : document.stamp === undefined;
    if (mayBeOriginal && (await isEqual(lecture, document))) summaries.push({ id: lecture.id, document, replaced: [], hasWork: false });
  }
  return summaries;
}

async function isEqual(lecture: StoredLecture, { title, checksum }: DocumentVersion): Promise<boolean> {
  if (formatLectureTitle(lecture) !== title) return false;
  return lectureChecksumOf(title, await Promise.all(lecture.parts.map(readSharedChecksum))) === checksum;
}

async function hasWorkOn({ id, title, parts }: StoredLecture): Promise<boolean> {
  const { document, start } = findCopy(id)!;
  return title !== document!.title || !sameJson(parts, start.parts) || (await Promise.all(parts.map(mayHaveWork))).includes(true);
}

/** Resolves to the part in which the user has left the lecture. The user's own lecture opens at its start, as it does for students. */
async function selectLecture(id: string): Promise<number | undefined> {
  await refreshPartTitles();
  selectStoredLecture(id);
  return findCopy(id)?.purpose === 'received' ? findLeftPart() : undefined;
}

/** A part that an update has restarted no longer has a position. */
async function showLeftPart(id: string, left: number | undefined): Promise<ShownCopy> {
  const isResumed = left !== undefined && findLastPosition(findStoredLecture(id)!.parts[left]!) !== null;
  if (!(await showPart(left ?? 0, isResumed ? 'as left' : 'start'))) return { ok: false, error: 'The part was not opened.' };
  return { ok: true, as: isResumed ? 'resumed' : 'moved' };
}

async function createCopy(lecture: ReceivedLecture, document: DocumentVersion): Promise<OpenRunResult> {
  const { runs: parts, warnings } = await storeParts(lecture, []);
  const id = randomId();
  // A lecture that was only partly replayed is no copy of its file, and the warning must appear each time.
  if (warnings.length === 0) setCopy(id, { purpose: 'received', document, start: { work: {}, trace: '', parts } });
  storeLecture(id, { title: lecture.title, parts, created: Date.now() });
  await refreshPartTitles();
  selectStoredLecture(id);
  const isShown = await showPart(0);
  if (warnings.length > 0)
    showNotice({ id: 'opened', tone: 'warning', title: `${lecture.name} was only partly opened`, text: warnings.join(' ') });
  return isShown ? { ok: true } : { ok: false, error: 'The part was not opened.' };
}

function adopt(id: string, lecture: ReceivedLecture, document: DocumentVersion): void {
  if (summarize(id) === null || isOriginalOf(findCopy(id), document)) return;
  editCopy(id, (copy) => setVersion(copy, { ...document, stamp: laterStampOf(copy.document?.stamp, document.stamp) }));
  for (const [index, run] of matchParts(id, lecture).entries()) {
    const part = lecture.identities[index]!;
    if (run !== undefined && findCopy(run)!.document!.checksum === part.document.checksum) adoptVersion(run, part);
  }
}

/** Returns the run that the stored lecture has for each received part, if any. Unchanged parts are matched first. */
function matchParts(id: string, { identities }: ReceivedLecture): readonly (string | undefined)[] {
  // Within one lecture, even a default title tells the parts apart.
  const byTitle = (document: DocumentVersion): DocumentVersion => ({ ...document, subject: document.title });
  let unmatched = findStoredLecture(id)!
    .parts.flatMap((run) => summarize(run) ?? [])
    .map((copy) => ({ ...copy, document: byTitle(copy.document) }));
  const matches: (string | undefined)[] = identities.map(() => undefined);
  for (const needsSameVersion of [true, false])
    for (const [index, { document }] of identities.entries()) {
      const plan = planOpening({ document: byTitle(document) }, matches[index] === undefined ? unmatched : []);
      if (plan.action === 'new' || (needsSameVersion && plan.copy.document.checksum !== document.checksum)) continue;
      matches[index] = plan.copy.id;
      unmatched = unmatched.filter((copy) => copy !== plan.copy);
    }
  return matches;
}

/** Stores the new parts first. One transaction then changes all records, and the parts' updates follow. */
async function updateCopies(ids: readonly string[], lecture: ReceivedLecture, document: DocumentVersion): Promise<OpenRunResult> {
  const partsById = new Map<string, readonly string[]>();
  for (const id of ids) {
    const matches = matchParts(id, lecture);
    for (const [index, run] of matches.entries())
      if (run !== undefined && findCopy(run)!.document!.checksum !== lecture.identities[index]!.document.checksum)
        await verifyPart(lecture, index);
    partsById.set(id, (await storeParts(lecture, matches, [...partsById.values()].flat())).runs);
  }
  const removedById = new Map([...partsById].map(([id, parts]) => [id, recordNewVersion(id, parts, lecture, document)]));
  const [id] = ids as [string];
  const left = await selectLecture(id);
  const updates: CompletedUpdate[] = [];
  for (const run of partsById.get(id)!) updates.push(...[await completeUpdate(run)].filter((update) => update !== null));
  await refreshPartTitles();
  const shown = await showLeftPart(id, left);
  let removedWork = 0;
  for (const run of [...removedById.values()].flat())
    if (await mayHaveWork(run)) removedWork++;
    else if (findCopy(run)?.item === undefined) await discardRun(run);
  if (shown.ok) announceUpdate(id, updates, removedWork);
  return shown;
}

/** Returns the runs that the new version no longer has. The user's own parts and title stay. */
function recordNewVersion(id: string, parts: readonly string[], lecture: ReceivedLecture, document: DocumentVersion): readonly string[] {
  const [stored, copy] = [findStoredLecture(id)!, findCopy(id)!];
  const others = stored.parts.filter((run) => !parts.includes(run));
  const removed = others.filter((run) => copy.start.parts?.includes(run));
  const title = stored.title === copy.document!.title ? document.title : stored.title;
  for (const [index, run] of parts.entries()) {
    const [part, summary] = [lecture.identities[index]!, summarize(run)];
    // A course, or the part's own file, may have brought a later version of the part.
    const relation = summary && relate({ document: part.document }, summary);
    if (relation === 'same-version') adoptVersion(run, part);
    else if (relation !== 'later-version') recordUpdate(run, part.document, lecture.parts[index]!);
  }
  storeLecture(id, { ...stored, title, parts: [...parts, ...others.filter((run) => !removed.includes(run))] });
  editCopy(id, (draft) => {
    setVersion(draft, document);
    draft.start.parts = [...parts];
  });
  return removed;
}
