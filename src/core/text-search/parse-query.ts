// Corrects a query's spelling, and expands its words with synonyms and completions.
import { SYNONYM_GROUPS } from './synonyms.ts';
import { splitWords, stemWord, STOP_WORDS, toStems } from './tokenize.ts';
import type { IndexedWords } from './indexed-words.ts';

/** The search fields accept this many characters. */
export const MAX_QUERY_LENGTH = 300;

const SYNONYM_WEIGHT = 0.75;
const RELATED_WEIGHT = 0.5;
const COMPLETION_WEIGHT = 0.8;
/** For completions of a word that is valid as it is, such as "leader" for "lead". */
const LONGER_WORD_WEIGHT = 0.3;
const MIN_COMPLETED_LENGTH = 3;
const MIN_ABBREVIATION_LENGTH = 4;

/** The texts spell out a count, as in "five nodes". Their digits are labels, as in "slot 5". */
const COUNT_WORDS = new Map(Object.entries({ 2: 'two', 3: 'three', 4: 'four', 5: 'five' }));
const NUMBERED_NOUNS: ReadonlySet<string> = new Set(['phase', 'slot', 'index', 'term', 'ballot', 'figure', 'level', 'chapter', 'step']);

interface WeightedPhrase {
  readonly stems: readonly string[];
  readonly weight: number;
}

/** The alternatives for one word of a query. A document gets the score of the best one. */
export type QueryClause = readonly WeightedPhrase[];

export interface ParsedQuery {
  /** The stems of the corrected words, without stop words. */
  readonly stems: readonly string[];
  /** One clause for each stem. */
  readonly clauses: readonly QueryClause[];
  /** The words that match nothing, even after correction. */
  readonly unknownWords: readonly string[];
}

const EXPANSIONS = SYNONYM_GROUPS.flatMap(({ terms, related = [] }) => {
  const alternatives = [
    ...terms.map((term) => ({ stems: toStems(term), weight: SYNONYM_WEIGHT })),
    ...related.map((term) => ({ stems: toStems(term), weight: RELATED_WEIGHT })),
  ];
  return terms.map((term) => ({ phrase: toStems(term), alternatives }));
});

export function parseQuery(query: string, vocabulary: IndexedWords): ParsedQuery {
  const typed = splitWords(query.slice(0, MAX_QUERY_LENGTH));
  // A short word is the start of many unrelated ones, so it is completed only at the end, where the user may still be typing.
  const canComplete = (word: string): boolean => word === typed.at(-1) || (word.length >= MIN_ABBREVIATION_LENGTH && !vocabulary.has(word));
  const isKnown = (word: string): boolean => vocabulary.has(word) || (canComplete(word) && vocabulary.complete(word).length > 0);
  const words = typed
    .map(spellOutCount)
    .map((word) => (isKnown(word) ? word : (vocabulary.correct(word) ?? word)))
    .filter((word) => !STOP_WORDS.has(word));
  const stems = words.map(stemWord);
  const clauses = words.map((word, i) => [
    { stems: [stems[i]!], weight: 1 },
    ...listSynonyms(stems, i),
    ...(canComplete(word) ? listCompletions(word, vocabulary) : []),
  ]);
  return { stems, clauses, unknownWords: words.filter((word) => !isKnown(word)) };
}

function spellOutCount(word: string, position: number, words: readonly string[]): string {
  const isBallot = /^n\d$/.test(words[position + 1] ?? '');
  return isBallot || NUMBERED_NOUNS.has(words[position - 1] ?? '') ? word : (COUNT_WORDS.get(word) ?? word);
}

/** Lists the synonyms of each known phrase that includes the stem at `position`. */
function listSynonyms(stems: readonly string[], position: number): QueryClause {
  const occursAt = (phrase: readonly string[], start: number): boolean => phrase.every((stem, i) => stems[start + i] === stem);
  const found = EXPANSIONS.filter(({ phrase }) => phrase.some((_, offset) => occursAt(phrase, position - offset)));
  return found.flatMap(({ alternatives }) => alternatives);
}

function listCompletions(word: string, vocabulary: IndexedWords): QueryClause {
  const stems = [...new Set(vocabulary.complete(word).map(stemWord))];
  if (vocabulary.has(word))
    return word.length < MIN_COMPLETED_LENGTH ? [] : stems.map((stem) => ({ stems: [stem], weight: LONGER_WORD_WEIGHT }));
  return [...stems.map((stem) => ({ stems: [stem], weight: COMPLETION_WEIGHT })), ...listSynonyms(stems.slice(0, 1), 0)];
}
