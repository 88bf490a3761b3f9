// @module-tag slow
import { describe, expect, it } from 'vitest';
import { HostTestPage } from '../../../../runtime/host/testing.ts';
import { correctRun, findTask, readCourseTrace, startingTraceOf } from './correct-run.ts';
import { matchCopies } from './find-unrecorded-copies.ts';
import { findBuiltInScenario } from '../../../../core/scenario/built-in-scenarios.ts';
import { correctRunOfAnyEngine } from './match-engines.ts';
import { drainGenerator } from '../../../../core/history/searching.ts';
import { writeTrace } from '../../../../core/trace/trace-file.ts';

const START = 'cluster 5 exact election=lazy\ntimeout n1\nrun until leader n1\ncommand x=1\nrun until applied 1 everywhere\n';
const LECTURE = `title Lecture\n${START}`;
const TASK = `title Elect n5\nquestion Who leads?\ngoal leader n5\nfrom below\n${START}`;

type Edit = (page: HostTestPage) => Promise<unknown>;

/** Opens a file, which verifies its digests, and returns the trace after the edits. */
async function edit(text: string, ...edits: Edit[]): Promise<string> {
  const page = await HostTestPage.open();
  expect(await page.request('open-trace', { name: 'file', text })).toEqual({ note: null });
  for (const each of edits) await each(page);
  return (await page.request('save')).text;
}

const mark =
  (title: string, event?: number, text = ''): Edit =>
  (page) =>
    page.request('put-bookmark', {
      bookmark: { branch: page.run.branches.find((b) => b.current)!.id, event: event ?? page.run.tipEvent, title, text },
    });
const seek =
  (event: number): Edit =>
  (page) =>
    page.request('seek', { event });
const answer: Edit = (page) => page.request('about', { title: page.run.title, author: 'Ada', notes: 'My answer' });
const elect: Edit = async (page) => {
  await page.request('input', { input: { kind: 'campaign', node: 5 } });
  await page.request('run-until', { condition: 'leader n5', speed: null });
};
const runOf = (trace: string) => readCourseTrace(trace).run;
const titlesOf = (trace: string): string[] =>
  runOf(trace)
    .bookmarks.map(({ title }) => title)
    .sort();
const lastDigestOf = (trace: string) => readCourseTrace(trace).digests.get(runOf(trace).current)!.at(-1);

describe('a corrected lecture', () => {
  it('gets the story of the published run', async () => {
    const chapter = findBuiltInScenario('late-proposer')!.text.replace(/^title .*/m, 'title Week 3');
    const base = await edit(chapter.replace(/^story .*/m, ''));
    const { outcome, trace } = correctRun({ base, copy: await edit(base, answer), published: await edit(chapter) });
    expect([outcome, runOf(trace).notes, runOf(trace).header.storyId]).toEqual(['merged', 'My answer', 'late-proposer']);
  });

  it.each<[string, string, Edit[]]>([
    ['the same events', LECTURE, []],
    ['more events', `${LECTURE}crash n2\nrun 5ms\n`, []],
    ['fewer events', LECTURE.replace(/command[^]*/, ''), []],
    ['another command', LECTURE.replace('x=1', 'x=2'), []],
    ['a branch with the ID of the student’s', LECTURE, [seek(12), elect]],
  ])('keeps the student’s branches and bookmarks, with %s', async (_, scenario, edits) => {
    const base = await edit(LECTURE, mark('Typo', 3), mark('Removed', 5));
    const copy = await edit(base, mark('Mine 1', 7), elect, mark('Mine 2'), seek(20), elect, mark('Mine 3'), answer);
    const published = await edit(scenario, mark('Corrected', 3), mark('Added', 6), ...edits);
    const { outcome, trace } = correctRun({ copy, base, published });
    const replayed = await edit(trace);
    expect(outcome).toBe('merged');
    expect(titlesOf(replayed)).toEqual(['Added', 'Corrected', 'Mine 1', 'Mine 2', 'Mine 3']);
    expect(runOf(replayed)).toMatchObject({ author: 'Ada', notes: 'My answer' });
    expect(lastDigestOf(replayed)).toEqual(lastDigestOf(copy));
    const reverted = await edit(correctRun({ copy: replayed, base: published, published: base }).trace);
    expect(titlesOf(reverted)).toEqual(titlesOf(copy));
    expect(lastDigestOf(reverted)).toEqual(lastDigestOf(copy));
  });

  it('keeps an edited bookmark, and moves it into the private notes if the teacher changed it too', async () => {
    const base = await edit(LECTURE, mark('A', 3), mark('B', 5));
    const copy = await edit(base, mark('A', 3, 'On A'), mark('B', 5, 'On B'));
    const { trace, movedBookmarks } = correctRun({ copy, base, published: await edit(base, mark('C', 5)) });
    expect(movedBookmarks).toBe(1);
    expect(runOf(trace)).toMatchObject({ bookmarks: [{ text: 'On A' }, { title: 'C' }], privateNotes: expect.stringContaining('On B') });
  });

  it('replaces whole bookmarks, and tells the steps of one event apart', async () => {
    const [own, added] = [1, 2].map((step) => ({ branch: 1, event: 3, step, title: `Step ${step}`, text: '', explanation: 'Why' }));
    const base = await edit(LECTURE, mark('A', 3));
    const copy = await edit(base, (page) => page.request('put-bookmark', { bookmark: own! }));
    const published = await edit(LECTURE, (page) => page.request('put-bookmark', { bookmark: added! }));
    expect(runOf(correctRun({ copy, base, published }).trace).bookmarks).toEqual([own, added]);
  });

  it('restarts on another cluster', async () => {
    const [base, published] = [await edit(LECTURE), await edit(LECTURE.replace('cluster 5', 'cluster 3'))];
    expect(correctRun({ copy: base, base, published })).toMatchObject({ outcome: 'restarted', trace: published });
    expect(correctRun({ copy: await edit(base, elect), base, published })).toMatchObject({ outcome: 'restarted', trace: published });
  });
});

describe('a corrected assignment', () => {
  it.each([undefined, 'ada'])('keeps the work and the record of solvers, for the student ID %s', async (student) => {
    const task = TASK.replace('from', 'variants nodes:21345\nfrom');
    const [base, published] = [await edit(task), await edit(task.replace('goal leader n5', 'goal leader n2').replace('Who', 'Which node'))];
    const start = startingTraceOf(base, student);
    const { title, event, text } = runOf(start).bookmarks[0]!;
    const copy = await edit(start, elect, answer, mark(title, event, `${text}\nused model-checker`));
    expect(correctRun({ copy, base: '', published: base }).outcome).toBe('unchanged');
    const { trace, ...report } = correctRun({ copy, base, published });
    expect(report).toMatchObject({ outcome: 'merged', changes: ['question', 'goals'] });
    expect(findTask(runOf(trace))).toMatchObject({ goals: [student ? 'leader n1' : 'leader n2'], solversUsed: ['model-checker'] });
    expect(lastDigestOf(await edit(trace))).toEqual(lastDigestOf(copy));
  });

  it.each([
    ['x=1', 'x=2'],
    ['applied 1 everywhere', 'chosen 1'],
    ['cluster 5', 'cluster 7'],
    ['from', 'variants on\nfrom'],
  ])('restarts with the written answer if “%s” becomes “%s”', async (from, to) => {
    const [base, published] = [await edit(TASK), await edit(TASK.replace(from, to))];
    const { outcome, trace } = correctRun({ copy: await edit(base, elect, answer), base, published });
    expect(outcome).toBe('restarted');
    expect(runOf(trace)).toEqual({ ...runOf(published), author: 'Ada', notes: 'My answer' });
  });
});

describe('a run that an earlier engine published', () => {
  const OLD = `engine 5\n${LECTURE}`;
  /** Engine 5 changes the members with other messages than the current engine. */
  const DIVERGING = `${OLD}add-node\nreconfigure n1 n2 n3 n4 n6\nrun 200ms\n`;
  const driver = { drive: async <Step, Value>(work: Generator<Step, Value>) => drainGenerator(work) };
  const publish = async (scenario: string, ...edits: Edit[]): Promise<string> => {
    const { run, digests } = readCourseTrace(await edit(scenario, ...edits));
    return writeTrace({ ...run, header: { ...run.header, config: { ...run.header.config, engine: 5 } } }, digests);
  };
  const continueRun: Edit = (page) => page.request('move-run');

  it.each<[string, string, Edit[], number]>([
    ['an upgraded copy', OLD, [elect], 7],
    ['a continued copy', DIVERGING, [continueRun, elect], 7],
    ['a read-only copy', DIVERGING, [], 5],
  ])('keeps the work in %s', async (_, scenario, edits, engine) => {
    const base = await publish(scenario, mark('Typo', 3));
    const copy = await edit(base, ...edits, mark('Mine'), answer);
    expect((await correctRunOfAnyEngine({ copy, base, published: base }, driver)).outcome).toBe('unchanged');
    const published = await publish(`${scenario}crash n2\n`, mark('Corrected', 3));
    const { outcome, trace } = await correctRunOfAnyEngine({ copy, base, published }, driver);
    const replayed = await edit(trace);
    expect([outcome, titlesOf(replayed)]).toEqual(['merged', ['Corrected', 'Mine']]);
    expect(runOf(replayed)).toMatchObject({ notes: 'My answer', header: { config: { engine } } });
    if (edits.length > 0) expect(lastDigestOf(replayed)).toEqual(lastDigestOf(copy));
  });
});

it('finds the copies of release 0.2.0 that have work, but not the teacher’s original', async () => {
  const [task, lecture] = [await edit(TASK.replace('from', 'variants nodes:51234\nfrom')), await edit(LECTURE, mark('A', 3))];
  const traces = {
    untouched: task,
    answered: await edit(startingTraceOf(task, 'ada'), answer),
    viewed: lecture,
    original: await edit(lecture, mark('A', 3, 'Private')),
    namesake: await edit(LECTURE.replace('x=1', 'x=2')),
  };
  const runs = new Map(Object.entries(traces).map(([id, trace]) => [id, runOf(trace)]));
  expect(
    matchCopies(runs, [
      { id: 'task', text: task },
      { id: 'lecture', text: lecture },
    ]),
  ).toMatchObject([
    { run: 'answered', item: 'task', hasWork: true },
    { run: 'viewed', item: 'lecture', hasWork: false },
  ]);
});
