// Storage contract cases for run metadata: title, author, notes and bookmarks.
import { pickAnnotations, makeRunAnnotations, type RunAnnotations } from '../../../core/history/run-annotations.ts';
import {
  makeCommitCounts,
  openSeededDatabase,
  makeStorageCommit,
  reopenAndLoad,
  assertJsonEqual,
  sampleRun,
  makeVoteDiskRow,
  type StorageContractCase,
} from './contract-fixtures.ts';
import { encodeMetaRecord } from '../store-layout.ts';

export const METADATA_CONTRACT_CASES: readonly StorageContractCase[] = [
  {
    name: 'what is written about the run changes with a commit, and stays through those that say nothing of it',
    run: async (subject) => {
      const durable = await openSeededDatabase(subject);
      const annotations: RunAnnotations = {
        title: 'Other',
        author: '',
        notes: 'n',
        bookmarks: [{ branch: 0, event: 3, title: 'b', text: '\t' }],
      };
      await durable.commit(makeStorageCommit({ about: annotations }), makeCommitCounts(1, 1));
      await durable.commit(makeStorageCommit({ rows: [{ node: 0, add: [makeVoteDiskRow(3, 1)], remove: [] }] }), makeCommitCounts(2, 1));
      const first = await reopenAndLoad(subject);
      assertJsonEqual([pickAnnotations(first.run), first.aboutWhole], [annotations, true], 'what is written');
      const reopened = await subject.open();
      await reopened.load();
      await reopened.commit(makeStorageCommit({}), makeCommitCounts(3, 1));
      assertJsonEqual(pickAnnotations((await reopenAndLoad(subject)).run), annotations, 'what is written, later');
    },
  },
  {
    name: 'what was written about the run and is missing, changed or of another moment is noticed; the run is there all the same',
    run: async (subject) => {
      const texts = [
        undefined,
        encodeMetaRecord('about', makeRunAnnotations('Other')),
        { ...encodeMetaRecord('about', pickAnnotations(sampleRun())), sum: '00000000000000' },
      ];
      for (const text of texts) {
        await openSeededDatabase(subject);
        await subject.tamper('meta', 'about', text);
        const found = await reopenAndLoad(subject);
        assertJsonEqual([found.aboutWhole, found.journalWhole, found.run.damage.length], [false, true, 1], 'what is said of it');
        assertJsonEqual([found.run.title, found.run.bookmarks], [sampleRun().title, []], 'the run');
      }
    },
  },
  {
    name: 'a run that was stored when there was only its title is found with it',
    run: async (subject) => {
      await openSeededDatabase(subject);
      const { cut, disks, journal } = sampleRun();
      const nodes = disks.map((d) => ({ count: d.length, last: d.at(-1)!.lsn }));
      await subject.tamper('meta', 'about', undefined);
      const counts = [...journal].map(([branch, own]) => ({ branch, count: own.length }));
      await subject.tamper('meta', 'cut', encodeMetaRecord('cut', { cut, progress: makeCommitCounts(0), nodes, journal: counts }));
      const found = await reopenAndLoad(subject);
      assertJsonEqual(
        [pickAnnotations(found.run), found.aboutWhole, found.run.damage],
        [makeRunAnnotations(sampleRun().title), true, []],
        'the run',
      );
    },
  },
];
