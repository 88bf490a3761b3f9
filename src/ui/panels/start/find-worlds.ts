import type { BuiltInScenario } from '../../../core/scenario/worlds.ts';
import { rankMatches, type Searchable } from '../../../core/text-search/rank-matches.ts';

export const toSearchableScenario = ({ id, title, group, about, tries }: BuiltInScenario): Searchable => ({
  title,
  keywords: id,
  description: about,
  details: [group, ...tries].join(' '),
});

/** Returns the scenarios that match the query, best first. An empty query matches all. */
export const filterBuiltInScenarios = (scenarios: readonly BuiltInScenario[], query: string): readonly BuiltInScenario[] =>
  rankMatches(
    scenarios.map((scenario) => ({ ...toSearchableScenario(scenario), scenario })),
    query,
  ).map(({ scenario }) => scenario);

export function groupBuiltInScenarios(
  worlds: readonly BuiltInScenario[],
): readonly { readonly group: string; readonly worlds: readonly BuiltInScenario[] }[] {
  const groups = new Map<string, BuiltInScenario[]>();
  for (const world of worlds) {
    const members = groups.get(world.group);
    if (members === undefined) groups.set(world.group, [world]);
    else members.push(world);
  }
  return [...groups].map(([group, members]) => ({ group, worlds: members }));
}
