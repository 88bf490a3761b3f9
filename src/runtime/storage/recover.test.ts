// Table tests that map the state of IndexedDB, the backup journal and the Cache API record to a recovery plan and notices.
import { describe, expect, it } from 'vitest';
import { makeStorageCommit, crashJournalEntry, sampleRun } from './testing/contract-fixtures.ts';
import type { LoadedRun, StoredRun } from './run-database.ts';
import { applyBackupChange, toBackupContents } from './backup-format.ts';
import {
  planRecovery,
  restartFromDisks,
  evaluateRecoveryReplay,
  type DatabaseState,
  type RecoveryPlan,
  type BackupJournalState,
} from './recover.ts';
import type { LoadedBackupJournal } from './backup-journal.ts';

const S1 = '00000001-00000000000000aa';
const S2 = '00000002-00000000000000bb';
const NOTHING = { kind: 'nothing' } as const;
const UNAVAILABLE = { kind: 'unavailable', why: 'No IndexedDB here.' } as const;
const UNREADABLE = { kind: 'unreadable', why: 'The stored header is missing.' } as const;

const loadedOf = (change: Partial<LoadedRun> = {}, run: Partial<StoredRun> = {}): LoadedRun => ({
  run: sampleRun(run),
  progress: { commits: 10, changes: 1 },
  journalWhole: true,
  aboutWhole: true,
  damagedNodes: [],
  ...change,
});
const first = (change: Partial<LoadedRun> = {}, run: Partial<StoredRun> = {}): DatabaseState => ({
  kind: 'run',
  loaded: loadedOf(change, run),
});

function second(
  commits: number,
  change: Partial<LoadedBackupJournal> & { readonly session?: string; readonly changes?: number } = {},
): BackupJournalState {
  const { session = S1, changes = 1, ...rest } = change;
  const copy = toBackupContents(sampleRun({ session }), { commits: Math.min(commits, 5), changes });
  return {
    kind: 'run',
    found: { copy, acknowledged: { commits, changes }, whole: true, cut: { branch: 0, event: 20, at: 200 }, damage: [], ...rest },
  };
}

const truncatedBackup = second(12, { whole: false, damage: ['The backup journal has only 1 of 2 changes.'] });
const marker = { session: S1, title: 'Old' };

interface PlanCase {
  readonly name: string;
  readonly first: DatabaseState;
  readonly second: BackupJournalState;
  readonly marker?: typeof marker | null;
  readonly act: RecoveryPlan['act'];
  readonly session?: string;
  readonly notices: readonly string[];
}

const TABLE: readonly PlanCase[] = [
  { name: 'a first visit', first: NOTHING, second: NOTHING, act: 'nothing', notices: [] },
  { name: 'a first visit without files', first: NOTHING, second: UNAVAILABLE, act: 'nothing', notices: [] },
  { name: 'both are whole', first: first(), second: second(10), act: 'compare', session: S1, notices: [] },
  {
    name: 'IndexedDB is a commit ahead: killed between commit and mark',
    first: first(),
    second: second(9),
    act: 'compare',
    session: S1,
    notices: [],
  },
  {
    name: 'the second copy has an input that was never acknowledged',
    first: first(),
    second: second(10, { changes: 2 }),
    act: 'compare',
    session: S1,
    notices: [],
  },
  { name: 'IndexedDB is empty', first: NOTHING, second: second(10), marker, act: 'rebuild', session: S1, notices: ['storage-rebuilt'] },
  { name: 'IndexedDB is behind', first: first(), second: second(11), act: 'rebuild', session: S1, notices: ['storage-rebuilt'] },
  { name: 'IndexedDB cannot be read', first: UNREADABLE, second: second(10), act: 'rebuild', session: S1, notices: ['storage-rebuilt'] },
  { name: 'IndexedDB is not there', first: UNAVAILABLE, second: second(10), act: 'rebuild', session: S1, notices: [] },
  {
    name: 'IndexedDB has an earlier run',
    first: first(),
    second: second(3, { session: S2 }),
    act: 'rebuild',
    session: S2,
    notices: ['storage-rebuilt'],
  },
  { name: 'a run was being begun', first: first(), second: second(0, { session: S2 }), act: 'rebuild', session: S2, notices: [] },
  {
    name: 'the second copy has an earlier run',
    first: first({}, { session: S2 }),
    second: second(90),
    act: 'compare',
    session: S2,
    notices: [],
  },
  { name: 'the second copy is gone', first: first(), second: NOTHING, act: 'compare', session: S1, notices: ['storage-second-missing'] },
  { name: 'there is no second copy here', first: first(), second: UNAVAILABLE, act: 'compare', session: S1, notices: [] },
  {
    name: 'the second copy is damaged, IndexedDB whole',
    first: first(),
    second: second(10, { whole: false, damage: ['x.'] }),
    act: 'compare',
    session: S1,
    notices: ['storage-second-damaged'],
  },
  {
    name: 'both have lost their end, IndexedDB less',
    first: first(),
    second: truncatedBackup,
    act: 'compare',
    session: S1,
    notices: ['storage-commits-lost', 'storage-second-damaged'],
  },
  {
    name: 'IndexedDB is empty and the second copy has lost its end',
    first: NOTHING,
    second: truncatedBackup,
    act: 'rebuild',
    session: S1,
    notices: ['storage-rebuilt', 'storage-journal-short'],
  },
  { name: 'both are gone, the marker remains', first: NOTHING, second: NOTHING, marker, act: 'nothing', notices: ['storage-both-gone'] },
  {
    name: 'IndexedDB is out of reach, the marker remains',
    first: UNAVAILABLE,
    second: UNAVAILABLE,
    marker,
    act: 'nothing',
    notices: ['storage-out-of-reach'],
  },
  {
    name: 'IndexedDB cannot be read and nothing else is there',
    first: UNREADABLE,
    second: NOTHING,
    marker,
    act: 'nothing',
    notices: ['storage-unreadable'],
  },
  {
    name: 'a later run is gone',
    first: first(),
    second: second(10),
    marker: { session: S2, title: 'Later' },
    act: 'compare',
    session: S1,
    notices: ['storage-later-gone'],
  },
  {
    name: 'one node’s rows are damaged',
    first: first({ damagedNodes: [1] }),
    second: second(10),
    act: 'compare',
    session: S1,
    notices: [],
  },
  {
    name: 'the journal in IndexedDB is damaged, the second copy whole',
    first: first({ journalWhole: false }, { damage: ['Entry 1.'] }),
    second: second(10),
    act: 'compare',
    session: S1,
    notices: ['storage-journal-mended'],
  },
  {
    name: 'the journal is damaged and there is no other',
    first: first({ journalWhole: false }, { damage: ['Entry 1.'] }),
    second: NOTHING,
    act: 'restart',
    notices: ['storage-restarted'],
  },
];

describe('recovery planning', () => {
  for (const row of TABLE)
    it(row.name, () => {
      const planned = planRecovery({ primary: row.first, backup: row.second, marker: row.marker ?? null });
      expect(planned.act).toBe(row.act);
      expect(planned.notices.map((n) => n.id)).toEqual(row.notices);
      if (row.session !== undefined && 'session' in planned) expect(planned.session).toBe(row.session);
    });

  it('rebuilds to the last acknowledged commit and continues counting above both copies', () => {
    const planned = planRecovery({ primary: first(), backup: second(14, { cut: { branch: 0, event: 33, at: 330 } }), marker: null });
    expect(planned).toMatchObject({
      act: 'rebuild',
      cut: { event: 33 },
      progress: { commits: 15, changes: 1 },
      run: { branches: [{ tip: 33 }] },
    });
  });

  it('keeps an input that only the backup journal has when IndexedDB is lost', () => {
    const found = second(10);
    if (found.kind === 'run')
      applyBackupChange(found.found.copy, {
        ...makeStorageCommit({ journal: [{ branch: 0, entry: crashJournalEntry(20) }] }),
        drop: [],
        progress: { commits: 11, changes: 2 },
      });
    const planned = planRecovery({ primary: NOTHING, backup: found, marker: null });
    expect(planned.act === 'rebuild' && planned.run.journal.get(0)).toEqual([crashJournalEntry(7), crashJournalEntry(20)]);
  });
});

const compare = (damaged: readonly number[]): Extract<RecoveryPlan, { act: 'compare' }> => {
  const planned = planRecovery({ primary: first({ damagedNodes: damaged }), backup: second(10), marker: null });
  if (planned.act !== 'compare') throw new Error(planned.act);
  return planned;
};
const disks = sampleRun().disks;
const cut = sampleRun().cut;
const differingDisks = [disks[0]!, disks[1]!.slice(0, 2), disks[2]!];

describe('replay evaluation', () => {
  it('resumes without writing when the disks match', () => {
    expect(evaluateRecoveryReplay(compare([]), { ok: true, engine: 7, cut, disks })).toMatchObject({
      act: 'resume',
      write: false,
      notices: [],
      run: { session: S1, cut },
    });
  });

  it("restores a damaged node's rows exactly and notifies the user", () => {
    const settled = evaluateRecoveryReplay(compare([1]), { ok: true, engine: 7, cut, disks: differingDisks });
    expect(settled).toMatchObject({ act: 'resume', write: true, run: { disks: differingDisks } });
    expect(settled.act === 'resume' && settled.notices.map((n) => n.title)).toEqual(['n2: stored records rebuilt']);
  });

  it('restarts from the stored rows when intact rows differ from the replay', () => {
    const settled = evaluateRecoveryReplay(compare([]), { ok: true, engine: 7, cut, disks: differingDisks });
    expect(settled).toMatchObject({ act: 'instead', plan: { act: 'restart', damaged: [], from: { disks } } });
    expect(settled.act === 'instead' && settled.plan.notices[0]?.text).toContain('does not match the stored records of n2');
  });

  it('restarts from the disks when the replay fails', () => {
    const settled = evaluateRecoveryReplay(compare([2]), { ok: false, why: 'Event 7 failed.' });
    expect(settled).toMatchObject({ act: 'instead', plan: { act: 'restart', damaged: [2] } });
  });

  it('falls back to IndexedDB, then to no run, when the backup journal cannot be replayed', () => {
    const rebuild = (found: DatabaseState): RecoveryPlan => planRecovery({ primary: found, backup: second(20), marker: null });
    const failed = { ok: false, why: 'Event 7 failed.' } as const;
    const behind = rebuild(first());
    expect(behind.act === 'rebuild' && evaluateRecoveryReplay(behind, failed)).toMatchObject({
      act: 'instead',
      plan: { act: 'compare', notices: [{ id: 'storage-not-rebuilt' }] },
    });
    const empty = rebuild(NOTHING);
    expect(empty.act === 'rebuild' && evaluateRecoveryReplay(empty, failed)).toMatchObject({
      act: 'instead',
      plan: { act: 'nothing', notices: [{ id: 'storage-not-rebuilt' }] },
    });
  });
});

describe('[D7] [D8] restart from disks only', () => {
  it('empties a damaged disk without treating it as new, and truncates a torn tail', () => {
    const torn = { ...disks[1]![2]!, flaw: 'torn' as const };
    const from = sampleRun({ disks: [disks[0]!, [...disks[1]!.slice(0, 2), torn], disks[2]!] });
    const { run, lostDisks } = restartFromDisks({ act: 'restart', from, damaged: [0], notices: [] });
    expect(lostDisks).toEqual([1]);
    expect(run.header.disks).toEqual([[], disks[1]!.slice(0, 2), disks[2]]);
    expect(run.cut.event).toBe(0);
    expect([...run.journal]).toEqual([[0, []]]);
  });
});
