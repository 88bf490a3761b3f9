import * as fc from 'fast-check';
import { collectBranchInputs, type Run, type RunBranch } from '../history/run.ts';
import { expect, it } from 'vitest';
import { listPathBookmarks } from '../history/lecture.ts';
import type { Bookmark } from '../history/run-annotations.ts';
import { loadAndSetUpScenario } from '../scenario/open-scenario.ts';
import { listPrivateContent, toBranchTrace, toStudentTrace } from './student-copy.ts';
import { truncateRun } from '../trace/truncate-run.ts';
import { readTrace, writeTrace } from '../trace/trace-file.ts';

const answers = [
  { text: 'n1', right: true },
  { text: 'n2', right: false },
];
const BOOKMARKS: readonly Bookmark[] = [
  { branch: 0, event: 1, title: 'Election \ufffd', text: 'Say: n1 wins', question: { ask: 'Who wins?', answers, why: 'It is first.' } },
  { branch: 0, event: 2, title: 'Homework', text: 'goal leader n2\n\nMake n2 the leader.' },
];

function traceWith(bookmarks: readonly Bookmark[]): string {
  const opened = loadAndSetUpScenario('cluster 3\ntimeout n1\nrun until leader n1');
  if (!opened.ok) throw new Error(opened.error);
  const { header, journal, startEvent } = opened.value;
  const branches = [{ id: 0, name: 'First run', parent: null, forkEvent: 0, tip: startEvent }];
  const annotations = { title: 'bookmark', author: '', notes: '', bookmarks };
  return writeTrace({ ...annotations, header, branches, journal: new Map([[0, journal]]), current: 0 }, new Map());
}

it('removes private notes, and keeps titles, questions, assignments and the run', () => {
  const assignment = { ...BOOKMARKS[1]!, event: BASE.branches[0]!.tip };
  const expected = [{ ...BOOKMARKS[0]!, text: '' }, assignment];
  const copy = toStudentTrace(traceWith([BOOKMARKS[0]!, assignment]));
  expect(copy).toBe(traceWith(expected));
  expect(readTrace(copy).ok).toBe(true);
});

it('leaves out the events and the code that follow the start of an assignment, even without an action', () => {
  const assignment = { ...BOOKMARKS[1]!, event: BASE.branches[0]!.tip };
  const unstarted = { ...BASE, bookmarks: [assignment] };
  for (const change of [{ branches: [{ ...BASE.branches[0]!, tip: assignment.event + 5 }] }, { submittedCode: 'secret' }]) {
    const trace = writeTrace({ ...unstarted, ...change }, new Map());
    const { branches, submittedCode } = readRun(toStudentTrace(trace));
    expect([listPrivateContent(trace), branches, submittedCode]).toEqual([['work'], BASE.branches, undefined]);
  }
  expect(listPrivateContent(writeTrace({ ...unstarted, privateNotes: 'secret' }, new Map()))).toEqual(['notes']);
});

function readRun(trace: string): Run {
  const read = readTrace(trace);
  if (!read.ok) throw new Error(read.error);
  return read.value.run;
}

const BASE = readRun(traceWith([]));
const BRANCH_EVENTS = 4;

/** Each branch crashes a node of its own at each of its events, so the inputs identify a path. */
const branchedRuns = fc
  .tuple(fc.array(fc.tuple(fc.nat(), fc.nat(BRANCH_EVENTS), fc.nat(2 * BRANCH_EVENTS)), { minLength: 1, maxLength: 7 }), fc.nat())
  .map(([shapes, current]): Run => {
    const branches: RunBranch[] = [];
    const bookmarks: Bookmark[] = [];
    for (const [id, [parentIndex, forkOffset, bookmarkOffset]] of shapes.entries()) {
      const parent = branches[parentIndex % id];
      const forkEvent = parent === undefined ? 0 : parent.forkEvent + forkOffset;
      branches.push({ id, name: `b${id}`, parent: parent?.id ?? null, forkEvent, tip: forkEvent + BRANCH_EVENTS });
      if (bookmarkOffset < BRANCH_EVENTS) bookmarks.push({ branch: id, event: forkEvent + 1 + bookmarkOffset, title: `m${id}`, text: '' });
    }
    const journal = branches.map(({ id, forkEvent }) => {
      const events = Array.from({ length: BRANCH_EVENTS }, (_, i) => forkEvent + i);
      return [id, events.map((event) => ({ event, at: event, input: { kind: 'crash', node: id + 1 } as const }))] as const;
    });
    const header = { ...BASE.header, scripted: BRANCH_EVENTS };
    return { ...BASE, header, branches, bookmarks, journal: new Map(journal), current: current % branches.length };
  });

it('removes abandoned branches, and keeps the current branch and the path to every bookmark', { tags: ['slow'] }, async () => {
  const pathsOf = (run: Run): unknown => [
    collectBranchInputs(run, run.current),
    Object.fromEntries(run.bookmarks.map(({ title, branch, event }) => [title, collectBranchInputs(run, branch).slice(0, event)])),
  ];
  await fc.assert(
    fc.property(branchedRuns, (run) => {
      const trace = writeTrace(run, new Map());
      const copy = toStudentTrace(trace, 'branch');
      expect(pathsOf(readRun(copy))).toEqual(pathsOf(run));
      expect(listPrivateContent(trace, 'branch')).toEqual(copy === trace ? [] : ['branches']);
      expect(listPrivateContent(copy, 'branch')).toEqual([]);
    }),
    { numRuns: 500 },
  );
});

it('keeps only the current branch, with the bookmarks on its path', { tags: ['slow'] }, async () => {
  await fc.assert(
    fc.property(branchedRuns, (run) => {
      const copy = readRun(toBranchTrace(writeTrace(run, new Map())));
      expect(copy.branches.map(({ name }) => name)).toEqual([`b${run.current}`]);
      expect(collectBranchInputs(copy, copy.current)).toEqual(collectBranchInputs(run, run.current));
      const titlesOf = (each: Run): string[] => listPathBookmarks(each, each.current).map(({ title }) => title);
      expect([titlesOf(copy), copy.bookmarks.length]).toEqual([titlesOf(run), titlesOf(run).length]);
    }),
    { numRuns: 100 },
  );
});

it('cuts an assignment on any branch to what Make an assignment saves', async () => {
  await fc.assert(
    fc.property(branchedRuns, (run) => {
      fc.pre(run.bookmarks.length > 0);
      const { branch, event } = run.bookmarks.at(-1)!;
      const assignment = { title: 'Homework', text: 'Why?\n\ngoal leader n2' };
      const bookmarks = [...run.bookmarks.slice(0, -1), { branch, event, ...assignment, text: `${assignment.text}\nused table-solver` }];
      const worked = { ...run, bookmarks, submittedCode: 'code', header: { ...run.header, student: 'ada' } };
      const copy = toStudentTrace(writeTrace(worked, new Map()));
      const expected = writeTrace(truncateRun(run, branch, event, assignment), new Map());
      expect(
        copy
          .replaceAll(/"(branch|id|current)":0/g, '"$1":1')
          .split('\n')
          .map(parseLine),
      ).toEqual(expected.split('\n').map(parseLine));
      expect(listPrivateContent(copy)).toEqual([]);
    }),
    { numRuns: 100 },
  );
});

const parseLine = (line: string): unknown => JSON.parse(line || 'null');

it('keeps every branch of a run without bookmarks, and counts a branch of an assignment as work', () => {
  const branches = [...BASE.branches, { id: 1, name: 'Attempt', parent: 0, forkEvent: 3, tip: 3 }];
  const contents = [[], BOOKMARKS.slice(1), BOOKMARKS.slice(0, 1)].map((bookmarks) =>
    listPrivateContent(writeTrace({ ...BASE, bookmarks, branches }, new Map()), 'lecture'),
  );
  expect(contents).toEqual([[], ['work'], ['notes', 'branches']]);
});

it('removes the private notes of a run without bookmarks, and keeps its public ones', () => {
  const run = { ...BASE, author: 'A', notes: 'For the class' };
  expect(readRun(toStudentTrace(writeTrace({ ...run, privateNotes: 'The answer is n1.' }, new Map())))).toEqual(run);
});
