// @module-tag slow
// Edits assignments at random as the editor does, and checks that whatever an edit does not touch is unchanged.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { drainGenerator } from '../../../../core/history/searching.ts';
import { parseAssignment, pointsOfGoal, printAssignment, type HomeworkAssignment } from '../../../../core/scenario/assignment.ts';
import { HostTestPage } from '../../../../runtime/host/testing.ts';
import { readChallengeStartState, type TraceGrade } from '../../../../runtime/traces/grade.ts';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';
import { readAssignmentTrace } from '../job/assignment-jobs.ts';
import { readGradingAssignment, type GradableAssignment } from '../job/load-assignment.ts';
import { SAMPLE_SOLUTIONS } from '../job/solutions-testing.ts';
import { SubmissionGrader } from '../job/submission-grader.ts';
import { makeTestSubmission } from '../job/submission-testing.ts';
import { createVariant } from '../job/variants.ts';
import { BUILT_IN_ASSIGNMENTS } from '../model/assignments.ts';
import { startKeyOf } from '../model/start-key.ts';
import {
  allowedWordsOf,
  findVoidingChange,
  printDraft,
  startAssignmentDraft,
  useAssignmentDraft,
  type AssignmentDraft,
} from './assignment-draft.ts';

const own = (options: string): string =>
  `title Elect n3\nquestion n1 has sent x=4.\ngoal crashed n1\ngoal leader n3\npoints 2\n${options}\nfrom below\ncluster 3 exact election=lazy\ntimeout n1\nrun until leader n1\ncommand x=4 to n1\nrun 50ms`;
const OWN_SOLUTION = 'set loss=0%\ncrash n1\ntimeout n3\nrun until leader n3';
const STUDENTS = ['ada', 'ben', 'cem'];

interface Edit {
  /** The field of the assignment that the edit may change. */
  readonly touches: readonly (keyof HomeworkAssignment)[];
  readonly apply: (draft: AssignmentDraft) => Partial<AssignmentDraft>;
}

/** No edit takes a reached goal away from the solutions. */
const EDITS: readonly Edit[] = [
  { touches: [], apply: () => ({ title: 'Another title' }) },
  { touches: ['question'], apply: () => ({ question: 'Why does n2 keep z=7?' }) },
  { touches: ['hints'], apply: () => ({ hints: 'Look at n2.' }) },
  { touches: ['answerPoints'], apply: () => ({ answerPoints: 4.5 }) },
  { touches: ['by'], apply: () => ({ within: 5_000_500 }) },
  { touches: ['points'], apply: ({ goals }) => ({ goals: goals.map((goal) => ({ ...goal, points: 7 })) }) },
  { touches: ['goals', 'points'], apply: ({ goals }) => ({ goals: goals.slice(-1) }) },
  { touches: ['goals', 'points'], apply: ({ goals }) => ({ goals: [...goals, { condition: 'acknowledged k=9', points: 1 }] }) },
  { touches: ['allowed'], apply: ({ allowed }) => ({ allowed: allowedWordsOf(allowed).filter((word) => word !== 'messages') }) },
  { touches: ['allowed'], apply: ({ allowed }) => ({ allowed: [...allowedWordsOf(allowed), 'disks'] }) },
  { touches: ['solversOff'], apply: ({ allowsSolvers }) => ({ allowsSolvers: !allowsSolvers }) },
  { touches: ['studentIdKind'], apply: () => ({ studentIdKind: 'number' }) },
  { touches: ['warmUp'], apply: () => ({ isWarmUp: true }) },
];

function fieldsOf(assignment: HomeworkAssignment, except: readonly string[]): unknown {
  const fields = { ...parseAssignment(printAssignment(assignment)), points: assignment.goals.map((_, i) => pointsOfGoal(assignment, i)) };
  return Object.fromEntries(Object.entries(fields).filter(([field]) => !except.includes(field)));
}

const grade = (assignment: GradableAssignment, text: string): Promise<TraceGrade> =>
  new SubmissionGrader(assignment).grade({ name: 'run', text }, (work) => Promise.resolve(drainGenerator(work)));

const startOf = (assignment: GradableAssignment, student?: string): string =>
  startKeyOf(readChallengeStartState((student === undefined ? assignment : createVariant(assignment, student)).scenario));

it.each([
  ['without variants or an allow line', own('allow most'), OWN_SOLUTION],
  ['with other values', own('allow most\nvariants on\nstudent-id login\nby 2500500us\nhint Crash n1.'), OWN_SOLUTION],
  ['with other nodes', own('variants nodes:123,231,312\nallow crashes elections messages loss\nsolvers off'), OWN_SOLUTION],
  ['that is built in', BUILT_IN_ASSIGNMENTS.find(({ id }) => id === 'bare-majority')!.text, SAMPLE_SOLUTIONS['bare-majority']!.solution],
])('an edit of an assignment %s keeps its other fields, the variants and the grades', async (_name, text, solution) => {
  const original = readGradingAssignment('task', text, () => '');
  const students = original.variants === undefined ? [undefined] : STUDENTS;
  const submissions = students.map((student) => makeTestSubmission(original, solution, student === undefined ? {} : { student }));
  const grades = await Promise.all(submissions.map((submission) => grade(original, submission)));
  expect(grades.map(({ verdict }) => verdict)).toEqual(students.map(() => 'passed'));
  const page = await HostTestPage.open();
  await page.request('open-trace', { name: 'task', text });
  useRunState.setState({ run: page.run, frame: page.frame.frame });
  useAssignmentDraft.setState(useAssignmentDraft.getInitialState());
  startAssignmentDraft(startOf(original));

  const property = fc.property(fc.shuffledSubarray([...EDITS], { maxLength: 5 }), async (edits) => {
    // The variant check may find other arrangements for the edited task.
    const opened: AssignmentDraft = { ...useAssignmentDraft.getState(), checkedVariants: 'nodes:321' };
    const draft = edits.reduce((edited, { apply }) => ({ ...edited, ...apply(edited) }), opened);
    const corrected = readAssignmentTrace((await page.request('assignment', { title: draft.title, text: printDraft(draft) })).text);
    const touched = edits.flatMap(({ touches }) => touches);
    expect(fieldsOf(corrected, touched)).toEqual(fieldsOf(original, touched));
    expect(findVoidingChange(draft)).toBeNull();
    for (const [i, student] of students.entries()) {
      expect(startOf(corrected, student)).toBe(startOf(original, student));
      const { goals } = await grade(corrected, submissions[i]!);
      expect(goals.filter((_, g) => original.goals.includes(corrected.goals[g]!))).toEqual(
        grades[i]!.goals.filter((_, g) => corrected.goals.includes(original.goals[g]!)),
      );
    }
  });
  await fc.assert(property, { numRuns: 20, examples: [[[]]] });
});

it('grades an added goal with the value that the student was asked to send', async () => {
  const read = (options: string): GradableAssignment => readGradingAssignment('task', own(`allow most\nvariants on\n${options}`), () => '');
  const corrected = read('goal acknowledged k=9');
  for (const received of [read('question Send k=9.'), corrected]) {
    const submission = makeTestSubmission(received, `command k=9 to n1\nrun 100ms\n${OWN_SOLUTION}`, { student: 'ada' });
    expect((await grade(corrected, submission)).verdict).toBe('passed');
  }
});
