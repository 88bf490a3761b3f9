// The backup journal: a copy of a run's header, journal, branches and metadata in files outside IndexedDB. Each change is appended and
// flushed before it takes effect, and a separate file records the last acknowledged commit.
// Two journal files alternate. A new base is complete before the old file is emptied, so a crash always leaves one intact copy.
import { assert } from '../../base/assert.ts';
import type { Commit, Cut, Progress, StoredRun } from './durable.ts';
import type { ByteFile, Files } from './files.ts';
import {
  applyChange,
  baseLines,
  changeLine,
  copyOf,
  MARK_BYTES,
  markText,
  readLines,
  readMarks,
  type ChangeLine,
  type JournalCopy,
  type CutLine,
  type ReadFile,
} from './lines.ts';

/** The result of reading the backup journal. */
export interface SecondFound {
  readonly copy: JournalCopy;
  /** Counts of the last commit known to have been acknowledged. */
  readonly acknowledged: Progress;
  /** Whether the journal contains every acknowledged change. */
  readonly whole: boolean;
  /** The last acknowledged commit point if the journal is complete; otherwise the last point before any missing change. */
  readonly cut: Cut;
  readonly damage: readonly string[];
}

export interface SecondCopy {
  /** Contents of the files when they were opened. */
  readonly found: SecondFound | null;
  /** Replaces the contents with this run. */
  begin(run: StoredRun, progress: Progress): void;
  /** Appends and flushes a change. Call before the change takes effect. */
  append(commit: Commit, progress: Progress): void;
  /** Undoes the last `append` after its commit failed in the database. */
  retract(): void;
  /** Records an acknowledged commit. The write survives a browser crash immediately but is flushed to disk only periodically. */
  mark(cut: Cut, progress: Progress): void;
  /** Empties and closes the files so that a stale backup is never used. Never throws. */
  abandon(): void;
  close(): void;
}

/** The two journal files, used alternately. */
export const COPIES = ['journal-a', 'journal-b'] as const;
export const FILES = [...COPIES, 'mark'] as const;
/** A file is compacted when it exceeds twice its base size plus this many bytes. */
const GROWTH = 1_000_000;
/** Maximum number of commit records written between flushes. */
const MARKS_A_FLUSH = 256;

interface Open {
  readonly journals: readonly [ByteFile, ByteFile];
  readonly mark: ByteFile;
  /** Index of the current journal file. */
  turn: 0 | 1;
  generation: number;
  lines: number;
  size: number;
  baseSize: number;
  /** Current contents, from which the next base is written. */
  copy: JournalCopy | null;
  unflushedMarks: number;
  /** State before the last append, kept until that commit is acknowledged. */
  before: { readonly size: number; readonly copy: JournalCopy } | null;
}

/** Opens and reads the backup files. Platform errors propagate. */
export async function openSecondCopy(files: Files): Promise<SecondCopy> {
  const opened: ByteFile[] = [];
  try {
    for (const name of FILES) opened.push(await files.open(name));
  } catch (thrown) {
    for (const file of opened) file.close();
    throw thrown;
  }
  const [a, b, mark] = opened as [ByteFile, ByteFile, ByteFile];
  const read = [readLines(textOf(a)), readLines(textOf(b))] as const;
  const newest = (read[1]?.generation ?? 0) > (read[0]?.generation ?? 0) ? 1 : 0;
  const newestRead = read[newest];
  const open: Open = {
    journals: [a, b],
    mark,
    turn: newest,
    generation: newestRead?.generation ?? 0,
    lines: 0,
    size: 0,
    baseSize: 0,
    copy: null,
    unflushedMarks: 0,
    before: null,
  };
  const found = newestRead === null || newestRead === undefined ? null : judge(newestRead, readMarks(slotsOf(mark)));
  return {
    found,
    begin: (run, progress) => {
      writeBase(open, copyOf(run, progress));
      writeMark(open, run.cut, progress);
      open.mark.flush();
    },
    append: (commit, progress) => append(open, commit, progress),
    retract: () => retract(open),
    mark: (cut, progress) => acknowledge(open, cut, progress),
    abandon: () => opened.forEach(empty),
    close: () => opened.forEach((file) => file.close()),
  };
}

// If the commit record counts more changes than the journal file has, some are missing.
function judge(read: ReadFile, mark: CutLine | null): SecondFound {
  const { copy, damage } = read;
  const own = mark !== null && mark.session === copy.head.session ? mark : null;
  const missing = own !== null && own.progress.changes > copy.progress.changes;
  const sentences = damage === null ? [] : [damage];
  if (missing) sentences.push(`The second copy has ${copy.progress.changes} of ${own.progress.changes} changes of the journal.`);
  const branchIsThere = own !== null && copy.branches.some((b) => b.id === own.cut.branch);
  const whole = damage === null && !missing;
  const cut = whole && branchIsThere ? own.cut : copy.cut;
  // Without a commit record, only the commit before the last line is known to have been acknowledged.
  const acknowledged = own?.progress ?? { ...copy.progress, commits: Math.max(0, copy.progress.commits - 1) };
  return { copy, acknowledged, whole, cut, damage: sentences };
}

function writeBase(open: Open, copy: JournalCopy): void {
  const next = open.turn === 0 ? 1 : 0;
  const file = open.journals[next];
  const generation = open.generation + 1;
  const { text, lines } = baseLines(generation, copy);
  const bytes = new TextEncoder().encode(text);
  file.truncate(0);
  file.write(bytes, 0);
  file.flush();
  const old = open.journals[open.turn];
  Object.assign(open, { turn: next, generation, lines, size: bytes.length, baseSize: bytes.length, copy, before: null });
  old.truncate(0);
}

function append(open: Open, commit: Commit, progress: Progress): void {
  const { copy } = open;
  assert(copy !== null, 'a run has been begun before it is changed');
  const change = {
    drop: commit.dropJournal ?? [],
    journal: commit.journal,
    branches: commit.branches,
    cut: commit.cut,
    progress,
    ...(commit.about === undefined ? {} : { about: commit.about }),
  };
  const bytes = new TextEncoder().encode(changeLine(open.generation, open.lines, change));
  const file = open.journals[open.turn];
  open.before = { size: open.size, copy: snapshot(copy, change) };
  file.write(bytes, open.size);
  file.flush();
  open.lines++;
  open.size += bytes.length;
  applyChange(copy, change);
}

// Copies only the entry lists that the change affects. The entries themselves are shared.
function snapshot(copy: JournalCopy, change: ChangeLine): JournalCopy {
  const touched = new Set(change.drop.length + change.branches.length > 0 ? copy.journal.keys() : change.journal.map((j) => j.branch));
  const journal = new Map([...copy.journal].map(([branch, own]) => [branch, touched.has(branch) ? own.slice() : own]));
  return { ...copy, journal };
}

function retract(open: Open): void {
  const { before } = open;
  if (before === null) return;
  const file = open.journals[open.turn];
  file.truncate(before.size);
  file.flush();
  Object.assign(open, { size: before.size, lines: open.lines - 1, copy: before.copy, before: null });
}

function acknowledge(open: Open, cut: Cut, progress: Progress): void {
  assert(open.copy !== null, 'a run has been begun before it is marked');
  open.before = null;
  writeMark(open, cut, progress);
  if (open.size > open.baseSize * 2 + GROWTH) writeBase(open, open.copy);
}

function writeMark(open: Open, cut: Cut, progress: Progress): void {
  const { session } = open.copy!.head;
  open.mark.write(new TextEncoder().encode(markText({ session, progress, cut })), (progress.commits % 2) * MARK_BYTES);
  if (++open.unflushedMarks < MARKS_A_FLUSH) return;
  open.mark.flush();
  open.unflushedMarks = 0;
}

// Errors are ignored because the file may already be gone.
function empty(file: ByteFile): void {
  attempt(() => file.truncate(0));
  attempt(() => file.flush());
  attempt(() => file.close());
}

function attempt(act: () => void): boolean {
  try {
    act();
    return true;
  } catch {
    return false;
  }
}

const textOf = (file: ByteFile): string => new TextDecoder().decode(file.readAll());

function slotsOf(file: ByteFile): readonly string[] {
  const bytes = file.readAll();
  return [0, 1].map((n) => new TextDecoder().decode(bytes.slice(n * MARK_BYTES, (n + 1) * MARK_BYTES)));
}
