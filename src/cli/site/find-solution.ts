// Finds out whether a run or a lesson gives away an assignment. Unlike grading, this ignores the limits on a student's actions, the variants
// and the engine, because a run shows the solution even if it would not be accepted as a submission.
import { nullIfRejected } from '../../addons/classroom/homework/job/load-assignment.ts';
import { makeRunAnnotations } from '../../core/history/run-annotations.ts';
import { makeLinearRun, type Run } from '../../core/history/run.ts';
import { drainGenerator } from '../../core/history/searching.ts';
import { appendEngineDirective, removeEngineDirective } from '../../core/scenario/engine-line.ts';
import { loadAndSetUpScenario } from '../../core/scenario/open-scenario.ts';
import { ENGINE_VERSION, isOldEngine } from '../../core/sim/engines.ts';
import { toFlattenedRun, type FlattenedRun } from '../../core/trace/exports/replay-events.ts';
import { loadOldRuns } from '../../runtime/engines/load-old-runs.ts';
import { isTraceText } from '../../runtime/engines/trace-engine.ts';
import { checkChallengeStartState, trackGoals, type GradingChallenge } from '../../runtime/traces/grade.ts';
import { readRunSettings, readTraceOrThrow } from '../../runtime/traces/open-source.ts';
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
  const starts = assignments.flatMap(({ challenges }) => challenges.map(({ scenario }) => scenario));
  for (const text of material.runTexts) {
    // A scenario does not always name the engine for which it was written.
    const engines = [...new Set([ENGINE_VERSION, ...[text, ...starts].flatMap((each) => readRunSettings(each)?.config.engine ?? [])])];
    const runs = await listRuns(text, engines);
    const branches = runs.flatMap((run) => run.branches.map(({ id }) => toFlattenedRun(run, id)));
    for (const assignment of assignments)
      for (const challenge of assignment.challenges)
        for (const start of await listRuns(challenge.scenario, engines))
          if (await isSolved(challenge, toFlattenedRun(start), branches, reporter)) return assignment;
  }
  return null;
}

/** Returns a trace's run, or a scenario's run on each of `engines`. An old run is also listed as it continues on the current engine. */
async function listRuns(text: string, engines: readonly number[]): Promise<readonly Run[]> {
  const runs = isTraceText(text)
    ? [readTraceOrThrow({ name: 'The run', text }).run]
    : engines.flatMap((engine) => runOn(engine, text) ?? []);
  const oldRuns = runs.filter(({ header }) => isOldEngine(header.config.engine));
  if (oldRuns.length === 0) return runs;
  const { moveRun } = await loadOldRuns();
  return [...runs, ...oldRuns.flatMap((run) => nullIfRejected(() => drainGenerator(moveRun(run)).file.run) ?? [])];
}

/** Returns null if the scenario does not finish on the engine. */
function runOn(engine: number, scenario: string): Run | null {
  const loaded = loadAndSetUpScenario(appendEngineDirective(removeEngineDirective(scenario), engine));
  return loaded.ok ? makeLinearRun(makeRunAnnotations(''), loaded.value.header, loaded.value.journal, loaded.value.startEvent) : null;
}

async function isSolved(
  challenge: GradingChallenge,
  { header, journal, events }: FlattenedRun,
  branches: readonly FlattenedRun[],
  reporter: ProgressReporter,
): Promise<boolean> {
  const start = { header, journal, startEvent: events };
  for (const course of branches.filter((branch) => checkChallengeStartState(branch, start) === null)) {
    const goals = await runEngineTask(trackGoals(challenge, start, { course, digests: new Map() }), reporter);
    if (goals.every(({ event }) => event !== null)) return true;
  }
  return false;
}
