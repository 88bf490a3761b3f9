// @module-tag slow
// Grades submissions and assignments of earlier engines.
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { parseAssignment } from '../../../../core/scenario/assignment.ts';
import { HostTestPage } from '../../../../runtime/host/testing.ts';
import { makeTestJobContext } from '../../../../runtime/jobs/testing.ts';
import { readTraceOrThrow } from '../../../../runtime/traces/open-source.ts';
import { BUILT_IN_ASSIGNMENTS } from '../model/assignments.ts';
import { makeVariantFile, startVariant } from './assignment-jobs.ts';
import { gradeClass, type GradedSubmission, type GradingUpdate } from './grading.ts';
import { readGradingAssignment } from './load-assignment.ts';
import { SAMPLE_SOLUTIONS } from './solutions-testing.ts';
import { makeTestSubmission } from './submission-testing.ts';

const testData = (name: string): string => readFileSync(new URL(`testdata/${name}`, import.meta.url), 'utf8');

async function grade(assignment: string | null, texts: readonly string[]): Promise<readonly GradedSubmission[]> {
  const { context, progress } = makeTestJobContext<GradingUpdate>();
  await gradeClass({ assignment, submissionFiles: texts.map((text, id) => ({ id, name: `${id}`, text, student: `s${id}` })) }, context);
  return progress.flatMap((update) => (update.type === 'graded' ? [update.graded] : []));
}

const verdictsOf = async (assignment: string | null, texts: readonly string[]): Promise<readonly string[]> =>
  (await grade(assignment, texts)).map(({ grade: { verdict } }) => verdict);

const withEditedDigest = (trace: string): string => trace.replace(/(?<="digest":")\w+/, '0'.repeat(14));

// On engine 4, a bug lets this transfer leave the cluster without a leader.
const BEFORE_TRANSFER = 'cluster 5 quorum1=4 quorum2=2\ntimeout n1\nrun 1s\ncrash n4\ncrash n5\nrun 1s\n';
const TRANSFER = `${BEFORE_TRANSFER}transfer to n2\nrun 1s\n`;

describe('an old submission', () => {
  const challenge = `goal no leader\nby 4s\nfrom below\n${BEFORE_TRANSFER}`;

  it('is graded like a new one if its events are the same, with or without the teacher’s file', async () => {
    const { text } = BUILT_IN_ASSIGNMENTS.find(({ id }) => id === 'two-leaders')!;
    const old = testData('engine-5-two-leaders.synod');
    const current = makeTestSubmission(readGradingAssignment('', text, String), SAMPLE_SOLUTIONS['two-leaders']!.solution, {
      student: 'ada',
    });
    for (const assignment of [text, `engine 5\n${text}`, null])
      expect(await verdictsOf(assignment, [old, current, withEditedDigest(old)])).toEqual(['passed', 'passed', 'refused']);
  });

  it.each([challenge, `engine 4\n${challenge}`])(
    'is marked by hand if it has other events, even through a bug (%#)',
    async (assignment) => {
      const trace = testData('engine-4-transfer.synod')
        .replace('"author":""', '"author":"Ada"')
        .replace('"notes":""', '"notes":"Because."');
      const manual = { verdict: 'manual', acts: 1, goals: [], why: 'The run is from engine 4, and has other events on engine 7.' };
      expect(await grade(assignment, [trace, `engine 4\n${TRANSFER}`, withEditedDigest(trace)])).toMatchObject([
        { grade: { ...manual, author: 'Ada' }, answer: 'Because.' },
        { grade: manual },
        { grade: { verdict: 'refused' } },
      ]);
    },
  );

  it('is marked by hand if its start differs, as the default settings of engine 3 do', async () => {
    const start = 'cluster 3\ntimeout n1\n';
    const [old, current] = await grade(`goal leader\nfrom below\n${start}`, [`engine 3\n${start}`, start.replace('3', '5')]);
    const why = 'The run starts with different settings from the assignment.';
    expect([old!.grade, current!.grade]).toMatchObject([
      { verdict: 'manual', why: `The run is from engine 3. ${why}` },
      { verdict: 'refused', why },
    ]);
  });
});

describe('an old assignment whose start has other events on the current engine', () => {
  const START = `${TRANSFER}restart n4\nrestart n5\nrun until leader\ncommand p=1\nrun 500ms\n`;
  const challengeWith = (options: string): string => `title Write\nengine 4\ngoal acknowledged q=4\n${options}\nfrom below\n${START}`;

  async function open(text: string): Promise<HostTestPage> {
    const page = await HostTestPage.open();
    await page.request('open-trace', { name: 'assignment', text });
    return page;
  }

  const save = async (page: HostTestPage): Promise<string> => (await page.request('save')).text;

  async function continueOnCurrentEngine(text: string): Promise<string> {
    const page = await open(text);
    expect((await page.request('move-run')).says).toContain('diverges');
    return save(page);
  }

  async function solve(text: string): Promise<string> {
    const [goal] = parseAssignment(readTraceOrThrow({ name: '', text }).run.bookmarks[0]!.text)!.goals;
    const page = await open(text);
    await page.request('input', { input: { kind: 'command', operation: { op: 'put', key: 'q', value: /q=(\d+)/.exec(goal!)![1]! } } });
    await page.request('run-until', { condition: goal!, speed: null });
    return save(page);
  }

  it('grades the students who continue it, and leaves the others to the teacher', async () => {
    const challenge = challengeWith('');
    const handout = await save(await open(challenge));
    const continued = [await solve(await continueOnCurrentEngine(challenge)), await solve(await continueOnCurrentEngine(handout))];
    const otherStart = await solve(await save(await open(challenge.replace('engine 4', ''))));
    for (const assignment of [challenge, handout, null])
      expect(await verdictsOf(assignment, [...continued, handout, otherStart])).toEqual(['passed', 'passed', 'manual', 'manual']);
    expect(await verdictsOf(null, continued)).toEqual(['passed', 'passed']);
  });

  it.each(['variants on', 'variants nodes:12345,21345'])('with “%s” grades a student who enters the ID before or after', async (line) => {
    const challenge = challengeWith(line);
    const handout = await save(await open(challenge));
    const runs = [
      await solve(await startVariant({ trace: await continueOnCurrentEngine(handout), student: 'ada' })),
      await solve(await startVariant({ trace: handout, student: 'ben' })),
      await solve(await continueOnCurrentEngine(makeVariantFile({ trace: handout, student: 'cem' }))),
    ];
    for (const assignment of [challenge, handout, null]) expect(await verdictsOf(assignment, runs)).toEqual(['passed', 'passed', 'passed']);
  });
});
