// The full-text search of the command palette and the scenario list. MiniSearch scores each word with BM25. This module adds up the words
// of a query, and groups the matching passages by item.
import MiniSearch from 'minisearch';
import { groupBy } from '../../base/index.ts';
import { parseQuery, type ParsedQuery, type QueryClause } from './parse-query.ts';
import { SYNONYM_GROUPS } from './synonyms.ts';
import { splitWords, STOP_WORDS, toBigrams, toStems } from './tokenize.ts';
import { IndexedWords } from './indexed-words.ts';

export interface SearchDocument {
  readonly title: string;
  /** The title without its qualifier, such as "ballot" for "ballot (Paxos)". */
  readonly name?: string;
  /** Other names of the item. A query for one of them counts like a query for the title. They are not displayed. */
  readonly aliases?: readonly string[];
  /** Related words, such as an ID or a category. They are not displayed. */
  readonly keywords?: string;
  readonly description?: string;
  readonly details?: string;
}

export interface Searchable extends SearchDocument {
  /** The parts of a long item, such as a lesson's steps. Each is matched separately, and the item is listed once. */
  readonly passages?: readonly SearchDocument[];
}

interface DocumentLocation {
  readonly itemIndex: number;
  /** Null for the item's own title and text. */
  readonly passageIndex: number | null;
}

export interface SearchHit extends DocumentLocation {
  readonly score: number;
  /** By stem, how much each matching word added to the score. */
  readonly stemScores: ReadonlyMap<string, number>;
}

export interface SearchResults {
  /** The best document of each matching item, best first. */
  readonly hits: readonly SearchHit[];
  readonly unknownWords: readonly string[];
}

interface ClauseMatch {
  readonly documentId: number;
  readonly stems: readonly string[];
  readonly score: number;
}

/** `text` includes the title. Separate fields would count a common word once for each of them. */
const FIELD_BOOSTS = { title: 0.6, text: 1 };
/** The weight of two words that are adjacent both in the query and in the document. */
const PHRASE_WEIGHT = 0.35;
/** For a title that contains the question as typed, or is its subject, as "quorum" is for "what is a quorum". */
const SAME_WORDS_BOOST = 2;
/** The weights of an item's best documents. */
const DOCUMENT_WEIGHTS = [1, 0.15, 0.1];
/** Hits below this share of the best score are left out. */
const MIN_RELATIVE_SCORE = 0.12;
const DOCUMENTS_PER_BATCH = 100;

export class SearchIndex {
  /** Indexed by document ID. */
  private readonly documents: readonly (SearchDocument & DocumentLocation)[];
  /** Null until all documents are indexed. */
  private vocabulary: IndexedWords | null = null;
  private readonly index = new MiniSearch({
    fields: Object.keys(FIELD_BOOSTS),
    tokenize: (text) => {
      const stems = toStems(text);
      return [...stems, ...toBigrams(stems)];
    },
    searchOptions: { boost: FIELD_BOOSTS, combineWith: 'AND', tokenize: (terms) => terms.split(' '), bm25: { k: 1.2, b: 0.6, d: 0.3 } },
  });

  constructor(items: readonly Searchable[]) {
    this.documents = items.flatMap(({ passages = [], ...item }, itemIndex) => [
      { ...item, itemIndex, passageIndex: null },
      ...passages.map((passage, passageIndex) => ({ ...passage, itemIndex, passageIndex })),
    ]);
  }

  /** Does a small part of the indexing, and returns whether any is left. `search` does the rest, so a caller need not finish. */
  indexMore(): boolean {
    const { documents, index } = this;
    const start = index.documentCount;
    if (start < documents.length) {
      const batch = documents.slice(start, start + DOCUMENTS_PER_BATCH);
      index.addAll(batch.map((document, i) => ({ id: start + i, title: namesOf(document).join(' '), text: fullTextOf(document) })));
      return true;
    }
    this.vocabulary ??= new IndexedWords([...documents.map(fullTextOf), ...SYNONYM_GROUPS.flatMap(({ terms }) => terms), ...STOP_WORDS]);
    return false;
  }

  /** An item need not contain every word. But if most words are unknown, the query is about something else, and nothing matches. */
  search(text: string): SearchResults {
    while (this.indexMore());
    const query = parseQuery(text, this.vocabulary!);
    const { unknownWords, stems } = query;
    if (unknownWords.length > stems.length / 2) return { hits: [], unknownWords };
    const documentHits = stems.length === 0 ? this.findTitlesWith(text) : this.scoreDocuments(query, text);
    const hits = sortByScore([...groupBy(sortByScore(documentHits), (hit) => hit.itemIndex).values()].map(mergeHits));
    return { hits: hits.filter(({ score }) => score >= MIN_RELATIVE_SCORE * hits[0]!.score), unknownWords };
  }

  private scoreDocuments({ stems, clauses }: ParsedQuery, text: string): readonly SearchHit[] {
    const words = splitWords(text);
    const hasStopWords = words.length > stems.length;
    const phraseMatches = toBigrams(stems).flatMap((bigram) => this.index.search(bigram));
    const phrasesByDocument = groupBy(phraseMatches, ({ id }) => id as number);
    const wordMatches = clauses.flatMap((clause) => this.matchClause(clause));
    return [...groupBy(wordMatches, (match) => match.documentId)].map(([id, matches]) => {
      const document = this.documents[id]!;
      const { itemIndex, passageIndex, title, keywords = '' } = document;
      const score = sumScores(matches) + PHRASE_WEIGHT * sumScores(phrasesByDocument.get(id) ?? []);
      const coverage = matches.length / clauses.length;
      const isSameQuestion = hasStopWords && containsPhrase(`${title} ${keywords}`, words);
      const boost = isSameQuestion || namesOf(document).some((name) => toStems(name).join() === stems.join()) ? SAME_WORDS_BOOST : 1;
      const stemScores = new Map(matches.flatMap((match) => match.stems.map((stem) => [stem, match.score / match.stems.length])));
      return { itemIndex, passageIndex, score: score * coverage * boost, stemScores };
    });
  }

  /** Returns the best alternative for each document. MiniSearch's OR would add them up, which favors words with many synonyms. */
  private matchClause(clause: QueryClause): readonly ClauseMatch[] {
    const results = clause.map(({ stems }) => this.index.search((stems.length === 1 ? stems : toBigrams(stems)).join(' ')));
    // BM25 favors rare words, but a rare synonym must not outrank the typed word, which is the first alternative.
    const maxScore = results[0]?.[0]?.score ?? Infinity;
    const matches = clause.flatMap(({ stems, weight }, i) =>
      results[i]!.map(({ id, score }, _, [best]) => ({
        documentId: id as number,
        stems,
        score: score * weight * Math.min(1, maxScore / best!.score),
      })),
    );
    return [...groupBy(sortByScore(matches), (match) => match.documentId).values()].map(([best]) => best!);
  }

  /** Handles a query that has only stop words, such as "what if" or the first letters of a word. */
  private findTitlesWith(text: string): readonly SearchHit[] {
    const words = splitWords(text);
    return this.documents
      .filter(({ title }) => words.length > 0 && containsPhrase(title, words))
      .map(({ itemIndex, passageIndex }) => ({ itemIndex, passageIndex, score: 1, stemScores: new Map() }));
  }
}

const namesOf = ({ title, name = title, aliases = [] }: SearchDocument): readonly string[] => [name, ...aliases];

const fullTextOf = ({ title, aliases = [], keywords = '', description = '', details = '' }: SearchDocument): string =>
  [title, ...aliases, keywords, description, details].join(' ');

const containsPhrase = (text: string, words: readonly string[]): boolean =>
  ` ${splitWords(text).join(' ')}`.includes(` ${words.join(' ')}`);

const sumScores = (matches: readonly { readonly score: number }[]): number => matches.reduce((sum, { score }) => sum + score, 0);

export const sortByScore = <Match extends { readonly score: number }>(matches: readonly Match[]): readonly Match[] =>
  matches.toSorted((a, b) => b.score - a.score);

/** Merges the hits of one item, which are sorted by score. */
const mergeHits = (hits: readonly SearchHit[]): SearchHit => ({
  ...hits[0]!,
  score: DOCUMENT_WEIGHTS.reduce((sum, weight, i) => sum + weight * (hits[i]?.score ?? 0), 0),
});
