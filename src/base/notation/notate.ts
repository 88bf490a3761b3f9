// Applies a notation to names, ballots and plain values. All code writes `n5`, `2.n5` and `v=add`, and text is converted once, where it is
// displayed: in the JSX runtime, in `textShape`, in `notateDocument` and in the CLI's output. Words are never converted (see phrases.ts).
import type { NodeId } from '../units.ts';
import { isDefaultNotation, listBallotLabels, longestNameLength, nodeNameIn, parseNodeName, type Notation } from './notation.ts';

let current: Notation = {};

/** The notation of this thread. The page sets its own and that of its workers, and a CLI command sets it for what it displays. */
export const currentNotation = (): Notation => current;

export function setCurrentNotation(notation: Notation): void {
  current = notation;
}

/** Calls a synchronous function with another current notation. */
export function withNotation<T>(notation: Notation, run: () => T): T {
  const outer = current;
  current = notation;
  try {
    return run();
  } finally {
    current = outer;
  }
}

/** A longer name would leave a cell of the log no room for its value. */
const MAX_OWNER_NAME_LENGTH = 4;

/** A ballot without a label names its owner if its usual form is the label of another ballot. */
export function formatBallotIn(notation: Notation, round: number, owner: NodeId): string {
  const labels = listBallotLabels(notation);
  const labeled = labels.find(([ballot]) => ballot === `${round}.${owner}`);
  if (labeled !== undefined) return labeled[1];
  const usual = formatUnlabeledBallot(notation, round, owner);
  return labels.some(([, label]) => label === usual) ? `${round}.${nodeNameIn(notation, owner)}` : usual;
}

/** As one number, the owner is the last digit. Owners from 10 on follow 9 as decimals, so the order is kept: 29, 29.10, 29.11, 31. */
function formatUnlabeledBallot(notation: Notation, round: number, owner: NodeId): string {
  if (notation.ballots === '25') return `${round}${owner < 10 ? '' : '9.'}${owner}`;
  return `${round}.${notation.ballots === '2.5' || longestNameLength(notation) > MAX_OWNER_NAME_LENGTH ? owner : nodeNameIn(notation, owner)}`;
}

/** Parses a ballot in this notation, or as `2.n5` or `2.5`. A label is read only if it has a dot, because `3` can be a slot. */
export function parseBallotIn(notation: Notation, word: string): { readonly round: number; readonly node: NodeId } | null {
  const labeled = listBallotLabels(notation).find(([, label]) => label === word && /^\d+\.\d+$/.test(label));
  if (labeled !== undefined) return parseBallotIn({}, labeled[0]);
  const asOneNumber = notation.ballots === '25' ? /^([1-9]\d{0,8})(?:9\.(1\d)|([1-9]))$/.exec(word) : null;
  const [, round, owner, lastDigit] = asOneNumber ?? /^([1-9]\d{0,8})\.(.+)$/.exec(word) ?? [];
  const name = owner ?? lastDigit ?? '';
  const node = parseNodeName(/^\d/.test(name) ? `n${name}` : name, notation);
  return node === null ? null : { round: Number(round), node };
}

/** U+2060 WORD JOINER has no width. After the first letter of a word, it keeps the word from being converted. */
const GUARD = '\u2060';

/** Protects text that a user wrote, or that is already converted, from the next `notate`. Use the result only for display. */
export const verbatim = (text: string): string => (isDefaultNotation(current) ? text : text.replace(/n(?=\d)|v(?==)/g, `$&${GUARD}`));

/** Protects the key and the value of a command. The key of a plain value stays unprotected, so that `notate` can omit it. */
export const verbatimCommand = (text: string): string => (text.startsWith('v=') ? `v=${verbatim(text.slice(2))}` : verbatim(text));

/** A guard where `verbatim` puts it, also in a text that was then capitalized or truncated. */
const INSERTED_GUARD = /(?<=n)\u2060(?=[\d…]|$)|(?<=v)\u2060(?=[=…]|$)/gi;

/** Undoes `verbatim`, for text that is stored, compared or written without `notate`. A word joiner elsewhere is the user's, and stays. */
export const removeGuards = (text: string): string => (text.includes(GUARD) ? text.replace(INSERTED_GUARD, '') : text);

/** A node or a ballot, unless it is part of a longer word or is the key or the value of a command. */
const NODE_OR_BALLOT = /(?<![\p{L}\d_=])(?:(\d+)\.)?n([1-9]\d?)(?![\p{L}\d_=])/gu;
/** The key of a plain value. It stays in a compare-and-set, and before a value that could be mistaken for something else. */
const PLAIN_VALUE_KEY = /(?<![\p{L}\d_=-])v=(?=[^\s=])(?!\S+ if |(?:\d+\.)?n\u2060?\d|no-?op)/gu;

/** The input that an error message quotes. */
const QUOTED_INPUT = /((?<=\b[Ff]ound [^“.;]{0,30})“[^”]*”|“[^“”]*”(?=: found))/;

/** Converts text from the default notation, for display. It removes every word joiner, because a layout may have split the text at a guard. */
export function notate(text: string, notation = current): string {
  if (isDefaultNotation(notation)) return text.replaceAll(GUARD, '');
  const parts = text.includes('“') ? text.split(QUOTED_INPUT) : [text];
  const converted = parts.map((part, i) => (i % 2 === 0 ? convert(part, notation) : part));
  return converted.join('').replaceAll(GUARD, '');
}

function convert(text: string, notation: Notation): string {
  const named = text.replace(NODE_OR_BALLOT, (_, round: string | undefined, node: string) =>
    round === undefined ? nodeNameIn(notation, Number(node)) : formatBallotIn(notation, Number(round), Number(node)),
  );
  return notation.values === 'plain' ? named.replace(PLAIN_VALUE_KEY, '') : named;
}
