// Puts rule code into the text of a scenario.
import { printRuleCode } from './code-lines.ts';

/** Inserts the code after the `cluster` line of a text scenario, and removes any earlier code. */
export function withRuleCode(scenario: string, source: string, focus?: readonly string[]): string {
  const lines = scenario.split('\n').filter((line) => !/^\s*(rules|code)(\s|$)/.test(line));
  const afterCluster = lines.findIndex((line) => /^\s*cluster\s/.test(line)) + 1;
  return lines.toSpliced(afterCluster, 0, ...printRuleCode({ api: 1, source, ...(focus && { focus }) })).join('\n');
}

/** Marks the code of a scenario from `withRuleCode` as an exercise. The scenario loses its description, which may state the rule. */
export const asExercise = (scenario: string): string => scenario.replace(/^about .*\n/gm, '').replace(/^rules api=1/m, '$& exercise');
