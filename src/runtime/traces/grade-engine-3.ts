// Adapts the grader of frozen engine 3, which has two faults that cannot be fixed in its file: it compares the start of a run as JSON text,
// so key order matters, and it cannot start from a trace.
import { sortKeys } from '../../base/json.ts';
import { conditionForEngine3, textForEarlierEngine } from '../engines/earlier-text.ts';
import { engineOf, isTrace } from '../engines/engine-of.ts';
import type { Challenge, Grade, Traces, Work } from '../engines/engine.ts';
import { parseCondition, printCondition } from '../../core/scenario/condition.ts';
import { readScenario } from '../../core/scenario/scenario-json.ts';
import { isRefused, Refused } from '../host/refused.ts';
import { describeGoals, must, startOf, startsElsewhere, type Grader } from './grade.ts';
import { openSource } from './opened.ts';

/** The largest count that engine 3 accepts in a `step` line. */
const MAX_STEP = 100_000;
const { stringify } = JSON;

/** Creates a grader that uses engine 3. Throws if that engine cannot run the challenge. */
export function engine3Grader(traces: Traces, challenge: Challenge): Grader {
  // The frozen parser only knows the canonical spelling of a condition.
  const spelled = challenge.goals.map((goal) => printCondition(must(parseCondition(goal))));
  const canonical = { ...challenge, goals: spelled.map((goal) => must(conditionForEngine3(goal))) };
  const grade = (isTrace(challenge.scenario) ? fromTrace : fromScenario)(traces, canonical);
  return function* (source) {
    const result = yield* grade(source);
    const goals = result.goals.map((reached, i) => ({ ...reached, goal: challenge.goals[i]! }));
    return { ...result, goals, why: result.verdict === 'refused' ? result.why : describeGoals(goals) };
  };
}

function fromScenario(traces: Traces, challenge: Challenge): Grader {
  const scenario = textForEarlierEngine(challenge.scenario, must(readScenario(challenge.scenario)));
  const grade = traces.grader({ ...challenge, scenario });
  return function* (source) {
    const result = yield* withStartComparison(grade(source), (value) => stringify(value, sortKeys));
    if (result.verdict !== 'refused' || challenge.world === null) return result;
    // Engine 3 has its own text for each built-in scenario, but the page opens a challenge that names engine 3 with the current text.
    try {
      const retried = yield* fromScenario(traces, { ...challenge, world: null })(source);
      return retried.verdict === 'refused' ? result : retried;
    } catch (error) {
      if (!isRefused(error)) throw error;
      return result;
    }
  };
}

/** Compares the start here. The frozen grader then needs only the event at which goals begin to count, which a placeholder scenario supplies. */
function fromTrace(traces: Traces, challenge: Challenge): Grader {
  const engine = engineOf(challenge.scenario);
  if (engine > 3) throw new Refused(`The assignment starts from a run of engine ${engine}.`);
  const start = startOf(challenge.scenario);
  const lines = [`cluster ${start.header.config.nodes}`];
  for (let left = start.startEvent; left > 0; left -= MAX_STEP) lines.push(`step ${Math.min(left, MAX_STEP)}`);
  const grade = traces.grader({ ...challenge, scenario: lines.join('\n') });
  return function* (source) {
    const mismatch = isTrace(source.text) ? startsElsewhere(openSource(source).course, start) : 'It is a scenario; expected a saved run.';
    if (mismatch !== null) throw new Refused(mismatch);
    return yield* withStartComparison(grade(source), () => '');
  };
}

/**
 * The frozen grader compares the start in its first step, by calling JSON.stringify on arrays. That call is the only hook into the comparison,
 * so it is replaced for this one synchronous step. No other code can run in between.
 */
function* withStartComparison(work: Work<Grade>, keyOf: (value: readonly unknown[]) => string): Work<Grade> {
  let first: ReturnType<Work<Grade>['next']>;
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
