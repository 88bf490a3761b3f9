// Converts prose that was written in advance, with the default names: a scenario's description, an assignment's question, a help text.
// Never pass it a sentence that the code has assembled, which may contain a user's titles, keys or values.
import { currentNotation } from './current-notation.ts';
import { formatBallotIn } from './names.ts';
import { isDefaultNotation, nodeNameIn } from './notation.ts';

/** A node or a ballot, unless it is part of a longer word or is the key or the value of a command. */
const NODE_OR_BALLOT = /(?<![\p{L}\d_=])(?:(\d+)\.)?n([1-9]\d?)(?![\p{L}\d_=])/gu;
/** The key of a plain value. It stays in a compare-and-set, and before a value that could be mistaken for something else. */
const PLAIN_VALUE_KEY = /(?<![\p{L}\d_=-])v=(?=[^\s=])(?!\S+ if |(?:\d+\.)?n\d|no-?op)/gu;

/** Converts the `n5`, `2.n5` and `v=add` of authored prose to a notation. Its words stay as written. */
export function notateProse(text: string, notation = currentNotation()): string {
  if (isDefaultNotation(notation)) return text;
  const valued = notation.values === 'plain' ? text.replace(PLAIN_VALUE_KEY, '') : text;
  return valued.replace(NODE_OR_BALLOT, (_, round: string | undefined, node: string) =>
    round === undefined ? nodeNameIn(notation, Number(node)) : formatBallotIn(notation, Number(round), Number(node)),
  );
}
