// Tells the user what an update has changed, and where the work is that could not carry over.
import { formatWordList, pluralize } from '../../../base/index.ts';
import { useRunState } from '../engine/run-state.ts';
import { showNotice } from '../page/notices.ts';
import { openStoredRun } from '../runs/open-run.ts';
import { findCopy } from './copies.ts';
import { nounOf } from './open-document.ts';
import type { CompletedUpdate } from './update-run.ts';

const CHANGE_NAMES: Readonly<Record<CompletedUpdate['changes'][number], string>> = {
  question: 'the question',
  questions: 'a question',
  goals: 'the goals',
  deadline: 'the time limit',
  points: 'the points',
  allowed: 'the allowed actions',
};

/** `updates` are those of the run `id`, or of the parts of the lecture `id`. `removedWork` counts the parts with work that a lecture no longer has. */
export function announceUpdate(id: string, updates: readonly CompletedUpdate[], removedWork = 0): void {
  const { document, item } = findCopy(id)!;
  const { kind, title } = document!;
  if (kind !== 'lecture' && updates.every(({ outcome }) => outcome === 'unchanged')) {
    if (item === undefined) showNotice({ id: 'correction', title: 'Your copy is up to date', text: 'It has everything in this version.' });
    return;
  }
  const earlierWork = updates.find((update) => update.earlierWork !== null)?.earlierWork ?? null;
  const movedBookmarks = updates.reduce((sum, update) => sum + (update.movedBookmarks ?? 0), 0);
  const changes = [...new Set(updates.flatMap((update) => update.changes))].map((change) => CHANGE_NAMES[change]);
  const names = [...(earlierWork === null ? [] : ['the starting run']), ...changes];
  const sentences = [
    earlierWork === null ? 'Your work is kept.' : 'Your work on the earlier run cannot carry over. It is in My runs.',
    earlierWork !== null && kind === 'assignment' && useRunState.getState().run?.notes !== '' && 'Your written answer was copied.',
    movedBookmarks > 0 && `The run’s private notes now have the text of ${pluralize(movedBookmarks, 'replaced lecture step')}.`,
    removedWork > 0 && `My runs still has ${pluralize(removedWork, 'removed part')} that you have worked on.`,
  ];
  const subject = item === undefined ? 'The new version' : 'Your teacher';
  const noun = nounOf(kind, item !== undefined);
  const plainTitle = item === undefined ? `The ${noun} was updated` : `Your teacher updated this ${noun}`;
  showNotice({
    id: 'correction',
    tone: names.length + movedBookmarks + removedWork > 0 ? 'warning' : 'info',
    title: names.length > 0 ? `${subject} changed ${formatWordList(names)}` : plainTitle,
    text: sentences.filter(Boolean).join(' '),
    action: earlierWork === null ? undefined : { label: 'Open my earlier work', run: () => void openStoredRun(earlierWork, title) },
  });
}
