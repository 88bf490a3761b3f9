// Creates and grades assignments of levels. A grade depends only on the submitted source.
import { errorMessageOf, titleToFileName } from '../../../../base/index.ts';
import { makeRunAnnotations, type Bookmark } from '../../../../core/history/run-annotations.ts';
import { makeLinearRun } from '../../../../core/history/run.ts';
import type { GoalProgress } from '../../../../core/scenario/goal-tracker.ts';
import { LEVEL_ASSIGNMENT_SCENARIO, levelIdOf, levelIdsOf } from '../../../../core/scenario/level-goal.ts';
import { readTrace, writeTrace } from '../../../../core/trace/trace-file.ts';
import { truncateRun } from '../../../../core/trace/truncate-run.ts';
import type { TraceOperationInput } from '../../../../runtime/traces/trace-operations.ts';
import { isTraceText } from '../../../../runtime/engines/trace-engine.ts';
import type { EngineReplies } from '../../../../runtime/host/protocol.ts';
import { unwrapOrReject, UserFacingError } from '../../../../runtime/host/rejected-error.ts';
import { loadRuleSandbox } from '../../../../runtime/sandbox/load-sandbox.ts';
import { runWithTimeLimit } from '../../../../runtime/sandbox/time-limit.ts';
import { readChallengeStartState, type TraceGrade } from '../../../../runtime/traces/grade.ts';
import { readTraceOrThrow } from '../../../../runtime/traces/open-source.ts';
import { judgeLevels } from '../../../build-paxos/model/ladder/judge-level.ts';
import { isGoalReached } from '../model/goal-results.ts';
import { findLevelGoalError } from '../model/level-goals.ts';
import { describeLevelResult } from './level-reasons.ts';

/** For one source. It is below the watchdog of a job, which would stop the whole class. */
const TIME_LIMIT_SECONDS = 30;

/** The file has nothing of the teacher's open run, which may contain a solution. */
export function makeLevelAssignment(bookmark: Pick<Bookmark, 'title' | 'text'>): EngineReplies['assignment'] {
  const run = makeLinearRun(makeRunAnnotations(bookmark.title), readChallengeStartState(LEVEL_ASSIGNMENT_SCENARIO).header, [], 0);
  const text = writeTrace(truncateRun(run, run.current, 0, bookmark), new Map());
  unwrapOrReject(readTrace(text)); // The teacher's texts may contain characters that a trace cannot have.
  return { name: `${titleToFileName(bookmark.title)}.synod.json`, text, event: 0 };
}

export interface LevelGoalsRequest {
  readonly source: string;
  readonly goals: readonly string[];
  /** Set while the student is still working, so that the reasons do not give the answers away. */
  readonly withholdsRules?: boolean;
}

/** @throws UserFacingError if the code was not judged */
export async function judgeLevelGoals(request: LevelGoalsRequest): Promise<readonly GoalProgress[]> {
  const goalError = findLevelGoalError(request.goals);
  if (goalError !== null) throw new UserFacingError(goalError);
  await loadRuleSandbox();
  const results = judgeWithinLimit(request);
  if (results === null)
    throw new UserFacingError(`Not judged: checking the code took more than ${TIME_LIMIT_SECONDS} seconds on this computer.`);
  return results;
}

function judgeGoals({ source, goals, withholdsRules = false }: LevelGoalsRequest): readonly GoalProgress[] {
  const results = judgeLevels(source, levelIdsOf(goals));
  return goals.map((goal) => {
    const result = results.find(({ id }) => id === levelIdOf(goal))!;
    return { goal, event: null, at: null, level: { passed: result.isPassed, message: describeLevelResult(result, withholdsRules) } };
  });
}

function judgeWithinLimit(request: LevelGoalsRequest): readonly GoalProgress[] | null {
  try {
    return runWithTimeLimit(TIME_LIMIT_SECONDS * 1000, () => judgeGoals(request));
  } catch (error) {
    // Even a bug that one student's code exposes must not stop the grading of the others.
    throw new UserFacingError(`Not judged, because of an internal error (a bug in Synod): ${errorMessageOf(error)}`);
  }
}

/** @throws UserFacingError if the submission has no code, or was not judged */
export async function gradeLevelSubmission(submission: TraceOperationInput, assigned: readonly string[]): Promise<TraceGrade> {
  const run = isTraceText(submission.text) ? readTraceOrThrow(submission).run : null;
  if (run?.submittedCode === undefined)
    throw new UserFacingError('The file has no submitted code; expected the file that Save submission writes in the assignment.');
  const goals = await judgeLevelGoals({ source: run.submittedCode, goals: assigned });
  const missed = goals.filter((result) => !isGoalReached(result)).map(({ goal }) => goal);
  const why = missed.length === 0 ? 'Every level is passed.' : `Not passed: ${missed.join('; ')}.`;
  return { author: run.author, verdict: missed.length === 0 ? 'passed' : 'failed', acts: 0, goals, why };
}
