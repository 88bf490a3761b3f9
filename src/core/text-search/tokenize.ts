// Converts English text to index terms. Documents, queries and synonyms all use these functions, so that they agree.
import { stem as stemPorter2 } from 'porter2';

/** Words that say nothing about the topic of a question. */
export const STOP_WORDS: ReadonlySet<string> = new Set(
  `a about actually again also am an and any anybody anyone anything anyway are arent as at be because been being between both but by
  can cannot cant could define definition did didnt do does doesnt doing dont during each else ever explain explained for from get gets
  getting got had happen happened happening happens has have he here how i if im in instead into is isnt it its just know let like
  look looks me mean meaning means might much must my need needed needs not of ok okay on or our please point possible purpose really
  see should so some somebody someone something somewhere still such supposed tell than that the their them then there these they thing
  things this those to understand us use used uses using want was wat we were what whats when where whether which while who why will with
  wont work works would you your`.split(/\s+/),
);

/** Splits text into lowercase words without accents, apostrophes or punctuation. */
export const splitWords = (text: string): readonly string[] =>
  text
    .normalize('NFKD')
    .toLowerCase()
    .replace(/\p{M}|['’]/gu, '')
    .replaceAll('α', 'alpha')
    .match(/[\p{L}\p{N}]+/gu) ?? [];

/** Removes inflections, so that "elects", "elected" and "election" become one term. */
export const stemWord = (word: string): string => stemPorter2(word);

/** Returns the stems of the words that are not stop words. */
export const toStems = (text: string): readonly string[] =>
  splitWords(text)
    .filter((word) => !STOP_WORDS.has(word))
    .map(stemWord);

/** Returns a term for each two adjacent stems. MiniSearch stores no positions, so phrases are matched through these terms. */
export const toBigrams = (stems: readonly string[]): readonly string[] => stems.slice(1).map((stem, i) => `${stems[i]}_${stem}`);
