// Brings an assignment to the form that grading and variants start from: the base assignment, on the current engine.
import { makeRunAnnotations } from '../../../../core/history/run-annotations.ts';
import { makeLinearRun } from '../../../../core/history/run.ts';
import { drainGenerator } from '../../../../core/history/searching.ts';
import { isOldEngine } from '../../../../core/sim/engines.ts';
import { writeTrace } from '../../../../core/trace/trace-file.ts';
import { loadCodeForText, loadOldRuns } from '../../../../runtime/engines/load-old-runs.ts';
import { readChallengeStartState } from '../../../../runtime/traces/grade.ts';
import { readRunSettings } from '../../../../runtime/traces/open-source.ts';
import { nullIfRejected, type GradableAssignment } from './load-assignment.ts';
import { toBaseAssignment } from './variants.ts';

/** The start of an old assignment becomes the one that a student gets by continuing the assignment on the current engine. */
export async function convertAssignment(assignment: GradableAssignment): Promise<GradableAssignment> {
  await loadCodeForText(assignment.scenario);
  const base = toBaseAssignment(assignment);
  const engine = readRunSettings(assignment.scenario)?.config.engine;
  if (engine === undefined || !isOldEngine(engine)) return base;
  const { moveRun } = await loadOldRuns();
  const { header, journal, startEvent } = readChallengeStartState(base.scenario);
  const run = makeLinearRun(makeRunAnnotations(''), header, journal, startEvent);
  // If the current engine cannot run the start, no submission matches it, and the whole class is marked by hand.
  const moved = nullIfRejected(() => drainGenerator(moveRun(run)).file);
  return { ...base, oldEngine: engine, scenario: moved === null ? base.scenario : writeTrace(moved.run, moved.digests) };
}
