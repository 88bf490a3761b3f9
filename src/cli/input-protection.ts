// Tells whether a file is an input of the current command. The readers record every file that they open, and the writers check their
// target against that record, so indirect inputs and default output names are covered too.
import { existsSync, fstatSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';

/** The names of the current command's input files, by file identity. */
const inputNames = new Map<string, string>();

export const clearRecordedInputs = (): void => inputNames.clear();

/** `-` is standard input, which the shell may have redirected from a file. */
export function recordInput(path: string): void {
  const identity = fileIdentityOf(path);
  if (identity !== null) inputNames.set(identity, path === '-' ? 'standard input' : path);
}

/** Is equal for all links to a file and all spellings of its path. Null unless the path names an accessible regular file. */
function fileIdentityOf(path: string): string | null {
  try {
    const stats = path === '-' ? fstatSync(0, { bigint: true }) : statSync(path, { bigint: true });
    if (!stats.isFile()) return null;
    // Some network file systems have no inode numbers.
    return stats.ino === 0n ? realpathSync.native(path) : `${stats.dev}:${stats.ino}`;
  } catch {
    return null;
  }
}

/** The files need not exist yet. */
export function isSameFile(first: string, second: string): boolean {
  const keyOf = (path: string): string => (path === '-' ? path : (fileIdentityOf(path) ?? resolveLinks(path)));
  return keyOf(first) === keyOf(second);
}

/** Returns an absolute path with the symbolic links of its existing part resolved. */
export function resolveLinks(path: string): string {
  if (existsSync(path)) return realpathSync.native(path);
  return dirname(path) === path ? resolve(path) : join(resolveLinks(dirname(path)), basename(path));
}

/** Completes the sentence “`path` is …”. Returns null unless the file is an input. */
export function describeInput(path: string): string | null {
  const input = inputNames.get(fileIdentityOf(path) ?? '');
  if (input === undefined) return null;
  return input === path ? 'an input of this command' : `the same file as ${input}, which this command reads`;
}
