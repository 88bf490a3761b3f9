// The built-in scenarios that a first visit needs. The page and the engine worker load the others on demand.
import { loadTextFiles, withoutLeadingComment } from '../../base/text-files.ts';
import { withNotation, fillPhrases, type EventNumber, type Notation } from '../../base/index.ts';

export interface BuiltInScenario {
  /** The ID used in URLs, such as `leader-dies`. */
  readonly id: string;
  readonly title: string;
  /** The heading under which the scenario is listed. */
  readonly group: string;
  /** One or two sentences. */
  readonly description: string;
  /** Things for the user to try, one sentence each. */
  readonly suggestions: readonly string[];
  /** The scenario source text, which is sent in the `open-scenario` request. */
  readonly text: string;
  /** Set for a variant that opens at another event than the text says. Its prose then replaces that of the text. */
  readonly openingEvent?: EventNumber;
}

export type ScenarioProse = Pick<BuiltInScenario, 'title' | 'description' | 'suggestions'>;

export const FIRST_VISIT_FILES = loadTextFiles(import.meta.url, './built-in/first-visit/*.txt', () =>
  import.meta.glob<string>('./built-in/first-visit/*.txt', { query: '?raw', import: 'default', eager: true }),
);

const firstVisitScenario = (id: string): BuiltInScenario => toBuiltInScenario(id, FIRST_VISIT_FILES.get(id)!);

/** The scenario that the guided view opens when no run is stored. */
export const GUIDED_SCENARIO = firstVisitScenario('five-chapters');

/** The scenario that the full set of panels opens when no run is stored. */
export const DEFAULT_SCENARIO = firstVisitScenario('leader-dies');

/** Reads the `title`, `group`, `about` and `try` lines without the parser, so that listing the scenarios does not load the engine. */
export function toBuiltInScenario(id: string, fileText: string, notation: Notation = {}): BuiltInScenario {
  const text = withNotation(notation, () => fillPhrases(withoutLeadingComment(fileText)));
  const lines = text.split('\n');
  const valuesOf = (word: string): string[] => lines.filter((l) => l.startsWith(`${word} `)).map((l) => l.slice(word.length + 1).trim());
  return {
    id,
    title: valuesOf('title').join(' '),
    group: valuesOf('group').join(' '),
    description: valuesOf('about').join(' '),
    suggestions: valuesOf('try'),
    text,
  };
}
