// Handles dropped and pasted content. Opens a run, a lesson or a link, reports unusable input, and ignores unrelated text. Loaded on demand.
import { findFragments, type FragmentParams } from '../base/url-fragment.ts';
import { looksLikeLesson, looksLikeScenario } from '../core/scenario/detect-format.ts';
import { normalizeImportedText } from '../core/scenario/clean-text.ts';
import { looksLikeExternalLog } from '../core/trace/external-log.ts';
import { useUiState } from '../ui/state/ui-state.ts';
import { openTraceFile } from '../ui/state/run-files.ts';
import { useReplacePrompt } from '../ui/state/confirm-replace.ts';
import { showNotice } from '../ui/state/run-state.ts';
import { isSelfContainedLink, navigate } from './router.ts';

/** Contents of a drop or paste, captured during the event because the browser revokes access afterward. */
export interface TransferredContent {
  readonly files: readonly File[];
  readonly folders: readonly FileSystemDirectoryEntry[];
  readonly text: string;
}

export type ImportedText =
  | { readonly kind: 'link'; readonly params: FragmentParams }
  /** Also covers scenarios, lessons and logs from other programs, which all open through the same path. */
  | { readonly kind: 'trace'; readonly text: string }
  | { readonly kind: 'refused'; readonly why: string }
  | { readonly kind: 'nothing' };

const EXPECTED_INPUT_HINT =
  'Expected was one run that Synod saved (a file ending .synod.json), a scenario’s or a lesson’s file, the text of one, or a link to a run.';

/** Handles files that were dropped, or pasted from a file manager. */
export async function importDroppedFiles({ files, folders }: Omit<TransferredContent, 'text'>): Promise<void> {
  const [folder] = folders;
  const [file] = files;
  if (isConfirmationOpen()) return;
  const many = folder !== undefined || files.length > 1 || /\.zip$/i.test(file?.name ?? '');
  if (many || useUiState.getState().dialog === 'grades') return importMultipleFiles(files, folders);
  if (file === undefined) showImportError(`Nothing that can be read was brought. ${EXPECTED_INPUT_HINT}`);
  else await openTraceFile(file);
}

/** A larger drop takes seconds to read, so the grading dialog opens at once and shows that it is reading. */
const LARGE_DROP_BYTES = 30_000_000;

/** Grades multiple files as submissions. If they do not look like submissions, shows an error with an option to grade them anyway. */
async function importMultipleFiles(files: readonly File[], folders: readonly FileSystemDirectoryEntry[]): Promise<void> {
  const { collectDroppedFiles, containsSubmissions, readSubmissionFiles } =
    await import('../features/homework/submissions/dropped-files.ts');
  const { addSubmissions, importSubmissionFiles } = await import('../features/homework/state/grading.ts');
  const all = await collectDroppedFiles(files, folders);
  const isLarge = all.reduce((bytes, { size }) => bytes + size, 0) > LARGE_DROP_BYTES;
  if (isLarge || useUiState.getState().dialog === 'grades') return importSubmissionFiles(all);
  const read = await readSubmissionFiles(all);
  if (containsSubmissions(read)) return addSubmissions(read);
  const [folder] = folders;
  const problem =
    folder !== undefined
      ? `“${folder.name}” is a folder.`
      : all.length > 1
        ? `${all.length} files were brought at once, and one run is open at a time.`
        : `${all[0]?.name ?? 'What was brought'} is an archive without hand-ins.`;
  const action = all.length === 0 ? undefined : { label: 'Grade them as hand-ins', run: () => void addSubmissions(read) };
  showNotice({ id: 'open', tone: 'error', title: 'Nothing was opened', text: `${problem} ${EXPECTED_INPUT_HINT}`, action });
}

export async function importPastedContent(pasted: TransferredContent): Promise<void> {
  if (pasted.files.length + pasted.folders.length > 0) return importDroppedFiles(pasted);
  const classified = classifyImportedText(pasted.text);
  if (isConfirmationOpen()) return;
  if (classified.kind === 'link') await navigate(classified.params);
  else if (classified.kind === 'trace') await openTraceFile({ name: 'The pasted text', text: classified.text });
  else if (classified.kind === 'refused') showImportError(classified.why);
}

/** Classifies text by its syntax only. The content is validated when it is opened. */
export function classifyImportedText(text: string): ImportedText {
  const trimmed = text.trim();
  if (looksLikeLesson(trimmed) || looksLikeExternalLog(trimmed)) return { kind: 'trace', text: trimmed };
  const plain = normalizeImportedText(trimmed).trim();
  if (plain.startsWith('{') || looksLikeScenario(plain)) return { kind: 'trace', text: plain };
  // Links are checked after documents, because a lesson or a run's notes may contain a link.
  const fragments = findFragments(trimmed);
  const params = fragments.find(isSelfContainedLink);
  if (params !== undefined) return { kind: 'link', params };
  if (!/\s/.test(trimmed) && fragments.some((fragment) => fragment.has('event')))
    return {
      kind: 'refused',
      why: `The address names a moment of a run and does not carry the run. ${EXPECTED_INPUT_HINT} “Copy a link to this run” makes such a link.`,
    };
  if (/\.synod(\.json)?$/.test(trimmed) && trimmed.length < 300)
    return {
      kind: 'refused',
      why: `“${trimmed}” is the name of a file; the page cannot read it by its name. Drop the file itself, or open it. ${EXPECTED_INPUT_HINT}`,
    };
  return { kind: 'nothing' };
}

// Imports are ignored while a confirmation dialog is open, so that its subject cannot change.
const isConfirmationOpen = (): boolean => useReplacePrompt.getState().question !== null;

function showImportError(text: string): void {
  showNotice({ id: 'open', tone: 'error', title: 'Nothing was opened', text });
}
