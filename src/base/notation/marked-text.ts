// The prose of built-in scenarios and assignments marks each phrase that depends on the vocabulary, as in `{a vote|an accepted value}`.
// Runs and files get the default wording, and the page looks up the other one for display.
import { byVocabulary } from './phrases.ts';

/** A mark has no digits, so both wordings of a line have the same numbers. */
const MARK = /\{([^{}|\d\n]+)\|([^{}|\d\n]+)\}/g;
const NUMBER = /\d+/g;

export const toDefaultWording = (marked: string): string => marked.replace(MARK, '$1');

/** The variants of an assignment differ only in the numbers of nodes and values. */
const withoutNumbers = (line: string): string => line.replace(NUMBER, '0');

/** Returns a function that gives lines of these files, without their keywords, in the current vocabulary. Any other line stays as it is. */
export function makeWordingLookup(files: Iterable<string>): (text: string) => string {
  const markedLines = [...files]
    .flatMap((file) => file.split('\n'))
    .filter((line) => line !== toDefaultWording(line))
    .map((line) => line.slice(line.indexOf(' ')).trim());
  const proposalLines = new Map(markedLines.map((line) => [withoutNumbers(toDefaultWording(line)), line.replace(MARK, '$2')]));
  const lookUp = (line: string): string => {
    const numbers: string[] = line.match(NUMBER) ?? [];
    return proposalLines.get(withoutNumbers(line))?.replace(NUMBER, () => numbers.shift()!) ?? line;
  };
  return (text) => byVocabulary(text, text.split('\n').map(lookUp).join('\n'));
}
