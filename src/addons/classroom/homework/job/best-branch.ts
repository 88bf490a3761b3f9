// Chooses the branch that a student hands in. Grading reads only the current branch of a submission.
import { pointsOfGoal } from '../../../../core/scenario/assignment.ts';
import { withStampOf } from '../../../../core/trace/document-stamp.ts';
import { toFlattenedRun } from '../../../../core/trace/exports/replay-events.ts';
import { writeTrace } from '../../../../core/trace/trace-file.ts';
import { isUserFacingError, UserFacingError } from '../../../../runtime/host/rejected-error.ts';
import type { JobContext } from '../../../../runtime/jobs/job.ts';
import { checkChallengeStartState, readChallengeStartState } from '../../../../runtime/traces/grade.ts';
import { readTraceOrThrow } from '../../../../runtime/traces/open-source.ts';
import type { ChunkedTask } from '../../../../runtime/traces/trace-operations.ts';
import { isGoalReached } from '../model/goal-results.ts';
import { findAssignmentInTrace } from './load-assignment.ts';
import { gradeBranch } from './submission-grader.ts';

interface BranchScore {
  readonly branch: number;
  readonly reachedGoals: number;
  /** The points of the reached goals, times 100. Integers keep equal sums equal. */
  readonly hundredths: number;
}

export interface SubmittedBranch {
  /** The whole run, with the chosen branch as its current one. */
  readonly trace: string;
  /** Null if the current branch was kept. */
  readonly other: BranchScore | null;
}

export const chooseSubmittedBranch = (trace: string, context: JobContext): Promise<SubmittedBranch> => context.drive(findBestBranch(trace));

/** Chooses the branch with the most points. Ties go to more goals, then to the current branch, and then to the newest one. */
export function* findBestBranch(trace: string): ChunkedTask<SubmittedBranch> {
  const file = readTraceOrThrow({ name: 'The run', text: trace });
  const { run } = file;
  const assignment = findAssignmentInTrace(file);
  if (assignment === null) throw new UserFacingError('The run has no assignment.');
  const start = readChallengeStartState(assignment.scenario);
  let best: BranchScore | null = null;
  for (const branch of new Set([run.current, ...run.branches.map(({ id }) => id).toSorted((a, b) => b - a)])) {
    const course = toFlattenedRun(run, branch);
    if (checkChallengeStartState(course, start) !== null) continue;
    try {
      const { goals } = yield* gradeBranch({ assignment, start }, { course, digests: new Map() });
      const points = goals.flatMap((goal, i) => (isGoalReached(goal) ? [Math.round(100 * pointsOfGoal(assignment, i))] : []));
      const score = { branch, reachedGoals: points.length, hundredths: points.reduce((sum, each) => sum + each, 0) };
      if (best === null || (score.hundredths - best.hundredths || score.reachedGoals - best.reachedGoals) > 0) best = score;
    } catch (error) {
      // Grading would refuse a branch on which the simulation halts.
      if (!isUserFacingError(error)) throw error;
    }
    if (best?.reachedGoals === assignment.goals.length) break;
  }
  if (best === null || best.branch === run.current) return { trace, other: null };
  return { trace: withStampOf(trace, writeTrace({ ...run, current: best.branch }, file.digests)), other: best };
}
