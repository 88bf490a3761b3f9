// An assignment's run contains its own start, so the work on it can be found without the teacher's file.
import type { Bookmark } from '../history/run-annotations.ts';
import { FIRST_BRANCH_NAME, type Run } from '../history/run.ts';
import { parseAssignment, printAssignment } from '../scenario/assignment.ts';
import { fingerprintOf, listWork, type WorkFingerprint, type WorkKind } from './work.ts';

type AssignmentRun = Omit<Run, 'current'>;

/** Returns the fingerprint that the run had before anybody worked on it. `task` is the bookmark that holds its assignment. */
export function fingerprintOfStart(run: AssignmentRun, task: Bookmark): WorkFingerprint {
  const { solversUsed, ...assignment } = parseAssignment(task.text)!;
  const root = run.branches.find(({ parent }) => parent === null)!;
  return fingerprintOf({
    title: run.title,
    author: '',
    notes: '',
    header: run.header,
    ...(run.lecture && { lecture: run.lecture }),
    bookmarks: [solversUsed === undefined ? task : { ...task, text: printAssignment(assignment) }],
    branches: [run.branches.length === 1 ? root : { ...root, name: FIRST_BRANCH_NAME }],
    journal: new Map([[root.id, (run.journal.get(root.id) ?? []).filter(({ event }) => event < task.event)]]),
  });
}

export const listWorkOnAssignment = (run: AssignmentRun, task: Bookmark): WorkKind[] =>
  listWork(fingerprintOf(run), fingerprintOfStart(run, task));

/**
 * Whether the run is an assignment as a teacher keeps it, perhaps with private notes and other bookmarks. Even an event without an action
 * starts it, because it shows what follows the start.
 */
export function isUnstartedAssignment({ privateNotes: _privateNotes, ...run }: AssignmentRun): boolean {
  const task = run.bookmarks.find(({ text }) => parseAssignment(text) !== null);
  if (task === undefined || run.branches.length > 1 || run.branches[0]!.tip > task.event) return false;
  return listWorkOnAssignment({ ...run, bookmarks: [task] }, task).length === 0;
}
