// Splits a Multi-Paxos label, such as `Promise(2, {slot 3: (1, "x")}) too late`, into tokens and a remark.
import { isNumberedBallot, isUsualBallot } from './ballots.ts';
import type { MessageArrow } from './classify.ts';
import { findClosingBracket, fieldKeyOf, mentionsEarlierVote, PUNCTUATED_VALUE } from './fields.ts';
import { listRangeSlots, listSlotMentions, SLOT_LIST_PATTERN, SLOT_MENTION_PATTERN, toSlotName } from './slots.ts';

export interface Token {
  /** `bare` has no key, so its position or its text must explain it. `progress` is a field such as `commitIndex=3`. */
  readonly kind: 'slot' | 'ballot' | 'value' | 'progress' | 'bare';
  readonly text: string;
  /** With the key. */
  readonly written: string;
  readonly isQuoted: boolean;
  /** See `Field.isLeftover`. */
  readonly isLeftover: boolean;
  /** Tokens without a bracket between them have the same number. The first arguments have 0. */
  readonly group: number;
}

export interface Label {
  readonly tokens: readonly Token[];
  /** The words before the message's name and after its arguments. */
  readonly remark: string;
}

/** While a label is split, one private-use character stands for each value that may contain punctuation. */
const FIRST_MASK = 0xe000;
const MASK = /[\ue000-\ue1ff]/g;
const QUOTED = /"[^"]*"|(?<![\p{L}\d'])'[^']*'(?![\p{L}\d])|[\ue000-\ue1ff]/gu;
/** Synod's own labels have any command after the slot, even one such as `n=1`. */
const EXPORTED_FIELDS = /^ \S+, slot \d+: /;
const EXPORTED_VALUE = /(?<=, slot \d+: )(?![("]).+?(?=(?: \([^()]*\))?(?:, slot \d+: |, \d+ more up to |$))/g;
const FILLER = /^(?:[\s!:_)-]|(?:request|message|response|reply|ok)\b|请求|請求|消息|响应|\((?:phase ?)?[12][ab]\))+/i;
const PROGRESS =
  /\b(?:(?:leader|last|max|first|next|highest)[_ ]?(?:commit(?:ted)?|(?:un)?chosen|applied|log|slot|index)\w*|(?:commit(?:ted)?|chosen)(?:[_ ]?(?:index|idx|slot|up_?to))?|no_?more\w*) ?[=:] ?\w+/gi;
const SLOT_REPORT = String.raw`(?:slot|instance|index)[ =]?\d+ ?[=:] ?(?:\([^(),]+,[^(),]+\)|[\ue000-\ue1ff]|empty|none|null|nil|[⊥∅])`;
/** The list in `Promise(2): slot 1=(1, x), slot 2=empty, ...`. With any other word, the text is a remark. */
const TRAILING_REPORTS = new RegExp(String.raw`^[\s:,[{]*${SLOT_REPORT}(?:[\s,;]+(?:${SLOT_REPORT}|\.{3}))*[\]}]?$`, 'i');
const COMMENT = /prepare|phase|pipelin|parallel|rtt/i;
export const BALLOT_WORD = 'ballot|round|term|epoch|view|gen|generation';
const KEY_WORD = `(?:${BALLOT_WORD}|proposal|value)`;
/** Marks both ends of a slot's mention while a label is split. */
const SLOT_EDGE = '\v';
const LINKING_WORD = String.raw`(?:^| )(?:with|for|in|at|from|and|up to|through|accepted(?= [\ue000-\ue1ff]))(?= |$)`;
const NEXT_KEY = String.raw` (?=${KEY_WORD}[ =]|(?:[nbv]|val|cmd)=)`;
const ARGUMENT_SEPARATOR = /[,;|@\n→✓✔\p{Extended_Pictographic}]|->/u;
/** In `X for slot 2`, `X in round 1` and `slot 2: X`, the link sets the value apart as a comma would. */
const LINK_TO_KEYED_FIELD = new RegExp(
  String.raw`${LINKING_WORD}(?= ${SLOT_EDGE}|${NEXT_KEY})|${SLOT_EDGE}(?: ?[:=]|${LINKING_WORD}(?! \d))`,
  'giu',
);
const FIELD_SEPARATOR = new RegExp(`${SLOT_EDGE}|${LINKING_WORD}|${NEXT_KEY}`, 'iu');
const SPACED_KEY = new RegExp(String.raw`^(${KEY_WORD}) #?(\S+)$`, 'i');

export const mayBeBallot = (text: string): boolean =>
  isNumberedBallot(text) ||
  /^(?:[nb]|[mrpte](?=\d)|bal|ballot|round|term|epoch|view|gen|generation)_?(?:\d*|new|old)'*(?:\+\d+)?$/i.test(text);

export const textsOf = (tokens: readonly Token[], kind: Token['kind']): string[] =>
  tokens.filter((token) => token.kind === kind).map(({ text }) => text);

/** In `Accept(5, slot=1, b=2)`, the last field is a command, although its key could mean “ballot”. */
export function withFinalCommand(tokens: readonly Token[]): readonly Token[] {
  const last = tokens.at(-1);
  const others = tokens.slice(0, -1).filter(({ kind }) => kind !== 'slot');
  const isCommand = last?.kind === 'ballot' && /^\w=/.test(last.written) && others.length === 1 && mayBeBallot(others[0]!.text);
  return isCommand && tokens.length === 3 ? tokens.with(-1, { ...last, kind: 'value', text: last.written }) : tokens;
}

export function splitLabel({ prefix, rest }: Pick<MessageArrow, 'prefix' | 'rest'>): Label {
  const masked: string[] = [];
  const mask = (value: string): string => String.fromCharCode(FIRST_MASK + masked.push(value) - 1);
  const unmask = (part: string): string => part.replace(MASK, (each) => masked[each.charCodeAt(0) - FIRST_MASK] ?? '');
  const text = rest
    .replace(QUOTED, mask)
    .replace(EXPORTED_FIELDS.test(rest) ? EXPORTED_VALUE : PUNCTUATED_VALUE, (value) => mask(unmask(value)))
    .replace(/[<⟨]([^<> ][^<>]*)[>⟩]/g, '($1)')
    .replace(/\[ ?\]|\{ ?\}/g, 'none')
    .replace(/(?<=\p{L}) ?\+ ?(?=\d)/gu, '+')
    .replace(FILLER, '');
  const [fields, after] = splitAtRemark(text, EXPORTED_FIELDS.test(rest));
  const pieces = readTokens(fields).map((token) => {
    const text = unmask(token.text);
    return { ...token, text: token.isQuoted ? text.replace(/^(["'])(.*)\1$/s, '$2') : text, written: unmask(token.written) };
  });
  const comments = pieces.filter(({ kind, text }) => kind === 'bare' && COMMENT.test(text));
  const tokens = pieces.filter((token) => !comments.includes(token));
  const remark = [prefix, ...textsOf(comments, 'bare'), unmask(after)].join(' ').trim();
  // The slot may also stand outside the arguments, as in “Slot 2: Accept(1, x)”.
  const [mention, secondMention] = listSlotMentions(remark);
  if (mention === undefined || secondMention !== undefined || textsOf(tokens, 'slot').length > 0) return { tokens, remark };
  const slots = readTokens(mention[0]).filter(({ kind }) => kind === 'slot');
  return { tokens: [...tokens, ...slots], remark: remark.replace(SLOT_MENTION_PATTERN, '') };
}

function splitAtRemark(text: string, hasBallotsInBrackets: boolean): [fields: string, remark: string] {
  if (/^[([{]/.test(text)) {
    const end = findClosingBracket(text);
    const [fields, after] = [text.slice(1, end), text.slice(end + 1)];
    return TRAILING_REPORTS.test(after) ? [`${fields},${after}`, ''] : [fields, after];
  }
  const start = hasBallotsInBrackets ? / \(\p{L}{3}[^\d()]*\)$/u : /\n| [-–—]+ | [([][^\d()]*[)\]]$/;
  const end = start.exec(text)?.index ?? text.length;
  return [text.slice(0, end), text.slice(end)];
}

/** Of a range that cannot be listed, only the first slot remains. That is all that a Prepare needs, and other messages are refused. */
function expandSlots(_mention: string, sign: string, first: string, last: string | undefined): string {
  const slots = listRangeSlots(first, last) ?? [toSlotName(sign.trim() === '>' ? `${first}+1` : first)];
  return slots.map((slot) => `${SLOT_EDGE}slot=${slot}${SLOT_EDGE}`).join('');
}

function readTokens(fields: string): Token[] {
  const normalized = fields
    .replace(PROGRESS, ',progress=0,')
    .replace(SLOT_LIST_PATTERN, (_, list: string) => list.replace(/\D*(\d+)/g, ',slot=$1'))
    .replace(/\b(log|slot|instance|entry) ?\[([\w+]+)\]/gi, 'slot=$2')
    .replace(/\b(?:from|first|start)_?(?=slot|index|instance)/gi, '')
    .replace(/\b(?:seq|from)(?= ?[=:] ?\d)/gi, 'slot')
    .replace(/(?<=[,{[] ?)s?(\d+) ?(?::(?!\d)|=|→|->)/g, 'slot=$1:')
    .replace(SLOT_MENTION_PATTERN, expandSlots)
    .replace(LINK_TO_KEYED_FIELD, ',');
  const tokens = normalized
    .split(/[()[\]{}]/)
    .flatMap((part, group) => part.split(ARGUMENT_SEPARATOR).flatMap((argument) => readArgument(argument, group, fields.includes(','))));
  const first = tokens.find(({ kind }) => kind !== 'slot');
  const hasTwoBallots = first?.kind === 'bare' && isUsualBallot(first.text) && textsOf(tokens, 'ballot').length > 0;
  return tokens.map((token) => (hasTwoBallots && token === first ? { ...token, isLeftover: true } : token));
}

/** If commas separate the arguments, a value without a key must be a whole argument. */
function readArgument(argument: string, group: number, hasCommas: boolean): Token[] {
  const pieces = argument.split(FIELD_SEPARATOR);
  return pieces.flatMap((piece) => {
    const written = piece.replace(/^[\s:=]+|[\s!]+$/g, '').replace(/ ?([=:]) ?/g, '$1');
    const [kind, text] = splitKey(written);
    const isQuoted = /^[\ue000-\ue1ff]$/.test(text);
    const isPart = pieces.length > 1 && kind === 'bare' && !isQuoted;
    const isLeftover = isPart && (hasCommas || /^[^\p{L}\d]/u.test(text));
    return text === '' ? [] : { kind: isQuoted && kind === 'bare' ? 'value' : kind, text, written, isQuoted, isLeftover, group };
  });
}

/** An unknown key stays in the text, because `x=4` is a command. */
function splitKey(piece: string): [kind: Token['kind'], text: string] {
  const [, name, text = ''] = /^([^=:]+)[=:](.*)$/.exec(piece) ?? SPACED_KEY.exec(piece) ?? [];
  if (name === undefined) return ['bare', piece];
  if (name === 'progress' || (name === 'slot' && /^(?:\d+|\p{L}+\d?)(?:\+\d)*$/u.test(text))) return [name, text];
  if (/^(?:set|put|write) /i.test(name) || text.startsWith('=')) return ['bare', piece];
  const key = fieldKeyOf(name);
  if (key === 'value' || /^(?:op|entry|v\d)$/i.test(name)) return ['value', text];
  if (key === 'ballot' || /^[nb]\d$/i.test(name)) return ['ballot', text];
  const isList = key !== 'slot' && (mentionsEarlierVote(name) || /^(?:log|votes|entries)$/i.test(name));
  return ['bare', isList || text === '' ? text : piece];
}
