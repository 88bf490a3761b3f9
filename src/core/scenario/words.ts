// Tokenizer and value parsers for the scenario language: nodes, ballots, durations, percentages and operations. Invalid input throws a
// `ParseError`, which `tryParse` converts to a `Result` before it leaves this folder.
import { refuse, ok, type Result } from '../../base/result.ts';
import { ms, YOU, type Address, type Micros, type NodeId, type Slot } from '../../base/units.ts';
import { termBallot, type Ballot } from '../../protocols/paxos/algorithm/ballot.ts';
import { printOperation, type Operation } from '../../protocols/common/entry.ts';

/** Thrown for invalid scenario text. The message gives the found and the expected text. */
export class ParseError extends Error {
  override readonly name = 'ParseError';
}

export function unfit(found: string | undefined, wanted: string): never {
  throw new ParseError(`${found === undefined || found === '' ? 'nothing' : `“${found}”`}; expected ${wanted}`);
}

/** Runs a parser and converts a `ParseError` to an error result prefixed with the location `where`. */
export function attempt<T>(where: string, read: () => T): Result<T> {
  try {
    return ok(read());
  } catch (error) {
    if (error instanceof ParseError) return refuse(`${where}: found ${error.message}.`);
    throw error;
  }
}

/** The settings that one line has given so far. Parsers that accept settings in any order use it, so that no word overwrites an earlier one. */
export class LineSettings {
  private readonly given = new Map<string, string>();

  /** Returns `value`. Rejects `word` if the line already gave this setting a different value. */
  once<T>(setting: string, word: string, value: T): T {
    const json = JSON.stringify(value);
    if ((this.given.get(setting) ?? json) !== json) unfit(word, `only one ${setting}`);
    this.given.set(setting, json);
    return value;
  }
}

const MAX_NODES = 99;
const MAX_SLOT = 1_000_000_000;

/** Reads the whitespace-separated words of one line from left to right. */
export class Words {
  private readonly list: readonly string[];
  private next = 0;
  private readonly nodes: number;

  /** `nodes` is the cluster size, if known. Node names are validated against it. */
  constructor(text: string, nodes = MAX_NODES) {
    this.list = text
      .trim()
      .split(/\s+/)
      .filter((w) => w !== '');
    this.nodes = nodes;
  }

  peek(ahead = 0): string | undefined {
    return this.list[this.next + ahead];
  }

  get done(): boolean {
    return this.next >= this.list.length;
  }

  take(wanted: string): string {
    const word = this.list[this.next];
    if (word === undefined) return unfit(undefined, wanted);
    this.next++;
    return word;
  }

  /** Consumes these words if they come next. */
  takeIf(...words: readonly string[]): boolean {
    if (!words.every((w, i) => this.peek(i) === w)) return false;
    this.next += words.length;
    return true;
  }

  rest(): string {
    const text = this.list.slice(this.next).join(' ');
    this.next = this.list.length;
    return text;
  }

  end(): void {
    if (!this.done) unfit(this.rest(), 'the end of the line');
  }

  node(): NodeId {
    const word = this.take(this.nodesWanted());
    return readNode(word, this.nodes) ?? unfit(word, this.nodesWanted());
  }

  /** Reads a node, or returns null if the next word is not a node name. */
  nodeIf(): NodeId | null {
    const word = this.peek();
    if (word === undefined || !/^n\d+$/.test(word)) return null;
    return this.node();
  }

  address(): Address {
    const word = this.take('a node or a client');
    return readClient(word) ?? readNode(word, this.nodes) ?? unfit(word, `${this.nodesWanted()}, you, or a client as c1`);
  }

  slot(): Slot {
    return this.count('a slot, as 14', 1, MAX_SLOT);
  }

  /** Reads an inclusive slot range such as `7..19`. */
  slots(): readonly [Slot, Slot] {
    const wanted = 'slots, as 7..19, the lower first';
    const word = this.take(wanted);
    const [first = 0, last = 0] = word.split('..').map(Number);
    return 1 <= first && first <= last && last <= MAX_SLOT ? [first, last] : unfit(word, wanted);
  }

  slotIf(): Slot | null {
    const word = this.peek();
    return word !== undefined && /^\d+$/.test(word) ? this.slot() : null;
  }

  count(wanted: string, min: number, max: number): number {
    const word = this.take(wanted);
    const n = /^\d+$/.test(word) ? Number(word) : -1;
    return n >= min && n <= max ? n : unfit(word, wanted);
  }

  ballot(): Ballot {
    const word = this.take('a ballot, as 3.n2');
    return readBallot(word) ?? unfit(word, 'a ballot, as 3.n2');
  }

  micros(): Micros {
    const word = this.take('a time, as 3ms');
    return readMicros(word) ?? unfit(word, 'a time, as 150us, 3ms or 2s');
  }

  private nodesWanted(): string {
    return this.nodes === MAX_NODES ? 'a node, as n3' : this.nodes === 1 ? 'n1, the only node' : `a node, n1 to n${this.nodes}`;
  }
}

function readNode(word: string, nodes: number): NodeId | null {
  const n = /^n([1-9]\d?)$/.exec(word);
  return n !== null && Number(n[1]) <= nodes ? Number(n[1]) : null;
}

function readClient(word: string): Address | null {
  if (word === 'you') return YOU;
  const n = /^c([1-9]\d?)$/.exec(word);
  return n === null ? null : YOU + Number(n[1]);
}

export function readBallot(word: string): Ballot | null {
  if (/^t[1-9]\d{0,8}$/.test(word)) return termBallot(Number(word.slice(1)));
  const b = /^([1-9]\d{0,8})\.n([1-9]\d?)$/.exec(word);
  return b === null ? null : { round: Number(b[1]), node: Number(b[2]) };
}

/** Parses a duration such as `150us`, `3ms` or `2.5s` into integer microseconds. */
export function readMicros(word: string): Micros | null {
  const t = /^(\d{1,9}(?:\.\d{1,6})?)(us|µs|ms|s)$/.exec(word);
  if (t === null) return null;
  const n = Number(t[1]);
  return t[2] === 's' ? ms(n * 1000) : t[2] === 'ms' ? ms(n) : Number.isInteger(n) ? n : null;
}

/** The keyword for a slot that holds no command. */
export const NO_OP = 'no-op';

/** Formats a duration in the largest unit that gives an integer, such as `150us`, `3ms` or `2s`. */
export function printMicros(micros: Micros): string {
  if (micros % 1000 !== 0) return `${micros}us`;
  return micros % 1_000_000 === 0 && micros > 0 ? `${micros / 1_000_000}s` : `${micros / 1000}ms`;
}

/** Parses `5%` or `300ppm` into parts per million. */
export function readPpm(word: string): number | null {
  const share = /^(\d{1,7}(?:\.\d{1,4})?)(%|ppm)$/.exec(word);
  if (share === null) return null;
  const ppm = share[2] === '%' ? Math.round(Number(share[1]) * 10_000) : Number(share[1]);
  return Number.isInteger(ppm) ? ppm : null;
}

const OPERATIONS = 'a command: x=4, x? (get), del x, x=4 if v2, x=4 if absent';

/** Reads an operation: `x=4`, `x?` or `get x`, `del x`, `delete x` or `x×`, `x=4 if v2`, `x=4 if absent`. */
export function takeOperation(words: Words): Operation {
  const first = words.take(OPERATIONS);
  if (first === 'get') return { op: 'get', key: readKey(words.take('a key, as x')) };
  if (first === 'del' || first === 'delete') return { op: 'delete', key: readKey(words.take('a key, as x')) };
  const short = /^([A-Za-z0-9_-]{1,20})(\?|×)$/.exec(first);
  if (short !== null) return { op: short[2] === '?' ? 'get' : 'delete', key: short[1]! };
  const put = /^([A-Za-z0-9_-]{1,20})=([^\s=]{1,40})$/.exec(first);
  if (put === null) return unfit(first, OPERATIONS);
  const [, key, value] = put as unknown as [string, string, string];
  return words.takeIf('if') ? { op: 'cas', key, value, expect: takeVersion(words) } : { op: 'put', key, value };
}

/**
 * Reads an operation to look for, in its printed form. Returns null if no operation comes next.
 * Any key and value are allowed, because a trace can contain some that `command` does not accept.
 */
export function takeOperationTextIf(words: Words): string | null {
  const word = words.peek() ?? '';
  if (/^.+(=|\?$)/.test(word) && words.peek(1) !== 'if') return words.take(OPERATIONS);
  return /^(get|del|delete)$|=|×$/.test(word) ? printOperation(takeOperation(words)) : null;
}

/** Reads `{n1 n2 n4}`, or the two sets of a joint configuration, `{n1 n2}+{n3 n4}`. The nodes need not exist yet. */
export function takeMemberSets(words: Words, maxSets: 1 | 2): NodeId[][] {
  const wanted = 'members in braces, as {n1 n2 n4}';
  const parts = [words.take(wanted)];
  while (!parts.at(-1)!.endsWith('}')) parts.push(words.take(wanted));
  const text = parts.join(' ');
  const sets = text.slice(1, -1).split('}+{');
  if (sets.length > maxSets) unfit(text, wanted);
  return sets.map((set) => {
    const inside = new Words(set);
    const members = takeDistinctNodes(inside);
    return inside.done ? members : unfit(inside.peek(), wanted);
  });
}

/** Reads one or more nodes, none of them twice. */
export function takeDistinctNodes(words: Words): NodeId[] {
  const wanted = 'the members, each once: n1 n2 n4';
  const nodes: NodeId[] = [];
  for (let node = words.nodeIf(); node !== null; node = words.nodeIf()) nodes.push(nodes.includes(node) ? unfit(`n${node}`, wanted) : node);
  return nodes.length > 0 ? nodes : unfit(words.peek(), wanted);
}

const readKey = (word: string): string => (/^[A-Za-z0-9_-]{1,20}$/.test(word) ? word : unfit(word, 'a key of letters and digits'));

function takeVersion(words: Words): number {
  const word = words.take('a version, as v2, or absent');
  if (word === 'absent') return 0;
  const v = /^v(\d{1,9})$/.exec(word);
  return v === null ? unfit(word, 'a version, as v2, or absent') : Number(v[1]);
}
