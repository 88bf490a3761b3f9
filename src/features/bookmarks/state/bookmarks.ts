// Navigates and edits bookmarks and run notes. Edits are saved as the user types, and a removal can be undone from its notification. Loaded
// lazily.
import { create } from 'zustand';
import { formatInteger, sameJson } from '../../../base/index.ts';
import {
  bookmarkKeyOf,
  pickBookmarkFields,
  type Bookmark,
  type BookmarkLocation,
  type LectureContent,
  type LectureEnd,
} from '../../../core/history/run-annotations.ts';
import { sequenceAround, toStopPosition, type SequenceItem } from '../../../core/view/board/sequence.ts';
import { isSamePosition, positionOf, type StepPosition } from '../../../core/view/board/step.ts';
import type { Frame } from '../../../core/view/frame.ts';
import { cleanTypedLine, cleanTypedText } from '../../../core/scenario/typed-text.ts';
import type { RunViewModel, BookmarkViewModel } from '../../../runtime/host/protocol.ts';
import { requestOrShowError, seekToEvent } from '../../../ui/state/controls/actions.ts';
import {
  bookmarksOnBranchPath,
  branchOfEvent,
  findAdjacentBookmark,
  findUpcomingStop,
  lectureOf,
  listUnreachedSteps,
} from '../../../ui/state/lecture/bookmark-queries.ts';
import { engine } from '../../../ui/state/engine/engine-client.ts';
import { latestSimFrame } from '../../../ui/state/engine/frame-source.ts';
import { useCaptionEditor } from '../../../ui/state/lecture/lecture-mode.ts';
import { showNotice } from '../../../ui/state/page/notices.ts';
import { pausePlayback } from '../../../ui/state/playback/playback.ts';
import { saveRunAnnotation } from '../../../ui/state/runs/run-drafts.ts';
import { useRunState } from '../../../ui/state/engine/run-state.ts';
import { goToBookmark, moveInSequence } from '../../../ui/state/playback/step-playback.ts';
import {
  applyBookmarkEdits,
  hasTeacherContent,
  makeStepBookmark,
  suggestBookmarkTitle,
  type BookmarkEdits,
} from '../model/edit-bookmark.ts';
import { preferredBoardViewOf } from '../../../ui/state/page/board-view.ts';
import { useUiState } from '../../../ui/state/ui-state.ts';

export async function goToAdjacentBookmark(direction: 1 | -1): Promise<void> {
  const { run, frame } = useRunState.getState();
  if (run === null || frame === null) return;
  const to = direction === 1 ? findUpcomingStop(run, frame) : findAdjacentBookmark(run, frame, -1);
  if (to !== undefined) return goToBookmark(to);
  const none = run.bookmarks.length === 0;
  const title = none ? 'No step is selected' : direction === 1 ? 'There is no later lecture step' : 'There is no earlier lecture step';
  showNotice({
    id: 'key',
    title,
    text: none ? 'Press B to add the displayed step to the lecture.' : 'Teach > Lecture and notes lists all steps.',
  });
}

export const findDisplayedBookmark = (run: RunViewModel, frame: Frame): BookmarkViewModel | null =>
  sequenceAround(frame, bookmarksOnBranchPath(run, { includeSkipped: true })).current?.stop ?? null;

/** Returns an unedited bookmark for the displayed step or state. */
export function makeDisplayedBookmark(run: RunViewModel, { event, board, sentence }: Frame): Bookmark {
  const branch = branchOfEvent(run, event);
  const missing = board?.missingStep;
  const position = missing === undefined || isSamePosition(missing, { event, index: 0 }) ? { event } : toStopPosition(missing);
  const bookmark = board?.step
    ? makeStepBookmark(branch, board.step)
    : { branch, ...position, title: suggestBookmarkTitle(sentence), text: '' };
  return { ...bookmark, ...(board && board.view !== 'both' && { view: board.view }) };
}

const findStoredBookmark = (location: BookmarkLocation): BookmarkViewModel | undefined =>
  useRunState.getState().run?.bookmarks.find((b) => bookmarkKeyOf(b) === bookmarkKeyOf(location));

const putBookmark = async (bookmark: Bookmark): Promise<boolean> =>
  (await requestOrShowError('Could not save the lecture step', () =>
    engine.request('put-bookmark', { bookmark: pickBookmarkFields(bookmark) }),
  )) !== null;

const withoutSkipped = ({ skipped: _skipped, ...bookmark }: Bookmark): Bookmark => bookmark;

/** Bookmarks the displayed step, and opens the editor. */
export async function editDisplayedStep(): Promise<void> {
  const { run, frame: displayed, playing } = useRunState.getState();
  if (run === null || displayed === null) return;
  if (playing) {
    await pausePlayback();
    await seekToEvent(displayed.event);
  }
  const frame = latestSimFrame() ?? displayed;
  const existing = findDisplayedBookmark(run, frame);
  const isSelected = existing !== null && !existing.skipped;
  if (isSelected || (await putBookmark(withoutSkipped(existing ?? makeDisplayedBookmark(run, frame)))))
    useCaptionEditor.setState({ isOpen: true, needsFocus: true });
}

/** Edits that have been sent. A change that reads the stored bookmark must wait for them. */
let pendingSave: Promise<unknown> = Promise.resolve();

/** Saves edits of the bookmark at `location`. If there is none, the first change creates it from `blank`. */
export async function saveBookmarkEdits(location: BookmarkLocation, edits: BookmarkEdits, blank: Bookmark): Promise<void> {
  const { run } = useRunState.getState();
  const stored = findStoredBookmark(location) ?? blank;
  const bookmark = applyBookmarkEdits(stored, edits, blank);
  if (run === null || sameJson(bookmark, pickBookmarkFields(stored))) return;
  pendingSave = requestOrShowError('Could not save the lecture step', () => saveRunAnnotation(run, bookmark));
  await pendingSave;
}

export async function setLectureContent(lecture: LectureContent): Promise<void> {
  await requestOrShowError('Could not change the lecture', () => engine.request('lecture', { lecture }));
}

/** While the board is on its way to another step, the editor accepts no text, which would end up at the wrong step. */
export const usePendingMoves = create<number>()(() => 0);

export async function showListedStep(position: StepPosition): Promise<boolean> {
  usePendingMoves.setState((count) => count + 1);
  return moveInSequence(positionOf(position)).finally(() => usePendingMoves.setState((count) => count - 1));
}

/** Adds a step to the lecture, and shows it. A step ahead of the run is executed first. A step of a detour moves the lecture there. */
export async function selectStep(item: SequenceItem<Bookmark>): Promise<void> {
  const { event, step, stop } = item;
  if (!(await showListedStep(item))) return;
  await pendingSave;
  const run = useRunState.getState().run!;
  const view = preferredBoardViewOf(useUiState.getState(), useRunState.getState());
  const bookmark = stop ?? { ...makeStepBookmark(branchOfEvent(run, event), step!), ...(view !== 'both' && { view }) };
  const isStored = await putBookmark(withoutSkipped(findStoredBookmark(bookmark) ?? bookmark));
  if (isStored && run.lecture === undefined) await setLectureContent('bookmarks');
  const isUnreached = listUnreachedSteps(useRunState.getState().run).some((other) => bookmarkKeyOf(other) === bookmarkKeyOf(bookmark));
  if (isUnreached) await moveLecture();
}

/** By default, the lecture moves to the current branch. Resolves to false if that fails. */
const moveLecture = async (to?: LectureEnd): Promise<boolean> =>
  (await requestOrShowError('Could not change the lecture', () => engine.request('move-lecture', { to }).then(() => true))) !== null;

export async function moveLectureWithUndo(subject: 'lecture' | 'part'): Promise<void> {
  const before = useRunState.getState().run!;
  const { branch, end } = lectureOf(before);
  if (!(await moveLecture())) return;
  const undo = (): void => {
    if (useRunState.getState().run?.session === before.session) void moveLecture(end ?? { branch });
  };
  showNotice({
    id: 'lecture-moved',
    title: `The ${subject} was changed`,
    text: 'It now has the steps of the displayed branch.',
    action: { label: 'Undo', run: undo },
  });
}

/** Takes a step out of the lecture, but keeps what the teacher has written for it. */
export async function deselectStep(location: BookmarkLocation): Promise<void> {
  await pendingSave;
  const bookmark = findStoredBookmark(location);
  if (bookmark === undefined) return;
  const canBeSkipped = bookmark.assignment === undefined;
  await (canBeSkipped && hasTeacherContent(bookmark) ? putBookmark({ ...bookmark, skipped: true }) : removeBookmark(bookmark));
}

export async function removeBookmark({ branch, event, step, substep }: BookmarkLocation): Promise<void> {
  const location = { branch, event, ...(step !== undefined && { step }), ...(substep !== undefined && { substep }) };
  // Without the bookmark, a solver would start unrecorded, and the submission would lack its assignment.
  if (findStoredBookmark(location)?.assignment !== undefined)
    return showNotice({ id: 'bookmark', title: 'This step cannot be removed', text: 'It holds the run’s assignment.' });
  const removed = await requestOrShowError('Could not remove the lecture step', () => engine.request('remove-bookmark', location));
  if (removed === null || !hasTeacherContent(removed)) return;
  showNotice({
    id: `bookmark:${bookmarkKeyOf(removed)}`,
    title: 'The lecture step was removed',
    text: `“${removed.title}”, at event ${formatInteger(event)}.`,
    action: { label: 'Undo', run: () => void putBookmark(removed) },
  });
}

/** Saves the run's title, author and notes, and resolves to true on success. An empty title keeps the old title. */
export async function saveRunMetadata(
  run: RunViewModel,
  title: string,
  author: string,
  notes: string,
  privateNotes?: string,
): Promise<boolean> {
  const fields = {
    title: cleanTypedLine(title).trim() || run.title,
    author: cleanTypedLine(author).trim(),
    notes: cleanTypedText(notes),
    ...(privateNotes !== undefined && { privateNotes: cleanTypedText(privateNotes) }),
  };
  if (fields.title === run.title && fields.author === run.author && fields.notes === run.notes && privateNotes === undefined) return true;
  return (await requestOrShowError('Could not save the notes', () => saveRunAnnotation(run, fields))) !== null;
}
