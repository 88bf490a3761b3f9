// A course's notation and its one-line syntax (docs/reference/notation.md). A notation changes only how text is displayed.
import { truncateText } from '../format.ts';
import { errorResult, ok, type Result } from '../result.ts';
import type { NodeId } from '../units.ts';

/** The first choice of each field is the default. */
export const NOTATION_CHOICES = {
  ballots: ['2.n5', '2.5', '25'],
  values: ['commands', 'plain'],
  words: ['ballot', 'proposal'],
} as const;
type ChoiceField = keyof typeof NOTATION_CHOICES;

/** An absent field states no preference, so notations are combined with a spread: `{ ...course, ...run }`. */
export type Notation = {
  /** The first name of a sequence (`n1`, `S1`, `P0`, `A`, `a`), or a list (`Alice,Bob,Carol`). */
  readonly names?: string;
  /** Labels of specific ballots, such as `3.4:3,4.5:n+1`. They belong to one run. */
  readonly labels?: string;
} & { readonly [Field in ChoiceField]?: (typeof NOTATION_CHOICES)[Field][number] };

export const DEFAULT_NOTATION: Required<Omit<Notation, 'labels'>> = { names: 'n1', ballots: '2.n5', values: 'commands', words: 'ballot' };
const FIELDS_WITH_DEFAULTS = Object.keys(DEFAULT_NOTATION) as (keyof typeof DEFAULT_NOTATION)[];
const FIELDS = [...FIELDS_WITH_DEFAULTS, 'labels'] as const;

export const isDefaultNotation = (notation: Notation): boolean =>
  notation.labels === undefined &&
  FIELDS_WITH_DEFAULTS.every((field) => (notation[field] ?? DEFAULT_NOTATION[field]) === DEFAULT_NOTATION[field]);

/** The longest name that fits a node on the board. */
export const MAX_NODE_NAME_LENGTH = 10;
const MAX_NAMED_NODES = 15;

const NUMBERED_SEQUENCE = /^(\p{L}+)([01])$/u;
/** Words that already mean something where a node name can appear. */
const RESERVED_NAME = /^([nct]\d+|you|none|all|any|and|or|to|from|for|in|if|by|vote[sd]?|voting|ballots?)$/;

/** A node beyond the end of a list keeps its default name. */
export function nodeNameIn({ names = 'n1' }: Notation, node: NodeId): string {
  if (names === 'n1') return `n${node}`;
  const numbered = NUMBERED_SEQUENCE.exec(names);
  if (numbered !== null) return `${numbered[1]!}${node - 1 + Number(numbered[2])}`;
  if (/^[Aa]$/.test(names) && node <= 26) return String.fromCharCode(names.charCodeAt(0) + node - 1);
  return names.split(',')[node - 1] ?? `n${node}`;
}

/** The length of the longest name of a list, or of the first name of a sequence. */
export const longestNameLength = ({ names = 'n1' }: Notation): number =>
  names.includes(',') ? Math.max(...names.split(',').map((name) => name.length)) : names.length;

const listNames = (notation: Notation, count: number): string[] => Array.from({ length: count }, (_, i) => nodeNameIn(notation, i + 1));

/** Returns the node that a word names, in this notation or the default one. Returns null for any other word. */
export function parseNodeName(word: string, notation: Notation): NodeId | null {
  if (/^n[1-9]\d?$/.test(word)) return Number(word.slice(1));
  return notation.names === undefined ? null : listNames(notation, MAX_NAMED_NODES).indexOf(word) + 1 || null;
}

/** Validates the names of the first nodes. Returns the `names` field for them, which is a sequence if they begin one. */
export function nodeNamesToField(names: readonly string[]): Result<string> {
  const [first = ''] = names;
  const isSequence = listNames({ names: first }, names.length).every((name, i) => name === names[i] && (i === 0 || name !== `n${i + 1}`));
  if (names.every((name, i) => name === `n${i + 1}`) && first !== '') return ok('n1');
  if (names.length === 0 || names.length > MAX_NAMED_NODES)
    return errorResult(`found ${names.length} node names; expected 1 to ${MAX_NAMED_NODES}.`);
  for (const [i, name] of names.entries()) {
    const found = `found the node name “${truncateText(name, 40)}”`;
    if (!/^\p{L}[\p{L}\d]*$/u.test(name)) return errorResult(`${found}; expected a letter followed by letters and digits.`);
    if (name.length > MAX_NODE_NAME_LENGTH) return errorResult(`${found}; expected at most ${MAX_NODE_NAME_LENGTH} characters.`);
    if (RESERVED_NAME.test(name) && name !== `n${i + 1}`)
      return errorResult(`${found}, which has another meaning in Synod; expected a different name.`);
    if (names.indexOf(name) < i) return errorResult(`${found} twice; expected a different name for each node.`);
  }
  return ok(isSequence ? first : names.join(','));
}

/** Keeps a notation with the longest names within the 400 characters that a trace stores. */
const MAX_LABELS_LENGTH = 175;
const LABELED_BALLOT = /^[1-9]\d{0,8}\.[1-9]\d?:[\p{L}\p{N}_.+'′-]{1,12}$/u;

/** Returns each labeled ballot, written as `2.5`, with its label. */
export const listBallotLabels = ({ labels }: Notation): (readonly [ballot: string, label: string])[] =>
  labels?.split(',').map((item) => item.split(':') as [string, string]) ?? [];

function validateLabels(labels: string): Result<string> {
  if (labels.length > MAX_LABELS_LENGTH)
    return errorResult(`found ${labels.length} characters of labels; expected at most ${MAX_LABELS_LENGTH}.`);
  const invalid = labels.split(',').find((item) => !LABELED_BALLOT.test(item));
  if (invalid !== undefined)
    return errorResult(`found “${truncateText(invalid, 40)}”; expected a ballot and a label of up to 12 characters, such as 2.5:n+1.`);
  const pairs = listBallotLabels({ labels });
  const repeated = pairs.find(([ballot, label], i) => pairs.slice(0, i).some((other) => other[0] === ballot || other[1] === label));
  return repeated === undefined ? ok(labels) : errorResult(`found “${repeated.join(':')}”; expected each ballot and label only once.`);
}

/** Parses a line such as `names=S1 ballots=2.5 values=plain words=proposal`. Every field is optional. */
export function parseNotation(text: string): Result<Notation> {
  const notation: Record<string, string> = {};
  for (const word of text.replace(/,\s+/g, ',').match(/\S+/g) ?? []) {
    const [, field = '', value = ''] = /^(\w+)=(.*)$/.exec(word) ?? [];
    const found = `found “${truncateText(word, 40)}”`;
    if (!FIELDS.some((known) => known === field)) return errorResult(`${found}; expected names=, ballots=, values=, words= or labels=.`);
    if (field in notation) return errorResult(`${found}; expected only one ${field}=.`);
    const choices: readonly string[] | undefined = NOTATION_CHOICES[field as ChoiceField];
    if (choices?.includes(value) === false) return errorResult(`${found}; expected ${choices.map((c) => `${field}=${c}`).join(' or ')}.`);
    const checked = field === 'names' ? nodeNamesToField(value.split(',')) : field === 'labels' ? validateLabels(value) : ok(value);
    if (!checked.ok) return checked;
    notation[field] = checked.value;
  }
  return ok(notation);
}

/** Reads a stored line, which was validated before it was stored. */
export function notationOf(line = ''): Notation {
  const parsed = parseNotation(line);
  return parsed.ok ? parsed.value : {};
}

/** Prints the fields that are present. */
export const printNotation = (notation: Notation): string =>
  FIELDS.flatMap((field) => (notation[field] === undefined ? [] : [`${field}=${notation[field]}`])).join(' ');
