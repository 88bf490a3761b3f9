// What the page knows about a run's content without reading the run.
import { fingerprintOf, listWork } from '../../core/documents/work.ts';
import type { Run } from '../../core/history/run.ts';
import { findAssignment } from '../../core/scenario/find-assignment.ts';
import type { RunViewModel, StoredRunSummary } from '../host/protocol.ts';

export function summarizeWork(run: Omit<Run, 'current'>): Pick<RunViewModel, 'work' | 'touched'> {
  const work = fingerprintOf(run);
  return { work, touched: listWork(work).length > 0 };
}

export function summarizeContent(
  run: Omit<Run, 'current'>,
): Pick<StoredRunSummary, 'title' | 'work' | 'touched' | 'attempt' | 'hasPrivateNotes'> {
  const { title, author, privateNotes = '', bookmarks, header } = run;
  const others = bookmarks.filter(({ text }) => findAssignment(text) === null);
  return {
    title,
    ...summarizeWork(run),
    attempt: others.length < bookmarks.length ? { student: author || (header.student ?? ''), variant: header.student } : undefined,
    hasPrivateNotes: privateNotes !== '' || others.some(({ text }) => text !== ''),
  };
}
