import { groupBy } from '../../../base/index.ts';
import { describeBuiltInScenario, type BuiltInScenario } from '../../../core/scenario/built-in-scenarios.ts';
import { rankMatches, type Searchable } from '../../../core/text-search/rank-matches.ts';

export function toSearchableScenario(scenario: BuiltInScenario): Searchable {
  const { title, description } = describeBuiltInScenario(scenario);
  return { title, keywords: scenario.id, description, details: [scenario.group, ...scenario.suggestions].join(' ') };
}

/** Returns the scenarios that match the query, best first. An empty query matches all. */
export const filterBuiltInScenarios = (scenarios: readonly BuiltInScenario[], query: string): readonly BuiltInScenario[] =>
  rankMatches(
    scenarios.map((scenario) => ({ ...toSearchableScenario(scenario), scenario })),
    query,
  ).map(({ scenario }) => scenario);

export const groupBuiltInScenarios = (
  scenarios: readonly BuiltInScenario[],
): readonly { readonly group: string; readonly scenarios: readonly BuiltInScenario[] }[] =>
  [...groupBy(scenarios, (s) => s.group)].map(([group, members]) => ({ group, scenarios: members }));
