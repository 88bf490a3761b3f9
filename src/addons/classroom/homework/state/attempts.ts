// Starts and continues a student's attempts at the open assignment. Each attempt is a run of its own.
import { runJob } from '../../../../runtime/jobs/run-job.ts';
import type { BookmarkViewModel } from '../../../../runtime/host/protocol.ts';
import { requestOrShowError } from '../../../../ui/state/controls/actions.ts';
import { engine } from '../../../../ui/state/engine/engine-client.ts';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';
import { showNotice } from '../../../../ui/state/page/notices.ts';
import { openStoredRun } from '../../../../ui/state/runs/open-run.ts';
import { traceForAudience } from '../../../../ui/state/sharing/shared-copy.ts';
import { resetAssignmentCode } from './assignment-code.ts';
import { isPreviewOpen, recordPreview } from './assignment-draft.ts';
import { findAttempt } from './find-attempt.ts';
import { findCopy, type NewCopy } from '../../../../ui/state/documents/copies.ts';
import type { Copy, DocumentVersion } from '../../../../core/documents/copy.ts';
import { openTraceFile } from '../../../../ui/state/runs/open-file.ts';
import { findAssignmentBookmark } from '../../../../core/documents/student-copy.ts';
import { readTrace, writeTrace } from '../../../../core/trace/trace-file.ts';
import { unwrapOrReject } from '../../../../runtime/host/rejected-error.ts';

const readOpenRun = async (): Promise<string> => (await engine.request('save')).text;

export const unstartVariant = (trace: string): Promise<string> => runJob('unstartVariant', trace);

/**
 * Opens a trace as another copy of the open assignment. Its file, link or course address then continues whichever attempt was used last. An
 * attempt that begins in a preview is part of that preview.
 */
export async function openAttempt(name: string, text: string): Promise<boolean> {
  const [isPreview, earlier] = [isPreviewOpen(), findCopy(useRunState.getState().run?.id)];
  const { ok } = await openTraceFile(
    { name, text: withTitleOfAssignment(text) },
    { copy: earlier?.document && toNewAttempt(earlier, earlier.document) },
  );
  if (ok && isPreview) recordPreview(useRunState.getState().run!.id);
  return ok;
}

/** The user may have renamed the run from which the attempt is made. */
function withTitleOfAssignment(trace: string): string {
  const { run, digests } = unwrapOrReject(readTrace(trace));
  return writeTrace({ ...run, title: findAssignmentBookmark(trace)?.title ?? run.title }, digests);
}

/** A saved submission does not tell which version of the assignment it has. */
const toNewAttempt = ({ purpose, replaced, item, start }: Copy, document: DocumentVersion): NewCopy =>
  document.kind === 'submission'
    ? { purpose, document: { ...document, kind: 'assignment', checksum: '' } }
    : { purpose, document, replaced, item, start };

/** Continues the student's last attempt at the open assignment, or else opens their variant as a new run. */
export async function openVariant(title: string, student: string): Promise<void> {
  await requestOrShowError('Your variant could not be created', async () => {
    const text = await runJob('makeVariant', { trace: await readOpenRun(), student });
    const earlier = await findAttempt(unwrapOrReject(readTrace(text)).run.header.student!);
    await (earlier === null ? openAttempt(title, text) : openStoredRun(earlier.id, earlier.title));
  });
}

/** Opens the unstarted assignment, or the same variant of it, as a new run. For levels, `code` stays with the earlier attempt. */
export async function startAgain({ title, assignment }: BookmarkViewModel, code?: string): Promise<void> {
  const earlier = useRunState.getState().run!;
  const { student } = earlier;
  const text = await requestOrShowError('The assignment was not started again', async () => {
    if (code !== undefined && earlier.submittedCode === undefined && !earlier.readOnly)
      await engine.request('submit-code', { submittedCode: code });
    const trace = await traceForAudience({ audience: 'students' }, await readOpenRun());
    return student === undefined || assignment?.variants === undefined ? trace : runJob('makeVariant', { trace, student });
  });
  if (text === null || !(await openAttempt(title, text))) return;
  if (code !== undefined) resetAssignmentCode(assignment!.goals);
  if (earlier.storage.kind !== 'indexeddb') return;
  const action = { label: 'Back to that attempt', run: () => void openStoredRun(earlier.id, earlier.title) };
  showNotice({ id: 'attempt', title: 'You have started again', text: 'The earlier attempt is in My runs.', action });
}
