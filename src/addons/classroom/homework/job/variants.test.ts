// @module-tag slow
// Follows a teacher's own assignment with variants through the engine worker and the grader.
import { describe, expect, it } from 'vitest';
import { parseAssignment } from '../../../../core/scenario/assignment.ts';
import { findStamp, withStamp } from '../../../../core/trace/document-stamp.ts';
import { readTrace } from '../../../../core/trace/trace-file.ts';
import { HostTestPage } from '../../../../runtime/host/testing.ts';
import { makeTestJobContext } from '../../../../runtime/jobs/testing.ts';
import { BUILT_IN_ASSIGNMENTS } from '../model/assignments.ts';
import { checkAssignment, makeVariantFile, startVariant } from './assignment-jobs.ts';
import { gradeClass, type GradedSubmission, type GradingUpdate } from './grading.ts';
import { readGradingAssignment } from './load-assignment.ts';
import { makeTestSubmission } from './submission-testing.ts';
import { unwrapOrReject } from '../../../../runtime/host/rejected-error.ts';

const START = 'cluster 3 seed=5 clients=0\nrun until leader\ncommand x=1\nrun until applied 1 everywhere\n';
const TEXT = 'With f=1, write x=4 after x=1.\n\ngoal chosen 2 x=4 in fact\npoints 2.5\nhint Send x=4.\nvariants on';

async function createHandout(scenario: string, text: string): Promise<string> {
  const page = await HostTestPage.open();
  await page.request('open-scenario', { title: 'Write', scenario });
  return (await page.request('assignment', { title: 'Write', text })).text;
}

const assignmentIn = (trace: string) => parseAssignment(unwrapOrReject(readTrace(trace)).run.bookmarks[0]!.text)!;

/** Opens the trace, sends the value that its goal asks for, and saves the run. */
async function solve(trace: string): Promise<string> {
  const page = await HostTestPage.open();
  await page.request('open-trace', { name: 'variant', text: trace });
  const [goal] = assignmentIn(trace).goals;
  await page.request('input', { input: { kind: 'command', operation: { op: 'put', key: 'x', value: /x=(\d+)/.exec(goal!)![1]! } } });
  await page.request('run-until', { condition: goal!, speed: null });
  return (await page.request('save')).text;
}

async function grade(assignment: string | null, texts: readonly string[]): Promise<readonly GradedSubmission[]> {
  const { context, progress } = makeTestJobContext<GradingUpdate>();
  await gradeClass({ assignment, submissionFiles: texts.map((text, id) => ({ id, name: `${id}`, text, student: `s${id}` })) }, context);
  return progress.flatMap((update) => (update.type === 'graded' ? [update.graded] : []));
}

const verdicts = (graded: readonly GradedSubmission[]): readonly string[] => graded.map(({ grade: { verdict } }) => verdict);

describe('variants of a teacher’s assignment', () => {
  it('rename the values of commands, and nothing else', async () => {
    const { question, goals, hints, points } = assignmentIn(makeVariantFile({ trace: await createHandout(START, TEXT), student: 'ada' }));
    const [, value] = /^With f=1, write x=(\d+) after x=\d+\.$/.exec(question)!;
    expect(value).not.toBe('4');
    expect([goals, hints, points]).toEqual([[`chosen 2 x=${value} in fact`], [`Send x=${value}.`], [2.5]]);
  });

  it('have the solution of the base assignment, at the same events, with or without the teacher’s file', async () => {
    const handout = await createHandout(START, TEXT);
    const runs: string[] = [];
    for (const student of ['ada', 'ben', '4711']) runs.push(await solve(makeVariantFile({ trace: handout, student })));
    for (const graded of [await grade(handout, runs), await grade(null, runs)]) {
      expect(graded.map((g) => [g.grade.verdict, g.variantId, g.altered])).toEqual(
        ['ada', 'ben', '4711'].map((id) => ['passed', id, false]),
      );
      expect(new Set(graded.map((g) => g.grade.goals[0]!.event)).size).toBe(1);
    }
  });

  it('keep their goals and options if longer values exceed the length of a bookmark', async () => {
    const text = `${'x=4 '.repeat(470)}\n\ngoal chosen 2 x=4 in fact\nsolvers off\nvariants on`;
    const variant = assignmentIn(makeVariantFile({ trace: await createHandout(START, text), student: 'ada' }));
    expect(variant).toMatchObject({ goals: [expect.stringMatching(/^chosen 2 x=\d\d in fact$/)], solversOff: true, variants: 'on' });
  });

  it('are marked as modified if the student has removed the assignment', async () => {
    const handout = await createHandout(START, TEXT);
    const run = await solve(makeVariantFile({ trace: handout, student: 'ada' }));
    expect(await grade(handout, [run.replace('goal chosen', 'chosen')])).toMatchObject([{ altered: true, grade: { verdict: 'passed' } }]);
  });

  it('has the stamp of its assignment', async () => {
    const stamp = { id: 'task', editor: 'teacher', revision: 2 };
    const request = { trace: withStamp(await createHandout(START, TEXT), stamp), student: 'ada' };
    expect([makeVariantFile(request), await startVariant(request)].map(findStamp)).toEqual([stamp, stamp]);
  });

  it('can be changed to another ID', async () => {
    const trace = await createHandout(START, TEXT);
    const mistyped = await solve(makeVariantFile({ trace, student: 'adda' }));
    expect(makeVariantFile({ trace: mistyped, student: 'ada' })).toBe(makeVariantFile({ trace, student: 'ada' }));
  });

  it.each([
    ['with renamed values', START, TEXT],
    ['with simulated clients, whose values stay', 'cluster 3\nrun until leader\n', 'goal acknowledged x=444\nvariants on'],
  ])('%s refuse a run under another ID or without an ID', async (_, scenario, text) => {
    const handout = await createHandout(scenario, text);
    const ada = await solve(makeVariantFile({ trace: handout, student: 'ada' }));
    const copies = [ada.replace('"student":"ada"', '"student":"ben"'), ada.replace('"student":"ada",', ''), await solve(handout)];
    expect(verdicts(await grade(handout, [ada, ...copies]))).toEqual(['passed', 'refused', 'refused', 'refused']);
  });

  it('keep the ID when a copier opens the run, adds an action and changes the name', async () => {
    const handout = await createHandout(START, TEXT);
    const page = await HostTestPage.open();
    await page.request('open-trace', { name: 'copy', text: await solve(makeVariantFile({ trace: handout, student: 'ada' })) });
    await page.request('input', { input: { kind: 'crash', node: 1 } });
    await page.request('about', { title: 'Write', author: 'Ben', notes: '' });
    expect(await grade(handout, [(await page.request('save')).text])).toMatchObject([{ variantId: 'ada', grade: { author: 'Ben' } }]);
    const { text } = await page.request('assignment', { title: 'Another', text: TEXT });
    expect(text).not.toContain('"student"');
    expect(await page.request('open-trace', { name: 'another', text })).toEqual({ note: null });
  });
});

it('grades variants of a built-in assignment that the page has opened and shared', async () => {
  const { text } = BUILT_IN_ASSIGNMENTS.find(({ id }) => id === 'one-vote-lost')!;
  const page = await HostTestPage.open();
  await page.request('open-trace', { name: 'built-in', text });
  const handout = (await page.request('save')).text;
  const lines = 'isolate n2\ntimeout n3\nrun until leader n3\ncommand y=9 to n3\nrun 200ms';
  const runs = ['ada', 'ben'].map((student) => makeTestSubmission(readGradingAssignment('', text, String), lines, { student }));
  const unstarted = makeVariantFile({ trace: handout, student: 'cem' });
  for (const assignment of [text, handout, null])
    expect(verdicts(await grade(assignment, [...runs, unstarted]))).toEqual(['passed', 'passed', 'failed']);
});

describe('the check of an assignment', () => {
  const GOALS = 'goal applied 9 everywhere\ngoal up n3 and applied 9 everywhere';
  const STRATEGIES = ['only press Play', 'restart every crashed node, and press Play'];
  const check = async (goals: string) =>
    checkAssignment(await createHandout('cluster 3\nrun until leader\ncrash n3\n', goals), makeTestJobContext<never>().context);

  it('warns about a goal that is reached while a crashed node lags behind', async () => {
    expect((await check(GOALS)).reachedBy).toEqual(STRATEGIES);
  });

  it('tries every strategy on an unreachable goal, despite simulated clients', { tags: ['soak'] }, async () => {
    const { passedBy, reachedBy } = await check(`${GOALS}\ngoal gap 2000`);
    expect([passedBy, ...reachedBy]).toEqual([null, ...STRATEGIES, null]);
  });
});
