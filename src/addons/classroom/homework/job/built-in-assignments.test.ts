// @module-tag slow
// Grades a correct and an almost correct solution for every built-in assignment, and tries the blind strategies. The almost correct
// solution is an obvious first attempt or a shortcut that avoids the question.
import { describe, expect, it } from 'vitest';
import { jsonChecksum } from '../../../../base/json.ts';
import { drainGenerator } from '../../../../core/history/searching.ts';
import { parseAssignment, printAssignment } from '../../../../core/scenario/assignment.ts';
import { findChallengeWarnings } from '../../../../runtime/traces/open-source.ts';
import { readChallengeStartState } from '../../../../runtime/traces/grade.ts';
import { BUILT_IN_ASSIGNMENTS } from '../model/assignments.ts';
import { checkBlindStrategies } from './assignment-jobs.ts';
import { assignmentContentKey } from './grading.ts';
import { readGradingAssignment, type GradableAssignment } from './load-assignment.ts';
import { SAMPLE_SOLUTIONS } from './solutions-testing.ts';
import { SubmissionGrader } from './submission-grader.ts';
import { makeTestSubmission, translateForStudent } from './submission-testing.ts';
import { createVariant, toBaseAssignment } from './variants.ts';
import { startKeyOf } from '../model/start-key.ts';

const readAssignment = (text: string): GradableAssignment => readGradingAssignment('The assignment', text, () => '');

async function verdictOf(assignment: GradableAssignment, lines: string, student: string): Promise<string> {
  const text = makeTestSubmission(assignment, lines, assignment.variants === undefined ? {} : { student });
  const grade = await new SubmissionGrader(assignment).grade({ name: 'run', text }, (work) => Promise.resolve(drainGenerator(work)));
  return grade.verdict;
}

/** Returns one student ID for each arrangement of the nodes. */
function studentsByArrangement(assignment: GradableAssignment): readonly string[] {
  const { nodes } = readChallengeStartState(assignment.scenario).header.config;
  const students = new Map<string, string>();
  for (let id = 1; students.size < 2 * nodes; id++) students.set(translateForStudent(assignment, String(id), 'n1 n2'), String(id));
  return [...students.values()];
}

const CREDIT_ASSIGNMENTS = BUILT_IN_ASSIGNMENTS.filter(({ isWarmUp }) => !isWarmUp);

it('has a solution and a near miss for every assignment, and only two warm-ups', () => {
  expect(Object.keys(SAMPLE_SOLUTIONS).sort()).toEqual(BUILT_IN_ASSIGNMENTS.map((a) => a.id).sort());
  expect(BUILT_IN_ASSIGNMENTS.length - CREDIT_ASSIGNMENTS.length).toBe(2);
});

describe.each(BUILT_IN_ASSIGNMENTS.map((a) => [a.id, a] as const))('%s', (id, { title, description, text }) => {
  const assignment = readAssignment(text);
  const { solution, nearMiss } = SAMPLE_SOLUTIONS[id]!;

  it('has a description and hints, and round-trips through its printed form', () => {
    expect([title, description, assignment.question, assignment.hints?.[0] ?? ''].every((t) => t.length > 10)).toBe(true);
    expect(assignment).toMatchObject(parseAssignment(printAssignment(assignment))!);
    expect(assignment.allowed).toEqual(expect.not.arrayContaining(['loss', 'rules']));
    expect(findChallengeWarnings(assignment.goals, assignment.scenario)).toEqual([]);
  });

  it('is solved by its solution, but not by the near miss or by doing nothing', async () => {
    const verdicts = await Promise.all([solution, nearMiss, ''].map((lines) => verdictOf(assignment, lines, '4711')));
    expect(verdicts).toEqual(['passed', 'failed', 'failed']);
  });
});

describe.each(CREDIT_ASSIGNMENTS.map((a) => [a.id, readAssignment(a.text)] as const))('the variants of %s', (id, assignment) => {
  it('lead back to the base assignment', () => {
    const base = toBaseAssignment(createVariant(assignment, 'ada'));
    const [recovered, original] = [base, assignment].map((a) => [assignmentContentKey(a), startKeyOf(readChallengeStartState(a.scenario))]);
    expect(recovered).toEqual(original);
  });

  it('can all be solved', { tags: id === CREDIT_ASSIGNMENTS[0]!.id ? [] : ['soak'] }, async () => {
    for (const student of studentsByArrangement(assignment))
      expect(await verdictOf(assignment, SAMPLE_SOLUTIONS[id]!.solution, student), student).toBe('passed');
  });

  const expectNoBlindSolution = (student: string): void => {
    const { reachedBy } = drainGenerator(checkBlindStrategies(createVariant(assignment, student)));
    expect(reachedBy, student).toEqual(assignment.goals.map(() => null));
  };

  it('have no goal that a blind strategy reaches, for one student', () => expectNoBlindSolution('1'));

  it('have no goal that a blind strategy reaches, in any arrangement', { tags: ['soak'] }, () => {
    studentsByArrangement(assignment).forEach(expectNoBlindSolution);
  });
});

it('keeps the start and goals of each variant, because submissions are graded against them', () => {
  const tasks = CREDIT_ASSIGNMENTS.map(({ text }) => {
    const { scenario, goals, by } = createVariant(readAssignment(text), '4711');
    const { journal, startEvent } = readChallengeStartState(scenario);
    return [journal, startEvent, goals, by];
  });
  expect(jsonChecksum(tasks)).toMatchInlineSnapshot(`"00b84d10be030f"`);
});

it.each([
  ['leader n3', '', 'start an election on n3, and press Play'],
  ['chosen 1 x=4 in fact', 'crash n2; crash n3; command x=4 to n1; run 50ms', 'restart every crashed node, and press Play'],
])('finds the blind strategy that reaches “%s”', (goal, lines, strategy) => {
  const text = `goal ${goal}\nfrom below\ncluster 3 exact election=lazy; timeout n1; run until leader n1; run 50ms\n${lines}`;
  expect(drainGenerator(checkBlindStrategies(readAssignment(text.replaceAll('; ', '\n')))).passedBy).toBe(strategy);
});

it.each(['mend-the-gap', 'lost-answer', 'too-far-behind', 'majority-of-two-ballots'])('finds that loss would solve %s', (id) => {
  const assignment = readAssignment(BUILT_IN_ASSIGNMENTS.find((a) => a.id === id)!.text);
  const { passedBy } = drainGenerator(checkBlindStrategies({ ...assignment, allowed: [...assignment.allowed!, 'loss'] }));
  expect(passedBy).toMatch(/^set loss to \d0 %/);
});
