// Searches the palette's entries. An entry that the query names comes first, and a question prefers the entries that explain something.
import { SearchIndex, sortByScore, type SearchHit, type SearchResults } from '../../core/text-search/search-index.ts';
import { selectSnippet } from '../../core/text-search/snippet.ts';
import { splitWords } from '../../core/text-search/tokenize.ts';
import type { PaletteEntry } from './palette-entries.ts';

export interface PaletteResult extends Pick<SearchHit, 'stemScores'> {
  readonly entry: PaletteEntry;
  /** Where the match is, such as a step of the lesson or the page of the guide. */
  readonly location: string | undefined;
  readonly snippet: string;
  readonly run: () => void;
}

export interface PaletteResults {
  /** The best matches, up to `MAX_RESULTS`. */
  readonly results: readonly PaletteResult[];
  readonly matchCount: number;
  readonly unknownWords: readonly string[];
}

const MAX_RESULTS = 50;

/** `how-to` asks about using Synod, and `concept` about consensus. */
type QueryIntent = 'keywords' | 'how-to' | 'concept';

const HOW_TO_PATTERN = /\b(how to|(do|can|could) i|i (want|can)|should i|is there an?)\b|^(?!why).*\bmy\b/;
const QUESTION_PATTERN = /^(is|are|do|does|can|could|will|should|if|explain)\b|\b(whats?|why|how|when|who|which|vs|versus|difference)\b/;

/** A query such as "7 servers" names the setting Nodes. */
const CLUSTER_SIZE_PATTERN = /^\d+ (node|server|replica)s?$/;

const KIND_WEIGHTS: Readonly<Record<QueryIntent, Partial<Record<PaletteEntry['kind'], number>>>> = {
  keywords: { Command: 1.2, Glossary: 1.2, Lesson: 0.85, Guide: 0.8, Exercise: 0.7, Assignment: 0.5 },
  'how-to': { Command: 1.3, Guide: 1.2, Setting: 1.1, Lesson: 0.7, Assignment: 0.5 },
  concept: { Glossary: 1.4, Scenario: 0.85, Guide: 0.75, Command: 0.65, Setting: 0.65, Exercise: 0.4, Assignment: 0.4 },
};

const normalize = (text: string): string => splitWords(text).join(' ');

function intentOf(phrase: string): QueryIntent {
  if (HOW_TO_PATTERN.test(phrase)) return 'how-to';
  return QUESTION_PATTERN.test(phrase) ? 'concept' : 'keywords';
}

/** A blank query lists all entries in their order. */
export function searchPalette(entries: readonly PaletteEntry[], query: string): PaletteResults {
  const { hits, unknownWords } = query.trim() === '' ? { hits: entries.map(toUnscoredHit), unknownWords: [] } : findHits(entries, query);
  return {
    results: hits.slice(0, MAX_RESULTS).map((hit) => toResult(entries[hit.itemIndex]!, hit)),
    matchCount: hits.length,
    unknownWords,
  };
}

const toUnscoredHit = (_: PaletteEntry, itemIndex: number): SearchHit => ({
  itemIndex,
  passageIndex: null,
  score: 0,
  stemScores: new Map(),
});

function findHits(entries: readonly PaletteEntry[], query: string): SearchResults {
  const phrase = normalize(query).replace(CLUSTER_SIZE_PATTERN, 'nodes');
  const weights = KIND_WEIGHTS[intentOf(phrase)];
  const { hits, unknownWords } = getIndex(entries).search(query);
  const named = findByName(entries, phrase).map((entry) => toUnscoredHit(entry, entries.indexOf(entry)));
  const others = hits
    .filter((hit) => !named.some(({ itemIndex }) => itemIndex === hit.itemIndex))
    .map((hit) => ({ ...hit, score: hit.score * (weights[entries[hit.itemIndex]!.kind] ?? 1) }));
  return { hits: [...named, ...sortByScore(others)], unknownWords };
}

/** Returns the entries whose title is the phrase, and then the commands whose title starts with it. */
function findByName(entries: readonly PaletteEntry[], phrase: string): readonly PaletteEntry[] {
  if (phrase === '') return [];
  // Spaces and hyphens are optional in a whole name, as in "prevote".
  const isPhrase = (text: string): boolean => splitWords(text).join('') === phrase.replaceAll(' ', '');
  const exact = entries.filter(({ title, name = title }) => isPhrase(title) || isPhrase(name));
  const commands = entries.filter(({ kind, title }) => kind === 'Command' && normalize(title).startsWith(phrase));
  return [...new Set([...exact, ...commands])];
}

function toResult(entry: PaletteEntry, { passageIndex, stemScores }: SearchHit): PaletteResult {
  const passage = passageIndex === null ? undefined : entry.passages?.[passageIndex];
  const snippet = selectSnippet(passage ?? entry, stemScores);
  return { entry, location: passage?.label ?? entry.location, snippet, stemScores, run: passage?.run ?? entry.run };
}

/** Builds the search index in small batches, so that the page keeps responding. Returns a function that cancels the indexing. */
export function startIndexing(entries: readonly PaletteEntry[], onIndexed: () => void): () => void {
  const index = getIndex(entries);
  const indexMore = (): void => {
    if (index.indexMore()) timer = setTimeout(indexMore);
    else onIndexed();
  };
  let timer = setTimeout(indexMore);
  return () => clearTimeout(timer);
}

let cached: { readonly key: string; readonly index: SearchIndex } | undefined;

/** The entries are listed each time the palette opens, but only an authored entry changes its details. Being enabled is not indexed. */
function getIndex(entries: readonly PaletteEntry[]): SearchIndex {
  const key = entries.map((entry) => (entry.isAuthored === true ? JSON.stringify(entry) : entry.title + entry.description)).join('\n');
  if (cached?.key !== key) cached = { key, index: new SearchIndex(entries) };
  return cached.index;
}
