import { describe, expect, it } from 'vitest';
import { FIELD_ROLES, fingerprintOf } from '../../core/documents/work.ts';
import { pickAnnotations, type Bookmark, type RunAnnotations } from '../../core/history/run-annotations.ts';
import { FIRST_BRANCH_NAME, type RunBranch } from '../../core/history/run.ts';
import { defaultConfigOf, type InputJournalEntry } from '../../core/sim/index.ts';
import { ENGINE_VERSION } from '../../core/sim/engines.ts';
import { mergeRuns, onlyAddsEvents } from './merge-runs.ts';
import type { RunWithoutDisks } from './run-content.ts';

const crashAt = (event: number, node = 1): InputJournalEntry => ({ event, at: event, input: { kind: 'crash', node, keeps: 0 } });
const goOnAt = (event: number): InputJournalEntry => ({ event, at: event, input: { kind: 'go-on' } });
const stepAt = (event: number, title = 'Step'): Bookmark => ({ branch: 1, event, title, text: '' });

function makeRun(tip: number, inputs: readonly InputJournalEntry[] = [], fields: Partial<RunWithoutDisks> = {}): RunWithoutDisks {
  return {
    session: '00000001-0000000000000001',
    header: { config: defaultConfigOf(ENGINE_VERSION) },
    title: 'Run',
    author: '',
    notes: '',
    bookmarks: [],
    branches: [{ id: 1, name: FIRST_BRANCH_NAME, parent: null, forkEvent: 0, tip }],
    journal: new Map([[1, inputs]]),
    cut: { branch: 1, event: tip, at: 0 },
    ...fields,
  };
}

function withBranch(run: RunWithoutDisks, input: InputJournalEntry): RunWithoutDisks {
  const branch: RunBranch = { id: 2, name: 'Branch', parent: 1, forkEvent: input.event, tip: input.event + 5 };
  return { ...run, branches: [...run.branches, branch], journal: new Map([...run.journal, [2, [input]]]) };
}

const withEngine = (run: RunWithoutDisks, engine: number): RunWithoutDisks => ({
  ...run,
  header: { config: { ...run.header.config, engine } },
});

const contentOf = (run: RunWithoutDisks | null): unknown => run && [pickAnnotations(run), run.header, run.branches, run.journal];

const ANNOTATIONS: Required<Omit<RunAnnotations, 'title'>> = {
  author: 'Ada',
  notes: 'Notes',
  privateNotes: 'Private',
  submittedCode: 'code',
  bookmarks: [stepAt(3)],
  lecture: 'steps',
  lectureEnd: { branch: 1, event: 30 },
  notation: 'raft',
  introduction: { event: 0, description: 'About', suggestions: [] },
};

describe('a run that has everything', () => {
  it.each<readonly [string, RunWithoutDisks, RunWithoutDisks]>([
    ['later events', makeRun(10), makeRun(20)],
    ['more actions at the end', makeRun(10, [crashAt(2)]), makeRun(20, [crashAt(2), crashAt(10, 2)])],
    ['an action where the other was only played', makeRun(30, [goOnAt(15)]), makeRun(20, [crashAt(10)])],
    ['inputs of playback before the lecture’s end', makeRun(10, [], ANNOTATIONS), makeRun(20, [goOnAt(15)], ANNOTATIONS)],
    ['another branch', makeRun(10), withBranch(makeRun(10), crashAt(4))],
    ['a branch with the ID of one that was only played', withBranch(makeRun(10), goOnAt(6)), withBranch(makeRun(10), crashAt(4))],
    ['longer notes', makeRun(10, [], { notes: 'b' }), makeRun(10, [], { notes: 'a b c' })],
    ['more actions on a later engine', withEngine(makeRun(10), 4), makeRun(20, [crashAt(10)])],
    ...Object.entries(ANNOTATIONS).map(([field, value]) => [field, makeRun(10), makeRun(10, [], { [field]: value })] as const),
  ])('is the result if it has %s', (_, less, more) => {
    for (const other of [less, more]) expect(contentOf(mergeRuns(other, more, null))).toEqual(contentOf(more));
    expect(contentOf(mergeRuns(more, less, null))).toEqual(contentOf(more));
  });

  it('is checked for each field of a run', () => {
    expect([...Object.keys(ANNOTATIONS), 'title', 'header', 'branches', 'journal', 'current'].sort()).toEqual(
      Object.keys(FIELD_ROLES).sort(),
    );
  });
});

it.each([
  ['actions', makeRun(20, [crashAt(10)]), makeRun(20, [crashAt(10, 2)])],
  ['events at a step', makeRun(20, [], { bookmarks: [stepAt(15)] }), makeRun(20, [crashAt(10)])],
  ['events at a fork', withBranch(makeRun(20), crashAt(15)), makeRun(20, [crashAt(10)])],
  ['branches with one ID', withBranch(makeRun(10), crashAt(4)), withBranch(makeRun(10), crashAt(5))],
  ['notes', makeRun(10, [], { notes: 'a' }), makeRun(10, [], { notes: 'b' })],
  ['captions of one step', makeRun(10, [], { bookmarks: [stepAt(3, 'a')] }), makeRun(10, [], { bookmarks: [stepAt(3, 'b')] })],
  ['engines and each its own events', withEngine(makeRun(20), 4), withBranch(makeRun(10), crashAt(4))],
  ['setups', makeRun(10), { ...withEngine(makeRun(20), 4), session: '00000002-0000000000000002' }],
])('does not merge runs with different %s', (_, a, b) => {
  expect([mergeRuns(a, b, null), mergeRuns(b, a, null)]).toEqual([null, null]);
});

it('takes the edit of an annotation that the other run still has as it was received', () => {
  const received = makeRun(10, [], { notes: 'Teacher', bookmarks: [stepAt(3)] });
  const merged = mergeRuns({ ...received, notes: 'Mine' }, { ...received, bookmarks: [stepAt(3, 'Edited')] }, fingerprintOf(received));
  expect(merged).toMatchObject({ notes: 'Mine', bookmarks: [{ title: 'Edited' }] });
});

it('knows whether the keyframes of a run stay valid', () => {
  const afters = [makeRun(20, [crashAt(10)]), makeRun(20, [crashAt(9)]), makeRun(9), withBranch(makeRun(10), crashAt(4))];
  expect(afters.map((after) => onlyAddsEvents(makeRun(10), after))).toEqual([true, false, false, false]);
});
