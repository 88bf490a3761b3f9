import { groupBy, perNotation } from '../../../base/index.ts';
import { describeBuiltInScenario, LISTED_SCENARIOS, type BuiltInScenario } from '../../../core/scenario/built-in-scenarios.ts';
import { SearchIndex, type SearchDocument } from '../../../core/text-search/search-index.ts';

export function toSearchableScenario(scenario: BuiltInScenario): SearchDocument {
  const { title, description, suggestions } = describeBuiltInScenario(scenario);
  return { title, keywords: `${scenario.id} ${scenario.group}`, description, details: suggestions.join('\n') };
}

const scenarioIndex = perNotation(() => new SearchIndex(LISTED_SCENARIOS.map(toSearchableScenario)));

/** Returns the listed scenarios that match the query, best first. A blank query matches all. */
export function searchBuiltInScenarios(query: string): readonly BuiltInScenario[] {
  if (query.trim() === '') return LISTED_SCENARIOS;
  const { hits } = scenarioIndex().search(query);
  return hits.map(({ itemIndex }) => LISTED_SCENARIOS[itemIndex]!);
}

export const groupBuiltInScenarios = (
  scenarios: readonly BuiltInScenario[],
): readonly { readonly group: string; readonly scenarios: readonly BuiltInScenario[] }[] =>
  [...groupBy(scenarios, (s) => s.group)].map(([group, members]) => ({ group, scenarios: members }));
