// The entries of the scenario list, and their search.
import { groupBy, perNotation } from '../../../base/index.ts';
import {
  describeBuiltInScenario,
  findBuiltInScenario,
  LISTED_SCENARIOS,
  type BuiltInScenario,
} from '../../../core/scenario/built-in-scenarios.ts';
import { SearchIndex, type SearchDocument } from '../../../core/text-search/search-index.ts';
import { START_IDEAS, START_STORY_IDS, scenarioOfIdea, type StartIdea } from '../../../core/scenario/start-ideas.ts';

interface ScenarioEntry {
  readonly id: string;
  readonly aliases: readonly string[];
  readonly scenario: BuiltInScenario;
}

export type GalleryEntry = ScenarioEntry | Extract<StartIdea, { command: unknown }>;

const toEntry = (scenario: BuiltInScenario, aliases: readonly string[] = []): ScenarioEntry => ({ id: scenario.id, aliases, scenario });

/** The list “Start here”. */
export const START_ENTRIES: readonly GalleryEntry[] = [
  ...START_STORY_IDS.map((id) => toEntry(findBuiltInScenario(id)!)),
  ...START_IDEAS.map((idea) => ('command' in idea ? idea : toEntry(scenarioOfIdea(idea), idea.aliases))),
];

export const SEARCHED_ENTRIES: readonly GalleryEntry[] = [
  ...START_ENTRIES,
  ...LISTED_SCENARIOS.filter(({ id }) => !START_ENTRIES.some((entry) => entry.id === id)).map((scenario) => toEntry(scenario)),
];

export function toSearchDocument(entry: GalleryEntry): SearchDocument {
  if ('command' in entry) return { title: entry.label, aliases: entry.aliases, description: entry.description };
  const { scenario, aliases } = entry;
  const { title, description, suggestions } = describeBuiltInScenario(scenario);
  return { title, aliases, keywords: `${scenario.id} ${scenario.group}`, description, details: suggestions.join('\n') };
}

const galleryIndex = perNotation(() => new SearchIndex(SEARCHED_ENTRIES.map(toSearchDocument)));

/** Returns the entries that match the query, best first. A blank query matches all. */
export function searchGallery(query: string): readonly GalleryEntry[] {
  if (query.trim() === '') return SEARCHED_ENTRIES;
  const { hits } = galleryIndex().search(query);
  return hits.map(({ itemIndex }) => SEARCHED_ENTRIES[itemIndex]!);
}

export const groupBuiltInScenarios = (
  scenarios: readonly BuiltInScenario[],
): readonly { readonly group: string; readonly scenarios: readonly BuiltInScenario[] }[] =>
  [...groupBy(scenarios, (s) => s.group)].map(([group, members]) => ({ group, scenarios: members }));
