// Message patterns, such as `Accept 14 n1 -> n3`, `Accept 7..19`, `Promise 3.n2`, `Request x=4` and `any from n1`. An omitted field matches
// anything.
import { nameOf, type Address, type Slot } from '../../base/units.ts';
import { printBallot, sameBallot, type Ballot } from '../../protocols/paxos/algorithm/ballot.ts';
import { printEntry, printOperation } from '../../protocols/common/entry.ts';
import type { AnyFlight, AnyMessage } from '../sim/events.ts';
import { ballotOf, entryIn, MESSAGE_TYPES, slotOf, specOf, type AnyMessageType } from '../sim/messages/table.ts';
import { LineSettings, NO_OP, readBallot, takeMemberSets, takeOperationTextIf, unfit, type Words } from './words.ts';

export interface Pattern {
  readonly type: AnyMessageType | 'any';
  readonly slot: Slot | null;
  /** The last slot, if the pattern has a slot range. */
  readonly lastSlot?: Slot;
  readonly ballot: Ballot | null;
  /** The printed entry or operation, such as `x=4` or `∅`. */
  readonly content: string | null;
  readonly from: Address | null;
  readonly to: Address | null;
}

type Fields = Partial<Omit<Pattern, 'type'>>;

/** Words that belong to the directive or condition around a pattern. */
const END_WORDS = ['by', 'and', 'or', 'within'];
const FIELD_LABELS = {
  slot: 'slot or range of slots',
  lastSlot: 'range of slots',
  ballot: 'ballot',
  content: 'content',
  from: 'sender',
  to: 'receiver',
};

/** Reads a message type and then its fields, in any order. */
export function takePattern(words: Words): Pattern {
  const wanted = `a kind of message: ${MESSAGE_TYPES.join(', ')}, or any`;
  const first = words.take(wanted);
  const type = first === 'any' ? 'any' : (MESSAGE_TYPES.find((t) => t.toLowerCase() === first.toLowerCase()) ?? unfit(first, wanted));
  let pattern: Pattern = { type, slot: null, ballot: null, content: null, from: null, to: null };
  const settings = new LineSettings();
  for (let word = words.peek(); word !== undefined && !END_WORDS.includes(word); word = words.peek()) {
    const fields = takeFields(words);
    for (const name of Object.keys(fields) as (keyof Fields)[]) {
      if (!hasField(type, name)) unfit(word, `no ${name}, because ${type} messages cannot be selected by ${name}`);
      settings.once(FIELD_LABELS[name], word, [fields[name], fields.lastSlot]);
    }
    pattern = { ...pattern, ...fields };
  }
  return pattern;
}

function hasField(type: Pattern['type'], name: keyof Fields): boolean {
  if (type === 'any') return true;
  if (name === 'slot') return specOf({ type }).slot !== undefined;
  return name !== 'content' || type === 'Request' || specOf({ type }).entry !== undefined;
}

/** Reads one field, or the two fields of a range or a link. */
function takeFields(words: Words): Fields {
  if (words.takeIf('to')) return { to: takeEndpoint(words) };
  if (words.takeIf('from') || isArrow(words.peek(1))) {
    const from = takeEndpoint(words);
    return ARROWS.some((arrow) => words.takeIf(arrow)) ? { from, to: takeEndpoint(words) } : { from };
  }
  if (words.takeIf('slot') || words.takeIf('index') || /^\d+(\.\.\d+)?$/.test(words.peek()!)) {
    if (!/^\d+\.\.\d+$/.test(words.peek() ?? '')) return { slot: words.slot() };
    const [slot, lastSlot] = words.slots();
    return { slot, lastSlot };
  }
  if (words.takeIf('ballot') || words.takeIf('term') || readBallot(words.peek()!) !== null) return { ballot: words.ballot() };
  return { content: takeContent(words) };
}

const ARROWS = ['->', '→'];
const isArrow = (word = ''): boolean => ARROWS.includes(word);
const takeEndpoint = (words: Words): Address | null => (words.takeIf('any') ? null : words.address());

function takeContent(words: Words): string {
  const noOp = printEntry({ type: 'noop' });
  if ([noOp, NO_OP, 'noop'].some((word) => words.takeIf(word))) return noOp;
  if (words.peek()!.startsWith('{'))
    return takeMemberSets(words, 2)
      .map((set) => `{${set.map(nameOf).join(' ')}}`)
      .join('+');
  return (
    takeOperationTextIf(words) ??
    unfit(words.peek(), 'a slot (14), a ballot (3.n1), a content (x=4, no-op) or a link (n1 -> n2, from n1, to n2)')
  );
}

export function fits(p: Pattern, f: AnyFlight): boolean {
  if (p.type !== 'any' && p.type !== f.message.type) return false;
  if (p.from !== null && p.from !== f.from) return false;
  if (p.to !== null && p.to !== f.to) return false;
  if (p.slot !== null && !isWithin(slotOf(f.message), p.slot, p.lastSlot ?? p.slot)) return false;
  if (p.content !== null && p.content !== contentOf(f.message)) return false;
  const ballot = ballotOf(f.message);
  return p.ballot === null || (ballot !== null && sameBallot(p.ballot, ballot));
}

const isWithin = (slot: Slot, first: Slot, last: Slot): boolean => first <= slot && slot <= last;

function contentOf(m: AnyMessage): string {
  const entry = entryIn(m);
  if (entry !== undefined) return printEntry(entry);
  return m.type === 'Request' ? printOperation(m.operation) : '';
}

export function printPattern(p: Pattern): string {
  const parts: string[] = [p.type];
  if (p.slot !== null) parts.push(p.lastSlot === undefined ? String(p.slot) : `${p.slot}..${p.lastSlot}`);
  if (p.ballot !== null) parts.push(printBallot(p.ballot));
  if (p.content !== null) parts.push(p.content);
  const name = (a: Address | null): string => (a === null ? 'any' : nameOf(a));
  if (p.from !== null || p.to !== null) parts.push(`${name(p.from)} -> ${name(p.to)}`);
  return parts.join(' ');
}
