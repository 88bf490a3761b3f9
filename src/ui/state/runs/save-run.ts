// Saves a run as a trace file. A complete copy needs no code that loads on demand, so it can be saved without a network.
import { errorMessageOf } from '../../../base/index.ts';
import { saveSharedFile } from '../sharing/share.ts';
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
export const shareRunAsFile = (): Promise<void> =>
  import('../sharing/shared-run.ts').then(({ saveRunOrAsk }) => saveRunOrAsk(() => void saveRunAsFile())).catch(saveRunAsFile);

const mayHavePrivateContent = (trace: string): boolean => /"type":"bookmark"|"privateNotes":/.test(trace);

export function saveCompleteTrace({ name, text, summary }: SavedTrace, onSaved?: () => void): void {
  downloadText(name, text);
  onSaved?.();
  const notes = mayHavePrivateContent(text) ? ', including any private notes' : '';
  showNotice({
    id: 'saved',
    title: `Saved as ${name}`,
    text: `The file contains the whole run${revealsCode(text) ? ' and your code' : ''}${notes}. ${summary || 'Opening it on any device reproduces exactly the same run.'}`,
  });
}

export const SAVED_WORK = 'It has the work on the assignment. To pass on only the assignment, use Share.';

/** Saves a run that is not open, and offers its student copy first. Work on an assignment is the user's own, and is kept. */
export async function shareTraceFile(file: SavedTrace): Promise<void> {
  const saveComplete = (): void => saveCompleteTrace(file);
  const copies = mayHavePrivateContent(file.text) ? await import('../sharing/shared-copy.ts').catch(() => undefined) : undefined;
  if (copies === undefined) return saveComplete();
  const privateContent = copies.listPrivateTraceContent(file.text);
  if (privateContent.length === 0) return saveComplete();
  if (privateContent.includes('work')) return saveCompleteTrace({ ...file, summary: SAVED_WORK });
  await saveSharedFile(
    {
      subject: 'run',
      description: `Saves ${file.name}.`,
      listPrivateContent: () => privateContent,
      saveFile: async (copy) => copies.downloadCopy(file.name, await copies.traceForAudience(copy, file.text), copy),
    },
    saveComplete,
  );
}
