// Selects and highlights the text that shows why a document matches.
import { sortByScore, type SearchDocument, type SearchHit } from './search-index.ts';
import { toStems } from './tokenize.ts';

type StemScores = SearchHit['stemScores'];

interface TextSegment {
  readonly text: string;
  readonly isMatch: boolean;
}

/** A description is written to stand alone, which an excerpt is not. */
const DESCRIPTION_BOOST = 1.5;
const MAX_WHOLE_PARAGRAPH_LENGTH = 260;
/** A shorter sentence is shown together with the next one. */
const MIN_EXCERPT_LENGTH = 110;

/** Returns the description, unless an excerpt of the details matches the query much better. */
export function selectSnippet({ description = '', details = '' }: SearchDocument, stemScores: StemScores): string {
  const candidates = [description, ...details.split('\n').flatMap(listExcerpts)].filter((text) => text !== '');
  const scoreOf = (text: string): number => {
    const stems = toStems(text);
    return [...stemScores].reduce((sum, [stem, score]) => sum + (stems.includes(stem) ? score : 0), 0);
  };
  return (
    sortByScore(candidates.map((text) => ({ text, score: scoreOf(text) * (text === description ? DESCRIPTION_BOOST : 1) })))[0]?.text ?? ''
  );
}

function listExcerpts(paragraph: string): readonly string[] {
  const sentences = paragraph.replace(/^\s*(•|\d+\.) /, '').split(/(?<=[.?]) /);
  if (paragraph.length <= MAX_WHOLE_PARAGRAPH_LENGTH) return [sentences.join(' ')];
  return sentences.map((sentence, i) => (sentence.length < MIN_EXCERPT_LENGTH ? sentences.slice(i, i + 2).join(' ') : sentence));
}

/** Splits text into matching words and the text between them. It splits only at spaces, so that a name such as 2.n3 stays whole. */
export function highlightMatches(text: string, stemScores: StemScores): readonly TextSegment[] {
  const segments: { text: string; readonly isMatch: boolean }[] = [];
  for (const part of text.split(/( )/)) {
    const isMatch = toStems(part).some((stem) => stemScores.has(stem));
    const last = segments.at(-1);
    if (last?.isMatch === isMatch) last.text += part;
    else segments.push({ text: part, isMatch });
  }
  return segments;
}
