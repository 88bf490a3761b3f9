// Creates, shares and submits assignments. The engine produces the trace; this module downloads, links to or opens that trace.
import { pluralize } from '../../../../base/index.ts';
import { cleanTypedLine } from '../../../../core/scenario/typed-text.ts';
import type { BookmarkViewModel, EngineReplies } from '../../../../runtime/host/protocol.ts';
import { unwrapOrReject } from '../../../../runtime/host/rejected-error.ts';
import { runJob } from '../../../../runtime/jobs/run-job.ts';
import { requestOrShowError, showBranchEvent } from '../../../../ui/state/controls/actions.ts';
import { downloadText } from '../../../../ui/state/sharing/download.ts';
import { engine } from '../../../../ui/state/engine/engine-client.ts';
import { showNotice } from '../../../../ui/state/page/notices.ts';
import { openTraceFile } from '../../../../ui/state/runs/open-file.ts';
import { buildTraceLink } from '../../../../ui/state/sharing/share-link.ts';
import type { LinkedItem } from '../../../../ui/state/sharing/share.ts';
import type { SubmittedBranch } from '../job/best-branch.ts';
import { formatPoints } from '../model/describe-goal.ts';
import { submissionFileNameOf } from '../model/submission-file-name.ts';
import {
  discardAssignmentDraft,
  markDraftShared,
  moveDraftHere,
  printDraft,
  recordPreview,
  useAssignmentDraft,
  type AssignmentDraft,
} from './assignment-draft.ts';
import { pausePlayback } from '../../../../ui/state/playback/playback.ts';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';
import { goToBookmark } from '../../../../ui/state/playback/step-playback.ts';
import { openDialog, useUiState } from '../../../../ui/state/ui-state.ts';
import { stampContent, stampRun } from '../../../../ui/state/documents/stamps.ts';
import { editCopy } from '../../../../ui/state/documents/copies.ts';
import { withStamp } from '../../../../core/trace/document-stamp.ts';
import { randomId } from '../../../../ui/state/content/content-store.ts';

export function requestAssignment(draft: AssignmentDraft): Promise<EngineReplies['assignment']> {
  const bookmark = { title: cleanTypedLine(draft.title).trim() || 'An assignment', text: printDraft(draft) };
  return draft.kind === 'levels' ? runJob('makeLevelAssignment', bookmark) : engine.request('assignment', bookmark);
}

/** Makes the file for students. The draft has a record of its own, because one run can be the start of several assignments. */
async function shareAssignment(draft: AssignmentDraft): Promise<EngineReplies['assignment']> {
  const file = await requestAssignment(draft);
  const documentId = useAssignmentDraft.getState().documentId || randomId();
  const id = `assignment-${documentId}`;
  const text = withStamp(file.text, stampContent(id, file.text, documentId));
  editCopy(id, (copy) => (copy.source = draft.run));
  markDraftShared(printDraft(draft), draft.startKey, documentId);
  return { ...file, text };
}

const NOT_CREATED = 'The assignment could not be created';

/** Downloads the assignment as a file. Resolves to whether it succeeded. */
export async function downloadAssignment(draft: AssignmentDraft): Promise<boolean> {
  const file = await requestOrShowError(NOT_CREATED, () => shareAssignment(draft));
  if (file === null) return false;
  downloadText(file.name, file.text);
  showNotice({
    id: 'assignment',
    title: `Saved as ${file.name}`,
    text: 'Give this file to your students. They open it in Synod, solve it, and submit a file. Keep a copy to grade the submissions against.',
    showsInDialog: true,
  });
  return true;
}

export const toSharedAssignment = (draft: AssignmentDraft): LinkedItem => ({
  subject: 'assignment',
  description: 'Each student gets a copy of the whole assignment.',
  build: async () => {
    const { text, event } = await shareAssignment(draft);
    return buildTraceLink(draft.title.trim() || 'An assignment', text, event);
  },
  saveFile: () => downloadAssignment(draft),
});

/** Opens the assignment as a student would, as a separate run. Opening the editor from that run leads back to the draft. */
export async function previewAssignment(draft: AssignmentDraft): Promise<boolean> {
  const file = await requestOrShowError(NOT_CREATED, () => requestAssignment(draft));
  if (file === null || !(await openTraceFile({ name: file.name, text: file.text })).ok) return false;
  recordPreview(useRunState.getState().run!.id);
  return true;
}

/** Opens the editor at the start of the open assignment. An unshared draft of another run is replaced, with undo. */
export async function editOpenAssignment(bookmark: BookmarkViewModel): Promise<void> {
  await goToBookmark(bookmark);
  const draft = useAssignmentDraft.getState();
  const isThisAssignment = draft.session === useRunState.getState().run?.session && draft.original !== null;
  if (draft.edited && !draft.shared && !isThisAssignment) {
    const restore = discardAssignmentDraft();
    const undo = (): void => {
      const { startKey } = useAssignmentDraft.getState();
      restore();
      if (useUiState.getState().dialog === 'assign') moveDraftHere(startKey);
    };
    showNotice({
      id: 'replaced:assignment-draft',
      title: 'This assignment replaced your draft',
      text: `You had not saved “${draft.title}”.`,
      action: { label: 'Undo', run: undo },
      showsInDialog: true,
    });
  }
  openDialog('assign');
}

/** Downloads the run as a submission file named after the student. An assignment of levels needs `submittedCode`. */
export async function downloadSubmission(assigned: BookmarkViewModel, author: string, submittedCode?: string): Promise<void> {
  await pausePlayback();
  let run = useRunState.getState().run!;
  const saved = await requestOrShowError('The submission was not saved', async (): Promise<SubmittedBranch> => {
    if (submittedCode !== undefined && !run.readOnly) await engine.request('submit-code', { submittedCode });
    const { text } = await engine.request('save');
    // A read-only tab has now loaded the other tab's work.
    run = useRunState.getState().run!;
    if (run.readOnly && run.author.trim() === '') throw new Error('The assignment is open in another tab. Enter your name there.');
    if (submittedCode === undefined) return run.branches.length > 1 ? runJob('chooseSubmittedBranch', text) : { trace: text, other: null };
    // All tabs share the code, but only the tab that owns the run can store it there.
    const { withSubmittedCode } = await import('../model/submitted-code.ts');
    return { trace: unwrapOrReject(withSubmittedCode(text, submittedCode)), other: null };
  });
  if (saved === null) return;
  const name = submissionFileNameOf(run.readOnly ? run.author : author, run.student, assigned.title);
  downloadText(name, await stampRun(run.id, saved.trace));
  const { other } = saved;
  if (other === null)
    return showNotice({
      id: 'handed-in',
      title: `Saved as ${name}`,
      text: `This file contains your ${submittedCode === undefined ? 'run' : 'code'}, your answer and your name. Synod has not sent it anywhere, so submit it to your teacher.`,
    });
  const { name: branchName, tipEvent } = run.branches.find(({ id }) => id === other.branch)!;
  const goals = `${other.reachedGoals} of ${pluralize(assigned.assignment!.goals.length, 'goal')}`;
  const isStillOpen = useRunState.getState().run?.session === run.session;
  showNotice({
    id: 'handed-in',
    // A phone shows only the title.
    title: 'Saved your best branch, not this one',
    text: `“${branchName}” reaches ${goals} (${formatPoints(other.hundredths / 100)}). The file is ${name}. Synod has not sent it anywhere, so submit it to your teacher.`,
    action: isStillOpen ? { label: 'Show that branch', run: () => void showBranchEvent(other.branch, tipEvent) } : undefined,
  });
}
