import { groupBy, perNotation } from '../../../base/index.ts';
import {
  describeBuiltInScenario,
  findBuiltInScenario,
  LISTED_SCENARIOS,
  type BuiltInScenario,
} from '../../../core/scenario/built-in-scenarios.ts';
import { SearchIndex, type SearchDocument } from '../../../core/text-search/search-index.ts';

/** The subjects of the scenarios that the browser shows without unfolding, by their IDs. Together they cover a first course. */
export const FEATURED_SUBJECTS: ReadonlyMap<string, string> = new Map([
  ['five-chapters', 'Overview'],
  ['calm', 'Election'],
  ['failover', 'Failover'],
  ['four-cases', 'Failover'],
  ['split-brain', 'Partition'],
  ['torn-write', 'Recovery'],
  ['slow-minority', 'Slow disk'],
  ['under-load', 'Load'],
  ['phantom-write', 'Safety'],
  ['raft-five-chapters', 'Overview'],
]);

export const FEATURED_SCENARIOS: readonly BuiltInScenario[] = [...FEATURED_SUBJECTS.keys()].map((id) => findBuiltInScenario(id)!);

export const FOLDED_SCENARIOS: readonly BuiltInScenario[] = LISTED_SCENARIOS.filter(({ id }) => !FEATURED_SUBJECTS.has(id));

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
