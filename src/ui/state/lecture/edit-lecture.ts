// Creates, changes and deletes stored lectures. A notice offers to undo each removal. Loaded on demand.
import { formatRunTitle } from '../../../core/history/run-annotations.ts';
import { cleanTypedLine } from '../../../core/scenario/typed-text.ts';
import { MAX_LECTURE_PARTS } from '../../../core/trace/lecture-file.ts';
import { randomId } from '../content/content-store.ts';
import { useRunState } from '../engine/run-state.ts';
import { showNotice } from '../page/notices.ts';
import { leaveLesson, useUiState } from '../ui-state.ts';
import { assignedBookmark } from './bookmark-queries.ts';
import { selectStoredLecture } from './follow-stored-lecture.ts';
import { findStoredLecture, formatLectureTitle, listStoredLectures, storeLecture, type StoredLecture } from './stored-lectures.ts';
import { getPermissions } from '../page/permissions.ts';
import { findCopy, setCopy } from '../documents/copies.ts';

/** Does nothing if another tab has deleted the lecture. */
function changeLecture(id: string, change: (lecture: StoredLecture) => Partial<StoredLecture>): void {
  const lecture = findStoredLecture(id);
  if (lecture !== undefined) storeLecture(id, { ...lecture, ...change(lecture) });
}

export const renameLecture = (id: string, title: string): void => changeLecture(id, () => ({ title: cleanTypedLine(title) }));

function makeUnusedTitle(number = 1): string {
  const title = number === 1 ? 'My lecture' : `My lecture ${number}`;
  return listStoredLectures().some((lecture) => lecture.title === title) ? makeUnusedTitle(number + 1) : title;
}

/** Returns why the open run cannot become a part, or null. */
export function findAddRefusal({ run } = useRunState.getState()): string | null {
  if (!getPermissions(undefined, { run }).mayReopenRun) return 'Only a run that is stored in this browser can be a part of a lecture.';
  return assignedBookmark(run) === undefined ? null : 'An assignment cannot be a part of a lecture.';
}

/** Appends the open run to a lecture, or to a new one if `id` is null. A lecture has each run only once. */
export function addOpenRun(id: string | null): void {
  const lecture = findStoredLecture(id ?? undefined) ?? { id: randomId(), title: makeUnusedTitle(), parts: [], created: Date.now() };
  const isFull = lecture.parts.length >= MAX_LECTURE_PARTS;
  const refusal = findAddRefusal() ?? (isFull ? `A lecture has at most ${MAX_LECTURE_PARTS} parts.` : null);
  if (refusal !== null) return showNotice({ id: 'lecture-part', tone: 'error', title: 'The run was not added', text: refusal });
  storeLecture(lecture.id, { ...lecture, parts: [...new Set([...lecture.parts, useRunState.getState().run!.id])] });
  selectStoredLecture(lecture.id);
  if (useUiState.getState().lesson === '') return;
  // The lesson would go on to add its inputs to the run.
  leaveLesson();
  showNotice({ id: 'lecture-part', title: 'The lesson’s run was added', text: 'The part does not have the lesson’s text and questions.' });
}

const placeAt = (parts: readonly string[], run: string, index: number): string[] =>
  parts.filter((part) => part !== run).toSpliced(index, 0, run);

export const movePart = (id: string, run: string, index: number): void =>
  changeLecture(id, ({ parts }) => (parts.includes(run) ? { parts: placeAt(parts, run, index) } : {}));

/** Returns the function that puts the part back. */
export function takeOutPart(id: string, run: string): () => void {
  const index = findStoredLecture(id)?.parts.indexOf(run) ?? -1;
  if (index === -1) return () => undefined;
  changeLecture(id, ({ parts }) => ({ parts: parts.toSpliced(index, 1) }));
  return () => changeLecture(id, ({ parts }) => ({ parts: placeAt(parts, run, index) }));
}

/** `title` is null if the run is missing. */
export function removePart(id: string, run: string, title: string | null): void {
  showNotice({
    id: 'deleted:part',
    title: 'The part was removed',
    text: title === null ? 'Its run is missing.' : `“${formatRunTitle(title)}” stays in My runs.`,
    action: { label: 'Undo', run: takeOutPart(id, run) },
  });
}

export function deleteLecture(id: string): void {
  const lecture = findStoredLecture(id);
  if (lecture === undefined) return;
  const copy = findCopy(id);
  storeLecture(id, null);
  setCopy(id, null);
  const undo = (): void => {
    setCopy(id, copy);
    storeLecture(id, lecture);
    selectStoredLecture(id);
  };
  showNotice({
    id: `deleted:${id}`,
    title: 'The lecture was deleted',
    text: `“${formatLectureTitle(lecture)}”.${lecture.parts.length > 0 ? ' The runs of its parts stay in My runs.' : ''}`,
    action: { label: 'Undo', run: undo },
  });
}
