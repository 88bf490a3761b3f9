// Replaces a stored lesson with another version, together with the student's answers and position.
import { formatWordList, sameJson } from '../../../../base/index.ts';
import { fingerprintOfLesson, setVersion, type Copy, type CopyStart, type DocumentVersion } from '../../../../core/documents/copy.ts';
import { removeEngineDirective } from '../../../../core/scenario/engine-line.ts';
import { listDirectiveLines } from '../../../../core/scenario/parse-scenario.ts';
import type { ContentItem, LessonProgress } from '../../../../ui/state/content/content-items.ts';
import { editItem, findItem } from '../../../../ui/state/content/item-access.ts';
import { editCopy, findCopy, setCopy } from '../../../../ui/state/documents/copies.ts';
import type { CarryLessonWork } from '../../../../ui/state/feature-registry.ts';
import { currentSite } from '../../../../ui/state/runs/tab-state.ts';
import { losesHiddenText } from '../model/student-lesson.ts';
import { isEdited } from './lesson-work.ts';
import type { Lesson } from '../model/lesson.ts';
import { parseLesson } from '../model/parse-lesson.ts';
import { scenarioUpToLessonStop } from '../model/stop-scenario.ts';
import { carryProgress, carryStop, matchStops, type CarriedProgress } from './carry-progress.ts';
import { contentStore } from '../../../../ui/state/content/content.ts';
import { findUserLesson, useUserLessons, type UserLesson } from '../../../../ui/state/content/user-lessons.ts';
import { addUserLesson, lessonNameOf, removeUserLesson } from './lesson-edits.ts';
import { positionWithoutRun } from './progress.ts';

/** The student's work on one version of a lesson. */
interface LessonWork {
  readonly lesson: Lesson;
  readonly progress: LessonProgress;
  readonly position: ContentItem<'position'> | null;
}

type CarriedWork = LessonWork & CarriedProgress;

/** Returns null if the text defines no lesson, or the student has not opened it. */
function readWork({ id, text }: UserLesson): LessonWork | null {
  const [{ lesson }, progress] = [parseLesson(text), findItem('progress', id)];
  return lesson === null || progress === null ? null : { lesson, progress, position: findItem('position', id) };
}

function storeWork(id: string, { progress, position }: LessonWork): void {
  editItem('progress', id, () => progress);
  editItem('position', id, () => position);
}

const scenarioTextsOf = (lesson: Lesson, stop: number): readonly string[] =>
  listDirectiveLines(removeEngineDirective(scenarioUpToLessonStop({ ...lesson, title: '', about: '' }, stop))).flat();

/** The position moves to the first reopened question. It keeps the student's run only if the lesson still reaches the stop in the same way. */
function carryWork({ lesson: before, progress, position }: LessonWork, lesson: Lesson): CarriedWork {
  const carried = carryProgress(before, lesson, progress);
  const [reopened] = carried.reopenedStops;
  if (position === null) return { ...carried, lesson, position };
  const { run, at } = position;
  const sameStop = carryStop(matchStops(before, lesson), at.stop, lesson);
  const stop = reopened === undefined ? sameStop : Math.min(reopened, carried.progress.stop);
  // Between two stops, the run is already on its way to the next one.
  const ahead = at.left === null ? 0 : 1;
  const keepsRun =
    stop === sameStop &&
    (reopened === undefined || at.left === null) &&
    at.stop + ahead < before.stops.length &&
    stop + ahead < lesson.stops.length &&
    [0, ahead].every((offset) => sameJson(scenarioTextsOf(before, at.stop + offset), scenarioTextsOf(lesson, stop + offset)));
  return { ...carried, lesson, position: keepsRun ? { run, at: { ...at, stop } } : positionWithoutRun(stop) };
}

export const carryLessonWork: CarryLessonWork = ({ progress, position }, from, to) => {
  const [before, after] = [parseLesson(from).lesson, parseLesson(to).lesson];
  const carried = progress && before && after && carryWork({ lesson: before, progress, position: position ?? null }, after);
  return {
    progress: carried?.progress,
    position: carried?.position ?? undefined,
    hasDroppedAnswers: carried?.hasDroppedAnswers ?? progress !== undefined,
    losesHiddenText: losesHiddenText(from, to),
  };
};

/**
 * The work from before the author's current series of edits, and the result of the latest edit. Each edit starts from the former, because
 * a step that is cut and pasted is missing from the versions in between.
 */
const editSeries = new Map<string, { readonly start: LessonWork; readonly latest: LessonWork }>();

/** The first argument is the version that the user edited. If another tab has saved a different version since, both are kept. */
export function editUserLesson(edited: UserLesson, name: string, text: string): void {
  const { id, ...base } = edited;
  if (text === base.text) return;
  const progress = findItem('progress', id);
  const series = editSeries.get(id);
  const isInSeries = series !== undefined && isSameResult(series.latest, progress, findItem('position', id));
  const start = isInSeries ? series.start : readWork(findUserLesson(id) ?? edited);
  contentStore.edit(`lesson/${id}`, base, { name, text, created: base.created, copy: name === base.name ? base.copy : undefined });
  // An edited lesson leaves its course, so that no correction replaces it. A renamed earlier version is a lesson of its own.
  if (name !== base.name && findCopy(id)?.purpose === 'earlier') setCopy(id, null);
  else editCopy(id, (copy) => delete copy.item);
  if (start === null) return;
  const { lesson } = parseLesson(text);
  const latest = lesson === null ? start : carryWork(start, lesson);
  const reached = progress?.stop ?? 0;
  const previewed = isInSeries && reached > series.latest.progress.stop ? Math.min(reached, latest.lesson.stops.length - 1) : 0;
  storeWork(id, { ...latest, progress: { ...latest.progress, stop: Math.max(latest.progress.stop, previewed) } });
  editSeries.set(id, { start, latest });
}

/** Ignores the furthest stop, which the editor's preview advances. */
const isSameResult = ({ progress, position }: LessonWork, stored: LessonProgress | null, storedPosition: LessonWork['position']): boolean =>
  sameJson([progress.answers, progress.done, position], [stored?.answers, stored?.done, storedPosition]);

/** A received version of a lesson. Its text has no stamp. */
export interface LessonVersion {
  readonly text: string;
  readonly document: DocumentVersion;
  readonly item: Copy['item'];
}

const startOf = (text: string): CopyStart => ({ work: fingerprintOfLesson(text), trace: '' });

const withoutRun = (work: LessonWork): LessonWork => ({ ...work, position: work.position && positionWithoutRun(work.position.at.stop) });

/** Stores a new lesson and returns its ID. It starts with the answers and the step of `source`, which keeps its text and its run. */
export function addReceivedLesson({ text, document, item }: LessonVersion, source?: UserLesson): string {
  const [work, { lesson }] = [source === undefined ? null : readWork(source), parseLesson(text)];
  const name = lessonNameOf(lesson);
  const hasNamesake = item === undefined && useUserLessons.getState().lessons.some((other) => other.name === name);
  const id = addUserLesson(
    { name, text, ...(hasNamesake && { copy: 'file' }) },
    { purpose: 'received', document, item, start: startOf(text) },
  );
  if (work !== null && lesson !== null) storeWork(id, withoutRun(carryWork(work, lesson)));
  return id;
}

export interface LessonUpdate {
  readonly id: string;
  /** Sentences that tell the student about reopened questions, and where the earlier work is. */
  readonly sentences: readonly string[];
  readonly hasReopenedQuestions: boolean;
  readonly undo: () => void;
}

/**
 * If the update would lose an answer, an edit or hidden text, the earlier version stays as a lesson of its own. The function is
 * synchronous, so that all its edits are one transaction.
 */
export function updateUserLesson(stored: UserLesson, { text, document, item }: LessonVersion): LessonUpdate {
  const { id, ...before } = stored;
  const [record, work, { lesson }] = [findCopy(id) ?? { purpose: 'own' as const }, readWork(stored), parseLesson(text)];
  const updated = { ...before, name: lessonNameOf(lesson), text };
  const carried = work === null || lesson === null || text === before.text ? null : carryWork(work, lesson);
  const lost = [
    isEdited(stored) && 'edits',
    // The hidden text of a course's copy is the teacher's.
    findCopy(id)?.item === undefined && losesHiddenText(before.text, text) && 'comments',
    work !== null && (carried?.hasDroppedAnswers ?? true) && 'answers',
  ].filter((name) => name !== false);
  const earlierId = lost.length > 0 && text !== before.text ? archiveLesson(stored, work) : null;
  editSeries.delete(id);
  if (findCopy(id) === null) setCopy(id, record);
  editCopy(id, (copy) => {
    setVersion(copy, document);
    Object.assign(copy, { purpose: 'received', site: currentSite(), item, start: startOf(text) } satisfies Partial<Copy>);
  });
  editItem('lesson', id, () => updated);
  if (carried !== null) storeWork(id, carried);
  const undo = (): void => {
    const now = findUserLesson(id);
    const newWork = now === undefined ? null : readWork(now);
    const newAnswers = newWork !== null && work !== null ? carryWork(newWork, work.lesson).progress.answers : {};
    editSeries.delete(id);
    setCopy(id, { ...record, shared: findCopy(id)?.shared });
    contentStore.edit(`lesson/${id}`, updated, before);
    if (work !== null) storeWork(id, { ...work, progress: { ...work.progress, answers: { ...newAnswers, ...work.progress.answers } } });
    if (earlierId !== null && findUserLesson(earlierId)?.text === before.text) removeUserLesson(earlierId);
  };
  const reopenedStops = carried?.reopenedStops ?? [];
  const hasOtherRun = carried !== null && reopenedStops.length === 0 && (carried.position?.run ?? '') !== (work?.position?.run ?? '');
  const sentences = [
    reopenedStops.length > 0 && `${nameSteps(reopenedStops)} a new or changed question to answer.`,
    earlierId !== null && `The earlier version, with all your ${formatWordList(lost)}, is under “My lessons” in Learn > Learning path.`,
    hasOtherRun && 'The lesson’s run has changed. If you acted in the earlier run, it is in My runs.',
  ].filter((sentence) => sentence !== false);
  return { id, sentences, hasReopenedQuestions: reopenedStops.length > 0, undo };
}

function archiveLesson({ id, name, text }: UserLesson, work: LessonWork | null): string {
  const copy = findCopy(id);
  const earlierId = addUserLesson({ name, text }, { purpose: 'earlier', ...(copy && { document: copy.document, start: copy.start }) });
  if (work !== null) storeWork(earlierId, withoutRun(work));
  return earlierId;
}

const nameSteps = (stops: readonly number[]): string =>
  stops.length === 1 ? `Step ${stops[0]! + 1} has` : `Steps ${formatWordList(stops.map((stop) => String(stop + 1)))} each have`;
