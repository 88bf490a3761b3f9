// Handles dropped and pasted content. Opens a run, a lesson or a link, and reports any other input. Loaded on demand.
import { findUrlFragments, type FragmentParams } from '../base/index.ts';
import { SUPPORTED_FORMS_ADVICE } from '../core/syntax/detect-sequence.ts';
import { classifyText, describeUntitledLesson, mayBeTable, opensInTableEditor } from '../runtime/files/file-kinds.ts';
import { OPENED_FILES_MESSAGE } from '../runtime/files/opened-files.ts';
import { dismissImportError, openTraceFile, showImportError } from '../ui/state/runs/open-file.ts';
import { useReplaceRunPrompt } from '../ui/state/runs/unsaved-changes.ts';
import { isSelfContainedLink, navigate } from './router.ts';
import { listFeatureHooks, type DroppedFiles } from '../ui/state/feature-registry.ts';

/** Contents of a drop or paste, captured during the event because the browser revokes access afterward. */
export interface DropOrPasteContent extends DroppedFiles {
  readonly text: string;
}

export type ImportedText =
  | { readonly kind: 'link'; readonly params: FragmentParams }
  /** The `trace` kind covers the content of any file that Synod recognizes, which is opened or refused like that file. */
  | { readonly kind: 'trace'; readonly text: string }
  | { readonly kind: 'table' }
  | { readonly kind: 'refused'; readonly why: string }
  | { readonly kind: 'nothing' };

const UNRECOGNIZED_TEXT_MESSAGE = [
  'The text was not recognized.',
  OPENED_FILES_MESSAGE,
  SUPPORTED_FORMS_ADVICE,
  'For other forms of tables, choose Scenarios > Start from a table or diagram.',
].join(' ');

/** Handles files that were dropped, or pasted from a file manager. */
export async function importDroppedFiles(dropped: DroppedFiles): Promise<void> {
  if (isConfirmationOpen()) return;
  dismissImportError();
  for (const importDrop of listFeatureHooks('importDrop')) if (await importDrop(dropped)) return;
  const [file] = dropped.files;
  if (file === undefined) showImportError(`The dropped or pasted item is not a file or text. ${OPENED_FILES_MESSAGE}`);
  else await openTraceFile(file);
}

export async function importPastedContent(pasted: DropOrPasteContent): Promise<void> {
  if (pasted.files.length + pasted.folders.length > 0) return importDroppedFiles(pasted);
  const classified = classifyImportedText(pasted.text);
  if (isConfirmationOpen() || classified.kind === 'nothing') return;
  dismissImportError();
  if (classified.kind === 'link') await navigate(classified.params);
  else if (classified.kind === 'trace')
    await openTraceFile({ name: 'The pasted text', text: classified.text }, { offersPlayback: true, continues: true });
  // As a file, the text keeps its case and its line numbers, which the cleaning of a scenario would change.
  else if (classified.kind === 'table') await openTraceFile(new File([pasted.text], 'The pasted text'));
  else showImportError(classified.why);
}

/** Classifies text by its syntax only. The content is validated when it is opened. */
export function classifyImportedText(text: string): ImportedText {
  const trimmed = text.trim();
  const kind = classifyText(trimmed);
  if (opensInTableEditor(kind)) return { kind: 'table' };
  if (trimmed.startsWith('{') || kind !== null) return { kind: 'trace', text: trimmed };
  // Look for links only after ruling out whole files, because a lesson or a run's notes may contain a link.
  const fragments = findUrlFragments(trimmed);
  const params = fragments.find(isSelfContainedLink);
  if (params !== undefined) return { kind: 'link', params };
  if (mayBeTable(trimmed)) return { kind: 'table' };
  if (!/\s/.test(trimmed) && fragments.some((fragment) => fragment.has('event')))
    return {
      kind: 'refused',
      why: `This address refers to a run stored in a browser, but does not contain the run. To share a run, choose Share > Copy a link.`,
    };
  if (/\.synod(\.json)?$/.test(trimmed) && trimmed.length < 300)
    return {
      kind: 'refused',
      why: `“${trimmed}” is only the name of a file. Drop the file itself, or open it from the Scenarios menu.`,
    };
  if (trimmed === '') return { kind: 'nothing' };
  return { kind: 'refused', why: describeUntitledLesson(trimmed, 'The pasted text') ?? UNRECOGNIZED_TEXT_MESSAGE };
}

// Imports are ignored while a confirmation dialog is open, so that the data being confirmed cannot change.
const isConfirmationOpen = (): boolean => useReplaceRunPrompt.getState().question !== null;
