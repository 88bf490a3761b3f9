// Message patterns, such as `Accept 14 n1 -> n3`, `Accept 7..19`, `Promise 3.n2`, `Request x=4` and `any from n1`. An omitted field matches
// anything.
import { formatAddress, spellNode, withDefaultNotation, type Address, type Slot } from '../../base/index.ts';
import { formatSpelledEntry, formatBallot, sameBallot, spellEntry, spellOperation, type Ballot } from '../../consensus/index.ts';
import {
  logEntryInMessage,
  allMessageTypes,
  messageBallotOf,
  messageHasType,
  messageSlotOf,
  messageSpecOf,
  type AnyInFlightMessage,
  type AnyMessage,
  type AnyMessageType,
} from '../sim/index.ts';
import {
  DuplicateSettingGuard,
  NO_OP_KEYWORD,
  readBallot,
  readMemberSets,
  tryReadOperationText,
  throwUnexpectedToken,
  type TokenReader,
} from '../syntax/token-reader.ts';

export interface MessagePattern {
  readonly type: AnyMessageType | 'any';
  readonly slot: Slot | null;
  /** The last slot, if the pattern has a slot range. */
  readonly lastSlot?: Slot;
  readonly ballot: Ballot | null;
  /** The log entry or operation to match, in printed form, such as `x=4` or `∅` (a no-op). */
  readonly content: string | null;
  readonly from: Address | null;
  readonly to: Address | null;
}

export function makeMessagePattern(type: MessagePattern['type'], from: Address | null = null, to: Address | null = null): MessagePattern {
  return { type, slot: null, ballot: null, content: null, from, to };
}

type Fields = Partial<Omit<MessagePattern, 'type'>>;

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
export function parseMessagePattern(words: TokenReader): MessagePattern {
  const expected = `a message type: ${allMessageTypes().join(', ')}, or any`;
  const first = words.take(expected);
  const type =
    first === 'any'
      ? 'any'
      : (allMessageTypes().find((t) => t.toLowerCase() === first.toLowerCase()) ?? throwUnexpectedToken(first, expected));
  let pattern = makeMessagePattern(type);
  const settings = new DuplicateSettingGuard();
  for (let word = words.peek(); word !== undefined && !END_WORDS.includes(word); word = words.peek()) {
    const fields = takeFields(words);
    for (const name of Object.keys(fields) as (keyof Fields)[]) {
      if (!hasField(type, name)) throwUnexpectedToken(word, `no ${name}, because ${type} messages cannot be selected by ${name}`);
      settings.once(FIELD_LABELS[name], word, [fields[name], fields.lastSlot]);
    }
    pattern = { ...pattern, ...fields };
  }
  return pattern;
}

function hasField(type: MessagePattern['type'], name: keyof Fields): boolean {
  if (type === 'any') return true;
  if (name === 'slot') return messageSpecOf({ type }).slot !== undefined;
  return name !== 'content' || type === 'Request' || messageSpecOf({ type }).entry !== undefined;
}

/** Reads one field of a message pattern, or two fields for a slot range (`7..19`) or a sender and receiver (`n1 -> n3`). */
function takeFields(words: TokenReader): Fields {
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
  if (words.takeIf('ballot') || words.takeIf('term') || readBallot(words.peek()!, words.notation) !== null)
    return { ballot: words.ballot() };
  return { content: takeContent(words) };
}

const ARROWS = ['->', '→'];
const isArrow = (word = ''): boolean => ARROWS.includes(word);
const takeEndpoint = (words: TokenReader): Address | null => (words.takeIf('any') ? null : words.address());

function takeContent(words: TokenReader): string {
  const noOp = spellEntry({ type: 'noop' });
  if ([noOp, NO_OP_KEYWORD, 'noop'].some((word) => words.takeIf(word))) return noOp;
  if (words.peek()!.startsWith('{'))
    return readMemberSets(words, 2)
      .map((set) => `{${set.map(spellNode).join(' ')}}`)
      .join('+');
  return (
    tryReadOperationText(words) ??
    throwUnexpectedToken(
      words.peek(),
      words.example('a slot (14), a ballot (3.n1), a content (x=4, no-op) or a link (n1 -> n2, from n1, to n2)'),
    )
  );
}

export function matchesMessagePattern(p: MessagePattern, f: AnyInFlightMessage): boolean {
  if (p.type !== 'any' && !messageHasType(f.message, p.type)) return false;
  if (p.from !== null && p.from !== f.from) return false;
  if (p.to !== null && p.to !== f.to) return false;
  if (p.slot !== null && !isWithin(messageSlotOf(f.message), p.slot, p.lastSlot ?? p.slot)) return false;
  if (p.content !== null && p.content !== contentOf(f.message)) return false;
  const ballot = messageBallotOf(f.message);
  return p.ballot === null || (ballot !== null && sameBallot(p.ballot, ballot));
}

const isWithin = (slot: Slot, first: Slot, last: Slot): boolean => first <= slot && slot <= last;

function contentOf(m: AnyMessage): string {
  const entry = logEntryInMessage(m);
  if (entry !== undefined) return spellEntry(entry);
  return m.type === 'Request' ? spellOperation(m.operation) : '';
}

export const printMessagePattern = (p: MessagePattern): string => withDefaultNotation(() => formatMessagePattern(p));

export function formatMessagePattern(p: MessagePattern): string {
  const parts: string[] = [p.type];
  if (p.slot !== null) parts.push(p.lastSlot === undefined ? String(p.slot) : `${p.slot}..${p.lastSlot}`);
  if (p.ballot !== null) parts.push(formatBallot(p.ballot));
  if (p.content !== null) parts.push(formatSpelledEntry(p.content));
  const name = (a: Address | null): string => (a === null ? 'any' : formatAddress(a));
  if (p.from !== null || p.to !== null) parts.push(`${name(p.from)} -> ${name(p.to)}`);
  return parts.join(' ');
}
