// Turns the grades of a class into points, for the page and the CLI.
import { currentNotation, formatWordList, notationOf, withNotation } from '../../../../base/index.ts';
import { LIVE_SETTINGS, quoteSetting } from '../../../../core/scenario/allowed-actions.ts';
import { pointsOfGoal, SOLVER_NAMES, type SolverId } from '../../../../core/scenario/assignment.ts';
import { termsOf } from '../../../../core/sim/protocol/protocol-catalog.ts';
import type { TraceGrade } from '../../../../runtime/traces/grade.ts';
import type { GradingCriteria } from '../job/grading.ts';
import { describeGoal } from '../model/describe-goal.ts';
import { checkStudentIds, findContestedRows, matchStudents, type IdCheck, type SubmissionIdentity } from './match-students.ts';
import type { Gradebook, GradebookStudent } from './read-gradebook.ts';
import { DEFAULT_PROTOCOL, type ProtocolName } from '../../../../core/sim/protocol/protocol-registry.ts';
import { isGoalReached } from '../model/goal-results.ts';
import type { Mode } from '../../../../core/sim/protocol/mode.ts';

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
  readonly protocol?: ProtocolName | undefined;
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
  /** Null if the run must be marked by hand. */
  readonly goalPoints: number | null;
  /** Null if the written answer is not marked, or if its mark exceeds the maximum. */
  readonly answerPoints: number | null;
  /** True if the mark was given out of a higher maximum, and exceeds the current one. It does not count until the teacher changes it. */
  readonly hasExcessMark: boolean;
  /** Null if the run must be marked by hand, or cannot be graded. A mark alone never gives points. */
  readonly points: number | null;
  readonly maxPoints: number;
  /** Lines with the total, and the points for each goal and for the written answer. Empty if `points` is null. */
  readonly breakdown: string;
  readonly comment: string;
  /** The points that a mark can still add: the maximum mark if the written answer awaits one, and otherwise 0. */
  readonly pendingPoints: number;
  readonly gradebookStudent: GradebookStudent | null;
  /** The students whom an unmatched submission may belong to. The teacher has to choose or confirm one. */
  readonly suggestedStudents: readonly GradebookStudent[];
  /** True if the row's submissions may be from several students. The row then gets no grade. */
  readonly isRowContested: boolean;
  /** True if the teacher has matched the submission to a student, or to nobody. */
  readonly isAssigned: boolean;
}

export const BREAKDOWN_PREFIX = 'Points: ';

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
  const isRejected = (i: number): boolean => idChecks[i]?.status === 'rejected' && !inputs[i]!.mark.idAccepted;
  const contestedRows = findContestedRows(
    identities.flatMap((input, i) => (input.grade.verdict === 'refused' || isRejected(i) ? [] : [[input, matches[i]!] as const])),
  );
  const maxAnswerPoints = assignment.answerPoints ?? 0;
  return identities.map((input, i): Score => {
    const { name, owner, answer, mark } = input;
    const { status = '', problem = '' } = idChecks[i] ?? {};
    const { student, suggestions } = matches[i]!;
    const idCheck = status === 'rejected' && mark.idAccepted ? 'accepted' : status;
    const grade = idCheck === 'rejected' ? rejectGrade(input.grade, problem) : input.grade;
    const isManual = grade.verdict === 'manual';
    const isGraded = !isManual && grade.verdict !== 'refused';
    const goalPoints = sumGoalPoints(assignment, (index) => isGoalReached(grade.goals[index]));
    // A maximum of 0 turns marking off.
    const hasExcessMark = maxAnswerPoints > 0 && (mark.points ?? 0) > maxAnswerPoints;
    const answerPoints = mark.points === null || hasExcessMark ? null : Math.min(mark.points, maxAnswerPoints);
    const points = roundPoints(goalPoints + (answerPoints ?? 0));
    const answerRemark = answer.trim() === '' ? ' (empty)' : answerPoints === null ? ' (not marked)' : '';
    const breakdown = [
      `${BREAKDOWN_PREFIX}${points} of ${maxPointsOf(assignment)}`,
      ...(isGraded ? describeGoalPoints(assignment, input) : []),
      ...(maxAnswerPoints > 0 ? [`Written answer: ${answerPoints ?? 0} of ${maxAnswerPoints}${answerRemark}`] : []),
    ];
    return {
      name,
      owner,
      grade,
      idCheck,
      goalPoints: isManual ? null : goalPoints,
      answerPoints,
      hasExcessMark,
      points: isGraded ? points : null,
      maxPoints: maxPointsOf(assignment),
      breakdown: isGraded ? breakdown.join('\n') : '',
      comment: mark.comment,
      pendingPoints: isGraded && answerPoints === null && answer.trim() !== '' ? maxAnswerPoints : 0,
      gradebookStudent: student,
      suggestedStudents: suggestions,
      isRowContested: contestedRows.has(student),
      isAssigned: gradebook?.assignedRows.has(owner) === true,
    };
  });
}

/** Writes a text for a file. The assignment's notation takes precedence over the current one. */
export const inNotationOf = ({ notation }: GradingCriteria, write: () => string): string =>
  withNotation({ ...currentNotation(), ...notationOf(notation) }, write);

/** The goals of a grade have the node names and values of the student's variant. */
function describeGoalPoints(assignment: GradingCriteria, { grade, protocol = DEFAULT_PROTOCOL }: ScoreInput): readonly string[] {
  const lines = grade.goals.map(({ goal, level }, i) => {
    const max = pointsOfGoal(assignment, i);
    const result = isGoalReached(grade.goals[i]) ? `${max} of ${max}` : `0 of ${max} (not ${level ? 'passed' : 'reached'})`;
    const description = inNotationOf(assignment, () => describeGoal(goal, termsOf({ ...assignment, protocol })));
    return `Goal ${i + 1}: ${result}. ${description}. ${level?.message ?? ''}`.trimEnd();
  });
  return grade.forbiddenAction === undefined ? lines : [...lines, grade.forbiddenAction];
}

/** Returns the text for the student: the points in detail, then the teacher's comment. */
export const feedbackOf = ({ breakdown, comment }: Score): string => `${breakdown}\n${comment.trim()}`.trim();

/** Returns the sentences that the grading table and the CLI add to a grade. */
export function describeGradeNotes(
  grade: TraceGrade,
  solversUsed: readonly SolverId[] | undefined,
  isAnswerEmpty: boolean,
  mode: Mode,
): readonly string[] {
  const labelOf = (word: string): string => (LIVE_SETTINGS.has(word) ? quoteSetting(LIVE_SETTINGS.get(word)!, mode) : 'the protocol rules');
  return [
    ...(grade.changedSettings === undefined ? [] : [`Changed ${formatWordList(grade.changedSettings.map(labelOf))}.`]),
    ...(solversUsed ?? []).map((id) => `Used ${SOLVER_NAMES[id]}.`),
    ...(isAnswerEmpty && grade.verdict !== 'refused' ? ['The written answer is empty.'] : []),
  ];
}

const rejectGrade = (grade: TraceGrade, why: string): TraceGrade => ({
  ...grade,
  verdict: 'refused',
  goals: grade.goals.map(({ goal }) => ({ goal, event: null, at: null })),
  why,
});
