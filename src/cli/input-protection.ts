// Keeps a command from replacing one of its input files with another format. The readers record every file that they open, and the writers
// check their target against that record, so indirect inputs and default output names are covered too.
import { existsSync, fstatSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { UserFacingError } from '../runtime/host/rejected-error.ts';

/** Tells whether an existing file has the format of an output, which may then replace it. */
export type FormatTest = (path: string) => boolean;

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

/**
 * `writeOutput` calls this. A command with several outputs also calls it for each of them before it writes the first.
 * @throws UserFacingError if `out` is an input of the command and does not have the output's format
 */
export function rejectInputAsOutput(out: string | null, hasOutputFormat: FormatTest = () => false): void {
  if (out === null || out === '-') return;
  const identity = fileIdentityOf(out);
  const input = identity === null ? undefined : inputNames.get(identity);
  if (input === undefined || hasOutputFormat(out)) return;
  const subject = input === out ? `${out} is an input of this command` : `${out} is the same file as ${input}, which this command reads`;
  throw new UserFacingError(`${subject}, and the output has a different format. Nothing was written. Choose another output file.`);
}
