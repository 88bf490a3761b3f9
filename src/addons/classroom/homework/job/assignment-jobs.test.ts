// @module-tag slow
// Follows assignments that start from a table or have simulated clients through the variant check, the engine worker and the grader.
import { describe, expect, it } from 'vitest';
import { eachByTier } from '../../../../base/tier-testing.ts';
import { parseAssignment } from '../../../../core/scenario/assignment.ts';
import { printRunHeader } from '../../../../core/scenario/print-directive.ts';
import { HostTestPage } from '../../../../runtime/host/testing.ts';
import type { JobContext } from '../../../../runtime/jobs/job.ts';
import { BUILT_IN_ASSIGNMENTS } from '../model/assignments.ts';
import { makeTestJobContext } from '../../../../runtime/jobs/testing.ts';
import { readTraceOrThrow } from '../../../../runtime/traces/open-source.ts';
import { makeVariantFile, readAssignmentTrace } from './assignment-jobs.ts';
import { gradeClass, type GradingUpdate } from './grading.ts';
import { translateForStudent } from './submission-testing.ts';
import { checkVariants, type VariantCheck } from './variant-check.ts';

/** A teacher's or student's actions: `crash n1`, `isolate n1`, `campaign n1`, `send x=4 n1` or `until CONDITION`. */
async function perform(page: HostTestPage, actions: string): Promise<void> {
  for (const action of actions.split(';').filter(Boolean)) {
    const [kind = '', ...words] = action.trim().split(' ');
    const node = Number(words.at(-1)!.slice(1));
    const [key = '', value = ''] = words[0]!.split('=');
    if (kind === 'until') await page.request('run-until', { condition: words.join(' '), speed: null });
    else if (kind === 'send') await page.request('input', { input: { kind: 'command', operation: { op: 'put', key, value }, to: node } });
    else await page.request('input', { input: { kind: kind as 'crash' | 'isolate' | 'campaign', node } });
  }
}

/** Makes an assignment as the editor does. The teacher performs `solution` in the same run. */
async function share(scenario: string, goal: string, solution = ''): Promise<{ readonly check: VariantCheck; readonly handout: string }> {
  const page = await HostTestPage.open();
  await page.request('open-scenario', { title: 'Table', scenario });
  const text = `Why must n1 stay down?\n\ngoal ${goal}\nvariants on`;
  const { text: assignment } = await page.request('assignment', { title: 'Table', text });
  await perform(page, solution);
  const check = await checkVariants(
    { assignment, runs: [(await page.request('save')).text], plan: { kind: 'choose' } },
    makeTestJobContext<never>().context,
  );
  return { check, handout: assignment.replace('variants on', `variants ${check.variants}`) };
}

async function submit(handout: string, student: string, actions: string): Promise<string> {
  const page = await HostTestPage.open();
  await page.request('open-trace', { name: 'variant', text: makeVariantFile({ trace: handout, student }) });
  await perform(page, actions);
  return (await page.request('save')).text;
}

async function verdicts(assignment: string | null, texts: readonly string[]): Promise<readonly string[]> {
  const { context, progress } = makeTestJobContext<GradingUpdate>();
  await gradeClass({ assignment, submissionFiles: texts.map((text, id) => ({ id, name: `${id}`, text, student: `s${id}` })) }, context);
  return progress.flatMap((update) => (update.type === 'graded' ? [update.graded.altered ? 'altered' : update.graded.grade.verdict] : []));
}

const translate = (handout: string, student: string, text: string): string =>
  translateForStudent(readAssignmentTrace(handout), student, text);

function studentsByArrangement(handout: string, count: number): readonly string[] {
  const students = new Map<string, string>();
  for (let id = 1; students.size < count; id++) students.set(translate(handout, String(id), 'n1 n2 n3 n4'), String(id));
  return [...students.values()];
}

const PAXOS = `cluster 5 exact election=lazy
holds n1 promised 2.n1, voted 1 2.n1 x=4
holds n2 promised 2.n1, voted 1 2.n1 x=4
holds n3 promised 2.n1
holds n4 promised 1.n5
holds n5 promised 1.n5, voted 1 1.n5 y=9
`;
const RAFT = `cluster 5 exact protocol=raft timeout=10s
holds n1 term 3, log 1 3
holds n2 term 3, log 1 3
holds n3 term 3, log 1
holds n4 term 3, log 1
holds n5 term 3, log 1 2
`;
const SOLUTION = 'crash n1; crash n2; campaign n5; until applied 1 on n3';
const PAXOS_GOAL = 'chosen 1 y=9 in fact and crashed n1 and crashed n2';

eachByTier(describe, { slow: 1 }, [
  // The limits leave few blind strategies to try, which take most of the time in the other cases.
  ['a table with limited actions and time', PAXOS, `${PAXOS_GOAL}\nallow crashes elections\nby 300ms`, SOLUTION],
  ['a Multi-Paxos table', PAXOS, PAXOS_GOAL, SOLUTION],
  ['a Raft table', RAFT, 'log 1 2 4 on n3 and crashed n1', 'crash n1; crash n2; campaign n5; until log 1 2 4 on n3'],
  [
    'a table and a dropped message',
    `${PAXOS}timeout n5\nrun until in flight 4 Prepare\ndrop Prepare n5 -> n1\n`,
    'chosen 1 y=9 in fact and crashed n2',
    'crash n2; until applied 1 on n3',
  ],
])('variants of %s', (_, scenario, goal, solution) => {
  it('are each solved by the renamed solution, and are graded with or without the teacher’s file', async () => {
    const { check, handout } = await share(scenario, goal, solution);
    expect(check.arrangements).toBeGreaterThanOrEqual(4);
    const runs: string[] = [];
    for (const student of studentsByArrangement(handout, check.arrangements))
      runs.push(await submit(handout, student, translate(handout, student, solution)));
    for (const assignment of [handout, null]) expect(await verdicts(assignment, runs)).toEqual(runs.map(() => 'passed'));
    expect(makeVariantFile({ trace: runs[1]!, student: 'ada' })).toBe(makeVariantFile({ trace: handout, student: 'ada' }));
  });
});

it('does not pass a student who repeats the actions of another arrangement', { tags: ['soak'] }, async () => {
  const { check, handout } = await share(PAXOS, PAXOS_GOAL, SOLUTION);
  const [friend, ...others] = studentsByArrangement(handout, check.arrangements);
  const runs: string[] = [];
  for (const student of others) runs.push(await submit(handout, student, translate(handout, friend!, SOLUTION)));
  expect(await verdicts(handout, runs)).toEqual(others.map(() => 'failed'));
});

it('renames the nodes and values on the disks, in the question and in the goals alike, and the result never changes', async () => {
  const { handout } = await share(PAXOS, PAXOS_GOAL);
  const text = makeVariantFile({ trace: handout.replace('variants on', 'variants nodes:23451'), student: 'ada' });
  const { header, bookmarks } = readTraceOrThrow({ name: '', text }).run;
  const { question, goals } = parseAssignment(bookmarks[0]!.text)!;
  expect([question, ...goals, ...printRunHeader(header).slice(1)]).toMatchInlineSnapshot(`
    [
      "Why must n2 stay down?",
      "chosen 1 y=6 in fact and crashed n2 and crashed n3",
      "holds n1 promised 1.n1, voted 1 1.n1 y=6",
      "holds n2 promised 2.n2, voted 1 2.n2 x=1",
      "holds n3 promised 2.n2, voted 1 2.n2 x=1",
      "holds n4 promised 2.n2",
      "holds n5 promised 1.n1",
    ]
  `);
});

it('keeps the order of two ballots of the same round', async () => {
  const { check } = await share(
    `cluster 3 exact election=lazy\nholds n1 promised 1.n1\nholds n2 promised 1.n2\nholds n3 promised 1.n2\n`,
    'leader n3',
    'campaign n3; until leader n3',
  );
  const orders = check.variants.replace('nodes:', '').split(',');
  expect(orders.length).toBeGreaterThan(1);
  expect(orders.filter((order) => order[1]! < order[0]!)).toEqual([]);
});

it('leaves out an arrangement in which the solution depends on a tie between node IDs', async () => {
  // Both candidates use round 3, so the node with the higher ID wins.
  const { check } = await share(PAXOS, 'ballot 3.n3 and promised 3.n3 on n2', 'campaign n2; campaign n3; until leader n3');
  const orders = check.variants.replace('nodes:', '').split(',');
  expect(orders.length).toBeGreaterThan(1);
  expect(orders.filter((order) => order[2]! < order[1]!)).toEqual([]);
});

it.each([
  ['no solution', PAXOS, PAXOS_GOAL, '', { needsSolution: true, varyingCommands: [] }],
  ['a new command', PAXOS, 'chosen 2 x=7 in fact', '', { needsSolution: true, varyingCommands: ['x=7'] }],
  ['a solution that fits every arrangement', PAXOS, 'leader', 'campaign n1; until leader', { needsSolution: false }],
  ['a witness', 'cluster 3 exact election=lazy witnesses=1\n', 'crashed n1', 'crash n1', { needsSolution: false }],
  ['a key of the clients', 'cluster 3 keys=2\nrun 500ms\n', 'acknowledged x=4', '', { varyingCommands: [], simulatedKeys: ['x', 'y'] }],
])('reports a single arrangement for %s', async (_, scenario, goal, solution, expected) =>
  expect((await share(scenario, goal, solution)).check).toMatchObject({ variants: 'on', arrangements: 1, ...expected }),
);

it('varies a command on a key that the simulated clients do not write', async () => {
  const { check, handout } = await share('cluster 3\nrun until acknowledged 3\n', 'acknowledged k=4');
  expect(check.varyingCommands).toEqual(['k=4']);
  const actions = (student: string): string => translate(handout, student, 'send k=4 n1; until acknowledged k=4');
  const runs = [await submit(handout, 'ada', actions('ada')), await submit(handout, 'ben', actions('ada'))];
  expect(await verdicts(handout, runs)).toEqual(['passed', 'failed']);
});

it('rejects a node order that does not fit the cluster', async () => {
  const trace = (await share(PAXOS, PAXOS_GOAL)).handout.replace('variants on', 'variants nodes:123');
  expect(() => makeVariantFile({ trace, student: 'ada' })).toThrow('expected each of the digits 12345 once');
});

describe('kept arrangements', () => {
  const context = (): JobContext => makeTestJobContext<never>().context;
  const recheck = (assignment: string, runs: readonly string[]): Promise<VariantCheck> =>
    checkVariants({ assignment, runs, plan: { kind: 'recheck' } }, context());
  const TIE = 'cluster 3 exact election=lazy\nholds n1 promised 1.n1\nholds n2 promised 1.n1\n';
  const LIMITS = '\nallow crashes elections\nby 300ms';

  it('are checked with a solution from a variant, and stay as they are', async () => {
    const { handout } = await share(TIE, `leader n3 and crashed n1${LIMITS}`);
    const kept = handout.replace('variants on', 'variants nodes:123,213,321');
    expect(await recheck(kept, [kept])).toMatchObject({ needsSolution: true, unsolved: 0 });
    const student = studentsByArrangement(kept, 3).find((id) => translate(kept, id, 'n1 n2') === 'n2 n1')!;
    const preview = await submit(kept, student, translate(kept, student, 'crash n1; campaign n3; until leader n3'));
    // The candidate uses round 1, so it loses if its ID is lower than that of the crashed node.
    expect(await recheck(kept, [kept, preview])).toMatchObject({ variants: 'nodes:123,213,321', needsSolution: false, unsolved: 1 });
  });

  it('of a built-in assignment are checked for a new goal', async () => {
    const page = await HostTestPage.open();
    await page.request('open-trace', { name: 'task', text: BUILT_IN_ASSIGNMENTS.find(({ id }) => id === 'bare-majority')!.text });
    const text = 'goal crashed n2 and crashed n1\nallow crashes\nvariants built-in:bare-majority';
    const { text: adapted } = await page.request('assignment', { title: 'Task', text });
    const preview = await submit(adapted, 'ada', translate(adapted, 'ada', 'crash n1; crash n2'));
    expect(await recheck(adapted, [preview])).toMatchObject({ arrangements: 10, needsSolution: false, unsolved: 0 });
  });

  it('are replaced by other variants on request, even if the check finds the same', async () => {
    const { handout } = await share(TIE, `leader n3${LIMITS}`);
    const { variants } = await checkVariants({ assignment: handout, runs: [], plan: { kind: 'replace', replaced: 'on' } }, context());
    expect(variants).toBe('nodes:123');
  });
});
