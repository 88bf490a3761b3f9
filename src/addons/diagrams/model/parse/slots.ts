// Finds the slots that a label names, as in `slot=3`, `log[i+1]` and `instances 4-6`, and numbers the symbolic ones.
import type { Slot } from '../../../../base/index.ts';
import { PUNCTUATED_VALUE } from './fields.ts';
import { withoutQuoted } from './message-words.ts';

const WORD = String.raw`(?:log[_ ]?)?(?:slot|instance|inst|index|idx|position|pos|decree|entry(?!_?\d))(?:[_ ]?(?:id|no|num|number))?|log_?id|lsn|iid`;
const FOREIGN_WORD = 'inst[aâ]ncia|instanz|ranura|[ií]ndice|слот';
const UNSPACED_WORD = '槽位?|实例|實例|(?:日志)?(?:索引|位置)|日志|スロット|インスタンス|슬롯|인스턴스';
const KEY = String.raw`(?<![\p{sc=Latin}_])(?:(?:${WORD}|${FOREIGN_WORD})(?:s\b)?|[is](?= ?=)|log(?= ?[[#=]| \d)|entries(?= \d+[-–]\d))|${UNSPACED_WORD}`;
/** A slot's number. With 15 digits, it and the next ones are exact. */
const SLOT_NUMBER = String.raw`\d{1,15}`;
export const MAX_RANGE_SLOTS = 20;
const NAME = String.raw`${SLOT_NUMBER}(?!\d|\.\d)|(?<![\p{sc=Latin}'])[ijkmns]\d?(?: ?\+ ?\d)?(?![\p{sc=Latin}\d])`;

/** The groups are the sign before the slot, the slot, the end of a range, and a mark for “and all later slots”. */
export const SLOT_MENTION_PATTERN = new RegExp(
  String.raw`(?:${KEY})([ =:#[_≥>-]{0,4})(${NAME})(?:(?:[-–~]|\.{2,3}| to )(\d+)|(\+|\.{2,3}[∞n]?))?`,
  'giu',
);

/** The group is the list in `slots 1, 2 and 5`. */
export const SLOT_LIST_PATTERN = /\b(?:slots|instances|entries)[ =:[]{1,3}(\d+(?:(?:,? and | ?& ?|, ?)\d+)+)\]?/gi;

export const toSlotName = (text: string): string => text.replaceAll(' ', '').toLowerCase();

/** Omits the mentions within values. */
export const listSlotMentions = (label: string): RegExpExecArray[] => [
  ...withoutQuoted(label).replace(PUNCTUATED_VALUE, '').matchAll(SLOT_MENTION_PATTERN),
];

export const listSlotNames = (label: string): string[] => listSlotMentions(label).map((match) => toSlotName(match[2]!));

/** Returns null unless the range is made of numbers, rises and is short enough. */
export function listRangeSlots(first: string, last: string | undefined): string[] | null {
  const count = Number(last) - Number(first) + 1;
  return count >= 1 && count <= MAX_RANGE_SLOTS ? Array.from({ length: count }, (_, i) => String(Number(first) + i)) : null;
}

/** Finds a range that cannot be listed, such as `slots 1-25`, or that has an unknown form, such as `slots 1 thru 3` and `log[1:3]`. */
export function findUnreadRange(label: string): string | undefined {
  const mentions = listSlotMentions(label.replace(SLOT_LIST_PATTERN, ''));
  for (const { 0: mention, 1: sign, 2: first, 3: last, 4: openEnd, index, input } of mentions) {
    if (last !== undefined && listRangeSlots(first!, last) === null) return mention;
    const announcesSeveral = last === undefined && openEnd === undefined && (/^\p{L}{3,}s\b/u.test(mention) || sign!.includes('['));
    const end = /^(?:[^\p{L}\d,;()[\]{}=]+|[ \p{L}]+ )\d+/u.exec(input.slice(index + mention.length))?.[0];
    if (announcesSeveral && end !== undefined) return mention + end;
  }
  return undefined;
}

const LONG_SLOT = new RegExp(String.raw`(?:${KEY})[ =:#[_≥>-]{0,4}\d{16}`, 'iu');

export const hasLongSlot = (label: string): boolean => LONG_SLOT.test(withoutQuoted(label));

const SLOT_FIELD = new RegExp(String.raw`^(?:#?${SLOT_NUMBER}|(?:[ijks]\d?|slot|index|idx|instance)(?:\+\d)?)$`, 'i');

export const mayBeSlot = (text: string): boolean => SLOT_FIELD.test(text);

export class SlotList {
  readonly labels: Record<Slot, string> = {};
  /** The number that stands for each symbol, such as the `i` of `i+1`. */
  private readonly symbols = new Map<string, Slot>();
  private highest: Slot = 0;

  /** A new symbol stands for the slot after all earlier ones. */
  numberOf(written: string): Slot {
    const name = toSlotName(written).replace('#', '');
    const [base = '', offset = '0'] = name.split('+');
    const isSymbol = !/^\d+$/.test(base);
    if (isSymbol && !this.symbols.has(base)) this.symbols.set(base, this.highest + 1);
    const slot = (this.symbols.get(base) ?? Number(base)) + Number(offset);
    if (isSymbol) this.labels[slot] = name;
    this.highest = Math.max(this.highest, slot);
    return slot;
  }

  hasName(slot: Slot, written: string): boolean {
    return (this.labels[slot] ?? String(slot)) === toSlotName(written).replace('#', '');
  }
}
