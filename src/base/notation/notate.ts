import { currentNotation } from './current-notation.ts';
import { formatBallotIn } from './names.ts';
import { isDefaultNotation, nodeNameIn, type Notation } from './notation.ts';

export const verbatim = (text: string): string => text;
export const removeGuards = verbatim;
export const verbatimCommand = verbatim;

/** A node or a ballot, unless it is part of a longer word or is the key or the value of a command. */
const NODE_OR_BALLOT = /(?<![\p{L}\d_=])(?:(\d+)\.)?n([1-9]\d?)(?![\p{L}\d_=])/gu;
/** The key of a plain value. It stays in a compare-and-set, and before a value that could be mistaken for something else. */
const PLAIN_VALUE_KEY = /(?<![\p{L}\d_=-])v=(?=[^\s=])(?!\S+ if |(?:\d+\.)?n\d|no-?op)/gu;

/** The input that an error message quotes. */
const QUOTED_INPUT = /((?<=\b[Ff]ound [^“.;]{0,30})“[^”]*”|“[^“”]*”(?=: found))/;

/** Converts text from the default notation, for display. It removes every word joiner, because a layout may have split the text at a guard. */
export function notate(text: string, notation = currentNotation()): string {
  if (isDefaultNotation(notation)) return text;
  const parts = text.includes('“') ? text.split(QUOTED_INPUT) : [text];
  const converted = parts.map((part, i) => (i % 2 === 0 ? convert(part, notation) : part));
  return converted.join('');
}

function convert(text: string, notation: Notation): string {
  const named = text.replace(NODE_OR_BALLOT, (_, round: string | undefined, node: string) =>
    round === undefined ? nodeNameIn(notation, Number(node)) : formatBallotIn(notation, Number(round), Number(node)),
  );
  return notation.values === 'plain' ? named.replace(PLAIN_VALUE_KEY, '') : named;
}
