// Handles dropped files as student submissions. Loaded for every file drop, so it imports the grading code lazily.
import type { DroppedFiles } from '../../../../ui/state/feature-registry.ts';
import { OPENED_FILES_MESSAGE } from '../../../../runtime/files/opened-files.ts';
import { showImportError } from '../../../../ui/state/runs/open-file.ts';
import { useUiState } from '../../../../ui/state/ui-state.ts';
import { SPREADSHEET_NAME } from '../submissions/submission-names.ts';

/** Accepts several files, a folder, an archive or a gradebook, and any drop while the grading dialog is open. */
export async function importDroppedSubmissions(dropped: DroppedFiles): Promise<boolean> {
  const { files, folders } = dropped;
  const many = folders.length > 0 || files.length > 1 || /\.zip$/i.test(files[0]?.name ?? '');
  if (!many && useUiState.getState().dialog !== 'grades' && !(await hasGradebook(files))) return false;
  await importMultipleFiles(dropped);
  return true;
}

const hasGradebook = async (files: readonly File[]): Promise<boolean> =>
  files.some(({ name }) => SPREADSHEET_NAME.test(name)) &&
  (await (await import('../submissions/dropped-files.ts')).findGradebookFile(files)) !== undefined;

/** Dropped files above this size take seconds to read, so the grading dialog opens immediately with a loading state. */
const LARGE_DROP_BYTES = 30_000_000;

/** Grades multiple files as submissions. If they do not look like submissions, shows an error with an option to grade them anyway. */
async function importMultipleFiles({ files, folders }: DroppedFiles): Promise<void> {
  const { collectDroppedFiles, containsSubmissions, readSubmissionFiles } = await import('../submissions/dropped-files.ts');
  const { addSubmissions, importSubmissionFiles } = await import('./grading.ts');
  const all = await collectDroppedFiles(files, folders);
  const isLarge = all.reduce((bytes, { size }) => bytes + size, 0) > LARGE_DROP_BYTES;
  if (isLarge || useUiState.getState().dialog === 'grades' || (await hasGradebook(all))) return importSubmissionFiles(all);
  const read = await readSubmissionFiles(all);
  if (containsSubmissions(read)) return addSubmissions(read);
  const [folder] = folders;
  const problem =
    folder !== undefined
      ? `“${folder.name}” is a folder.`
      : all.length > 1
        ? `${all.length} files were selected, but only one run can be open at a time.`
        : `${all[0]?.name ?? 'The file'} is an archive without submissions.`;
  const action = all.length === 0 ? undefined : { label: 'Grade as submissions', run: () => void addSubmissions(read) };
  showImportError(`${problem} ${OPENED_FILES_MESSAGE}`, action);
}
