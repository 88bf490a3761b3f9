// Rewrites a scenario for an older engine's parser. Line and step numbers are kept, so errors point into the user's file.
import { ok, errorResult, type Result } from '../../base/index.ts';
import { DEFAULT_CONFIG } from '../../core/sim/config.ts';
import { parseCondition, printCondition, type ScenarioCondition } from '../../core/scenario/condition.ts';
import type { ScenarioDirective } from '../../core/scenario/directive.ts';
import { looksLikeJsonObject, removeEngineDirective } from '../../core/scenario/engine-line.ts';
import type { Scenario } from '../../core/scenario/parse-scenario.ts';
import { printMessagePattern, type MessagePattern } from '../../core/scenario/message-pattern.ts';
import { printDirective } from '../../core/scenario/print-directive.ts';
import { directiveToJsonStep } from '../../core/scenario/scenario-json.ts';

/** `scenario` is the parsed form of `text`. `seed`, if given, replaces the scenario's own seed. */
export function rewriteForLegacyEngine(text: string, scenario: Scenario, seed?: number): string {
  const directives = new Map<number, ScenarioDirective>();
  for (const { where, directive } of scenario.blocks.flatMap((block) => block.steps)) {
    const number = /^(?:Line|Step) (\d+)$/.exec(where)?.[1];
    if (number !== undefined) directives.set(Number(number) - 1, directive);
  }
  return (looksLikeJsonObject(text) ? rewriteJson : rewriteLines)(removeEngineDirective(text), directives, seed);
}

/** Older parsers read unknown words in a message pattern as a text filter, so patterns are passed in canonical spelling. */
const mayHavePattern = (d: ScenarioDirective | undefined): d is Extract<ScenarioDirective, { kind: 'message' | 'run-until' | 'expect' }> =>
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

function rewriteLines(text: string, directives: ReadonlyMap<number, ScenarioDirective>, seed?: number): string {
  const lines = text.split(/\r?\n/);
  for (const [index, directive] of directives) if (mayHavePattern(directive)) lines[index] = printDirective(directive);
  if (seed === undefined) return lines.join('\n');
  const cluster = [...directives].find(([, directive]) => directive.kind === 'cluster')?.[0];
  if (cluster !== undefined) return lines.with(cluster, `${lines[cluster]!.replace(/\sseed=\S+/g, '')} seed=${seed}`).join('\n');
  // Remove the `#` placeholder left by the scenario's `engine` directive, so that adding `cluster` keeps the line numbers.
  const placeholder = lines.indexOf('#');
  return [`cluster ${DEFAULT_CONFIG.nodes} seed=${seed}`, ...lines.filter((_, index) => index !== placeholder)].join('\n');
}

function rewriteJson(text: string, directives: ReadonlyMap<number, ScenarioDirective>, seed?: number): string {
  const json = JSON.parse(text) as { cluster?: object; steps: object[] };
  for (const [index, directive] of directives) if (mayHavePattern(directive)) json.steps[index] = directiveToJsonStep(directive);
  if (seed !== undefined) json.cluster = { ...json.cluster, seed };
  return JSON.stringify(json);
}
