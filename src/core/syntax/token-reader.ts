// Tokenizer and value parsers for scenarios and tables: nodes, ballots, durations, percentages and operations. Invalid input throws a
// `ParseError`, which `tryParse` converts to a `Result` for callers.
import {
  errorResult,
  nodeNameIn,
  notateProse,
  ok,
  ms,
  spellNode,
  USER_CLIENT_ID,
  currentNotation,
  parseBallotIn,
  parseNodeName,
  type Result,
  type Address,
  type Micros,
  type NodeId,
  type Slot,
  type Notation,
} from '../../base/index.ts';
import { raftTermToBallot, spellOperation, type Ballot, type Operation, BARE_VALUE_KEY } from '../../consensus/index.ts';

/** Thrown for invalid scenario text. The message gives the found and the expected text. */
export class ParseError extends Error {
  override readonly name = 'ParseError';
}

export function throwUnexpectedToken(found: string | undefined, expected: string): never {
  throw new ParseError(`${found === undefined || found === '' ? 'nothing' : `“${found}”`}; expected ${expected}`);
}

/** Runs a parser and converts a `ParseError` to an error result prefixed with the location `where`. */
export function tryParse<T>(where: string, read: () => T): Result<T> {
  try {
    return ok(read());
  } catch (error) {
    if (error instanceof ParseError) return errorResult(`${where}: found ${error.message}.`);
    throw error;
  }
}

/** Tracks the settings parsed from one scenario line, so that a later token cannot overwrite an earlier value. */
export class DuplicateSettingGuard {
  private readonly given = new Map<string, string>();

  /** Returns `value`. Rejects `word` if the line already gave this setting a different value. */
  once<T>(setting: string, word: string, value: T): T {
    const json = JSON.stringify(value);
    if ((this.given.get(setting) ?? json) !== json) throwUnexpectedToken(word, `only one ${setting}`);
    this.given.set(setting, json);
    return value;
  }
}

/** The highest node ID that the syntax allows. It is the limit when the cluster size is not known. */
export const MAX_NODE_ID = 99;
const MAX_SLOT = 1_000_000_000;

/** Reads the whitespace-separated words of one line from left to right. */
export class TokenReader {
  readonly text: string;
  private readonly list: readonly string[];
  private next = 0;
  private readonly nodes: number;
  readonly notation: Notation;

  /** `nodes` is the cluster size, if known. Node names are validated against it. `notation` is accepted beside the default one. */
  constructor(text: string, nodes = MAX_NODE_ID, notation: Notation = {}) {
    this.text = text;
    this.notation = notation;
    this.list = text.match(/\S+/g) ?? [];
    this.nodes = nodes;
  }

  /** Writes the example of an error message in the notation that this text may use. The reader's own notation may be another. */
  example(text: string): string {
    return notateProse(text, this.notation);
  }

  peek(ahead = 0): string | undefined {
    return this.list[this.next + ahead];
  }

  get done(): boolean {
    return this.next >= this.list.length;
  }

  take(expected: string): string {
    const word = this.list[this.next];
    if (word === undefined) return throwUnexpectedToken(undefined, expected);
    this.next++;
    return word;
  }

  /** Consumes these words if they come next. */
  takeIf(...words: readonly string[]): boolean {
    if (!words.every((w, i) => this.peek(i) === w)) return false;
    this.next += words.length;
    return true;
  }

  /** Consumes `word`, which must come next. */
  require(word: string, expected: string): void {
    if (!this.takeIf(word)) throwUnexpectedToken(this.peek(), expected);
  }

  oneOf<T extends string>(choices: readonly T[], expected: string): T {
    const word = this.take(expected);
    return choices.find((choice) => choice === word) ?? throwUnexpectedToken(word, expected);
  }

  rest(): string {
    const text = this.list.slice(this.next).join(' ');
    this.next = this.list.length;
    return text;
  }

  end(): void {
    if (!this.done) throwUnexpectedToken(this.rest(), 'the end of the line');
  }

  node(): NodeId {
    const word = this.take(this.expectedNodeText());
    return this.readNode(word) ?? throwUnexpectedToken(word, this.expectedNodeText());
  }

  /** Reads a node, or returns null if the next word is not a node name. */
  nodeIf(): NodeId | null {
    const word = this.peek() ?? '';
    return /^n\d+$/.test(word) || parseNodeName(word, this.notation) !== null ? this.node() : null;
  }

  address(): Address {
    const word = this.take('a node or a client');
    return readClient(word) ?? this.readNode(word) ?? throwUnexpectedToken(word, `${this.expectedNodeText()}, you, or a client such as c1`);
  }

  slot(): Slot {
    return this.count('a slot, such as 14', 1, MAX_SLOT);
  }

  /** Reads an inclusive slot range such as `7..19`. */
  slots(): readonly [Slot, Slot] {
    const expected = 'an ascending range of slots, such as 7..19';
    const word = this.take(expected);
    const [first = 0, last = 0] = word.split('..').map(Number);
    return 1 <= first && first <= last && last <= MAX_SLOT ? [first, last] : throwUnexpectedToken(word, expected);
  }

  slotIf(): Slot | null {
    return /^\d+$/.test(this.peek() ?? '') ? this.slot() : null;
  }

  count(expected: string, min: number, max: number): number {
    const word = this.take(expected);
    const n = /^\d+$/.test(word) ? Number(word) : -1;
    return n >= min && n <= max ? n : throwUnexpectedToken(word, expected);
  }

  ballot(): Ballot {
    const expected = this.example('a ballot, such as 3.n2');
    const word = this.take(expected);
    return readBallot(word, this.notation) ?? throwUnexpectedToken(word, expected);
  }

  ballotIf(): Ballot | null {
    return readBallot(this.peek() ?? '', this.notation) === null ? null : this.ballot();
  }

  micros(): Micros {
    const word = this.take('a time, such as 3ms');
    return readMicros(word) ?? throwUnexpectedToken(word, 'a time, such as 150us, 3ms or 2s');
  }

  private expectedNodeText(): string {
    const text =
      this.nodes === MAX_NODE_ID ? 'a node, such as n3' : this.nodes === 1 ? 'n1, the only node' : `a node, n1 to ${spellNode(this.nodes)}`;
    const { names = 'n1' } = currentNotation();
    const isUndeclared = (word: string): boolean => parseNodeName(word, {}) === null && parseNodeName(word, { names }) !== null;
    const needsLine = this.notation.names === undefined && this.list.some(isUndeclared);
    return `${this.example(text)}${needsLine ? `, or the line “notation names=${names}” at the start` : ''}`;
  }

  private readNode(word: string): NodeId | null {
    const node = parseNodeName(word, this.notation);
    return node !== null && node <= this.nodes ? node : null;
  }
}

function readClient(word: string): Address | null {
  if (word === 'you') return USER_CLIENT_ID;
  const n = /^c([1-9]\d?)$/.exec(word);
  return n === null ? null : USER_CLIENT_ID + Number(n[1]);
}

export function readBallot(word: string, notation: Notation = {}): Ballot | null {
  if (/^t[1-9]\d{0,8}$/.test(word)) return raftTermToBallot(Number(word.slice(1)));
  return parseBallotIn(notation, word);
}

/** Parses a duration such as `150us`, `3ms` or `2.5s` into integer microseconds. */
export function readMicros(word: string): Micros | null {
  const t = /^(\d{1,9}(?:\.\d{1,6})?)(us|µs|ms|s)$/.exec(word);
  if (t === null) return null;
  const n = Number(t[1]);
  return t[2] === 's' ? ms(n * 1000) : t[2] === 'ms' ? ms(n) : Number.isInteger(n) ? n : null;
}

/** The keyword for a slot that holds no command. */
export const NO_OP_KEYWORD = 'no-op';

/** Formats a duration in the largest unit that gives an integer, such as `150us`, `3ms` or `2s`. */
export function printMicros(micros: Micros): string {
  if (micros % 1000 !== 0) return `${micros}us`;
  return micros % 1_000_000 === 0 && micros > 0 ? `${micros / 1_000_000}s` : `${micros / 1000}ms`;
}

/** Parses `5%` or `300ppm` into parts per million. */
export function readPartsPerMillion(word: string): number | null {
  const share = /^(\d{1,7}(?:\.\d{1,4})?)(%|ppm)$/.exec(word);
  if (share === null) return null;
  const ppm = share[2] === '%' ? Math.round(Number(share[1]) * 10_000) : Number(share[1]);
  return Number.isInteger(ppm) ? ppm : null;
}

const EXPECTED_OPERATION = 'a command: x=4, x? (get), del x, x=4 if v2, x=4 if absent';

/** Words that can follow a missing command, so that they are never read as a plain value. */
const NOT_A_PLAIN_VALUE = /^(to|from|by|and|or|within|get|del|delete|no-?op)$|[=?×]|.{41}/;

export const isPlainValue = (word = ''): boolean => word !== '' && !NOT_A_PLAIN_VALUE.test(word);

/** Reads a put (`x=4`), get (`x?`, `get x`), delete (`del x`, `delete x`, `x×`) or compare-and-set (`x=4 if v2`, `if absent`). */
export function readOperation(words: TokenReader): Operation {
  const first = words.take(EXPECTED_OPERATION);
  if (words.notation.values === 'plain' && isPlainValue(first)) return { op: 'put', key: BARE_VALUE_KEY, value: first };
  if (first === 'get') return { op: 'get', key: readKey(words.take('a key, such as x')) };
  if (first === 'del' || first === 'delete') return { op: 'delete', key: readKey(words.take('a key, such as x')) };
  const short = /^([A-Za-z0-9_-]{1,20})(\?|×)$/.exec(first);
  if (short !== null) return { op: short[2] === '?' ? 'get' : 'delete', key: short[1]! };
  const put = /^([A-Za-z0-9_-]{1,20})=([^\s=]{1,40})$/.exec(first);
  if (put === null) return throwUnexpectedToken(first, EXPECTED_OPERATION);
  const [, key, value] = put as unknown as [string, string, string];
  return words.takeIf('if') ? { op: 'cas', key, value, expect: readVersion(words) } : { op: 'put', key, value };
}

/**
 * Reads the printed form of an operation to match, or returns null if no operation comes next. Any key and value are allowed, because a
 * trace can contain keys and values that the `command` directive rejects.
 */
export function tryReadOperationText(words: TokenReader): string | null {
  const word = words.peek() ?? '';
  if (/^.+(=|\?$)/.test(word) && words.peek(1) !== 'if') return words.take(EXPECTED_OPERATION);
  const isPlain =
    words.notation.values === 'plain' && isPlainValue(word) && !/^\d+$/.test(word) && parseNodeName(word, words.notation) === null;
  return isPlain || /^(get|del|delete)$|=|×$/.test(word) ? spellOperation(readOperation(words)) : null;
}

/** Reads `{n1 n2 n4}`, or the two sets of a joint configuration, `{n1 n2}+{n3 n4}`. The nodes need not exist yet. */
export function readMemberSets(words: TokenReader, maxSets: 1 | 2): NodeId[][] {
  const expected = words.example('members in braces, such as {n1 n2 n4}');
  const parts = [words.take(expected)];
  while (!parts.at(-1)!.endsWith('}')) parts.push(words.take(expected));
  const text = parts.join(' ');
  const sets = text.slice(1, -1).split('}+{');
  if (sets.length > maxSets) throwUnexpectedToken(text, expected);
  return sets.map((set) => {
    const inside = new TokenReader(set, undefined, words.notation);
    const members = readDistinctNodes(inside);
    return inside.done ? members : throwUnexpectedToken(inside.peek(), expected);
  });
}

/** Reads one or more node names and rejects duplicates. */
export function readDistinctNodes(words: TokenReader): NodeId[] {
  const expected = words.example('a list of distinct members, such as n1 n2 n4');
  const nodes: NodeId[] = [];
  for (let node = words.nodeIf(); node !== null; node = words.nodeIf())
    nodes.push(nodes.includes(node) ? throwUnexpectedToken(nodeNameIn(words.notation, node), expected) : node);
  return nodes.length > 0 ? nodes : throwUnexpectedToken(words.peek(), expected);
}

const readKey = (word: string): string =>
  /^[A-Za-z0-9_-]{1,20}$/.test(word) ? word : throwUnexpectedToken(word, 'a key of letters and digits');

function readVersion(words: TokenReader): number {
  const word = words.take('a version, such as v2, or absent');
  if (word === 'absent') return 0;
  const v = /^v(\d{1,9})$/.exec(word);
  return v === null ? throwUnexpectedToken(word, 'a version, such as v2, or absent') : Number(v[1]);
}
