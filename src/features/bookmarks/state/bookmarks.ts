// Navigates and edits bookmarks and run notes. Edits are saved as the user types, and a removal can be undone from its notification. Loaded
// lazily.
import { create } from 'zustand';
import { formatInteger, verbatim, notate } from '../../../base/index.ts';
import { pickBookmarkFields, type BoardView, type Bookmark, type BookmarkQuestion } from '../../../core/history/run-annotations.ts';
import { parseAssignment } from '../../../core/scenario/assignment.ts';
import type { RunViewModel } from '../../../runtime/host/protocol.ts';
import { requestOrShowError, seekToEvent } from '../../../ui/state/actions.ts';
import { bookmarkAt, findAdjacentBookmark } from '../../../ui/state/bookmark-queries.ts';
import { showNotice } from '../../../ui/state/notices.ts';
import { useRunState } from '../../../ui/state/run-state.ts';
import { closeDialog, openDialog } from '../../../ui/state/ui-state.ts';
import { engine } from '../../../ui/state/engine-client.ts';
import { saveRunAnnotation } from '../../../ui/state/run-drafts.ts';
import { goToBookmark, type BookmarkLocation } from '../../../ui/state/step-playback.ts';

const MAX_TITLE_LENGTH = 120;

export const useEditedBookmark = create<{ readonly location: BookmarkLocation | null }>()(() => ({ location: null }));

export async function goToAdjacentBookmark(direction: 1 | -1): Promise<void> {
  const { run, frame } = useRunState.getState();
  if (run === null || frame === null) return;
  const to = findAdjacentBookmark(run, frame.event, direction);
  if (to !== undefined) return goToBookmark(to);
  const none = run.bookmarks.length === 0;
  const title = none ? 'There are no bookmarks' : direction === 1 ? 'There is no later bookmark' : 'There is no earlier bookmark';
  showNotice({
    id: 'key',
    title,
    text: none ? 'Press B to bookmark the current moment.' : 'Teach > Notes and bookmarks lists all bookmarks.',
  });
}

/** Opens the editor for the bookmark at the displayed event, first creating and storing one if necessary. */
export async function bookmarkCurrentEvent(): Promise<void> {
  const { run, frame, playing } = useRunState.getState();
  const current = run?.branches.find((b) => b.current);
  if (run === null || frame === null || current === undefined) return;
  const { event } = frame;
  if (playing) {
    await requestOrShowError('Could not pause', () => engine.request('pause'));
    await seekToEvent(event);
  }
  const existing = bookmarkAt(run, event);
  if (existing !== undefined) return openBookmarkEditor(existing);
  const step = playing ? null : (frame.board?.step ?? null);
  const view = frame.board?.view ?? 'both';
  const bookmark: Bookmark = {
    branch: current.id,
    event,
    title: suggestBookmarkTitle(notate(step?.headline ?? frame.sentence)),
    text: '',
    ...(view !== 'both' && { view }),
    ...(step !== null && { step: step.index }),
  };
  const put = await requestOrShowError('Could not add the bookmark', () => engine.request('put-bookmark', { bookmark }));
  if (put !== null) openBookmarkEditor(put);
}

/** Returns as many whole sentences as fit in a title. */
export function suggestBookmarkTitle(description: string): string {
  const text = toSingleLine(description);
  if (text.length <= MAX_TITLE_LENGTH) return text;
  const head = text.slice(0, MAX_TITLE_LENGTH);
  const end = head.lastIndexOf('. ');
  return end > 0 ? head.slice(0, end + 1) : `${head.slice(0, Math.max(1, head.lastIndexOf(' ')))}…`;
}

export function openBookmarkEditor({ branch, event }: BookmarkLocation): void {
  useEditedBookmark.setState({ location: { branch, event } });
  openDialog('bookmark');
}

export interface BookmarkFields {
  readonly title: string;
  readonly text: string;
  readonly question: BookmarkQuestion | null;
  readonly view: BoardView;
}

/** Saves a bookmark's fields. An empty title keeps the old title, and an empty question is omitted. */
export async function saveBookmark(b: Bookmark, { title, text, question, view }: BookmarkFields): Promise<void> {
  const normalized = question === null ? null : normalizeQuestion(question);
  const bookmark: Bookmark = {
    branch: b.branch,
    event: b.event,
    title: toSingleLine(title) || b.title,
    text: stripControlChars(text),
    ...(normalized === null ? {} : { question: normalized }),
    ...(view === 'both' ? {} : { view }),
    ...(b.step === undefined ? {} : { step: b.step }),
  };
  const { run } = useRunState.getState();
  if (run === null || JSON.stringify(bookmark) === JSON.stringify(pickBookmarkFields(b))) return;
  await requestOrShowError('Could not save the bookmark', () => saveRunAnnotation(run, bookmark));
}

/** Removes empty answers. Returns null if the question text is empty. */
function normalizeQuestion({ ask, answers, why, hide }: BookmarkQuestion): BookmarkQuestion | null {
  if (toSingleLine(ask) === '') return null;
  const filled = answers.map((a) => ({ ...a, text: toSingleLine(a.text) })).filter((a) => a.text !== '');
  return { ask: toSingleLine(ask), answers: filled, why: toSingleLine(why), ...(hide && { hide }) };
}

export async function removeBookmark({ branch, event }: BookmarkLocation): Promise<void> {
  closeDialog();
  const { run } = useRunState.getState();
  const text = run?.bookmarks.find((b) => b.branch === branch && b.event === event)?.text ?? '';
  // Without the bookmark, a solver would start unrecorded, and the submission would lack its assignment.
  if (parseAssignment(text) !== null)
    return showNotice({ id: 'bookmark', title: 'This bookmark cannot be removed', text: 'It holds the run’s assignment.' });
  const removed = await requestOrShowError('Could not remove the bookmark', () => engine.request('remove-bookmark', { branch, event }));
  if (removed === null) return;
  const bookmark = pickBookmarkFields(removed);
  showNotice({
    id: `bookmark:${branch}:${event}`,
    title: 'The bookmark was removed',
    text: `“${verbatim(removed.title)}”, at event ${formatInteger(event)}.`,
    action: {
      label: 'Undo',
      run: () => void requestOrShowError('Could not restore the bookmark', () => engine.request('put-bookmark', { bookmark })),
    },
  });
}

/** Saves the run's title, author and notes, and resolves to true on success. An empty title keeps the old title. */
export async function saveRunMetadata(run: RunViewModel, title: string, author: string, notes: string): Promise<boolean> {
  const fields = {
    title: stripControlChars(title).trim() || run.title,
    author: stripControlChars(author).trim(),
    notes: stripControlChars(notes),
  };
  if (fields.title === run.title && fields.author === run.author && fields.notes === run.notes) return true;
  return (await requestOrShowError('Could not save the notes', () => saveRunAnnotation(run, fields))) !== null;
}

const toSingleLine = (text: string): string => stripControlChars(text.replaceAll(/\s+/g, ' ')).trim();

/** Removes control characters and lone surrogates, which pasted text may contain. */
export const stripControlChars = (text: string): string => text.replace(/[^\P{Cc}\n\t]|\p{Surrogate}/gu, '');
