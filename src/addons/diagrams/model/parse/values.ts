// Tells a value such as `X` from a placeholder such as `accepted_value`, and gives each value a name of one word.
import { VALUE_PATTERN } from '../../../../consensus/index.ts';
import { quote, refuse, type SourceLine } from '../../../../core/syntax/source-line.ts';
import { NO_OP_KEYWORD } from '../../../../core/syntax/token-reader.ts';
import { isNoOpSpelling } from '../../../../core/table/table-value.ts';
import { fieldKeyOf, isNoVoteWord, isVariableName, mentionsEarlierVote, statesNoVote, type Field } from './fields.ts';
import { CONDITIONAL, findMessageWord, wordPattern } from './message-words.ts';
import type { ReadingLog } from './reading-log.ts';
import { listSlotMentions } from './slots.ts';

/** The words by which a phrase refers to a value, as in “the one” and “its own value”. */
const REFERENCE = wordPattern(
  '^(?:the|an|its|this|that)|any|own|same|some|value|proposal|request|majority|quorum|please',
  '请|我|\\.\\.|[<>≤≥]',
);
const PARTICLE = wordPattern('the|an|its|of|to|by|is|this|that', '的');
/** A name such as `recovered_cmd` may be a value or a description of one. */
const DESCRIPTION = wordPattern('old|recover(?:ed|y)?|adopt(?:ed)?|pending|reported');
const COMMAND = /^[^\s=<>]+=[^\s=]+$/;

export type WrittenValue = Pick<Field, 'text' | 'isQuoted'> & Partial<Pick<Field, 'isLeftover'>>;

/** A script without spaces has many words that contain the mark of an earlier vote, as 已完成 contains 已. */
const isOrdinaryHanWord = (text: string): boolean =>
  /^\p{sc=Han}+$/u.test(text) && fieldKeyOf(text) === 'vote' && findMessageWord(text) === null;

/** True for a field that describes a value without naming it. */
export function isPlaceholder({ text, isQuoted }: WrittenValue): boolean {
  if (isQuoted || isNoOpSpelling(text) || COMMAND.test(text)) return false;
  if (/^(majority|quorum|adopted|inherited|forced|own|self|again|retry|late|delayed|higher|same|new|fresh)$/i.test(text)) return true;
  if (!/[\p{L}\d]/u.test(text) || text.endsWith('?')) return true;
  if (/^[\p{sc=Latin}\d_'*-]+$/u.test(text)) return text.length > 3 && isVariableName(text) && mentionsEarlierVote(text);
  return REFERENCE.test(text) || CONDITIONAL.test(text) || (mentionsEarlierVote(text) && !isOrdinaryHanWord(text));
}

/** True for an Accept's field that names no value: a placeholder, or a word such as `null`. “no” and -1 are common values. */
export const leavesValueOpen = (field: WrittenValue): boolean =>
  isPlaceholder(field) || (field.isQuoted ? field.text === '' : isNoVoteWord(field.text) && !/^(?:no|-1|∅)$/i.test(field.text));

/** True if a field is only the start of a value, as in `max(v1, v2)`, `X→Y` and `lunch at noon`. */
export function startsExpression({ text, isQuoted, place }: Field, label: string): boolean {
  if (isQuoted || place !== 'argument') return false;
  const following = label.slice(label.lastIndexOf(text) + text.length);
  const link = /^(?:\([\w"]| ?→| (?:at|and|in|for|with|[+&]) (?!ballot|round|proposal|n\b))/.exec(following)?.[0];
  return link !== undefined && listSlotMentions(following)[0]?.index !== link.length;
}

export const isVariable = ({ text, isQuoted }: WrittenValue): boolean => !isQuoted && isVariableName(text) && !isOrdinaryHanWord(text);
export const isNoVote = ({ text, isQuoted }: WrittenValue): boolean =>
  isQuoted ? text === '' : statesNoVote(text) && !CONDITIONAL.test(text);

/** True for a Chinese word that is neither a variable nor a word for “no vote”. It may contain one, as 空调 contains 空 (“empty”). */
export const mayBeChineseValue = ({ text }: WrittenValue): boolean =>
  /^\p{sc=Han}+$/u.test(text) && !isNoVoteWord(text) && !isVariableName(text);

const COMMON_WORD =
  /^(?:it|one|none|nothing|something|which|what|all|both|now|then|already|finally|successfully|also|too|still|is|was|be|been|has|gets|leader|proposer|acceptors?|learners?|ballot|round|number|slot|entry|command|operation|values|result|outcome|decision|consensus|agreement|final|done|reached|achieved|chosen|decided|committed|success|yes|true|ok|message|notification|broadcast|\w{4,}(?:ly|ed))$/i;

/** Returns a text's pattern of letters and digits: `Aa` for `Tea`, `a0` for `v12` and `a=0` for `x=1`. */
const shapeOf = (text: string): string =>
  text
    .replace(/\p{Ll}+/gu, 'a')
    .replace(/\p{Lo}[\p{Lo}\p{M}]*/gu, 'o')
    .replace(/\p{Lu}+/gu, 'A')
    .replace(/-?\d+/g, '0');

export const isCommonWord = (word: string): boolean =>
  COMMON_WORD.test(word) || REFERENCE.test(word) || PARTICLE.test(word) || isVariableName(word);

/** True for a word that is written like one of the values, as `blue` is like `red`, and that does not seem to be prose. */
export const resemblesValue = (word: string, values: readonly string[]): boolean =>
  !isCommonWord(word) && values.some((value) => !isVariableName(value) && shapeOf(value) === shapeOf(word));

/** Judges a field of Accepted or Decided that no Accept has. `proposed` is the value of the latest Accept. */
export function judgeUnproposedValue(field: Field, label: string, proposed: string | null): 'value' | 'uncertain' | 'remark' {
  const { text, key, place, isQuoted } = field;
  if (proposed !== null && text.length === 1 && proposed.length === 1 && shapeOf(text) === shapeOf(proposed)) return 'value';
  if (isVariable(field) || /^(result|decision|final|done)$/i.test(text) || (proposed !== null && isVariableName(proposed))) return 'remark';
  const isInValuePosition = place === 'argument' ? !/^ \([^,]*\)/.test(label) : !/\p{L}{2}/u.test(text);
  const isSimilar = proposed !== null && resemblesValue(text, [proposed]);
  if (isQuoted || key === 'value' || (isInValuePosition && (isSimilar || /^[\w=']+$/.test(text)))) return 'value';
  return isSimilar ? 'uncertain' : 'remark';
}

/** True for another spelling of a value, for some of its words, and for a variable. `v` beside `w` or `v'` is a value of its own. */
export function mayReferTo(text: string, value: string): boolean {
  const toWords = (name: string): string => ` ${name.toLowerCase().replace(/[_=: -]+/g, ' ')} `;
  return (
    toWords(value).includes(toWords(text)) || ((isVariable({ text, isQuoted: false }) || /^v_?n$/i.test(text)) && !/^[uvw]'*$/i.test(value))
  );
}

/** Spellings with the same key are one value. Labels differ in whether they keep the quotes of `k="q"`. */
const keyOf = (text: string): string => (isNoOpSpelling(text) ? NO_OP_KEYWORD : text.normalize('NFC').replaceAll('"', ''));

export class ValueNames {
  private readonly log: ReadingLog;
  /** The values so far, by their key. */
  private readonly values = new Map<string, WrittenValue & { readonly name: string }>();

  constructor(log: ReadingLog) {
    this.log = log;
  }

  find(text: string): string | undefined {
    return this.values.get(keyOf(text))?.name;
  }

  listTexts(): string[] {
    return [...this.values.values()].map(({ text }) => text);
  }

  /** Returns the value's name. */
  add({ text, isQuoted, isLeftover = false }: WrittenValue, source: SourceLine): string {
    const isNoOp = isNoOpSpelling(text);
    if (!isQuoted && DESCRIPTION.test(text)) this.log.guess(`${quote(text)} may stand for another value. Quote it if it does not`, source);
    const known = this.find(text);
    if (known !== undefined) return known;
    // In `Accept(3, next slot)`, the words describe the slot, and the value is missing.
    const describesSlot = !isQuoted && fieldKeyOf(/ (\p{L}+)$/u.exec(text)?.[1] ?? '') === 'slot';
    if ((isLeftover || describesSlot) && !isNoOp)
      refuse(source.line, quote(source.text), 'one ballot and one value, with quotes around the value, as in “Accept(3, "meet at noon")”');
    const name = isNoOp ? NO_OP_KEYWORD : text.trim().replace(/\s+/g, '_');
    if (!VALUE_PATTERN.test(name)) refuse(source.line, `the value ${quote(text)}`, 'a value of 1 to 40 characters, as in “Accept(3, X)”');
    if (name !== text && !isNoOp) this.log.assume(`The value ${quote(text)} is written ${quote(name)}`);
    const mayBeSame = (other: WrittenValue): boolean =>
      (!isQuoted && mayReferTo(text, other.text)) || (!other.isQuoted && mayReferTo(other.text, text));
    const similar = isNoOp ? undefined : [...this.values.values()].find((other) => other.name !== NO_OP_KEYWORD && mayBeSame(other));
    if (similar !== undefined)
      this.log.guess(`${quote(text)} and ${quote(similar.text)} may be the same value. Quote both if they are not`, source);
    this.values.set(keyOf(text), { text, isQuoted, name });
    return name;
  }
}
