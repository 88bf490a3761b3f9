// Moves the slide edits of version 0.2.0 into their run when it is next opened. The draft stays until the run has stored them.
import { formatWordList, pluralize, truncateText } from '../../../base/index.ts';
import { ANNOTATION_LIMITS, bookmarkKeyOf, pickBookmarkFields, type Bookmark } from '../../../core/history/run-annotations.ts';
import type { RunViewModel } from '../../../runtime/host/protocol.ts';
import { requestOrShowError } from '../../../ui/state/controls/actions.ts';
import { bookmarksOnBranchPath, branchOfEvent } from '../../../ui/state/lecture/bookmark-queries.ts';
import { engine } from '../../../ui/state/engine/engine-client.ts';
import { showNotice } from '../../../ui/state/page/notices.ts';
import { useRunState } from '../../../ui/state/engine/run-state.ts';
import { openDrawer } from '../../../ui/state/ui-state.ts';
import { parseSlideKey, slideEditsToBookmarks } from '../model/slide-edits.ts';
import { useSlideDraft } from './slide-draft.ts';

/** The export dialog listed the steps of this many events on each side of the playhead. */
const LISTED_EVENTS = 1_000;
const MAX_CAPTIONS_LENGTH = 120;

export function watchSlideEdits(): void {
  const migrate = (run: RunViewModel | null): void => {
    if (run !== null) void requestOrShowError('Could not move your slide edits into the run', () => migrateSlideEdits(run));
  };
  migrate(useRunState.getState().run);
  useRunState.subscribe(({ run }, before) => run?.token !== before.run?.token && migrate(run));
}

export async function migrateSlideEdits(run: RunViewModel): Promise<void> {
  const draft = useSlideDraft.getState();
  const events = [...draft.skipped, ...Object.keys(draft.captions)].map((key) => parseSlideKey(key).event);
  // Edits beyond the tip belong to another branch.
  if (draft.run !== run.id || run.readOnly || events.length === 0 || Math.max(...events) > run.tipEvent) return;
  const range = { from: Math.max(0, Math.min(...events) - LISTED_EVENTS), to: Math.min(run.tipEvent, Math.max(...events) + LISTED_EVENTS) };
  const steps = await engine.request('steps-between', range);
  const existing = bookmarksOnBranchPath(run, { includeSkipped: true });
  const convert = (skipped: readonly string[]) =>
    slideEditsToBookmarks({ ...draft, skipped }, steps, existing, (event) => branchOfEvent(run, event));
  const fits = new Set([...run.bookmarks, ...convert(draft.skipped)].map(bookmarkKeyOf)).size <= ANNOTATION_LIMITS.bookmarks;
  const skipped = fits ? draft.skipped : [];
  if (useRunState.getState().run?.session !== run.session) return;
  await Promise.all([
    ...convert(skipped).map((bookmark) => engine.request('put-bookmark', { bookmark: pickBookmarkFields(bookmark) })),
    ...(skipped.length > 0 ? [engine.request('lecture', { lecture: 'bookmarks' })] : []),
  ]);
  useSlideDraft.setState({ skipped: [], captions: {} });
  if (skipped.length > 0) return announceSelection(convert(skipped));
  const warning = draft.skipped.length > 0 ? 'This run cannot store your selection of steps, so select them again. ' : '';
  showNotice({ id: 'slide-edits', title: 'Your slide edits are now part of this run', text: `${warning}See Teach > Lecture and notes.` });
}

/** In 0.2.0, the selection applied only to slides. */
function announceSelection(bookmarks: readonly Bookmark[]): void {
  const omitted = bookmarks.filter(({ skipped }) => skipped === true).map(({ title }) => `“${title}”`);
  const sentences = [
    `The lecture and its student copy now show only the ${pluralize(bookmarks.length - omitted.length, 'step')} that you selected for slides.`,
    omitted.length > 0 && `They leave out ${truncateText(formatWordList(omitted), MAX_CAPTIONS_LENGTH)}.`,
    'To include a step, select it again. Its text is kept.',
  ];
  showNotice({
    id: 'slide-edits',
    tone: 'warning',
    title: 'Your slide selection now applies to the lecture',
    text: sentences.filter(Boolean).join(' '),
    action: { label: 'Review the steps', run: () => openDrawer('notes') },
  });
}
