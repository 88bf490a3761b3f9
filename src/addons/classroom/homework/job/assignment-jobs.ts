// Background jobs for one assignment: creating a student's variant, and checking the assignment in its editor.
import { makeAnyWorld, makeInvariantChecks } from '../../../../core/sim/index.ts';
import { parseCondition, type ScenarioCondition } from '../../../../core/scenario/condition.ts';
import { withStampOf } from '../../../../core/trace/document-stamp.ts';
import type { JobContext } from '../../../../runtime/jobs/job.ts';
import { readChallengeStartState, unwrapChallengeResult, type ChallengeStart } from '../../../../runtime/traces/grade.ts';
import { executeBranchOrThrow } from '../../../../runtime/traces/open-source.ts';
import { tryBlindStrategies, type StartState, type BlindCheck } from '../model/blind-strategies.ts';
import { convertAssignment } from './convert-assignment.ts';
import { readGradingAssignment, type GradableAssignment } from './load-assignment.ts';
import { createVariant, toBaseAssignment } from './variants.ts';

export const readAssignmentTrace = (trace: string): GradableAssignment => readGradingAssignment('The run', trace, () => '');

export const parseGoals = (goals: readonly string[]): readonly ScenarioCondition[] =>
  goals.map((goal) => unwrapChallengeResult(parseCondition(goal)));

interface VariantRequest {
  /** Contains the base assignment or any of its variants. */
  readonly trace: string;
  readonly student: string;
}

/** Returns the student's variant on the engine of the trace. */
export const makeVariantFile = ({ trace, student }: VariantRequest): string =>
  withStampOf(trace, createVariant(toBaseAssignment(readAssignmentTrace(trace)), student).scenario);

/** Returns the trace that a student starts from. It is on the current engine even for an old assignment, as the variant in grading is. */
export const startVariant = async ({ trace, student }: VariantRequest): Promise<string> =>
  withStampOf(trace, createVariant(await convertAssignment(readAssignmentTrace(trace)), student).scenario);

export const checkAssignment = (trace: string, context: JobContext): Promise<BlindCheck> =>
  context.drive(checkBlindStrategies(readAssignmentTrace(trace)));

export function* checkBlindStrategies({ scenario, goals, ...limits }: GradableAssignment): Generator<void, BlindCheck> {
  const start = yield* replayToStart(readChallengeStartState(scenario));
  return yield* tryBlindStrategies(start, parseGoals(goals), limits);
}

export function* replayToStart({ header, journal, startEvent }: ChallengeStart): Generator<void, StartState> {
  const world = makeAnyWorld(header);
  let state: StartState = { world, checks: makeInvariantChecks(world), record: null, violation: null };
  for (const event of executeBranchOrThrow({ header, journal, events: startEvent })) {
    state = event;
    yield;
  }
  return state;
}
