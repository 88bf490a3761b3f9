// Adapts the grader of legacy engine 3, whose code cannot be changed and has two bugs: it compares the start of a run as JSON text, so key
// order matters, and it cannot start from a trace.
import { sortKeys } from '../../base/index.ts';
import { rewriteForLegacyEngine } from '../engines/legacy-scenario.ts';
import { detectTraceEngine, isTraceText } from '../engines/trace-engine.ts';
import type { GradingChallenge, TraceGrade, TraceOperations, ChunkedTask } from '../engines/engine.ts';
import { parseCondition, printCondition } from '../../core/scenario/condition.ts';
import { readScenario } from '../../core/scenario/scenario-json.ts';
import { isUserFacingError, UserFacingError } from '../host/rejected-error.ts';
import {
  describeGoalResults,
  unwrapChallengeResult,
  readChallengeStartState,
  checkChallengeStartState,
  type TraceGrader,
} from './grade.ts';
import { openTraceOrScenario } from './open-source.ts';
import { rewriteConditionForEngine3 } from '../engines/engine-3-patterns.ts';

/** The largest count that engine version 3 accepts in a scenario's `step` command. */
const MAX_STEP = 100_000;
const { stringify } = JSON;

/** Creates a grader that uses engine 3. Throws if that engine cannot run the challenge. */
export function makeEngine3Grader(traces: TraceOperations, challenge: GradingChallenge): TraceGrader {
  // Engine 3 parses only canonical condition syntax, so reformat each goal.
  const spelled = challenge.goals.map((goal) => printCondition(unwrapChallengeResult(parseCondition(goal))));
  const canonical = { ...challenge, goals: spelled.map((goal) => unwrapChallengeResult(rewriteConditionForEngine3(goal))) };
  const grade = (isTraceText(challenge.scenario) ? fromTrace : fromScenario)(traces, canonical);
  return function* (source) {
    const result = yield* grade(source);
    const goals = result.goals.map((reached, i) => ({ ...reached, goal: challenge.goals[i]! }));
    return { ...result, goals, why: result.verdict === 'refused' ? result.why : describeGoalResults(goals) };
  };
}

function fromScenario(traces: TraceOperations, challenge: GradingChallenge): TraceGrader {
  const scenario = rewriteForLegacyEngine(challenge.scenario, unwrapChallengeResult(readScenario(challenge.scenario)));
  const grade = traces.grader({ ...challenge, scenario });
  return function* (source) {
    const result = yield* withStartComparison(grade(source), (value) => stringify(value, sortKeys));
    if (result.verdict !== 'refused' || challenge.world === null) return result;
    // Engine 3 bundles outdated built-in scenarios, so retry grading with the current scenario text, which the page uses.
    try {
      const retried = yield* fromScenario(traces, { ...challenge, world: null })(source);
      return retried.verdict === 'refused' ? result : retried;
    } catch (error) {
      if (!isUserFacingError(error)) throw error;
      return result;
    }
  };
}

/** Checks the trace's starting state here, then gives engine 3 a placeholder scenario that marks when goal checking starts. */
function fromTrace(traces: TraceOperations, challenge: GradingChallenge): TraceGrader {
  const engine = detectTraceEngine(challenge.scenario);
  if (engine > 3) throw new UserFacingError(`The assignment starts from a run of engine ${engine}.`);
  const start = readChallengeStartState(challenge.scenario);
  const lines = [`cluster ${start.header.config.nodes}`];
  for (let left = start.startEvent; left > 0; left -= MAX_STEP) lines.push(`step ${Math.min(left, MAX_STEP)}`);
  const grade = traces.grader({ ...challenge, scenario: lines.join('\n') });
  return function* (source) {
    const mismatch = isTraceText(source.text)
      ? checkChallengeStartState(openTraceOrScenario(source).course, start)
      : 'The file is a scenario; expected a saved run.';
    if (mismatch !== null) throw new UserFacingError(mismatch);
    return yield* withStartComparison(grade(source), () => '');
  };
}

/**
 * Engine 3's grader compares starting states in its first step by calling JSON.stringify on arrays. There is no other hook, so
 * JSON.stringify is replaced for that one synchronous step, during which no other code can run.
 */
function* withStartComparison(work: ChunkedTask<TraceGrade>, keyOf: (value: readonly unknown[]) => string): ChunkedTask<TraceGrade> {
  let first: ReturnType<ChunkedTask<TraceGrade>['next']>;
  JSON.stringify = (value: unknown): string => (Array.isArray(value) ? keyOf(value) : stringify(value));
  try {
    first = work.next();
  } finally {
    JSON.stringify = stringify;
  }
  if (first.done === true) return first.value;
  yield first.value;
  return yield* work;
}
