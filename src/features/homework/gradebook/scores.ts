// Turns the grades of a class into points, for the page and the CLI.
import { pointsOfGoal } from '../../../core/scenario/assignment.ts';
import type { TraceGrade } from '../../../runtime/engines/engine.ts';
import type { GradingCriteria } from '../job/grading-types.ts';
import { checkStudentIds, matchStudents, ownerKeyOf, type IdCheck, type SubmissionIdentity } from './match-students.ts';
import type { Gradebook, GradebookStudent } from './gradebook-types.ts';

/** The teacher's decisions about one submission. */
export interface Mark {
  /** Points for the written answer, or null if it is not marked. */
  readonly points: number | null;
  readonly comment: string;
  /** Overrides a rejection of the run's student ID. */
  readonly idAccepted: boolean;
}

export const NO_MARK: Mark = { points: null, comment: '', idAccepted: false };

export interface ScoreInput extends Omit<SubmissionIdentity, 'author'> {
  readonly grade: TraceGrade;
  readonly answer: string;
  readonly mark: Mark;
}

export interface Score {
  readonly name: string;
  readonly owner: string;
  /** The grade after the check of the student ID. */
  readonly grade: TraceGrade;
  /** The result of that check, or '' for a run without a student ID. */
  readonly idCheck: IdCheck['status'] | 'accepted' | '';
  readonly goalPoints: number;
  /** Null if the written answer is not marked. */
  readonly answerPoints: number | null;
  /** Null if the submission cannot be graded. */
  readonly points: number | null;
  readonly maxPoints: number;
  readonly comment: string;
  /** True if the written answer is worth points and has no mark yet. */
  readonly needsMark: boolean;
  readonly gradebookStudent: GradebookStudent | null;
  /** The student whom an unmatched submission may belong to. The teacher has to confirm it. */
  readonly suggestedStudent: GradebookStudent | null;
}

export const roundPoints = (points: number): number => Math.round(points * 100) / 100;

const sumGoalPoints = (assignment: GradingCriteria, counts: (index: number) => boolean): number =>
  roundPoints(assignment.goals.reduce((sum, _, i) => sum + (counts(i) ? pointsOfGoal(assignment, i) : 0), 0));

export const maxPointsOf = (assignment: GradingCriteria): number =>
  roundPoints(sumGoalPoints(assignment, () => true) + (assignment.answerPoints ?? 0));

/** Returns one score for each input, in order. */
export function scoreClass(inputs: readonly ScoreInput[], assignment: GradingCriteria, gradebook: Gradebook | null): readonly Score[] {
  // A run that failed verification may carry any ID, and must not cast doubt on that ID's owner.
  const identities = inputs.map((input) => ({
    ...input,
    author: input.grade.author,
    variantId: input.grade.verdict === 'refused' ? '' : input.variantId,
  }));
  const matches = matchStudents(identities, gradebook);
  const idChecks = checkStudentIds(identities, matches, gradebook);
  const maxAnswerPoints = assignment.answerPoints ?? 0;
  return identities.map((input, i): Score => {
    const { name, answer, mark } = input;
    const { status = '', problem = '' } = idChecks[i] ?? {};
    const { student = null, by } = matches[i] ?? {};
    const idCheck = status === 'rejected' && mark.idAccepted ? 'accepted' : status;
    const grade = idCheck === 'rejected' ? rejectGrade(input.grade, problem) : input.grade;
    const isGraded = grade.verdict !== 'refused';
    const goalPoints = sumGoalPoints(assignment, (index) => (grade.goals[index]?.event ?? null) !== null);
    const answerPoints = mark.points === null ? null : Math.min(mark.points, maxAnswerPoints);
    return {
      name,
      owner: ownerKeyOf(input),
      grade,
      idCheck,
      goalPoints,
      answerPoints,
      points: isGraded ? roundPoints(goalPoints + (answerPoints ?? 0)) : null,
      maxPoints: maxPointsOf(assignment),
      comment: mark.comment,
      needsMark: isGraded && maxAnswerPoints > 0 && answerPoints === null && answer.trim() !== '',
      gradebookStudent: by === 'inexact' ? null : student,
      suggestedStudent: by === 'inexact' ? student : null,
    };
  });
}

const rejectGrade = (grade: TraceGrade, why: string): TraceGrade => ({
  ...grade,
  verdict: 'refused',
  goals: grade.goals.map(({ goal }) => ({ goal, event: null, at: null })),
  why,
});
