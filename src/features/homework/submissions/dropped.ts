// Collects dropped files, including those in folders, and detects class submissions.
import { isUntouchedAssignment } from '../../../core/scenario/assignment.ts';
import { readTrace } from '../../../core/trace/trace-file.ts';
import { readHandIns, splitPath, type HandIn } from './hand-ins.ts';
import { blobSource } from './zip-reader.ts';
import { pathOf, rememberPath } from './file-paths.ts';

export async function filesOf(files: readonly File[], folders: readonly FileSystemDirectoryEntry[]): Promise<readonly File[]> {
  const inside = await Promise.all(folders.map(filesIn));
  return [...files, ...inside.flat()];
}

async function filesIn(folder: FileSystemDirectoryEntry): Promise<readonly File[]> {
  const entries = await entriesIn(folder.createReader());
  const found = await Promise.all(
    entries.map((entry) => (entry.isDirectory ? filesIn(entry as FileSystemDirectoryEntry) : fileOf(entry as FileSystemFileEntry))),
  );
  return found.flat();
}

/** `readEntries` returns entries in batches, and an empty batch at the end. */
async function entriesIn(reader: FileSystemDirectoryReader): Promise<readonly FileSystemEntry[]> {
  const all: FileSystemEntry[] = [];
  for (;;) {
    const some = await new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject));
    if (some.length === 0) return all;
    all.push(...some);
  }
}

async function fileOf(entry: FileSystemFileEntry): Promise<readonly File[]> {
  const file = await new Promise<File>((resolve, reject) => entry.file(resolve, reject));
  rememberPath(file, entry.fullPath.replace(/^\//, ''));
  return [file];
}

export const readFiles = (files: readonly File[]): Promise<readonly HandIn[]> =>
  readHandIns(files.map((file) => ({ path: pathOf(file), source: blobSource(file) })));

/** Whether the files include a platform's download, a challenge, lesson answers or a run with an assignment. */
export const holdHandIns = (files: readonly HandIn[]): boolean =>
  files.some(({ kind, text, studentId }) => studentId !== '' || kind === 'answers' || kind === 'challenge' || HAS_GOALS.test(text ?? ''));

/** Finds an assignment file that the teacher dropped alone, or beside the class's archive or folder. No student can put a file there. */
export function findTeacherFile(files: readonly HandIn[]): HandIn | undefined {
  const [file, another] = files.filter(
    ({ path, studentKey, kind }) => splitPath(path).length === 1 && studentKey === '' && ['challenge', 'trace', 'embedded'].includes(kind),
  );
  if (file === undefined || another !== undefined) return undefined;
  if (file.kind === 'challenge') return file;
  const trace = readTrace(file.text!);
  return trace.ok && isUntouchedAssignment(trace.value) ? file : undefined;
}

/** Matches a trace bookmark whose text has a `goal` line. */
const HAS_GOALS = /"type":"bookmark"[^\n]*(\\n|"text":")goal +\S/;
