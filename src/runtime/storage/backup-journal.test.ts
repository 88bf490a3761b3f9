// Tests the backup journal against torn appends, corrupted bytes and crashes between any two writes.
import { describe, expect, it } from 'vitest';
import { makeStorageCommit, crashJournalEntry, sampleRun } from './testing/contract-fixtures.ts';
import { makeMemoryFiles, type SyncFileHandle, type FileDirectory, type MemoryFiles } from './files.ts';
import { openBackupJournal, type BackupJournal, type LoadedBackupJournal } from './backup-journal.ts';
import { toRunHeader } from './store-layout.ts';

const at = (commits: number, changes: number) => ({ commits, changes });
const cutAt = (event: number) => ({ branch: 0, event, at: event * 10 });

async function openWithRun(files: FileDirectory): Promise<BackupJournal> {
  const copy = await openBackupJournal(files);
  copy.begin(sampleRun(), at(0, 0));
  return copy;
}

function appendInput(copy: BackupJournal, commits: number, changes: number, event: number): void {
  copy.append(makeStorageCommit({ journal: [{ branch: 0, entry: crashJournalEntry(event) }], cut: cutAt(event) }), at(commits, changes));
  copy.mark(cutAt(event), at(commits, changes));
}

async function found(files: FileDirectory): Promise<LoadedBackupJournal> {
  const copy = await openBackupJournal(files);
  if (copy.found === null) throw new Error('nothing was found');
  return copy.found;
}

const events = (f: LoadedBackupJournal): readonly number[] => (f.copy.journal.get(0) ?? []).map((e) => e.event);

function current(files: MemoryFiles): string {
  return (files.bytes.get('journal-a')!.length > 0 ? 'journal-a' : 'journal-b') as string;
}

describe('backup journal', () => {
  it('finds nothing in new files', async () => {
    expect((await openBackupJournal(makeMemoryFiles())).found).toBeNull();
  });

  it('reads back the base, the appended changes and the last commit', async () => {
    const files = makeMemoryFiles();
    const copy = await openWithRun(files);
    appendInput(copy, 1, 1, 20);
    copy.mark(cutAt(25), at(2, 1));
    appendInput(copy, 3, 2, 30);
    copy.mark(cutAt(36), at(4, 2));
    const f = await found(files);
    expect(events(f)).toEqual([7, 20, 30]);
    expect([f.whole, f.cut, f.acknowledged, f.copy.head.title]).toEqual([true, cutAt(36), at(4, 2), sampleRun().title]);
    expect(toRunHeader(f.copy)).toEqual(sampleRun().header);
  });

  it('stores branches, drops entries and retracts a change', async () => {
    const files = makeMemoryFiles();
    const copy = await openWithRun(files);
    const main = sampleRun().branches[0]!;
    const other = { id: 1, name: 'other', parent: 0, forkEvent: 5, tip: 5 };
    copy.append(makeStorageCommit({ branches: [main, other], journal: [{ branch: 1, entry: crashJournalEntry(5) }] }), at(1, 1));
    copy.mark(cutAt(20), at(1, 1));
    copy.append(makeStorageCommit({ branches: [main], dropJournal: [{ branch: 0, from: 7 }] }), at(2, 2));
    copy.retract();
    expect([...(await found(files)).copy.journal.keys()]).toEqual([0, 1]);
    copy.append(
      makeStorageCommit({ dropJournal: [{ branch: 0, from: 7 }], journal: [{ branch: 0, entry: crashJournalEntry(9) }] }),
      at(2, 2),
    );
    copy.mark(cutAt(20), at(2, 2));
    const f = await found(files);
    expect([events(f), f.copy.branches.length, f.whole]).toEqual([[9], 2, true]);
  });

  it('flushes a new run and each input, so they survive a power failure', async () => {
    const files = makeMemoryFiles();
    const copy = await openWithRun(files);
    copy.append(makeStorageCommit({ journal: [{ branch: 0, entry: crashJournalEntry(20) }], cut: cutAt(20) }), at(1, 1));
    const remaining = makeMemoryFiles();
    for (const [name, bytes] of files.flushed) remaining.bytes.set(name, bytes);
    const f = await found(remaining);
    expect([events(f), f.whole, f.copy.head.title]).toEqual([[7, 20], true, sampleRun().title]);
  });

  it('loses a bounded number of commit records in a power failure', async () => {
    const files = makeMemoryFiles();
    const copy = await openWithRun(files);
    for (let n = 1; n <= 1_000; n++) copy.mark(cutAt(20 + n), at(n, 0));
    const remaining = makeMemoryFiles();
    for (const [name, bytes] of files.flushed) remaining.bytes.set(name, bytes);
    const { commits } = (await found(remaining)).acknowledged;
    expect(commits).toBeGreaterThan(1_000 - 300);
  });

  it('keeps all earlier lines when the last line is torn at any byte', { tags: ['slow'] }, async () => {
    const files = makeMemoryFiles();
    const copy = await openWithRun(files);
    appendInput(copy, 1, 1, 20);
    const before = files.bytes.get(current(files))!.length;
    copy.append(makeStorageCommit({ journal: [{ branch: 0, entry: crashJournalEntry(30) }] }), at(2, 2));
    const fullBytes = files.bytes.get(current(files))!;
    for (let length = before; length < fullBytes.length; length++) {
      files.bytes.set(current(files), fullBytes.slice(0, length));
      const f = await found(files);
      expect([events(f), f.whole]).toEqual([length === fullBytes.length - 1 ? [7, 20, 30] : [7, 20], true]);
    }
  });

  it('detects that acknowledged changes are missing', async () => {
    const files = makeMemoryFiles();
    const copy = await openWithRun(files);
    appendInput(copy, 1, 1, 20);
    const length = files.bytes.get(current(files))!.length;
    appendInput(copy, 2, 2, 30);
    files.bytes.set(current(files), files.bytes.get(current(files))!.slice(0, length));
    const f = await found(files);
    expect([f.whole, events(f), f.cut, f.damage]).toEqual([false, [7, 20], cutAt(20), ['The backup journal has only 1 of 2 changes.']]);
  });

  it('stops at a corrupt line and reports it', async () => {
    const files = makeMemoryFiles();
    const copy = await openWithRun(files);
    appendInput(copy, 1, 1, 20);
    const bytes = files.bytes.get(current(files))!.slice();
    const at20 = bytes.length - 60;
    appendInput(copy, 2, 2, 30);
    const changed = files.bytes.get(current(files))!.slice();
    changed[at20] = changed[at20]! ^ 1;
    files.bytes.set(current(files), changed);
    const f = await found(files);
    expect([f.whole, events(f)]).toEqual([false, [7]]);
    expect(f.damage[0]).toContain('has a wrong checksum');
  });

  it('infers the acknowledged commits from its lines when the commit record is missing', async () => {
    const files = makeMemoryFiles();
    const copy = await openWithRun(files);
    appendInput(copy, 5, 1, 20);
    files.bytes.set('mark', new Uint8Array());
    const f = await found(files);
    expect([f.whole, f.acknowledged.commits, f.cut]).toEqual([true, 4, cutAt(20)]);
  });

  it('falls back to the previous commit record when the latest is torn', async () => {
    const files = makeMemoryFiles();
    const copy = await openWithRun(files);
    copy.mark(cutAt(25), at(1, 0));
    copy.mark(cutAt(28), at(2, 0));
    const marks = files.bytes.get('mark')!.slice();
    marks.fill(0, 40, 80);
    files.bytes.set('mark', marks);
    expect((await found(files)).cut).toEqual(cutAt(25));
  });

  it('compacts into a new base without losing entries', { tags: ['slow'] }, async () => {
    const files = makeMemoryFiles();
    const copy = await openWithRun(files);
    let largest = 0;
    for (let n = 1; n <= 200; n++) {
      const journal = Array.from({ length: 150 }, (_, i) => ({ branch: 0, entry: crashJournalEntry(20 + n * 150 + i) }));
      copy.append(makeStorageCommit({ journal, cut: cutAt(n) }), at(n, n));
      copy.mark(cutAt(n), at(n, n));
      largest = Math.max(largest, files.bytes.get(current(files))!.length);
    }
    const f = await found(files);
    expect([f.copy.journal.get(0)!.length, f.whole, f.cut]).toEqual([30_001, true, cutAt(200)]);
    expect(largest).toBeLessThan(files.bytes.get(current(files))!.length * 2 + 1_100_000);
  });

  it('stays intact when killed between any two writes of a new base', async () => {
    for (let writes = 0; writes < 12; writes++) {
      const files = makeMemoryFiles();
      const copy = await openWithRun(files);
      appendInput(copy, 1, 1, 20);
      copy.close();
      const limited = killedAfter(files, writes);
      try {
        const reopened = await openBackupJournal(limited);
        reopened.begin(sampleRun({ session: '00000002-00000000000000bb', title: 'Next' }), at(0, 0));
      } catch (thrown) {
        expect((thrown as Error).message).toBe('killed');
      }
      const f = await found(files);
      expect(f.whole).toBe(true);
      expect(events(f)).toEqual(f.copy.head.title === 'Next' ? [7] : [7, 20]);
    }
  });

  it('is empty after it is abandoned', async () => {
    const files = makeMemoryFiles();
    const copy = await openWithRun(files);
    copy.abandon();
    expect((await openBackupJournal(files)).found).toBeNull();
  });
});

/** Wraps `files` to simulate a process that is killed during change number `writes`. The interrupted write is half applied. */
function killedAfter(files: MemoryFiles, writes: number): FileDirectory {
  let remaining = writes;
  const guard = (file: SyncFileHandle): SyncFileHandle => ({
    ...file,
    truncate: (size) => {
      if (remaining-- <= 0) throw new Error('killed');
      file.truncate(size);
    },
    write: (bytes, where) => {
      if (remaining-- > 0) return file.write(bytes, where);
      file.write(bytes.slice(0, bytes.length >> 1), where);
      throw new Error('killed');
    },
  });
  return { open: async (name) => guard(await files.open(name)) };
}
