// Replaces a stored lesson with another version, together with the student's answers and position.
import { formatWordList, sameJson } from '../../../../base/index.ts';
import { removeEngineDirective } from '../../../../core/scenario/engine-line.ts';
import { listDirectiveLines } from '../../../../core/scenario/parse-scenario.ts';
import type { ContentItem, LessonProgress } from '../../../../ui/state/content/content-items.ts';
import { editItem, findItem } from '../../../../ui/state/content/item-access.ts';
import { showNotice } from '../../../../ui/state/page/notices.ts';
import { randomId } from '../../../../ui/state/content/content-store.ts';
import { engine } from '../../../../ui/state/engine/engine-client.ts';
import type { Lesson } from '../model/lesson.ts';
import { parseLesson } from '../model/parse-lesson.ts';
import { scenarioUpToLessonStop } from '../model/stop-scenario.ts';
import { carryProgress, carryStop, matchStops, type CarriedProgress } from './carry-progress.ts';
import { contentStore } from '../../../../ui/state/content/content.ts';
import { findUserLesson, type UserLesson } from '../../../../ui/state/content/user-lessons.ts';
import { addUserLesson } from './lesson-edits.ts';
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

/** Stores a new lesson and returns its ID. It starts with the answers and the step of `source`, which keeps its text and its run. */
export function addWithWorkOf(source: UserLesson | undefined, added: Parameters<typeof addUserLesson>[0]): string {
  const id = addUserLesson(added);
  const [work, { lesson }] = [source === undefined ? null : readWork(source), parseLesson(added.text)];
  if (work === null || lesson === null) return id;
  const carried = carryWork(work, lesson);
  storeWork(id, { ...carried, position: carried.position && positionWithoutRun(carried.position.at.stop) });
  return id;
}

export interface LessonUpdate {
  /** Sentences that tell the student about reopened questions, and where the earlier version is. */
  readonly sentences: readonly string[];
  readonly hasReopenedQuestions: boolean;
  readonly undo: () => void;
}

/** If the update would lose an answer or an edit, the earlier version stays as a lesson of its own. */
export async function updateUserLesson(stored: UserLesson, updated: ContentItem<'lesson'>): Promise<LessonUpdate> {
  const { id, ...before } = stored;
  const [work, { lesson }] = [readWork(stored), parseLesson(updated.text)];
  const carried = work === null || lesson === null ? null : carryWork(work, lesson);
  const losesWork = before.imported !== true || (work !== null && (carried?.hasDroppedAnswers ?? true));
  const earlierId = losesWork ? addUserLesson({ ...before, origin: undefined, copy: 'correction' }) : null;
  if (earlierId !== null && work !== null)
    storeWork(earlierId, { ...work, position: work.position && positionWithoutRun(work.position.at.stop) });
  editSeries.delete(id);
  contentStore.edit(`lesson/${id}`, before, updated);
  if (carried !== null) storeWork(id, carried);
  if (carried !== null && carried.lesson.title !== work?.lesson.title) await renameRun(carried);
  const undo = (): void => {
    const now = findUserLesson(id);
    const newWork = now === undefined ? null : readWork(now);
    const newAnswers = newWork !== null && work !== null ? carryWork(newWork, work.lesson).progress.answers : {};
    const earlier = earlierId === null ? null : findItem('lesson', earlierId);
    editSeries.delete(id);
    contentStore.edit(`lesson/${id}`, updated, before);
    if (work !== null) storeWork(id, { ...work, progress: { ...work.progress, answers: { ...newAnswers, ...work.progress.answers } } });
    if (earlier?.text === before.text) contentStore.edit(`lesson/${earlierId}`, earlier, null);
  };
  const reopenedStops = carried?.reopenedStops ?? [];
  const sentences = [
    reopenedStops.length > 0 && `${nameSteps(reopenedStops)} a new or changed question to answer.`,
    losesWork &&
      `The earlier version, with all your ${before.imported === true ? 'answers' : 'edits and answers'}, is under “My lessons” in Learn > Learning path.`,
  ].filter((sentence) => sentence !== false);
  return { sentences, hasReopenedQuestions: reopenedStops.length > 0, undo };
}

const nameSteps = (stops: readonly number[]): string =>
  stops.length === 1 ? `Step ${stops[0]! + 1} has` : `Steps ${formatWordList(stops.map((stop) => String(stop + 1)))} each have`;

/** The player takes a run with another title for one that the student has renamed, and keeps it. */
async function renameRun({ lesson, position }: LessonWork): Promise<void> {
  if (position?.at.place) await engine.request('rename-run', { run: position.run, title: lesson.title }).catch(() => null);
}

/** Updates a lesson with the text of a file or link, and offers to undo that. `reopen` shows the restored version. */
export async function replaceUserLesson(stored: UserLesson, name: string, text: string, reopen: () => void): Promise<void> {
  const { sentences, hasReopenedQuestions, undo } = await updateUserLesson(stored, { name, text, imported: true, created: stored.created });
  showNotice({
    id: `replaced:${randomId()}`,
    tone: hasReopenedQuestions ? 'warning' : 'info',
    title: 'The lesson was updated',
    text: sentences.join(' ') || 'Your progress is kept.',
    action: { label: 'Undo', run: () => (undo(), reopen()) },
  });
}
