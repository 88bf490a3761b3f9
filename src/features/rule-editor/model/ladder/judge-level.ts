// Decides which levels of Build Paxos a source passes. The editor and grading share this verdict.
import { assert } from '../../../../base/index.ts';
import { RuleCodeError, type RuleFailure } from '../../../../consensus/rule-code.ts';
import { checkRules, type RuleFinding, type RuleReport } from '../../../../core/rule-code/check-rules.ts';
import { RULE_PROPERTIES } from '../../../../core/rule-code/properties.ts';
import type { Level, LevelProblem, LevelResult, LevelRun } from './level.ts';
import { findLevel, LEVELS } from './levels.ts';
import { runLevel } from './run-level.ts';

/** The sandbox must be loaded. A caller that has already checked the source can pass the report. */
export function judgeLevels(source: string, ids: readonly string[], report: RuleReport = checkRules(source)): LevelResult[] {
  const failure = report.failures.find(({ input }) => input === null);
  return ids.map((id) => {
    const level = findLevel(id);
    assert(level !== undefined, 'the ladder has the level', { id });
    return failure !== undefined ? failedResult(level, failure) : judgeLevel(source, level, report);
  });
}

function judgeLevel(source: string, level: Level, report: RuleReport): LevelResult {
  try {
    const run = runLevel(source, level);
    const problems = listProblems(level, report, run);
    return { id: level.id, isPassed: problems.length === 0, problems, run };
  } catch (error) {
    if (!(error instanceof RuleCodeError)) throw error;
    return failedResult(level, error.failure);
  }
}

const failedResult = ({ id }: Level, failure: RuleFailure): LevelResult => ({
  id,
  isPassed: false,
  problems: [{ kind: 'failure', failure }],
  run: null,
});

function listProblems(level: Level, { functions, failures, findings }: RuleReport, { outcome }: LevelRun): readonly LevelProblem[] {
  const { functionName } = level;
  if (!functions.includes(functionName)) return [{ kind: 'missing-function', functionName }];
  const failure = failures.find(({ input }) => input?.name === functionName);
  if (failure !== undefined) return [{ kind: 'failure', failure }];

  const isOwn = ({ property }: RuleFinding): boolean => RULE_PROPERTIES[property].functionName === functionName;
  // The level's first property is the one that its scenario shows.
  const isShown = ({ property }: RuleFinding): boolean => property === level.properties[0];
  const own = findings
    .filter(isOwn)
    .sort((a, b) => Number(isShown(b)) - Number(isShown(a)))
    .flatMap((finding) => toProblem(level, finding) ?? []);
  if (outcome.kind === 'success') return own;
  // A mistake in another function does not fail the level, but it can be the reason why the scenario fails.
  const others = findings.filter((finding) => !isOwn(finding)).flatMap((finding) => toProblem(level, finding) ?? []);
  return [...own, ...others, { kind: 'scenario' }];
}

/** Returns null if a later level introduces the property. A property of no level holds in the naive code, and is always required. */
function toProblem(level: Level, finding: RuleFinding): LevelProblem | null {
  const owner = LEVELS.find(({ properties }) => properties.includes(finding.property)) ?? level;
  if (owner === level) return { kind: 'finding', finding };
  return LEVELS.indexOf(owner) < LEVELS.indexOf(level) ? { kind: 'regression', levelId: owner.id, finding } : null;
}
