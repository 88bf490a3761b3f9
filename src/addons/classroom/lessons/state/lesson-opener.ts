// Opens a lesson that the user has received as a file, as a link or from the course.
import type { Copy } from '../../../../core/documents/copy.ts';
import type { CopySummary } from '../../../../core/documents/plan-opening.ts';
import { laterStampOf } from '../../../../core/trace/document-stamp.ts';
import { findItem } from '../../../../ui/state/content/item-access.ts';
import { findUserLesson, useUserLessons, type UserLesson } from '../../../../ui/state/content/user-lessons.ts';
import { editCopy, findCopy } from '../../../../ui/state/documents/copies.ts';
import { openDocument, type ShownCopy } from '../../../../ui/state/documents/open-document.ts';
import { isOriginalOf } from '../../../../ui/state/documents/originals.ts';
import { engine } from '../../../../ui/state/engine/engine-client.ts';
import { showNotice } from '../../../../ui/state/page/notices.ts';
import { getPermissions } from '../../../../ui/state/page/permissions.ts';
import type { OpenRunResult } from '../../../../ui/state/runs/open-run.ts';
import { currentSite } from '../../../../ui/state/runs/tab-state.ts';
import { useUiState } from '../../../../ui/state/ui-state.ts';
import { identifyLesson } from '../model/identify-lesson.ts';
import { splitLessonStamp } from '../model/lesson-stamp.ts';
import { hasHiddenText, losesHiddenText } from '../model/student-lesson.ts';
import { isEdited, listLessonWork } from './lesson-work.ts';
import { findLessonById, openLinkedLessonStop, resumeLesson } from './player.ts';
import { toPortableText } from './portable-text.ts';
import { addReceivedLesson, updateUserLesson, type LessonUpdate, type LessonVersion } from './update-lesson.ts';

export interface ReceivedLesson {
  /** May have a stamp. */
  readonly text: string;
  readonly route: 'file' | 'link' | NonNullable<Copy['item']>;
  /** Shows a stored lesson, normally with `playStoredLesson`. */
  readonly show: (id: string) => Promise<ShownCopy>;
}

export function openReceivedLesson({ text, route, show }: ReceivedLesson): Promise<OpenRunResult> {
  const [document, item] = [identifyLesson(text), typeof route === 'string' ? undefined : route];
  const version: LessonVersion = { text: splitLessonStamp(text).text, document, item };
  return openDocument({
    received: { document, item: item?.id, isEditedByHand: item === undefined },
    listCopies: async () =>
      (await listLessonsInOrder(route === 'file')).flatMap((stored) => summarize(stored, version, route === 'file') ?? []),
    create: () => show(addCopy(version)),
    adopt(ids) {
      for (const stored of listAffectedLessons(ids)) adoptVersion(stored, version);
    },
    show,
    async update(ids) {
      const updates = listAffectedLessons(ids).map((stored) => updateUserLesson(stored, version));
      // Another tab may have deleted the lesson while the dialog was open.
      if (updates[0] === undefined) return show(addCopy(version));
      const shown = await show(updates[0].id);
      announceUpdates(updates, item !== undefined);
      return shown;
    },
  });
}

/** A lesson has no attempts. Other lessons with its version, such as an author's student copy, change only if they follow the same item. */
const listAffectedLessons = (ids: readonly string[]): readonly UserLesson[] =>
  ids.filter((id, index) => index === 0 || findCopy(id)?.item !== undefined).flatMap((id) => findUserLesson(id) ?? []);

/** Plays a lesson at `stop`, or else where the student has left it. */
export async function playStoredLesson(id: string, stop: number | undefined): Promise<ShownCopy> {
  const isResumed = stop === undefined && (findItem('position', id)?.at.stop ?? 0) > 0;
  await openLinkedLessonStop(findLessonById(id)!, stop);
  if (useUiState.getState().lesson !== id) return { ok: false, error: 'The lesson was not opened.' };
  return { ok: true, as: !getPermissions().showsAdvice ? 'self-evident' : isResumed ? 'resumed' : 'moved' };
}

/**
 * Orders the lessons by the last use of their runs. Those without a run follow, the newest first. For a file, the lessons that the user has
 * shared come first, because the student copy from their own link has the same title and content.
 */
async function listLessonsInOrder(isFile: boolean): Promise<readonly UserLesson[]> {
  const runs = (await engine.request('runs').catch(() => [])).map(({ id }) => id);
  const rankOf = ({ id }: UserLesson): number => {
    if (isFile && findCopy(id)?.shared !== undefined) return -1;
    const index = runs.indexOf(findItem('position', id)?.run ?? '');
    return index === -1 ? runs.length : index;
  };
  return useUserLessons
    .getState()
    .lessons.toReversed()
    .sort((a, b) => rankOf(a) - rankOf(b));
}

/** Whether the lesson is available on this site. A lesson that no course keeps up to date is available on all. */
const isOnThisSite = (copy: Copy | null, { item }: LessonVersion): boolean =>
  (copy?.item === undefined && item === undefined) || copy?.site === currentSite();

const isOriginal = (copy: Copy | null, { document }: LessonVersion): boolean => copy?.item === undefined && isOriginalOf(copy, document);

/** Returns null unless the version may continue or update the lesson. Only the author's file opens the original. */
function summarize(stored: UserLesson, version: LessonVersion, isFile: boolean): CopySummary | null {
  const { id, text } = stored;
  const copy = findCopy(id);
  const isOwn = isOriginal(copy, version);
  if (copy?.purpose === 'earlier' || !isOnThisSite(copy, version) || (isOwn && !isFile)) return null;
  // A course would later replace the text without asking.
  if (version.item !== undefined && copy?.item === undefined && (isEdited(stored) || hasHiddenText(text))) return null;
  // The record has the version that was received. An author's lesson is compared as it would be shared now.
  const current = isOwn || isEdited(stored) ? { ...identifyLesson(toPortableText(text)), stamp: copy?.shared?.stamp } : undefined;
  const document = (isOwn || current?.checksum === version.document.checksum ? current : copy?.document) ?? current!;
  // The checksum ignores hidden text. A lesson that can neither show nor take the received comments is another version.
  const lacksComments =
    document.checksum === version.document.checksum && losesHiddenText(version.text, text) && !takesTextOf(stored, version);
  return {
    id,
    document: lacksComments ? { ...document, checksum: '' } : document,
    replaced: copy?.replaced ?? [],
    item: copy?.item?.id,
    hasWork: document !== current && listLessonWork(stored).length > 0,
  };
}

/** Whether a text with the same checksum may replace the stored one. It can have comments, or another engine or notation. */
function takesTextOf(stored: UserLesson, version: LessonVersion): boolean {
  const copy = findCopy(stored.id);
  if (copy?.item !== undefined) return version.item !== undefined;
  return !isEdited(stored) && !isOriginal(copy, version) && !losesHiddenText(stored.text, version.text);
}

function adoptVersion(stored: UserLesson, version: LessonVersion): void {
  const copy = findCopy(stored.id);
  if (copy?.document?.checksum !== version.document.checksum || isOriginal(copy, version)) return;
  const document = { ...version.document, stamp: laterStampOf(copy.document.stamp, version.document.stamp) };
  if (takesTextOf(stored, version)) updateUserLesson(stored, { ...version, document });
  else editCopy(stored.id, (draft) => Object.assign(draft, { document, site: currentSite() }));
}

/**
 * Returns the ID of a new copy, or that of the archived copy of an earlier version. If the student has answered this version only in a
 * lesson that cannot continue, such as one with hidden text, the new copy starts with those answers.
 */
function addCopy(version: LessonVersion): string {
  const same = useUserLessons.getState().lessons.filter(({ id }) => {
    const copy = findCopy(id);
    return copy?.document?.checksum === version.document.checksum && isOnThisSite(copy, version) && !isOriginal(copy, version);
  });
  if (same.some((stored) => summarize(stored, version, false)?.document.checksum === version.document.checksum))
    return addReceivedLesson(version);
  const archived = same.findLast(({ id, text }) => findCopy(id)!.purpose === 'earlier' && text === version.text);
  return archived !== undefined && version.item === undefined ? archived.id : addReceivedLesson(version, same.at(-1));
}

/** The first update is that of the lesson that is shown. An update by the course cannot be undone, because the course would repeat it. */
function announceUpdates(updates: readonly LessonUpdate[], isFromCourse: boolean): void {
  const { id, sentences, hasReopenedQuestions } = updates[0]!;
  const undo = (): void => {
    for (const update of updates) update.undo();
    const lesson = findLessonById(id);
    if (lesson !== null && useUiState.getState().lesson === id) void resumeLesson(lesson);
  };
  const courseTitle = hasReopenedQuestions ? 'Your teacher changed a question' : 'Your teacher updated this lesson';
  showNotice({
    id: 'correction',
    tone: sentences.length > 0 ? 'warning' : 'info',
    title: isFromCourse ? courseTitle : 'The lesson was updated',
    text: sentences.join(' ') || 'Your progress is kept.',
    action: isFromCourse ? undefined : { label: 'Undo', run: undo },
  });
}
