import SearchableMap from 'minisearch/SearchableMap';
import { splitWords, stemWord } from './tokenize.ts';

const MIN_CORRECTED_LENGTH = 4;
const MIN_LENGTH_FOR_ONE_EDIT = 5;
const MIN_LENGTH_FOR_TWO_EDITS = 8;
const MAX_COMPLETIONS = 12;

/** The words of the indexed texts. A query is completed and corrected against whole words, because a mistyped word has no valid stem. */
export class IndexedWords {
  /** How often each word occurs. */
  private readonly counts: SearchableMap<number>;
  private readonly stems: ReadonlySet<string>;

  constructor(texts: readonly string[]) {
    const counts = new Map<string, number>();
    for (const word of texts.flatMap(splitWords)) counts.set(word, (counts.get(word) ?? 0) + 1);
    this.counts = SearchableMap.from(counts);
    this.stems = new Set([...counts.keys()].map(stemWord));
  }

  /** Whether any inflection of the word occurs. */
  has(word: string): boolean {
    return this.stems.has(stemWord(word));
  }

  /** Returns the most frequent words that start with the prefix. */
  complete(prefix: string): readonly string[] {
    return this.sortByFrequency([...this.counts.atPrefix(prefix).keys()]).slice(0, MAX_COMPLETIONS);
  }

  /** Returns the word that was probably meant, or undefined if no word is close enough. */
  correct(word: string): string | undefined {
    if (word.length < MIN_CORRECTED_LENGTH) return undefined;
    const swaps = listLetterSwaps(word).filter((swapped) => this.counts.has(swapped));
    // Most short words are one edit from an unrelated word, so they may only lack a letter.
    const oneEdit = this.findSimilar(word, 1).filter(({ length }) => word.length >= MIN_LENGTH_FOR_ONE_EDIT || length > word.length);
    const twoEdits = word.length >= MIN_LENGTH_FOR_TWO_EDITS ? this.findSimilar(word, 2) : [];
    return this.sortByFrequency([...swaps, ...oneEdit])[0] ?? this.sortByFrequency(twoEdits)[0];
  }

  /** A typing error rarely changes the first letter. */
  private findSimilar(word: string, maxEdits: number): readonly string[] {
    return [...this.counts.fuzzyGet(word, maxEdits).keys()].filter((other) => other[0] === word[0]);
  }

  private sortByFrequency(words: readonly string[]): readonly string[] {
    return words.toSorted((a, b) => this.counts.get(b)! - this.counts.get(a)!);
  }
}

const listLetterSwaps = (word: string): readonly string[] =>
  Array.from({ length: word.length - 1 }, (_, i) => word.slice(0, i) + word.charAt(i + 1) + word.charAt(i) + word.slice(i + 2));
