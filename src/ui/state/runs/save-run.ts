// Saves a run as a trace file. A complete copy needs no code that loads on demand, so it can be saved without a network.
import { errorMessageOf } from '../../../base/index.ts';
import type { CopyExtent } from '../../../core/scenario/student-copy.ts';
import { chooseCopy } from '../sharing/audience-prompt.ts';
import { downloadText } from '../sharing/download.ts';
import { engine } from '../engine/engine-client.ts';
import { showNotice } from '../page/notices.ts';
import { markRunSaved } from './unsaved-changes.ts';
import { revealsCode } from '../../../core/syntax/has-rule-code.ts';

interface SavedTrace {
  readonly name: string;
  readonly text: string;
  /** Says which steps and answers the file contains. */
  readonly summary?: string;
}

/** Saves the complete run without asking, for a user who is about to lose it. */
export async function saveRunAsFile(): Promise<void> {
  try {
    saveCompleteTrace(await engine.request('save'), markRunSaved);
  } catch (error) {
    showNotice({ id: 'saved', tone: 'error', title: 'The run was not saved', text: errorMessageOf(error) });
  }
}

/** Saves the run with all steps of its lecture. If the code for that cannot be loaded, saves the events that have been played. */
export async function shareRunAsFile({ isForOthers = false } = {}): Promise<void> {
  const sharing = await import('../sharing/shared-run.ts').catch(() => undefined);
  const file = await sharing?.requestSharedRun().catch(() => undefined);
  if (sharing === undefined || file === undefined) return saveRunAsFile();
  await shareTraceFile({ ...file, summary: sharing.describeExtent(file.extent) }, { isOpenRun: true, isForOthers });
}

const mayHavePrivateContent = (trace: string): boolean => /"type":"bookmark"|"privateNotes":/.test(trace);

function saveCompleteTrace({ name, text, summary }: SavedTrace, onSaved?: () => void): void {
  downloadText(name, text);
  onSaved?.();
  const notes = mayHavePrivateContent(text) ? ', including any private notes' : '';
  showNotice({
    id: 'saved',
    title: `Saved as ${name}`,
    text: `The file contains the whole run${revealsCode(text) ? ' and your code' : ''}${notes}. ${summary || 'Opening it on any device reproduces exactly the same run.'}`,
  });
}

interface SharingOptions {
  readonly isOpenRun?: boolean;
  /** Set for a file that is sent instead of a link. Otherwise, a file with work on an assignment is the user's own, and keeps everything. */
  readonly isForOthers?: boolean;
  readonly extent?: CopyExtent;
}

/** Offers the student copy first. The open run counts as saved only if the file holds all of it. */
export async function shareTraceFile(file: SavedTrace, options: SharingOptions = {}): Promise<void> {
  const { isOpenRun = false, isForOthers = false, extent = 'lecture' } = options;
  const onSaved = isOpenRun ? markRunSaved : undefined;
  const saveComplete = (): void => saveCompleteTrace(file, onSaved);
  const copies = mayHavePrivateContent(file.text) ? await import('../sharing/shared-copy.ts').catch(() => undefined) : undefined;
  if (copies === undefined) return saveComplete();
  const privateContent = copies.listPrivateTraceContent(file.text, extent);
  if (privateContent.includes('work') && !isForOthers)
    return saveCompleteTrace(
      { ...file, summary: 'It has the work on the assignment. To pass on only the assignment, copy a link.' },
      onSaved,
    );
  await chooseCopy({
    title: 'Save the run as a file',
    confirmLabel: 'Save',
    privateContent,
    isOpenRun,
    async share(copy) {
      if (copy.privateContent.length === 0) return saveComplete();
      copies.downloadCopy(file.name, await copies.traceForAudience(copy, file.text, extent), copy);
      if (copy.audience === 'teacher') onSaved?.();
    },
    onError: saveComplete,
  });
}
