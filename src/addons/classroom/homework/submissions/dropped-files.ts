// Collects dropped files, including those in folders, and detects class submissions.
import { appendAll, errorResult, type Result } from '../../../../base/index.ts';
import { loadCsvFile, MAX_CSV_BYTES, type LoadedCsvFile } from '../gradebook/csv-document.ts';
import { isGradebook } from '../gradebook/read-gradebook.ts';
import { isUnstartedAssignment } from '../../../../core/documents/assignment-work.ts';
import { readTrace } from '../../../../core/trace/trace-file.ts';
import { readSubmissions, splitPath, type SubmissionFile } from './read-submissions.ts';
import { parseCanvasLmsFileName, parseLmsFileName, SPREADSHEET_NAME } from './submission-names.ts';
import { hasPlatformId } from './student-identity.ts';
import { blobSource } from './zip-reader.ts';

/** The paths of files from dropped folders, which `File` objects do not carry. */
const paths = new WeakMap<File, string>();

export async function collectDroppedFiles(files: readonly File[], entries: readonly FileSystemEntry[]): Promise<readonly File[]> {
  return [...files, ...(await Promise.all(entries.map(filesOf))).flat()];
}

async function filesOf(entry: FileSystemEntry): Promise<readonly File[]> {
  if (entry.isDirectory) return collectDroppedFiles([], await entriesIn((entry as FileSystemDirectoryEntry).createReader()));
  const file = await new Promise<File>((resolve, reject) => (entry as FileSystemFileEntry).file(resolve, reject));
  paths.set(file, entry.fullPath.replace(/^\//, ''));
  return [file];
}

/** `readEntries` returns entries in batches, and an empty batch at the end. */
async function entriesIn(reader: FileSystemDirectoryReader): Promise<readonly FileSystemEntry[]> {
  const all: FileSystemEntry[] = [];
  for (;;) {
    const batch = await new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject));
    if (batch.length === 0) return all;
    appendAll(all, batch);
  }
}

export const readSubmissionFiles = (files: readonly File[]): Promise<readonly SubmissionFile[]> =>
  readSubmissions(files.map((file) => ({ path: paths.get(file) ?? (file.webkitRelativePath || file.name), source: blobSource(file) })));

export async function loadSpreadsheet(file: File): Promise<Result<LoadedCsvFile>> {
  const bytes = await blobSource(file)
    .read(0, MAX_CSV_BYTES + 1)
    .catch(() => null);
  return bytes === null ? errorResult(`${file.name} cannot be read.`) : loadCsvFile(bytes, file.name);
}

const isTopLevelSpreadsheet = (file: File): boolean => SPREADSHEET_NAME.test(file.name) && !paths.has(file) && !file.webkitRelativePath;

/** A file inside a folder, or with a name from a learning platform, may come from a student. */
export const isTeacherSpreadsheet = (file: File): boolean =>
  isTopLevelSpreadsheet(file) && (parseLmsFileName(file.name) ?? parseCanvasLmsFileName(file.name)) === null;

export async function findGradebookFile(files: readonly File[]): Promise<File | undefined> {
  for (const file of files.filter(isTopLevelSpreadsheet)) {
    const loaded = await loadSpreadsheet(file);
    if (loaded.ok && isGradebook(loaded.value)) return file;
  }
  return undefined;
}

/** Whether the files include a learning platform's download, a challenge, lesson answers or a run with an assignment. */
export const containsSubmissions = (files: readonly SubmissionFile[]): boolean =>
  files.some((file) => hasPlatformId(file) || file.kind === 'answers' || file.kind === 'challenge' || HAS_GOALS.test(file.text ?? ''));

/** Finds the teacher's assignment among the top-level dropped files. Students cannot place a file at that level. */
export function findTeacherAssignmentFile(files: readonly SubmissionFile[]): SubmissionFile | undefined {
  const [file, another] = files.filter(
    ({ path, studentKey, kind }) => splitPath(path).length === 1 && studentKey === '' && ['challenge', 'trace', 'embedded'].includes(kind),
  );
  if (file === undefined || another !== undefined) return undefined;
  if (file.kind === 'challenge') return file;
  const trace = readTrace(file.text!);
  return trace.ok && isUnstartedAssignment(trace.value.run) ? file : undefined;
}

/** Matches a bookmark in a trace file whose text defines an assignment goal (a line that starts with `goal`). */
const HAS_GOALS = /"type":"bookmark"[^\n]*(\\n|"text":")goal +\S/;
