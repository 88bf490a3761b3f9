// Tests an assignment's life cycle: creation from a run, solving with live goal indicators, submission and grading.
import { describe, expect, it } from 'vitest';
import { gradeClass, type GradedSubmission, type GradingUpdate } from './grading.ts';
import { readTrace } from '../../../../core/trace/trace-file.ts';
import { HostTestPage } from '../../../../runtime/host/testing.ts';
import { makeTestJobContext } from '../../../../runtime/jobs/testing.ts';
import { drainGenerator } from '../../../../core/history/searching.ts';
import { readGradingAssignment } from './load-assignment.ts';
import { SubmissionGrader } from './submission-grader.ts';

const WORLD = 'title A world\ncluster 3 exact election=lazy\ntimeout n1\nrun until leader n1\nrun 50ms\n';
const TEXT = 'Who may lead?\n\ngoal leader n3\ngoal applied 1 everywhere\nby 2s';

/** Creates an assignment from a teacher's run that has later events and notes, which students must not see. */
async function createAssignment(): Promise<{ readonly text: string; readonly event: number }> {
  const page = await HostTestPage.open();
  await page.request('open-scenario', { title: 'A world', scenario: WORLD });
  const { event } = await page.request('digest');
  await page.request('about', { title: 'A world', author: 'A. Teacher', notes: 'The answer is: by promises.' });
  await page.request('input', { input: { kind: 'crash', node: 1 } });
  await page.request('run-until', { condition: 'crashed n1', speed: null });
  await page.request('seek', { event });
  return page.request('assignment', { title: 'Elect n3', text: TEXT });
}

async function makeSubmission(text: string, author: string, actions: (page: HostTestPage) => Promise<unknown>): Promise<string> {
  const page = await HostTestPage.open();
  await page.request('open-trace', { name: 'task', text });
  await page.request('about', { title: 'Elect n3', author, notes: `${author} thinks that promises decide.` });
  await actions(page);
  return (await page.request('save')).text;
}

const goals = { goals: ['leader n3', 'applied 1 everywhere'], by: 2_000_000 };

async function solve(page: HostTestPage): Promise<void> {
  const { event: from } = await page.request('digest');
  expect((await page.request('goals', { ...goals, from })).goals.map((g) => g.event)).toEqual([null, null]);
  await page.request('input', { input: { kind: 'campaign', node: 3 } });
  await page.request('run-until', { condition: 'leader n3', speed: null });
  expect((await page.request('goals', { ...goals, from })).goals.map((g) => g.event !== null)).toEqual([true, false]);
  await page.request('input', { input: { kind: 'command', operation: { op: 'put', key: 'x', value: '1' }, to: 3 } });
  await page.request('run-until', { condition: 'applied 1 everywhere', speed: null });
  const { goals: all } = await page.request('goals', { ...goals, from });
  expect(all.every((g) => g.event !== null)).toBe(true);
  // Evaluating the assignment's goals again after seeking back to its start gives the same result.
  await page.request('seek', { event: from });
  expect((await page.request('goals', { ...goals, from })).goals).toEqual(all);
}

async function gradeAll(
  assignment: string | null,
  texts: readonly string[],
): Promise<{ readonly updates: readonly GradingUpdate[]; readonly rows: GradedSubmission[] }> {
  const { context, progress: updates } = makeTestJobContext<GradingUpdate>();
  const submissions = texts.map((text, id) => ({ id, name: `${id}.synod`, text, student: `s${id}` }));
  await gradeClass({ assignment, submissionFiles: submissions }, context);
  return { updates, rows: updates.flatMap((m) => (m.type === 'graded' ? [m.graded] : [])) };
}

describe('an assignment', () => {
  it('contains the run up to its start event and nothing that reveals the solution', async () => {
    const { text, event } = await createAssignment();
    for (const hidden of ['crash', 'Teacher', 'by promises']) expect(text).not.toContain(hidden);
    const file = readTrace(text);
    expect(file).toMatchObject({
      ok: true,
      value: { run: { title: 'Elect n3', bookmarks: [{ event, title: 'Elect n3', text: TEXT }], branches: [{ tip: event }] } },
    });
  });

  it('gets the same result from the live goal indicators and from the grader', { tags: ['slow'] }, async () => {
    const { text } = await createAssignment();
    const right = await makeSubmission(text, 'Ada', solve);
    const wrong = await makeSubmission(text, 'Ben', (page) =>
      page.request('run-until', { condition: 'leader n2', speed: null }).catch(() => null),
    );
    const forged = wrong.replace(/"notes":"[^"]*"/, '"notes":"I did it"').replace('"event":', '"event": ');
    const copied = right.replace('"author":"Ada"', '"author":"Cem"');
    const { updates, rows } = await gradeAll(text, [right, wrong, copied, forged, 'My homework']);
    expect(updates[0]).toMatchObject({
      type: 'assignment',
      assignment: { title: 'Elect n3', question: 'Who may lead?', goals: goals.goals },
    });
    expect(rows.map((r) => [r.grade.verdict, r.grade.author])).toEqual([
      ['passed', 'Ada'],
      ['failed', 'Ben'],
      ['passed', 'Cem'],
      ['failed', 'Ben'],
      ['refused', ''],
    ]);
    expect(rows[0]).toMatchObject({ answer: 'Ada thinks that promises decide.', altered: false });
    expect(rows[0]!.actionTexts[0]).toMatch(/n3/);
    expect(rows[2]!.actionsKey).toBe(rows[0]!.actionsKey);
  });

  it('is inferred from the majority of submissions, so one student cannot change the goals', async () => {
    const { text } = await createAssignment();
    const wrong = await makeSubmission(text, 'Ben', () => Promise.resolve());
    const easier = wrong.replace('goal leader n3\\ngoal applied 1 everywhere', 'goal up n1');
    const { updates, rows } = await gradeAll(null, [easier, wrong, wrong]);
    expect(updates[0]).toMatchObject({ assignment: { goals: goals.goals } });
    expect(rows.map((r) => [r.grade.verdict, r.altered])).toEqual([
      ['failed', true],
      ['failed', false],
      ['failed', false],
    ]);
    await expect(gradeAll(null, ['{}'])).rejects.toThrow(/None of these files/);
  });

  it('can be a handwritten challenge', async () => {
    const page = await HostTestPage.open();
    const challenge = `title By hand\nquestion Why?\ngoal leader n2\nfrom below\n${WORLD.replace('title A world\n', '')}`;
    await page.request('open-trace', { name: 'challenge.txt', text: challenge });
    const stored = 'Why?\n\ngoal leader n2\nallow commands elections crashes partitions messages\nsolvers off';
    expect(page.run).toMatchObject({ title: 'By hand', bookmarks: [{ title: 'By hand', text: stored }] });
    await page.request('input', { input: { kind: 'campaign', node: 2 } });
    await page.request('run-until', { condition: 'leader n2', speed: null });
    const { text } = await page.request('save');
    expect((await gradeAll(challenge, [text])).rows).toMatchObject([{ grade: { verdict: 'passed', acts: 1 } }]);
    await expect(page.request('open-trace', { name: 'c.txt', text: 'from other.txt\ngoal leader n2\n' })).rejects.toThrow(/other\.txt/);
  });
});

describe('the goal “committed in fact”', () => {
  const start = 'cluster 3 exact protocol=raft\ntimeout n1\nrun until applied 1 everywhere';
  const challenge = `goal committed 2 x=1 in fact and crashed n1\nallow everything\nfrom below\n${start}`;
  // At the end, only one disk has x=1, and no server knows that it is committed.
  const solution = `${start}\nisolate n3\ncommand x=1 to n1\nrun until synced 2 on n2\ncrash n2\nlose-disk n2\ncrash n1`;

  it('counts past syncs', async () => {
    const grader = new SubmissionGrader(readGradingAssignment('challenge', challenge, () => ''));
    const { verdict } = await grader.grade({ name: 'a.txt', text: solution }, (work) => Promise.resolve(drainGenerator(work)));
    expect(verdict).toBe('passed');
  });
});
