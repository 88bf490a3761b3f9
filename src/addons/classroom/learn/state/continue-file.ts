// Opens a file or a link that a user has received. The same content continues its stored run, and another version can update that run.
import { errorMessageOf } from '../../../../base/index.ts';
import type { FileIdentity } from '../../../../runtime/host/runs/file-identity.ts';
import { engine } from '../../../../ui/state/engine/engine-client.ts';
import { frameSource } from '../../../../ui/state/engine/frame-source.ts';
import { useRunState, type NoticeAction } from '../../../../ui/state/engine/run-state.ts';
import { assignedBookmark, currentBranchOf, findLectureStart } from '../../../../ui/state/lecture/bookmark-queries.ts';
import { showNotice } from '../../../../ui/state/page/notices.ts';
import { goToLectureStart, showNoticeUntilMove } from '../../../../ui/state/playback/play-from-start.ts';
import { goToBookmark } from '../../../../ui/state/playback/step-playback.ts';
import { rememberRecordedEnd } from '../../../../ui/state/runs/detour.ts';
import { findLastPosition } from '../../../../ui/state/runs/last-position.ts';
import type { ReceivedFile } from '../../../../ui/state/runs/open-file.ts';
import { openStoredRun, type OpenRunResult } from '../../../../ui/state/runs/open-run.ts';
import { findRunSource, setRunSource } from '../../../../ui/state/runs/run-sources.ts';
import { useUiState } from '../../../../ui/state/ui-state.ts';
import { setAssignmentPanelOpen } from '../../homework/state/active-assignment.ts';
import { correctOpenCopy } from './correct-copy.ts';
import { findFileCopy, sourceOf, type FileCopy } from './find-file-copy.ts';
import { storeAnswers } from './lecture-answers.ts';
import { askToUpdate, useUpdatePrompt } from './update-prompt.ts';

/** Files open one at a time, so that the second of two equal files finds the run of the first. */
let lastOpening: Promise<unknown> = Promise.resolve();

export function continueFile(received: ReceivedFile): Promise<OpenRunResult> {
  useUpdatePrompt.getState().question?.answer('cancel');
  const opening = lastOpening.then(() => openOrContinue(received));
  lastOpening = opening.catch(() => undefined);
  return opening;
}

async function openOrContinue(received: ReceivedFile): Promise<OpenRunResult> {
  const { name, text, isExact, isBuiltIn } = received;
  const file = await engine.request('identify-file', { name, text }).catch(() => null);
  // Opening the file reports what is wrong with it.
  if (file === null) return received.openNewCopy();
  const openNewCopy = (): Promise<OpenRunResult> => received.openNewCopy(sourceOf(file, !isBuiltIn));
  const copy = await findFileCopy(file, text, isExact).catch(() => null);
  const newCopyAction = { label: 'Open a new copy', run: () => void openNewCopy() };
  if (copy?.content === 'same') return continueCopy(copy, file, received, newCopyAction);
  // The audience view shows no dialog.
  if (copy === null || isBuiltIn || useUiState.getState().lecture !== 'off') return openNewCopy();
  const choice = await askToUpdate({ title: file.title, noun: file.kind === 'run' ? 'run' : 'assignment' });
  if (choice === 'cancel') return { ok: false, error: 'The current run was kept.' };
  return choice === 'update' ? updateCopy(copy, file, received, newCopyAction) : openNewCopy();
}

async function continueCopy(copy: FileCopy, file: FileIdentity, received: ReceivedFile, action: NoticeAction): Promise<OpenRunResult> {
  let isAtLinkedEvent = false;
  const opened = await frameSource.holdDuring(async () => {
    const hasPosition = findLastPosition(copy.id) !== null;
    const result = await openStoredRun(copy.id, copy.title);
    if (!result.ok) return result;
    await engine.request('pause');
    isAtLinkedEvent = await goToLinkedEvent(file, received);
    if (!isAtLinkedEvent && !hasPosition) await goToLectureStart();
    return result;
  });
  if (!opened.ok) return opened;
  if (findRunSource(copy.id)?.file?.version !== file.version) setRunSource(copy.id, sourceOf(file, !received.isBuiltIn));
  rememberRecordedEnd(file.end);
  // The assignment's panel says whose work it shows, and offers to start again.
  if (assignedBookmark(useRunState.getState().run) !== undefined) setAssignmentPanelOpen(true);
  else if (copy.hasWork) {
    const title = 'Your copy of this run is open';
    showNotice({ id: 'continued-copy', title, text: 'It has the changes that you made after you opened it before.', action });
  } else if (!isAtLinkedEvent)
    showNoticeUntilMove({
      id: 'continued-copy',
      title: 'You have opened this run before',
      text: 'It continues where you left it.',
      action,
    });
  return opened;
}

/** Every link has an event. It names a position only if the file would open at another one. Resolves to whether it does. */
async function goToLinkedEvent({ kind, end }: FileIdentity, { event, isExact }: ReceivedFile): Promise<boolean> {
  const run = useRunState.getState().run!;
  const start = kind === 'assignment' ? assignedBookmark(run) : findLectureStart(run);
  if (event === null || (!isExact && event === (start ?? end).event)) return false;
  const branch = run.branches.some(({ id }) => id === end.branch) ? end.branch : currentBranchOf(run);
  await goToBookmark({ branch, event }, branch);
  return true;
}

async function updateCopy(copy: FileCopy, file: FileIdentity, { name, text }: ReceivedFile, action: NoticeAction): Promise<OpenRunResult> {
  const opened = await openStoredRun(copy.id, copy.title);
  if (!opened.ok) return opened;
  const base = findRunSource(copy.id)?.file?.base ?? '';
  const isAssignment = file.kind === 'assignment';
  try {
    const outcome = await correctOpenCopy({
      title: name,
      kind: isAssignment ? 'Assignment' : 'Run',
      text: file.trace ?? text,
      publisher: 'file',
      base,
      isBaseKnown: isAssignment || base !== '',
      record: (run) => setRunSource(run, sourceOf(file, true)),
    });
    if (outcome === 'merged') storeAnswers();
    if (outcome === 'unchanged')
      showNotice({
        id: 'correction',
        title: 'Your copy is up to date',
        text: 'It has everything in this version, and your own work.',
        action,
      });
    if (isAssignment) setAssignmentPanelOpen(true);
    return opened;
  } catch (thrown) {
    const error = errorMessageOf(thrown);
    showNotice({ id: 'correction', tone: 'error', title: `“${copy.title}” was not updated`, text: error, action });
    return { ok: false, error };
  }
}
