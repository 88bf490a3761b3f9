import { describe, expect, it } from 'vitest';
import { drainGenerator } from '../../../../core/history/searching.ts';
import { ACTION_GROUPS, LIVE_SETTINGS } from '../../../../core/scenario/allowed-actions.ts';
import { parseChallenge } from '../../../../core/scenario/challenge.ts';
import type { SimulationInput } from '../../../../core/sim/types.ts';
import type { TraceGrade } from '../../../../runtime/traces/grade.ts';
import { HostTestPage } from '../../../../runtime/host/testing.ts';
import { describeGradeNotes, feedbackOf, NO_MARK, scoreClass } from '../gradebook/scores.ts';
import { readGradingAssignment } from './load-assignment.ts';
import { SubmissionGrader } from './submission-grader.ts';
import { makeTestSubmission } from './submission-testing.ts';
import { modeOf } from '../../../../core/sim/protocol/protocol-catalog.ts';

const START = 'cluster 3 exact election=lazy\ntimeout n1\nrun until leader n1\nset sync=2ms\nrun 50ms\n';
const challenge = (options: string): string => `title Task\ngoal crashed n1\ngoal leader n3\npoints 2\n${options}\nfrom below\n${START}`;
const read = (options: string): ReturnType<typeof readGradingAssignment> => readGradingAssignment('task', challenge(options), () => '');
const LOSS: SimulationInput = { kind: 'set', field: 'lossPpm', value: 400_000 };
const SKIP_PHASE_1: SimulationInput = { kind: 'break-rule', name: 'skip-phase-1' };
const STARTS_WITH_RULE_OFF = ['cluster 3 exact break=amnesia\n', 'cluster 3 exact\nset break=amnesia\n'];

describe('the allow line', () => {
  it('has different words for actions and settings', () => {
    expect(Object.keys(ACTION_GROUPS).filter((word) => LIVE_SETTINGS.has(word))).toEqual([]);
  });

  it('adds up, and refuses unknown words and settings that cannot change', () => {
    expect(read('allow loss\nallow crashes  commands').allowed).toEqual(['commands', 'crashes', 'loss']);
    expect([read('allow nothing').allowed, read('allow most').allowed]).toEqual([[], undefined]);
    for (const line of ['allow', 'allow timeout-n1', 'allow seed', 'allow nothing loss'])
      expect(parseChallenge(challenge(line), 'task')).toMatchObject({ error: expect.stringMatching(/line 5.*any of commands, elections/) });
  });
});

describe('the engine', () => {
  it.each([
    ['', false],
    ['allow everything', true],
  ])('treats a challenge with “%s” as its saved file does', async (options, isUnlocked) => {
    const page = await HostTestPage.open();
    const accepts = (input: SimulationInput): Promise<boolean> =>
      page.request('input', { input }).then(
        () => true,
        () => false,
      );
    await page.request('open-trace', { name: 'task', text: challenge(options) });
    for (const text of [challenge(options), (await page.request('save')).text]) {
      await page.request('open-trace', { name: 'task', text });
      const accepted = [await accepts(LOSS), await accepts(SKIP_PHASE_1), await accepts({ kind: 'crash', node: 1 })];
      expect(accepted).toEqual([isUnlocked, isUnlocked, true]);
    }
  });

  async function open(options: string): Promise<HostTestPage> {
    const page = await HostTestPage.open();
    await page.request('open-trace', { name: 'task', text: makeTestSubmission(read(options), '') });
    return page;
  }

  it('refuses what the assignment does not allow, and records nothing', async () => {
    const page = await open('allow crashes by-hand');
    const before = await page.request('digest');
    await expect(page.request('input', { input: LOSS })).rejects.toThrow(
      'This assignment does not allow you to change the setting “Loss”. Allowed actions: crash, pause or restart nodes. All settings are locked, except “Manual delivery”.',
    );
    await expect(page.request('input', { input: { kind: 'campaign', node: 3 } })).rejects.toThrow('to start elections');
    await expect(page.request('input', { input: { kind: 'set-node-sync', node: 1, micros: 5 } })).rejects.toThrow('does not allow');
    await expect(page.request('run-script', { script: 'send' })).rejects.toThrow('to send commands');
    const journal = [{ event: before.event, at: 1_000_000, input: LOSS }];
    const branch = { branch: 1, event: before.event, name: 'Found', journal, tip: before.event + 1 };
    await expect(page.request('add-branch', branch)).rejects.toThrow('“Loss”');
    expect(await page.request('digest')).toEqual(before);
    await page.request('input', { input: { kind: 'crash', node: 1 } });
    await page.request('input', { input: { kind: 'set', field: 'byHand', value: true } });
  });

  it('reduces a script to one action, and runs none before the start', async () => {
    const page = await open('allow most');
    const { event } = await page.request('digest');
    await expect(page.request('run-script', { script: 'gap' })).rejects.toThrow('each action yourself');
    for (const node of [2, 3]) await page.request('input', { input: { kind: 'crash', node } });
    await page.request('run-script', { script: 'send' });
    await page.request('seek', { event: event - 1 });
    await expect(page.request('run-script', { script: 'send' })).rejects.toThrow('before the assignment starts');
    expect([page.run.acts, page.run.branches.length]).toEqual([3, 1]);
  });

  it('limits every branch that continues from the start, and no branch that forks before it', async () => {
    const page = await open('allow crashes');
    const { event } = await page.request('digest');
    await page.request('input', { input: { kind: 'crash', node: 1 } });
    await page.request('seek', { event });
    await page.request('input', { input: { kind: 'crash', node: 2 } });
    await expect(page.request('input', { input: LOSS })).rejects.toThrow('does not allow');
    await page.request('seek', { event: event - 1 });
    for (let i = 0; i < 3; i++) await page.request('input', { input: LOSS });
  });

  it('locks the rules with “allow most”, and allows the settings', async () => {
    const page = await open('allow most');
    await expect(page.request('input', { input: SKIP_PHASE_1 })).rejects.toThrow('does not allow you to turn off protocol rules');
    await page.request('input', { input: LOSS });
  });

  it.each(STARTS_WITH_RULE_OFF)('allows turning off a rule if the start has one off: %s', async (start) => {
    const page = await HostTestPage.open();
    await page.request('open-trace', { name: 'task', text: `goal leader n2\nallow most\nfrom below\n${start}` });
    await page.request('input', { input: SKIP_PHASE_1 });
    expect(page.run.acts).toBe(1);
  });
});

describe('grading', () => {
  const SOLUTION = 'crash n1\ntimeout n3\nrun until leader n3';
  const grade = (options: string, lines: string, text = makeTestSubmission(read('allow most'), lines)): Promise<TraceGrade> =>
    new SubmissionGrader(read(options)).grade({ name: 'run', text }, (work) => Promise.resolve(drainGenerator(work)));

  it('counts only the goals before the first forbidden action, in a run or a scenario', { tags: ['slow'] }, async () => {
    expect(await grade('allow crashes elections', SOLUTION)).toMatchObject({ verdict: 'passed', why: 'Every goal is reached.' });
    expect(await grade('allow crashes elections', `${SOLUTION}\nset loss=40%`)).toMatchObject({ verdict: 'passed' });
    for (const graded of [await grade('allow crashes', SOLUTION), await grade('allow crashes', '', START + SOLUTION)]) {
      expect(graded).toMatchObject({ verdict: 'failed', goals: [{ event: expect.any(Number) }, { event: null, at: null }] });
      expect(graded.why).toMatch(/^Students may not start elections, so only the run before [\d.]+ ms counts\. Not reached: leader n3\.$/);
    }
  });

  it('gives no points for turning off a rule with “allow most”, unless the start has one off', async () => {
    const verdicts: string[] = [];
    for (const start of ['cluster 3 exact\n', ...STARTS_WITH_RULE_OFF]) {
      const assignment = readGradingAssignment('task', `goal leader n2\nallow most\nfrom below\n${start}`, () => '');
      const text = makeTestSubmission(assignment, 'set break=skip-phase-1\nisolate n2\ntimeout n2\nrun until leader n2');
      const graded = await new SubmissionGrader(assignment).grade({ name: 'run', text }, (work) => Promise.resolve(drainGenerator(work)));
      verdicts.push(graded.verdict);
    }
    expect(verdicts).toEqual(['failed', 'passed', 'passed']);
  });

  it.each([
    ['another start', challenge('').replace('run 50ms', 'run 200ms'), {}],
    ['other variants', challenge('variants nodes:231'), { student: 'ada' }],
    ['no variants', challenge('variants on'), {}],
  ])('does not blame a student who received %s', async (_name, corrected, options) => {
    const text = makeTestSubmission(read('student' in options ? 'variants on' : ''), SOLUTION, options);
    const grader = new SubmissionGrader(readGradingAssignment('task', corrected, () => ''));
    const graded = await grader.grade({ name: 'run', text }, (work) => Promise.resolve(drainGenerator(work)));
    expect(graded).toMatchObject({ verdict: 'refused', why: expect.stringContaining('belongs to an assignment with another start') });
  });

  it('does not trust the file’s count of scripted inputs', async () => {
    const text = makeTestSubmission(read(''), SOLUTION).replace(/"scripted":\d+/, '"scripted":4');
    expect((await grade('allow crashes', '', text)).verdict).toBe('failed');
  });

  it('keeps the verdict of an assignment without limits, and notes the settings that the student changed', async () => {
    const graded = await grade('allow most', `set loss=1%\nset loss=0%\n${SOLUTION}`);
    expect(graded).toMatchObject({ verdict: 'passed', why: 'Every goal is reached.', changedSettings: ['loss'] });
    expect(describeGradeNotes(graded, [], false, modeOf())).toEqual(['Changed “Loss”.']);
    expect((await grade('allow most', SOLUTION)).changedSettings).toBeUndefined();
  });

  it('explains the points in the feedback', async () => {
    const owner = { name: 'Ada', owner: 'ada', student: 'Ada', studentId: '', studentKey: 'ada', variantId: '' };
    const mark = { ...NO_MARK, points: 1.5, comment: 'Name the quorum.' };
    const input = { ...owner, grade: await grade('allow crashes', SOLUTION), answer: 'Promises.', mark };
    expect(scoreClass([input], read('notation names=S1'), null)[0]!.breakdown).toContain('S1 is down');
    expect(feedbackOf(scoreClass([input], read('answer-points 2'), null)[0]!)).toMatchInlineSnapshot(`
      "Points: 2.5 of 5
      Goal 1: 1 of 1. n1 is down.
      Goal 2: 0 of 2 (not reached). n3 leads.
      Students may not start elections, so only the run before 72.000 ms counts.
      Written answer: 1.5 of 2
      Name the quorum."
    `);
  });
});
