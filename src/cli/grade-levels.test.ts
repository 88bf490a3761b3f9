import { readFileSync, writeFileSync } from 'node:fs';
import { beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { REFERENCE_FUNCTIONS, REFERENCE_SOURCE } from '../core/rule-code/reference.ts';
import { writeTrace } from '../core/trace/trace-file.ts';
import { DOWNLOAD_TIME } from '../addons/classroom/homework/gradebook/gradebook-testing.ts';
import { judgeLevelGoals, makeLevelAssignment } from '../addons/classroom/homework/job/level-grading.ts';
import { startingSource } from '../addons/build-paxos/model/ladder/levels.ts';
import { readTraceOrThrow } from '../runtime/traces/open-source.ts';
import { runCli, setUpTempFolder } from './testing.ts';

const GOALS = 'goal level gap\ngoal level retry\npoints 3';
const START = startingSource(['gap', 'retry']);
const { at } = setUpTempFolder();

/** Returns the path of the submission. */
function submit(author: string, submittedCode: string, goals = GOALS): string {
  const { run, digests } = readTraceOrThrow(makeLevelAssignment({ title: 'Learners', text: goals }));
  writeFileSync(at(`${author}.json`), writeTrace({ ...run, author, submittedCode }, digests));
  return at(`${author}.json`);
}

describe('an assignment of levels', () => {
  beforeAll(() => writeFileSync(at('task.txt'), `title Learners\n${GOALS}\n`));

  it('gives credit for each level, whatever the other submissions contain', { tags: ['slow'] }, async () => {
    const files = [
      submit('Syntax', 'function ('),
      submit('Loop', `${START}\nfunction applyThrough() { for (;;); }`),
      submit('No code', ''),
      submit('Deleted', '// The built-in rules earn nothing.'),
      submit('Unchanged', START, 'goal level node-down'),
      submit('Ben Okri', `${START}\n${REFERENCE_FUNCTIONS.isDuplicate}`),
      submit('Ada Lovelace', REFERENCE_SOURCE),
    ];
    writeFileSync(
      at('book.csv'),
      `First name,Last name,Email address,Assignment: Learners (Real),Last downloaded from this course\nAda,Lovelace,a@example.edu,-,${DOWNLOAD_TIME}\nBen,Okri,b@example.edu,-,${DOWNLOAD_TIME}\n`,
    );
    const { code, out, err } = await runCli([
      'grade',
      at('task.txt'),
      ...files,
      '--json',
      '--gradebook',
      at('book.csv'),
      '--max-grade',
      '100',
      '--out',
      at('filled.csv'),
    ]);
    expect(code, err).toBe(1);
    expect(JSON.parse(out)).toMatchObject({
      grades: [
        { verdict: 'failed', points: 0, feedback: expect.stringContaining('Line 1: ') },
        { verdict: 'failed', points: 0 },
        { verdict: 'refused', points: null, why: expect.stringContaining('no submitted code') },
        { verdict: 'failed', points: 0, feedback: expect.stringContaining('does not define applyThrough') },
        { verdict: 'failed', points: 0 },
        { verdict: 'failed', points: 3, why: 'Not passed: level gap.' },
        { verdict: 'passed', points: 4 },
      ],
    });
    expect(readFileSync(at('filled.csv'), 'utf8')).toMatch(/a@example.edu,100[^]*b@example.edu,75/);
  });

  it('prints the reason for each level that is not passed', { tags: ['slow'] }, async () => {
    const source = REFERENCE_SOURCE.replace('chosen.includes(applied + 1)', 'applied + 1 in chosen');
    const { out } = await runCli(['grade', at('task.txt'), submit('Slip', source)]);
    expect(out).toMatch(/ 3\/4 [^]*\n {2}level gap {2}Line \d+ uses “in”.* applyThrough: A node must/);
  });

  it('gives a student who is still working a reason without the rule', { tags: ['slow'] }, async () => {
    const [result] = await judgeLevelGoals({ source: START, goals: ['level gap'], withholdsRules: true });
    expect(result!.level!.message).toMatch(/^applyThrough: The level’s scenario fails\. /);
  });

  it('does not judge code that exceeds the time limit, and judges the next code', async () => {
    const request = { source: REFERENCE_FUNCTIONS.applyThrough, goals: ['level gap'] };
    let now = 0;
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => (now += 1_000));
    onTestFinished(() => clock.mockRestore());
    await expect(judgeLevelGoals(request)).rejects.toThrow('Not judged: ');
    clock.mockImplementation(() => now);
    expect(await judgeLevelGoals(request)).toMatchObject([{ level: { passed: true } }]);
  });

  it.each([
    ['goal level gaps', 'names no level of Build Paxos; expected one of node-down, '],
    ['goal level gap retry', 'line 1: found goal level gap retry'],
    ['goal level gap\ngoal leader n1', 'cannot have a goal with a condition'],
    ['goal level gap\ngoal level gap', 'two goals for the same level'],
    ['goal level gap\nvariants on', 'cannot have a from, engine, by or variants line'],
  ])('refuses %j', async (text, message) => {
    expect(await runCli(['grade', '-', submit('Any', START)], text)).toMatchObject({ code: 3, err: expect.stringContaining(message) });
  });
});
