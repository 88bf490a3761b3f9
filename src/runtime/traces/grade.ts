// Grades a run against a challenge: the run must begin with the challenge's start and reach its goals. Digests are verified during replay to
// detect edited traces.
import { sameJson, type Micros, type Result } from '../../base/index.ts';
import { isTraceText } from '../engines/trace-engine.ts';
import type { ChunkedTask } from './trace-operations.ts';
import { parseCondition } from '../../core/scenario/condition.ts';
import { GoalTracker, type GoalProgress, type TrackedGoal } from '../../core/scenario/goal-tracker.ts';
import { loadAndSetUpScenario, type LoadedScenario } from '../../core/scenario/open-scenario.ts';
import type { FlattenedRun } from '../../core/trace/exports/replay-events.ts';
import { UserFacingError, unwrapOrReject } from '../host/rejected-error.ts';
import { hasDigestMismatch, executeBranchOrThrow, openTraceOrScenario, type OpenedTraceOrScenario } from './open-source.ts';
import { toStoredConfig } from '../../core/sim/index.ts';

export interface GradingChallenge {
  /** The starting state that a submission must have: a scenario, or a trace that ends there. */
  readonly scenario: string;
  /** Goals as conditions of the scenario language. */
  readonly goals: readonly string[];
  readonly by: Micros | null;
}

export interface TraceGrade {
  readonly author: string;
  /** `refused`: the file is no valid submission. `manual`: the teacher must mark the run by hand, and Synod gives it no points. */
  readonly verdict: 'passed' | 'failed' | 'refused' | 'manual';
  /** Number of user actions in the submitted trace, excluding those of the starting scenario. */
  readonly acts: number;
  /** The event and time at which each goal was first reached; null if it was not reached. Empty if the verdict is `manual`. */
  readonly goals: readonly GoalProgress[];
  readonly why: string;
  /** The scenario options of the settings that the student changed, and `rules` if the student turned off a rule. */
  readonly changedSettings?: readonly string[];
  /** A sentence about the first action that the assignment does not allow. `why` includes it, unless the verdict is `manual`. */
  readonly forbiddenAction?: string;
}

export type ChallengeStart = Pick<LoadedScenario, 'header' | 'journal' | 'startEvent'>;

/** Returns the state in which students start: the end of the given trace or scenario. */
export function readChallengeStartState(text: string): ChallengeStart {
  if (!isTraceText(text)) return unwrapChallengeResult(loadAndSetUpScenario(text));
  const { course } = openTraceOrScenario({ name: 'The assignment', text });
  return { header: course.header, journal: course.journal, startEvent: course.events };
}

export const unwrapChallengeResult = <T>(read: Result<T>): T => unwrapOrReject(read, 'The assignment cannot be read: ');

export function describeGoalResults(goals: TraceGrade['goals']): string {
  const missed = goals.filter((g) => g.event === null).map((g) => g.goal);
  return missed.length === 0 ? 'Every goal is reached.' : `Not reached: ${missed.join('; ')}.`;
}

/** Returns why the run's configuration or initial inputs differ from the challenge's, or null if they match. */
export function checkChallengeStartState({ header, journal, events }: FlattenedRun, from: ChallengeStart): string | null {
  if (!sameJson([toStoredConfig(header.config), header.disks], [toStoredConfig(from.header.config), from.header.disks]))
    return 'The run starts with different settings from the assignment.';
  const before = journal.filter((e) => e.event < from.startEvent);
  if (events < from.startEvent || !sameJson(before, from.journal))
    return `The first ${from.startEvent} events differ from those of the assignment.`;
  return null;
}

/** Replays a run that begins with `from`, and returns when it reaches each goal. @throws UserFacingError if a digest differs */
export function* trackGoals(
  { goals, by }: Pick<GradingChallenge, 'goals' | 'by'>,
  from: ChallengeStart,
  { course, digests }: Pick<OpenedTraceOrScenario, 'course' | 'digests'>,
): ChunkedTask<TraceGrade['goals']> {
  // Parse the goals without a limit on node IDs, because a goal may name a node that is added later.
  const tracked = goals.map((text): TrackedGoal => ({ text, condition: unwrapChallengeResult(parseCondition(text)) }));
  const watch = new GoalTracker(tracked, from.startEvent, by);
  for (const { record, world, violation, checks } of executeBranchOrThrow(course)) {
    yield { text: '', done: world.events, total: course.events };
    if (hasDigestMismatch(digests, world))
      throw new UserFacingError(`The digest after event ${world.events} differs, so the file does not match its replay.`);
    watch.observe(record, world, violation, checks);
    if (watch.finished) break;
  }
  return watch.state;
}
