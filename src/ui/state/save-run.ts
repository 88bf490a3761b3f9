// Saves a run as a trace file. A complete copy needs no code that loads on demand, so it can be saved without a network.
import { verbatim, errorMessageOf } from '../../base/index.ts';
import { chooseCopy } from './audience-prompt.ts';
import { downloadText } from './download.ts';
import { engine } from './engine-client.ts';
import { showNotice } from './notices.ts';
import { markRunSaved } from './unsaved-changes.ts';
import { revealsCode } from '../../core/syntax/has-rule-code.ts';

interface SavedTrace {
  readonly name: string;
  readonly text: string;
}

/** Saves the complete run without asking, for a user who is about to lose it. */
export const saveRunAsFile = (): Promise<void> => withOpenRun((file) => saveCompleteTrace(file, markRunSaved));

export const shareRunAsFile = (): Promise<void> => withOpenRun((file) => shareTraceFile(file, { isOpenRun: true }));

async function withOpenRun(save: (file: SavedTrace) => void | Promise<void>): Promise<void> {
  try {
    await save(await engine.request('save'));
  } catch (error) {
    showNotice({ id: 'saved', tone: 'error', title: 'The run was not saved', text: errorMessageOf(error) });
  }
}

const mayHavePrivateContent = (trace: string): boolean => /"type":"bookmark"|"privateNotes":/.test(trace);

function saveCompleteTrace({ name, text }: SavedTrace, onSaved?: () => void): void {
  downloadText(name, text);
  onSaved?.();
  const notes = mayHavePrivateContent(text) ? ', including any private notes' : '';
  showNotice({
    id: 'saved',
    title: `Saved as ${verbatim(name)}`,
    text: `The file contains the whole run${revealsCode(text) ? ' and your code' : ''}${notes}. Opening it on any device reproduces exactly the same run.`,
  });
}

/** Offers the student copy first. The open run counts as saved only if the file holds all of it. */
export async function shareTraceFile(file: SavedTrace, { isOpenRun = false } = {}): Promise<void> {
  const onSaved = isOpenRun ? markRunSaved : undefined;
  const saveComplete = (): void => saveCompleteTrace(file, onSaved);
  const copies = mayHavePrivateContent(file.text) ? await import('./shared-copy.ts').catch(() => undefined) : undefined;
  if (copies === undefined) return saveComplete();
  await chooseCopy({
    title: 'Save the run as a file',
    confirmLabel: 'Save',
    privateContent: copies.listPrivateTraceContent(file.text),
    isOpenRun,
    share(copy) {
      if (copy.privateContent.length === 0) return saveComplete();
      copies.downloadCopy(file.name, copies.traceFor(copy.audience, file.text), copy);
      if (copy.audience === 'teacher') onSaved?.();
    },
    onError: saveComplete,
  });
}
