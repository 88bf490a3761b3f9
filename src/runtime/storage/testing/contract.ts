// Contract tests for every `RunDatabase` implementation. They run in Node (in memory and on a fake IndexedDB) and in a browser worker. Each
// case gets an empty store and throws on failure.
import type { DiskRow } from '../../../core/sim/inputs.ts';
import { METADATA_CONTRACT_CASES } from './contract-metadata.ts';
import {
  type StorageContractCase,
  makeCommitCounts,
  openSeededDatabase,
  makeCheckpointDiskRow,
  makeStorageCommit,
  crashJournalEntry,
  makeIdentityDiskRow,
  reopenAndLoad,
  makePromiseDiskRow,
  assertRejects,
  assertJsonEqual,
  assertSameRun,
  sampleRun,
  makeVoteDiskRow,
} from './contract-fixtures.ts';
import type { StoredRow } from '../run-database.ts';
import { serializeDiskRow } from '../row-codec.ts';

export const STORAGE_CONTRACT_CASES: readonly StorageContractCase[] = [
  {
    name: 'a store that was never used holds nothing',
    run: async (subject) => assertJsonEqual(await (await subject.open()).load(), null, 'what is stored'),
  },
  {
    name: 'a run that was begun is found as it was, to the last character',
    run: async (subject) => {
      await openSeededDatabase(subject);
      const found = await reopenAndLoad(subject);
      assertSameRun(found.run, sampleRun());
      assertJsonEqual([found.progress, found.journalWhole, found.damagedNodes], [makeCommitCounts(0), true, []], 'what is said of it');
    },
  },
  {
    name: 'commits add up, before and after it is opened again',
    run: async (subject) => {
      const first = await openSeededDatabase(subject);
      await first.commit(
        makeStorageCommit({
          rows: [{ node: 0, add: [makeVoteDiskRow(3, 1), makeVoteDiskRow(4, 2)], remove: [] }],
          cut: { branch: 0, event: 25, at: 250 },
        }),
        makeCommitCounts(1),
      );
      const second = await subject.open();
      await second.load();
      const journal = [{ branch: 0, entry: crashJournalEntry(30) }];
      await second.commit(
        makeStorageCommit({
          rows: [{ node: 0, add: [makeVoteDiskRow(6, 3)], remove: [] }],
          journal,
          cut: { branch: 0, event: 31, at: 310 },
        }),
        makeCommitCounts(2, 1),
      );
      const found = await reopenAndLoad(subject);
      const disks = [
        [makeIdentityDiskRow(1), makePromiseDiskRow(2, 1), makeVoteDiskRow(3, 1), makeVoteDiskRow(4, 2), makeVoteDiskRow(6, 3)],
        ...sampleRun().disks.slice(1),
      ];
      const branches = [{ id: 0, name: 'main', parent: null, forkEvent: 0, tip: 31 }];
      assertSameRun(
        found.run,
        sampleRun({
          disks,
          branches,
          journal: new Map([[0, [crashJournalEntry(7), crashJournalEntry(30)]]]),
          cut: { branch: 0, event: 31, at: 310 },
        }),
      );
      assertJsonEqual(found.progress, makeCommitCounts(2, 1), 'the progress');
    },
  },
  {
    name: 'a tail goes, single rows of it or all from an lsn on, and others take its place',
    run: async (subject) => {
      const durable = await openSeededDatabase(subject);
      await durable.commit(
        makeStorageCommit({
          rows: [
            { node: 1, remove: [3], add: [makeVoteDiskRow(5, 2)] },
            { node: 0, truncate: 2, remove: [], add: [makePromiseDiskRow(9, 4)] },
          ],
        }),
        makeCommitCounts(1),
      );
      await durable.commit(makeStorageCommit({ rows: [{ node: 2, truncate: 1, remove: [], add: [] }] }), makeCommitCounts(2));
      const found = await reopenAndLoad(subject);
      assertSameRun(
        found.run,
        sampleRun({
          disks: [
            [makeIdentityDiskRow(1), makePromiseDiskRow(9, 4)],
            [makeIdentityDiskRow(2), makePromiseDiskRow(2, 1), makeVoteDiskRow(5, 2)],
            [],
          ],
        }),
      );
      assertJsonEqual(found.damagedNodes, [], 'damaged nodes');
    },
  },
  {
    name: 'a log that is cut at its head keeps what its checkpoint does not cover, and what is missing then is still noticed',
    run: async (subject) => {
      const durable = await openSeededDatabase(subject);
      const rows = [
        makePromiseDiskRow(2, 1),
        makeVoteDiskRow(3, 1),
        makeVoteDiskRow(4, 2),
        makeVoteDiskRow(5, 3),
        makeCheckpointDiskRow(6, 2),
        makeVoteDiskRow(7, 4),
      ];
      await durable.commit(makeStorageCommit({ rows: [{ node: 0, remove: [], add: rows }], disks: 3 }), makeCommitCounts(1));
      // Rule D6: rows covered by the checkpoint are removed, so the first remaining row has a new predecessor.
      await durable.commit(
        makeStorageCommit({ rows: [{ node: 0, remove: [2, 3, 4], add: [makeVoteDiskRow(5, 3), makeVoteDiskRow(8, 5)] }], disks: 3 }),
        makeCommitCounts(2),
      );
      const remaining = [
        makeIdentityDiskRow(1),
        makeVoteDiskRow(5, 3),
        makeCheckpointDiskRow(6, 2),
        makeVoteDiskRow(7, 4),
        makeVoteDiskRow(8, 5),
      ];
      assertJsonEqual(durable.counts()[0], 5, 'rows of n1');
      assertJsonEqual((await durable.rows(0, 0, 9)).map((r) => [r.lsn, r.after]), [[1, 0], [5, 1], [6, 5], [7, 6], [8, 7]], 'rows as they lie'); // prettier-ignore
      const found = await reopenAndLoad(subject);
      assertSameRun(found.run, sampleRun({ disks: [remaining, ...sampleRun().disks.slice(1)] }));
      assertJsonEqual(found.damagedNodes, [], 'damaged nodes');
      await subject.tamper('rows', [0, 5], undefined);
      assertJsonEqual((await reopenAndLoad(subject)).damagedNodes, [0], 'damaged nodes, a row deleted');
    },
  },
  {
    name: 'a disk comes, and goes again',
    run: async (subject) => {
      const durable = await openSeededDatabase(subject);
      await durable.commit(
        makeStorageCommit({ rows: [{ node: 3, remove: [], add: [makeIdentityDiskRow(4)] }], disks: 5 }),
        makeCommitCounts(1),
      );
      const grown = await reopenAndLoad(subject);
      assertSameRun(grown.run, sampleRun({ disks: [...sampleRun().disks, [makeIdentityDiskRow(4)], []] }));
      const reopened = await subject.open();
      await reopened.load();
      await reopened.commit(makeStorageCommit({ rows: [{ node: 3, remove: [1], add: [] }], disks: 3 }), makeCommitCounts(2));
      const found = await reopenAndLoad(subject);
      assertSameRun(found.run, sampleRun());
      assertJsonEqual(found.damagedNodes, [], 'damaged nodes');
    },
  },
  {
    name: 'a row can be replaced where it lies, and keeps its flaw',
    run: async (subject) => {
      const durable = await openSeededDatabase(subject);
      const torn: DiskRow = { ...makeVoteDiskRow(4, 2), flaw: 'torn' };
      const damaged: DiskRow = { ...makePromiseDiskRow(2, 1), flaw: 'damaged' };
      await durable.commit(makeStorageCommit({ rows: [{ node: 1, remove: [], add: [damaged, torn] }] }), makeCommitCounts(1));
      const found = await reopenAndLoad(subject);
      assertSameRun(
        found.run,
        sampleRun({
          disks: [sampleRun().disks[0]!, [makeIdentityDiskRow(2), damaged, makeVoteDiskRow(3, 1), torn], sampleRun().disks[2]!],
        }),
      );
    },
  },
  {
    name: 'branches come and go with their journals, and entries can be dropped',
    run: async (subject) => {
      const durable = await openSeededDatabase(subject);
      const main = sampleRun().branches[0]!;
      const other = { id: 1, name: 'other', parent: 0, forkEvent: 10, tip: 10 };
      await durable.commit(
        makeStorageCommit({
          branches: [main, other],
          journal: [
            { branch: 1, entry: crashJournalEntry(10) },
            { branch: 0, entry: crashJournalEntry(20) },
          ],
        }),
        makeCommitCounts(1, 1),
      );
      assertJsonEqual(
        [...(await reopenAndLoad(subject)).run.journal],
        [
          [0, [crashJournalEntry(7), crashJournalEntry(20)]],
          [1, [crashJournalEntry(10)]],
        ],
        'the journal',
      );
      const reopened = await subject.open();
      await reopened.load();
      await reopened.commit(
        makeStorageCommit({
          branches: [main],
          dropJournal: [{ branch: 0, from: 20 }],
          journal: [{ branch: 0, entry: crashJournalEntry(21) }],
        }),
        makeCommitCounts(2, 2),
      );
      const found = await reopenAndLoad(subject);
      assertJsonEqual([...found.run.journal], [[0, [crashJournalEntry(7), crashJournalEntry(21)]]], 'the journal');
      assertJsonEqual([found.run.branches, found.journalWhole], [[main], true], 'the branches');
    },
  },
  {
    name: 'a new run replaces all of the old one',
    run: async (subject) => {
      const durable = await openSeededDatabase(subject);
      await durable.commit(makeStorageCommit({ rows: [{ node: 0, add: [makeVoteDiskRow(3, 1)], remove: [] }] }), makeCommitCounts(5));
      const next = sampleRun({
        session: '00000002-00000000000000bb',
        title: 'Next',
        journal: new Map([[0, []]]),
        disks: [[makeIdentityDiskRow(1)], [makeIdentityDiskRow(2)], [makeIdentityDiskRow(3)]],
      });
      await durable.reset(next, makeCommitCounts(0));
      assertSameRun((await reopenAndLoad(subject)).run, next);
      assertJsonEqual(durable.counts(), [1, 1, 1], 'the counts');
    },
  },
  {
    name: 'rows are read as they lie, by the page, and counted',
    run: async (subject) => {
      const durable = await openSeededDatabase(subject);
      const add = Array.from({ length: 10 }, (_, i) => makeVoteDiskRow(3 + 2 * i, i + 1));
      await durable.commit(makeStorageCommit({ rows: [{ node: 0, add, remove: [] }] }), makeCommitCounts(1));
      assertJsonEqual(durable.counts(), [12, 3, 1], 'the counts');
      const page = await durable.rows(0, 4, 3);
      assertJsonEqual(
        page.map((r) => [r.lsn, r.after, r.text]),
        add.slice(2, 5).map((r) => [r.lsn, r.lsn - 2, serializeDiskRow(r)]),
        'a page',
      );
      assertJsonEqual(
        [(await durable.rows(0, 11, 50)).length, (await durable.rows(0, 12, 50)).length, (await durable.rows(7, 0, 5)).length],
        [1, 0, 0],
        'the end',
      );
    },
  },
  {
    name: 'a commit that is out of order is refused and changes nothing',
    run: async (subject) => {
      const durable = await openSeededDatabase(subject);
      const add = [makeVoteDiskRow(9, 1), makeVoteDiskRow(8, 2)];
      await assertRejects(
        () => durable.commit(makeStorageCommit({ rows: [{ node: 0, add, remove: [] }] }), makeCommitCounts(1)),
        'AssertionFailure',
      );
      await assertRejects(
        () => durable.commit(makeStorageCommit({ rows: [{ node: 1, add: [], remove: [2] }] }), makeCommitCounts(1)),
        'AssertionFailure',
      );
      assertSameRun((await reopenAndLoad(subject)).run, sampleRun());
      const reopened = await subject.open();
      await reopened.load();
      await reopened.commit(makeStorageCommit({ rows: [{ node: 0, add: [makeVoteDiskRow(9, 1)], remove: [] }] }), makeCommitCounts(1));
      assertJsonEqual((await reopenAndLoad(subject)).damagedNodes, [], 'damaged nodes');
    },
  },
  {
    name: 'many rows are found again, whatever the pages',
    run: async (subject) => {
      const durable = await openSeededDatabase(subject);
      const add = Array.from({ length: 12_000 }, (_, i) => makePromiseDiskRow(3 + i, i));
      await durable.commit(makeStorageCommit({ rows: [{ node: 0, add, remove: [] }] }), makeCommitCounts(1));
      const found = await reopenAndLoad(subject);
      assertJsonEqual([found.run.disks.map((d) => d.length), found.damagedNodes], [[12_002, 3, 1], []], 'the disks');
    },
  },
  {
    name: 'a row that was changed where it lies is damaged, and named',
    run: async (subject) => {
      const durable = await openSeededDatabase(subject);
      const row = (await durable.rows(1, 1, 1))[0]!;
      await subject.tamper('rows', [1, 2], { ...row, text: row.text.replace('"round":1', '"round":7') } satisfies StoredRow);
      const found = await reopenAndLoad(subject);
      assertJsonEqual([found.damagedNodes, found.run.disks[1]![1]!.flaw, found.journalWhole], [[1], 'damaged', true], 'the damage');
      assertJsonEqual(found.run.damage, ['n2’s record 2 has a wrong checksum.'], 'the sentence');
    },
  },
  {
    name: 'a row that is missing is noticed: the first, one between, the last, all',
    run: async (subject) => {
      for (const gone of [[1], [2], [3], [1, 2, 3]]) {
        await openSeededDatabase(subject);
        for (const lsn of gone) await subject.tamper('rows', [1, lsn], undefined);
        const found = await reopenAndLoad(subject);
        assertJsonEqual(found.damagedNodes, [1], `damaged nodes without ${gone.join()}`);
        if (found.run.damage.length === 0) throw new Error('a sentence was expected');
      }
    },
  },
  {
    name: 'a row that does not belong there is noticed',
    run: async (subject) => {
      const durable = await openSeededDatabase(subject);
      const row = (await durable.rows(1, 2, 1))[0]!;
      await subject.tamper('rows', [2, 3], { ...row, node: 2 } satisfies StoredRow);
      assertJsonEqual((await reopenAndLoad(subject)).damagedNodes, [2], 'damaged nodes');
    },
  },
  {
    name: 'a journal entry that is missing or changed is noticed',
    run: async (subject) => {
      await openSeededDatabase(subject);
      await subject.tamper('journal', [0, 0], undefined);
      const missing = await reopenAndLoad(subject);
      assertJsonEqual(
        [missing.journalWhole, missing.run.damage],
        [false, ['The journal of branch 0 has 0 of its 1 entries.']],
        'the damage',
      );
      await subject.tamper('journal', [0, 0], { branch: 0, n: 0, text: JSON.stringify(crashJournalEntry(8)), sum: '00000000000000' });
      assertJsonEqual((await reopenAndLoad(subject)).journalWhole, false, 'whole');
    },
  },
  {
    name: 'a header or a cut that cannot be read is said to be so',
    run: async (subject) => {
      for (const key of ['header', 'cut', 'branches']) {
        await openSeededDatabase(subject);
        await subject.tamper('meta', key, { key, text: '{}', sum: '00000000000000' });
        const found = await (await subject.open()).load();
        if (found === null || !('unreadable' in found)) throw new Error(`a ${key} with a wrong checksum was read`);
        await (await subject.open()).reset(sampleRun(), makeCommitCounts(0));
        await subject.tamper('meta', key, undefined);
        const gone = await (await subject.open()).load();
        if (gone === null || !('unreadable' in gone)) throw new Error(`without its ${key}, a run was read`);
      }
    },
  },
  ...METADATA_CONTRACT_CASES,
];
