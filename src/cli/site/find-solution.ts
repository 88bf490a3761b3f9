// Finds out whether a run or a lesson gives away an assignment. Unlike grading, this ignores the limits on a student's actions, the variants
// and the engine, because a run shows the solution even if it would not be accepted as a submission.
import { nullIfRejected } from '../../addons/classroom/homework/job/load-assignment.ts';
import { makeRunAnnotations } from '../../core/history/run-annotations.ts';
import { makeLinearRun, type Run } from '../../core/history/run.ts';
import { drainGenerator } from '../../core/history/searching.ts';
import { appendEngineDirective, removeEngineDirective } from '../../core/scenario/engine-line.ts';
import { loadAndSetUpScenario } from '../../core/scenario/open-scenario.ts';
import { ENGINE_VERSION, isOldEngine, KNOWN_ENGINES } from '../../core/sim/engines.ts';
import { toFlattenedRun, type FlattenedRun } from '../../core/trace/exports/replay-events.ts';
import { loadOldRuns } from '../../runtime/engines/load-old-runs.ts';
import { isTraceText } from '../../runtime/engines/trace-engine.ts';
import { checkChallengeStartState, trackGoals, type GradingChallenge } from '../../runtime/traces/grade.ts';
import { readRunSettings, readTraceOrThrow } from '../../runtime/traces/open-source.ts';
import { runEngineTask, type ProgressReporter } from '../progress-reporter.ts';
import type { Material } from './prepare-material.ts';

/** One run with which a solution of the assignment can begin. */
interface AssignmentStart {
  readonly assignment: Material;
  readonly challenge: GradingChallenge;
  readonly run: FlattenedRun;
}

/** Lists the starts on every engine, because a run that has moved to the current engine keeps the settings of its original one. */
export async function listAssignmentStarts(course: readonly Material[]): Promise<readonly AssignmentStart[]> {
  const starts: AssignmentStart[] = [];
  for (const assignment of course.filter(({ item }) => item.kind === 'Assignment'))
    for (const challenge of assignment.challenges)
      for (const run of await listRuns(challenge.scenario, KNOWN_ENGINES)) starts.push({ assignment, challenge, run: toFlattenedRun(run) });
  return starts;
}

/** Returns the first assignment that a run of `material` solves on any branch, or null. */
export async function findSolvedAssignment(
  material: Material,
  starts: readonly AssignmentStart[],
  reporter: ProgressReporter,
): Promise<Material | null> {
  if (starts.length === 0) return null;
  const startTexts = [...new Set(starts.map(({ challenge }) => challenge.scenario))];
  for (const text of material.runTexts) {
    // A scenario does not always name the engine for which it was written.
    const namedEngines = [text, ...startTexts].flatMap((each) => readRunSettings(each)?.config.engine ?? []);
    const runs = await listRuns(text, [...new Set([ENGINE_VERSION, ...namedEngines])]);
    const branches = runs.flatMap((run) => run.branches.map(({ id }) => toFlattenedRun(run, id)));
    for (const { assignment, challenge, run } of starts) if (isSolved(challenge, run, branches, reporter)) return assignment;
  }
  return null;
}

/** Returns a trace's run, or a scenario's run on each of `engines`. An old run is also listed as it continues on the current engine. */
async function listRuns(text: string, engines: readonly number[]): Promise<readonly Run[]> {
  const { moveRun } = await loadOldRuns();
  const runs = isTraceText(text)
    ? [readTraceOrThrow({ name: 'The run', text }).run]
    : engines.flatMap((engine) => runOn(engine, text) ?? []);
  const oldRuns = runs.filter(({ header }) => isOldEngine(header.config.engine));
  return [...runs, ...oldRuns.flatMap((run) => nullIfRejected(() => drainGenerator(moveRun(run)).file.run) ?? [])];
}

/** Returns null if the scenario does not finish on the engine. */
function runOn(engine: number, scenario: string): Run | null {
  const loaded = loadAndSetUpScenario(appendEngineDirective(removeEngineDirective(scenario), engine));
  return loaded.ok ? makeLinearRun(makeRunAnnotations(''), loaded.value.header, loaded.value.journal, loaded.value.startEvent) : null;
}

function isSolved(
  challenge: GradingChallenge,
  { header, journal, events }: FlattenedRun,
  branches: readonly FlattenedRun[],
  reporter: ProgressReporter,
): boolean {
  const start = { header, journal, startEvent: events };
  for (const course of branches.filter((branch) => checkChallengeStartState(branch, start) === null)) {
    const goals = runEngineTask(trackGoals(challenge, start, { course, digests: new Map() }), reporter);
    if (goals.every(({ event }) => event !== null)) return true;
  }
  return false;
}
