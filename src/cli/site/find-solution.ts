// Finds out whether a run or a lesson gives away an assignment, by grading it. The limits on a student's actions and the variants are
// ignored, because a run shows the solution even if it would not be accepted as a submission.
import { removeEngineDirective } from '../../core/scenario/engine-line.ts';
import { nullIfRejected } from '../../addons/classroom/homework/job/load-assignment.ts';
import { toFlattenedRun, type FlattenedRun } from '../../core/trace/exports/replay-events.ts';
import { isTraceText } from '../../runtime/engines/trace-engine.ts';
import { checkChallengeStartState, readChallengeStartState, trackGoals, type GradingChallenge } from '../../runtime/traces/grade.ts';
import { openTraceOrScenario, readTraceOrThrow } from '../../runtime/traces/open-source.ts';
import { runEngineTask, type ProgressReporter } from '../progress-reporter.ts';
import type { Material } from './prepare-material.ts';

/** Returns the first assignment of `course` that a run of `material` solves on any branch, or null. */
export async function findSolvedAssignment(
  material: Material,
  course: readonly Material[],
  reporter: ProgressReporter,
): Promise<Material | null> {
  const assignments = course.filter(({ item }) => item.kind === 'Assignment');
  if (assignments.length === 0) return null;
  for (const run of material.runTexts.flatMap(listBranches))
    for (const assignment of assignments)
      for (const challenge of assignment.challenges) if (await solves(run, challenge, reporter)) return assignment;
  return null;
}

function listBranches(text: string): readonly FlattenedRun[] {
  const source = { name: 'The run', text };
  if (!isTraceText(text)) return nullIfRejected(() => [openTraceOrScenario({ ...source, text: removeEngineDirective(text) }).course]) ?? [];
  const { run } = readTraceOrThrow(source);
  return run.branches.map(({ id }) => toFlattenedRun(run, id));
}

async function solves(course: FlattenedRun, challenge: GradingChallenge, reporter: ProgressReporter): Promise<boolean> {
  const start = readChallengeStartState(challenge.scenario);
  if (checkChallengeStartState(course, start) !== null) return false;
  const goals = await runEngineTask(trackGoals(challenge, start, { course, digests: new Map() }), reporter);
  return goals.every(({ event }) => event !== null);
}
