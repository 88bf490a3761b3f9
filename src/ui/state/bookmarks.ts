// Navigates and edits bookmarks and run notes. Edits are saved as the user types, and a removal can be undone from its notice. Loaded
// lazily.
import { create } from 'zustand';
import type { EventNumber } from '../../base/units.ts';
import { bookmarkOf, type Bookmark, type BookmarkQuestion } from '../../core/history/about.ts';
import type { RunFrame } from '../../runtime/host/protocol.ts';
import { attempt, seek, switchBranch } from './actions.ts';
import { bookmarkAfter, bookmarkAt, isOnWay } from './bookmarks-on-way.ts';
import { closeDialog, openDialog } from './choices.ts';
import { engine } from './engine.ts';
import { saveRunText } from './run-drafts.ts';
import { showNotice, useRunState } from './run-state.ts';

const MAX_TITLE = 120;

/** The bookmark being edited in the dialog. */
export const useEdited = create<{ readonly place: Place | null }>()(() => ({ place: null }));

export interface Place {
  readonly branch: number;
  readonly event: EventNumber;
}

/** Seeks to a bookmark, switching branches if necessary. */
export async function goToBookmark({ branch, event }: Place): Promise<void> {
  const { run } = useRunState.getState();
  if (run !== null && !isOnWay(run, { branch, event })) await switchBranch(branch);
  await seek(event);
}

export async function walkBookmarks(direction: 1 | -1): Promise<void> {
  const { run, frame } = useRunState.getState();
  if (run === null || frame === null) return;
  const to = bookmarkAfter(run, frame.event, direction);
  if (to !== undefined) return goToBookmark(to);
  const none = run.bookmarks.length === 0;
  const title = none
    ? 'There are no bookmarks'
    : direction === 1
      ? 'No bookmark comes after this moment'
      : 'No bookmark lies before this moment';
  showNotice({
    id: 'key',
    tone: 'info',
    title,
    text: none ? 'B puts one at the moment that is shown.' : 'This run, in the rail, lists them all.',
  });
}

/** Opens the editor for the bookmark at the displayed event, first creating and storing one if necessary. */
export async function bookmarkHere(): Promise<void> {
  const { run, frame, playing } = useRunState.getState();
  const current = run?.branches.find((b) => b.current);
  if (run === null || frame === null || current === undefined) return;
  const { event } = frame;
  if (playing) {
    await attempt('It does not pause', () => engine.request('pause'));
    await seek(event);
  }
  const there = bookmarkAt(run, event);
  if (there !== undefined) return edit(there);
  const bookmark = { branch: current.id, event, title: clean(frame.sentence).slice(0, MAX_TITLE), text: '' };
  const put = await attempt('The bookmark was not added', () => engine.request('put-bookmark', { bookmark }));
  if (put !== null) edit(put);
}

export function edit({ branch, event }: Place): void {
  useEdited.setState({ place: { branch, event } });
  openDialog('bookmark');
}

/** The editable fields of a bookmark. */
export interface Words {
  readonly title: string;
  readonly text: string;
  readonly question: BookmarkQuestion | null;
}

/** Saves a bookmark's fields. An empty title keeps the old title, and an empty question is omitted. */
export async function keepBookmark(b: Bookmark, { title, text, question }: Words): Promise<void> {
  const asked = question === null ? null : tidied(question);
  const bookmark: Bookmark = {
    branch: b.branch,
    event: b.event,
    title: line(title) || b.title,
    text: clean(text),
    ...(asked === null ? {} : { question: asked }),
  };
  const { run } = useRunState.getState();
  if (run === null || JSON.stringify(bookmark) === JSON.stringify(bookmarkOf(b))) return;
  await attempt('The bookmark stays as it was', () => saveRunText(run, bookmark));
}

/** Removes empty answers. Returns null if the question text is empty. */
function tidied({ ask, answers, why }: BookmarkQuestion): BookmarkQuestion | null {
  if (line(ask) === '') return null;
  return { ask: line(ask), answers: answers.flatMap((a) => (line(a.text) === '' ? [] : [{ ...a, text: line(a.text) }])), why: line(why) };
}

export async function removeBookmark({ branch, event }: Place): Promise<void> {
  closeDialog();
  const gone = await attempt('The bookmark was not removed', () => engine.request('remove-bookmark', { branch, event }));
  if (gone === null) return;
  const bookmark = bookmarkOf(gone);
  showNotice({
    id: `bookmark:${branch}:${event}`,
    tone: 'info',
    title: 'The bookmark was removed',
    text: `“${gone.title}”, at event ${event.toLocaleString('en')}.`,
    action: {
      label: 'Put it back',
      run: () => void attempt('The bookmark was not put back', () => engine.request('put-bookmark', { bookmark })),
    },
  });
}

/** Resolves to whether the fields are stored. An empty title keeps the old title. */
export async function keepAbout(run: RunFrame, title: string, author: string, notes: string): Promise<boolean> {
  const words = { title: clean(title).trim() || run.title, author: clean(author).trim(), notes: clean(notes) };
  if (words.title === run.title && words.author === run.author && words.notes === run.notes) return true;
  return (await attempt('The notes were not saved', () => saveRunText(run, words))) !== null;
}

const line = (text: string): string => clean(text.replaceAll(/\s+/g, ' ')).trim();

/** Removes control characters and lone surrogates, which pasted text may contain. */
export const clean = (text: string): string => text.replace(/[^\P{Cc}\n\t]|\p{Surrogate}/gu, '');
