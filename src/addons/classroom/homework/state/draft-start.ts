// Brings the page to the start of the assignment that the editor shows. The editor reads the cluster at the displayed event, and neither a
// preview nor a variant may become the start by accident.
import { readTrace } from '../../../../core/trace/trace-file.ts';
import { toFlattenedRun } from '../../../../core/trace/exports/replay-events.ts';
import { unwrapOrReject } from '../../../../runtime/host/rejected-error.ts';
import { requestOrShowError } from '../../../../ui/state/controls/actions.ts';
import { engine } from '../../../../ui/state/engine/engine-client.ts';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';
import { assignedBookmark } from '../../../../ui/state/lecture/bookmark-queries.ts';
import { pausePlayback } from '../../../../ui/state/playback/playback.ts';
import { goToBookmark } from '../../../../ui/state/playback/step-playback.ts';
import { openTraceFile } from '../../../../ui/state/runs/open-file.ts';
import { openStoredRun } from '../../../../ui/state/runs/open-run.ts';
import { keepDialogDuring } from '../../../../ui/state/runs/run-scope.ts';
import { traceForAudience } from '../../../../ui/state/sharing/shared-copy.ts';
import { startKeyOf } from '../model/start-key.ts';
import {
  discardAssignmentDraft,
  isPreviewOpen,
  moveDraftHere,
  startAssignmentDraft,
  useAssignmentDraft,
  type AssignmentDraft,
} from './assignment-draft.ts';
import { findCopy } from '../../../../ui/state/documents/copies.ts';

export type DraftStart = Pick<AssignmentDraft, 'run' | 'branch' | 'event' | 'startKey'>;

export interface PreparedDraft {
  /** The earlier start of an edited draft that has moved to the displayed event, or null. */
  readonly movedFrom: DraftStart | null;
}

/** React may mount the editor twice, which must not open two runs. */
let preparing: Promise<PreparedDraft | null> | null = null;

/** Prepares the draft for the editor. Resolves to null if the page could not go to its start. */
export const prepareDraft = (): Promise<PreparedDraft | null> =>
  (preparing ??= requestOrShowError('The editor could not be opened', () => keepDialogDuring(goToDraftStart)).finally(
    () => (preparing = null),
  ));

async function goToDraftStart(): Promise<PreparedDraft | null> {
  // Pause, because the displayed state is the students' starting point.
  if (useRunState.getState().playing) await pausePlayback();
  if (isPreviewOpen()) return (await leavePreview()) ? { movedFrom: null } : null;
  const { run, frame } = useRunState.getState();
  const isAtVariantStart = run?.student !== undefined && assignedBookmark(run)?.event === frame?.event;
  if (isAtVariantStart && !(await openUnstarted(await readOpenRun()))) return null;
  const startKey = await readStartKey();
  const earlier = useAssignmentDraft.getState();
  startAssignmentDraft(startKey);
  const hasMoved =
    useAssignmentDraft.getState().edited && earlier.kind === 'run' && earlier.startKey !== '' && earlier.startKey !== startKey;
  return { movedFrom: hasMoved ? earlier : null };
}

/** Returns to the run in which the draft was made. If that run has lost the start, the preview provides it. */
async function leavePreview(): Promise<boolean> {
  const preview = await readOpenRun();
  const { id } = useRunState.getState().run!;
  if (!(await goToStart(useAssignmentDraft.getState()))) {
    const { run } = useRunState.getState();
    const bookmark = run?.id === id && run.student === undefined ? assignedBookmark(run) : undefined;
    if (bookmark !== undefined) await goToBookmark(bookmark);
    else if (!(await openUnstarted(preview))) return false;
  }
  moveDraftHere(await readStartKey());
  return true;
}

/** Resolves to whether the page now displays the start. */
async function goToStart({ run, branch, event, startKey }: DraftStart): Promise<boolean> {
  if (run !== useRunState.getState().run?.id) {
    const stored = (await engine.request('runs')).find(({ id }) => id === run);
    if (stored === undefined || !(await openStoredRun(run, stored.title)).ok) return false;
  }
  if (!useRunState.getState().run!.branches.some(({ id, tipEvent }) => id === branch && tipEvent >= event)) return false;
  await goToBookmark({ branch, event }, branch);
  return (await readStartKey()) === startKey;
}

/** Moves the draft back to an earlier start. */
export async function restoreDraftStart(start: DraftStart): Promise<void> {
  await requestOrShowError('The earlier start was not restored', async () => {
    const isRestored = await keepDialogDuring(() => goToStart(start));
    moveDraftHere(await readStartKey());
    if (!isRestored) throw new Error('Its run or its branch no longer exists.');
  });
}

/** Returns to the shared draft that a new one has replaced, and to its start. */
export function resumeReplacedDraft(): Promise<void> {
  const replaced = useAssignmentDraft.getState().replaced!;
  useAssignmentDraft.setState({ ...replaced, replaced: null });
  return restoreDraftStart(replaced);
}

const readOpenRun = async (): Promise<string> => (await engine.request('save')).text;

/** The new run remembers the open run's document, so that the edited assignment becomes a version of it. */
async function openUnstarted(trace: string): Promise<boolean> {
  const copy = { purpose: 'scratch', document: findCopy(useRunState.getState().run!.id)?.document } as const;
  return (await openTraceFile({ name: 'The assignment', text: await traceForAudience({ audience: 'students' }, trace) }, { copy })).ok;
}

async function readStartKey(): Promise<string> {
  const { text } = await engine.request('assignment', { title: 'The start', text: '' });
  const { header, journal, events } = toFlattenedRun(unwrapOrReject(readTrace(text)).run);
  return startKeyOf({ header, journal, startEvent: events });
}

/** Replaces the draft with a new one at the displayed event. Returns a function that restores the old draft. */
export function restartAssignmentDraft(): () => void {
  const { startKey } = useAssignmentDraft.getState();
  const restore = discardAssignmentDraft();
  startAssignmentDraft(startKey);
  return restore;
}

/** Returns the traces in which the teacher may have solved the draft: the open run, and the previews that are still stored. */
export async function readSolutionRuns(): Promise<readonly string[]> {
  const { previews } = useAssignmentDraft.getState();
  const traces = [await readOpenRun()];
  const stored = previews.length === 0 ? [] : (await engine.request('runs')).map(({ id }) => id);
  for (const run of previews.filter((id) => stored.includes(id)).reverse()) {
    // A preview that is open in another tab cannot be read.
    const saved = await engine.request('save-run', { run }).catch(() => null);
    if (saved !== null) traces.push(saved.text);
  }
  return traces;
}
