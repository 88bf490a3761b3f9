// The message patterns that engine 3 can read.
import { ok, errorResult, type Result } from '../../base/index.ts';
import { parseCondition, printCondition, type ScenarioCondition } from '../../core/scenario/condition.ts';
import type { ScenarioDirective } from '../../core/scenario/directive.ts';
import type { Scenario } from '../../core/scenario/parse-scenario.ts';
import { printMessagePattern, type MessagePattern } from '../../core/scenario/message-pattern.ts';

/** Older parsers read unknown words in a message pattern as a text filter, so patterns are passed in canonical spelling. */
export const mayHavePattern = (
  d: ScenarioDirective | undefined,
): d is Extract<ScenarioDirective, { kind: 'message' | 'run-until' | 'expect' }> =>
  d?.kind === 'message' || d?.kind === 'run-until' || d?.kind === 'expect';

/** Returns an error for the first message pattern that engine version 3 would misread in any spelling; otherwise null. */
export function findEngine3PatternError({ blocks }: Scenario): string | null {
  for (const { where, directive } of blocks.flatMap((block) => block.steps)) {
    if (!mayHavePattern(directive)) continue;
    const patterns = directive.kind === 'message' ? [directive.pattern] : patternsIn(directive.condition);
    const error = unsupportedPattern(where, patterns);
    if (error !== null) return error;
  }
  return null;
}

/** Rewrites a scenario condition in a form that engine version 3 parses completely, or returns an error. */
export function rewriteConditionForEngine3(text: string): Result<string> {
  const condition = parseCondition(text);
  if (!condition.ok) return condition;
  const patterns = patternsIn(condition.value);
  const error = unsupportedPattern(`“${text}”`, patterns);
  return error !== null ? errorResult(error) : ok(patterns.length === 0 ? text : printCondition(condition.value));
}

function unsupportedPattern(where: string, patterns: readonly MessagePattern[]): string | null {
  const found = patterns.find(({ lastSlot, content }) => lastSlot !== undefined || content?.includes(' '));
  return found
    ? `${where}: found “${printMessagePattern(found)}”; engine 3 supports neither slot ranges nor contents of several words.`
    : null;
}

function patternsIn(condition: ScenarioCondition): readonly MessagePattern[] {
  if (condition.kind === 'all' || condition.kind === 'any') return condition.of.flatMap(patternsIn);
  if (condition.kind === 'in-flight') return [condition.pattern];
  return condition.kind === 'moment' && condition.moment.pattern !== null ? [condition.moment.pattern] : [];
}
