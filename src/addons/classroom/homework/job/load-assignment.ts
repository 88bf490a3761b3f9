// Loads the assignment that submissions are graded against, from a challenge file or from a run that contains it (the handout or a
// submission).
import { loadAndSetUpScenario } from '../../../../core/scenario/open-scenario.ts';
import { isTraceText } from '../../../../runtime/engines/trace-engine.ts';
import type { GradingChallenge } from '../../../../runtime/traces/grade.ts';
import { parseAssignment, type HomeworkAssignment } from '../../../../core/scenario/assignment.ts';
import { parseChallenge, withChallengeLineNumbers } from '../../../../core/scenario/challenge.ts';
import { appendEngineDirective, declaredEngineVersion } from '../../../../core/scenario/engine-line.ts';
import { builtInScenarioText } from '../../../../core/scenario/built-in-scenarios.ts';
import { truncateRun } from '../../../../core/trace/truncate-run.ts';
import { readTrace, writeTrace, type TraceFile } from '../../../../core/trace/trace-file.ts';
import { UserFacingError, unwrapOrReject, isUserFacingError } from '../../../../runtime/host/rejected-error.ts';
import { notationOf, printNotation } from '../../../../base/index.ts';
import { loadCodeForText } from '../../../../runtime/engines/load-old-runs.ts';
import type { WorldConfig } from '../../../../core/sim/types.ts';
import { findLevelGoalError } from '../model/level-goals.ts';
import { readRunSettings } from '../../../../runtime/traces/open-source.ts';

export interface GradableAssignment extends GradingChallenge, HomeworkAssignment {
  readonly title: string;
  /** The old engine from which `convertAssignment` has moved the start. */
  readonly oldEngine?: number;
  /** In the syntax of `parseNotation`. */
  readonly notation?: string;
  readonly oneValue?: true;
}

/** Like `readGradingAssignment`, but also checks that the challenge's scenario finishes. */
export async function loadAssignment(name: string, text: string, readOtherFile: (file: string) => string): Promise<GradableAssignment> {
  const assignment = readGradingAssignment(name, text, readOtherFile);
  const goalError = findLevelGoalError(assignment.goals);
  if (goalError !== null) throw new UserFacingError(`${name}: ${goalError}`);
  const { scenario } = assignment;
  await loadCodeForText(scenario);
  if (isTraceText(text)) return assignment;
  const { from } = unwrapOrReject(parseChallenge(text, name));
  const start = isTraceText(scenario) ? readTrace(scenario) : loadAndSetUpScenario(scenario);
  if (!start.ok) throw new UserFacingError(`${from.kind === 'file' ? from.name : name}: ${withChallengeLineNumbers(start.error, from)}`);
  return assignment;
}

/**
 * Reads an assignment from a trace or challenge. `readOtherFile` returns a file that the challenge refers to. Throws an error naming the
 * invalid line.
 */
export function readGradingAssignment(name: string, text: string, readOtherFile: (file: string) => string): GradableAssignment {
  if (!isTraceText(text)) return assignmentFromChallenge(name, text, readOtherFile);
  const found = findAssignmentInTrace(unwrapOrReject(readTrace(text), `${name}: `));
  if (found === null) throw new UserFacingError(`${name} is a run without an assignment; expected one with a question and goals.`);
  return found;
}

/** Returns the assignment stored in a trace, or null if no bookmark has goals. */
export function findAssignmentInTrace({ run }: TraceFile): GradableAssignment | null {
  for (const { branch, event, title, text } of run.bookmarks) {
    const found = parseAssignment(text);
    if (found === null) continue;
    const scenario = writeTrace(truncateRun(run, branch, event), new Map());
    return { title, ...found, scenario, ...wordingOf(run.header.config, run.notation) };
  }
  return null;
}

const wordingOf = (config: WorldConfig | undefined, notation = ''): Pick<GradableAssignment, 'notation' | 'oneValue'> => ({
  ...(notation !== '' && { notation }),
  ...(config?.oneValue === true && { oneValue: true }),
});

function assignmentFromChallenge(name: string, text: string, readOtherFile: (file: string) => string): GradableAssignment {
  const { title, from, fromLine, engine: named, ...assignment } = unwrapOrReject(parseChallenge(text, name));
  const scenario =
    from.kind === 'below' ? from.text : from.kind === 'file' ? readOtherFile(from.name) : unwrapOrReject(builtInScenarioText(from.id));
  const inScenario = isTraceText(scenario) || from.kind === 'world' ? null : declaredEngineVersion(scenario);
  const engine = named ?? inScenario;
  if (inScenario !== null && inScenario !== engine)
    throw new UserFacingError(
      `${name}, line ${fromLine}: the scenario names engine ${inScenario}; expected the assignment’s engine ${engine}.`,
    );
  const start = readRunSettings(scenario);
  const notation = printNotation({ ...start?.notation, ...notationOf(assignment.notation) });
  return {
    ...assignment,
    ...wordingOf(start?.config, notation),
    title: title === '' ? name : title,
    scenario: engine === null || isTraceText(scenario) ? scenario : appendEngineDirective(scenario, engine),
  };
}

/** Returns null if `read` throws a `UserFacingError`. */
export function nullIfRejected<T>(read: () => T): T | null {
  try {
    return read();
  } catch (error) {
    if (!isUserFacingError(error)) throw error;
    return null;
  }
}
