// Keeps a command from replacing one of its inputs, or a file that no command can generate again, unless the user passes `--force`.
import { closeSync, openSync, readFileSync, readSync, statSync } from 'node:fs';
import { format as formatPath, parse as parsePath } from 'node:path';
import { MAX_TEXT_FILE_BYTES } from '../base/index.ts';
import { findFormatTag } from '../core/syntax/detect-format.ts';
import { decodeText } from '../runtime/files/decode-text.ts';
import { UserFacingError } from '../runtime/host/rejected-error.ts';
import { describeInput } from './input-protection.ts';
import { identifyTeacherFile, isPdf, TEACHER_FILE_HEAD_BYTES, TEACHER_FILE_LABELS, type TeacherFileKind } from './teacher-files.ts';

/** The options that name a file to write, in every command that has `--force`. */
const OUTPUT_OPTIONS = ['out', 'key', 'scenario', 'run'] as const;

export type OutputOptions = { readonly force?: boolean } & { readonly [Key in (typeof OUTPUT_OPTIONS)[number]]?: string | null };

/** An exam's seed is random, and is stored only in these files. */
const PROTECTED_KINDS: readonly TeacherFileKind[] = ['exam', 'key', 'moodle-exam'];
/** Matches the fields instead of parsing the trace, so that a damaged trace and one of a later version are protected too. */
const ANNOTATION_FIELD = /"type"\s*:\s*"bookmark"|"(?:notes|privateNotes|submittedCode)"\s*:\s*"[^"]/;

/** Whether the current command has `--force`. */
let isForced = false;

/** Checks the files that the options name, before the command starts its work. @throws UserFacingError */
export function startWorkProtection(options: OutputOptions): void {
  isForced = options.force === true;
  if (options.force !== undefined) for (const key of OUTPUT_OPTIONS) rejectProtectedOutput(options[key] ?? null);
}

/**
 * `writeOutput` calls this. A command with long work or several outputs also calls it for each output after reading its inputs.
 * @throws UserFacingError if `out` is an input, or holds work that would be lost
 */
export function rejectProtectedOutput(out: string | null): void {
  const label = isForced || out === null || out === '-' ? null : (describeInput(out) ?? describeWork(out));
  if (label !== null)
    throw new UserFacingError(`${out} is ${label}. Nothing was written. Choose another output file, or add --force to replace it.`);
}

/** `exam.pdf` becomes `exam-key.pdf`. */
export function defaultKeyFile(out: string): string {
  const { dir, name, ext } = parsePath(out);
  return formatPath({ dir, name: `${name}-key`, ext });
}

function describeWork(path: string): string | null {
  const content = readExistingFile(path);
  const kind = identifyTeacherFile(content);
  if (kind !== null) return PROTECTED_KINDS.includes(kind) ? TEACHER_FILE_LABELS[kind] : null;
  // Up to 0.5.0, only its key shows that a PDF file is an exam.
  if (isPdf(content)) return identifyTeacherFile(readExistingFile(defaultKeyFile(path))) === 'key' ? TEACHER_FILE_LABELS.exam : null;
  const format = jsonFormatOf(content);
  if (format === 'backup') return 'a backup';
  if (format === 'lecture') return 'a lecture with parts';
  if (format === 'answers') return 'a file of lesson answers';
  return format === 'trace' && ANNOTATION_FIELD.test(decodeText(content) ?? content.toString('latin1'))
    ? 'a saved run with lecture steps, notes or an assignment'
    : null;
}

/** Drops the zero bytes of UTF-16 and a byte order mark, because the head may end within a character. */
function jsonFormatOf(content: Buffer): ReturnType<typeof findFormatTag> {
  const head = content.toString('latin1', 0, TEACHER_FILE_HEAD_BYTES).replaceAll('\0', '');
  return /^[\s\x80-\xff]*\{/.test(head) ? findFormatTag(head) : undefined;
}

/** Reads all of a PDF file or a trace, and the head of any other file. Is empty unless the path names a readable regular file. */
function readExistingFile(path: string): Buffer {
  try {
    const stats = statSync(path);
    if (!stats.isFile()) return Buffer.alloc(0);
    const head = readHead(path);
    return stats.size <= MAX_TEXT_FILE_BYTES && (isPdf(head) || jsonFormatOf(head) === 'trace') ? readFileSync(path) : head;
  } catch {
    return Buffer.alloc(0);
  }
}

function readHead(path: string): Buffer {
  const head = Buffer.alloc(TEACHER_FILE_HEAD_BYTES);
  const fd = openSync(path, 'r');
  try {
    return head.subarray(0, readSync(fd, head));
  } finally {
    closeSync(fd);
  }
}
