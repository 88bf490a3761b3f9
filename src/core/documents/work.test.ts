import { expect, it } from 'vitest';
import { makeRunAnnotations } from '../history/run-annotations.ts';
import { FIRST_BRANCH_NAME, type Run } from '../history/run.ts';
import { DEFAULT_CONFIG, type InputJournalEntry } from '../sim/index.ts';
import { makeCopy, mergeCopies } from './copy.ts';
import { fingerprintOf, listWork, type WorkKind } from './work.ts';

const campaignAt = (event: number): InputJournalEntry => ({ event, at: event, input: { kind: 'campaign', node: 1 } });
const ROOT = { id: 1, name: FIRST_BRANCH_NAME, parent: null, forkEvent: 0, tip: 10 };

const SCENARIO: Run = {
  ...makeRunAnnotations('Week 3'),
  header: { config: DEFAULT_CONFIG, scripted: 1 },
  branches: [ROOT],
  journal: new Map([[1, [campaignAt(0)]]]),
  current: 1,
};

it.each<[string, Partial<Run>, WorkKind[]]>([
  ['playing', { branches: [{ ...ROOT, tip: 99 }] }, []],
  ['the notation', { notation: 'names=S1' }, []],
  ['presenting', { lectureEnd: { branch: 1, event: 10 } }, []],
  ['an action', { journal: new Map([[1, [campaignAt(0), campaignAt(5)]]]) }, ['actions']],
  ['a branch’s name', { branches: [{ ...ROOT, name: 'Mine' }] }, ['branches']],
  ['a step', { bookmarks: [{ branch: 1, event: 3, title: '', text: '' }] }, ['steps']],
  ['a private note', { privateNotes: 'Ask.' }, ['notes']],
  ['a name', { author: 'Ada' }, ['name']],
  ['code', { submittedCode: '1' }, ['code']],
  ['a title', { title: 'Mine' }, ['title']],
])('finds the work in %s', (_, change, expected) => {
  const changed = fingerprintOf({ ...SCENARIO, ...change });
  expect(listWork(changed, fingerprintOf(SCENARIO))).toEqual(expected);
  expect(listWork(changed)).toEqual(expected.filter((kind) => kind !== 'title'));
  expect(listWork(changed, changed)).toEqual([]);
});

it('counts an answer alone, and the removal of something that was received', () => {
  const start = fingerprintOf({ ...SCENARIO, notes: 'Read this.' });
  expect(listWork(start, start, { question: 0 })).toEqual(['answers']);
  expect(listWork(fingerprintOf(SCENARIO), start)).toEqual(['notes']);
});

it('keeps the update and the answers of two tabs that edit one record', () => {
  const before = makeCopy('/', 'received');
  const merged = mergeCopies({ ...before, update: 'trace', answers: { a: 0 } }, before, { ...before, answers: { b: 1 } });
  expect(merged).toMatchObject({ update: 'trace', answers: { a: 0, b: 1 } });
});
