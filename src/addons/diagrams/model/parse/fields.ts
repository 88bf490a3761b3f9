// Splits the text after a message's name, such as `(n=5, accepted=(3, "X")) too late`, into fields.
import { isNoOpSpelling } from '../../../../core/table/table-value.ts';
import { isUsualBallot } from './ballots.ts';
import { wordPattern } from './message-words.ts';

/** `vote` is a key such as `accepted`, which may introduce a ballot, a value or both. */
type FieldKey = 'ballot' | 'value' | 'vote' | 'promised' | 'slot';

export interface Field {
  readonly key: FieldKey | null;
  /** True if the key refers to an earlier vote, as `acceptedValue` does. */
  readonly isPrior: boolean;
  /** Without the key and the quotes. */
  readonly text: string;
  readonly written: string;
  readonly isQuoted: boolean;
  /**
   * True for a part of an argument, such as `meet` in `(1, meet at noon)`, and for a ballot that a second one displaces, such as `1` in
   * `(1, play round 2)`. A leftover may repeat a value, but never introduces one.
   */
  readonly isLeftover: boolean;
  /** `argument`: in the brackets after the name. `inline`: after a name without brackets. `remark`: after either of these. */
  readonly place: 'argument' | 'inline' | 'remark';
}

const PRIOR = wordPattern(
  'accepted|acc|prev|previous(?:ly)?|prior|last|highest|max|old|existing|already|voted?|history|[nvb] ?a|a ?[nv]|v ?(?:rnd|val|bal)|accept(?= [nv])',
  '已|之前|先前|上次|曾|最大|最高|以前|이전',
);
const KEYS: readonly (readonly [FieldKey, RegExp])[] = [
  ['slot', wordPattern('slot|instance|inst|index|idx|pos|position|decree', '槽|实例')],
  ['promised', wordPattern('promised?|min (?:proposal|n)|n ?p', '承诺')],
  [
    'value',
    wordPattern('(?:v?val(?:ue|or|eur)?s?|v ?a?|av|cmd|command|data|wert|значение)$|^v(?:al|alue)?(?= (?!rnd|bal))', '[值値값][为是]?$'),
  ],
  [
    'ballot',
    wordPattern(
      '(?:[nbr] ?a?|an|v?bal|ballot|proposal|prop|round|[cv]?rnd|p?id|pn|number|num|seq|epoch|term|view|gen|generation|номер)$|^[nb](?= )',
      '(?:号|號|提案|任期|纪元|世代|번호)[为是]?$',
    ),
  ],
];
const NO_VOTE = wordPattern(
  String.raw`null|nil|none|nothing|empty|undefined|bottom|n/a|no|never|(?:not|\w+n't) (?:yet )?accepted|ningun\p{L}*|nenhum|nada|aucune?|keine?|нет|sem|sin|chưa`,
  '[⊥∅Øø]|无|無|空|没有|未接受|なし|없음|^(?:[-_–—]|-1)$',
);

/** Separates the words of a name such as `lastAccepted_value`. */
const toWords = (name: string): string => name.replace(/(?<=\p{Ll})(?=\p{Lu})|(?<=\p{L})[_-](?=\p{L})/gu, ' ').trim();

export function fieldKeyOf(name: string): FieldKey | null {
  const words = toWords(name);
  return KEYS.find(([, pattern]) => pattern.test(words))?.[0] ?? (PRIOR.test(words) ? 'vote' : null);
}

export const mentionsEarlierVote = (text: string): boolean => PRIOR.test(toWords(text));
export const statesNoVote = (text: string): boolean =>
  NO_VOTE.test(toWords(text)) &&
  !/lower|less|smaller|below|longer|higher|conflict|objection|problem|冲突|</i.test(text) &&
  (text === '∅' || !isNoOpSpelling(text));

/** True for `none` and `⊥`, but not for a value that only contains such a word. */
export const isNoVoteWord = (text: string): boolean => NO_VOTE.exec(text)?.[0] === text;

/** True for the name of a variable, such as `v`, `value` or `accepted_n`, but not for `v1` or `valueA`. */
export const isVariableName = (text: string): boolean =>
  !/\d|=|^v(al|alue)?[_ ]?[b-mo-z]$|^val(ue)?[_ ]?a$|^[br]$/i.test(text) && fieldKeyOf(text.replace(/['*?]+$/, '')) !== null;

/** While a text is split, one private-use character stands for each quoted string. */
const FIRST_MASK = 0xe000;
const MASK = /[\ue000-\ue1ff]/g;
const QUOTED = /"[^"]*"|(?<![\p{sc=Latin}\d'])'[^']*'(?![\p{sc=Latin}\d])|[\ue000-\ue1ff]/gu;
const FILLER =
  /^(?:[\s!:_]|-(?!\d)|(?:request|message|response|reply|with|for|ok|(?:prepare|accept)(?=\())\b|请求|請求|消息|响应|要求|リクエスト|요청|\)|\((?:phase ?)?[12][ab]\)(?= ?\())+/i;
const REMARK_START = /\n| [-–—]+ |[—←]|→|\/\/| # | [([]/;
const ARGUMENT_SEPARATOR =
  /[,;()[\]{}\n|@!。—→←✓✔✗✘\p{Extended_Pictographic}]| (?:[-–+&]|but|where)(?= )| (?=adopted|inherited|because|instead|not \S+\)?$)/u;
const LINKING_WORD = / (?:with|and|at|from|in|for)(?= )/;

const CALL = /\b(?:put|set|get|add|del|delete|write|read|incr?|cas|append)\([^()]*\)|(?<=\b(?:cmd|command|op|v|val|value)=)\{[^{}]*\}/;
const ASSIGNMENT = /(?<=, ?|=)\p{L}\w* ?(?:←|<-|->(?=\d)) ?\w+(?=\))/u;
/** The last field of `(slot=1, delete entry 7)`, whose number is not a second slot. */
const NUMBERED_PHRASE =
  /(?<=(?:slot|instance|index|pos|entry)[ =]?\d.*, ?)(?!(?:and|to|at|in|for|from|through|log) )\p{L}+ (?:entry|index|slot|instance|pos|round|term|epoch|view) \d+(?=\))/u;
/** Elsewhere, an emoji is a mark, such as a tick. */
const EMOJI_VALUE = /(?<=, ?|=)(?![✅❌✔])\p{Extended_Pictographic}(?=\))/u;
/** The values whose characters would otherwise separate fields. They are read as if they had quotes. */
export const PUNCTUATED_VALUE = new RegExp([CALL, ASSIGNMENT, NUMBERED_PHRASE, EMOJI_VALUE].map(({ source }) => source).join('|'), 'giu');

export function splitFields(rest: string): Field[] {
  const quoted: string[] = [];
  const mask = (text: string): string => String.fromCharCode(FIRST_MASK + quoted.push(text) - 1);
  const unmask = (text: string): string => text.replace(MASK, (each) => quoted[each.charCodeAt(0) - FIRST_MASK]!);
  const masked = rest
    .replace(QUOTED, mask)
    .replace(PUNCTUATED_VALUE, (value) => mask(`"${unmask(value)}"`))
    .replace(/[<⟨]([^<> ][^<>]*)[>⟩]/g, '($1)')
    .replace(/(?<=\b\p{L}) ?([+-]) ?(?=\d)/gu, '$1')
    .replace(/(?<=[,=:] ?)(\[\]|\{\}|\(\))/g, 'none')
    .replace(/\b(proposal|ballot|round)[-#](?=\d)/gi, '$1 ')
    .replace(FILLER, '');
  // One word may precede the brackets, as in `Accept proposal (1, X)`.
  const noun = /^(?:proposal|value|\p{sc=Han}{1,4}) ?(?=[([])/iu.exec(masked)?.[0] ?? '';
  const text = masked.slice(noun.length);
  const hasBrackets = /^[([{]/.test(text);
  const end = hasBrackets ? findClosingBracket(text) : (REMARK_START.exec(text)?.index ?? text.length);
  const readField = (piece: string, place: Field['place']): Field => {
    const [name, content] = splitKey(piece);
    const isQuoted = /^[\ue000-\ue1ff]$/.test(content);
    const text = isQuoted ? unmask(content).slice(1, -1) : unmask(content).replace(/^#/, '');
    return { key: fieldKeyOf(name), isPrior: mentionsEarlierVote(name), text, written: unmask(piece), isQuoted, isLeftover: false, place };
  };
  const read = (part: string, place: Field['place']): Field[] =>
    part.split(ARGUMENT_SEPARATOR).flatMap((argument) => {
      const pieces = argument.split(LINKING_WORD).flatMap(splitAtKeys);
      const fields = pieces.map((piece) => readField(piece, place));
      return place === 'argument' && part.includes(',') ? markPartsOfArgument(fields) : fields;
    });
  return [...markDisplacedBallots(read(text.slice(0, end), hasBrackets ? 'argument' : 'inline')), ...read(text.slice(end), 'remark')];
}

const isBare = ({ key, isQuoted }: Field): boolean => key === null && !isQuoted;

/** `fields` are those between two commas. A value may share them with a keyed field or a number, as in `X at 3`, but not with a word. */
function markPartsOfArgument(fields: readonly Field[]): Field[] {
  const words = fields.filter((field) => isBare(field) && !/\d/.test(field.text));
  return fields.map((field) => ({ ...field, isLeftover: isBare(field) && words.some((word) => word !== field) }));
}

const markDisplacedBallots = (fields: readonly Field[]): Field[] =>
  fields.map((field, i) =>
    isBare(field) && isUsualBallot(field.text) && fields[i + 1]?.key === 'ballot' ? { ...field, isLeftover: true } : field,
  );

export function findClosingBracket(text: string): number {
  let depth = 0;
  for (const { 0: bracket, index } of text.matchAll(/[()[\]{}]/g)) {
    depth += '([{'.includes(bracket) ? 1 : -1;
    if (depth === 0) return index;
  }
  return text.length;
}

/** Splits fields that have no comma between them, as in `5 X`, `n=5 v=X` and `3:X`. */
function splitAtKeys(segment: string): string[] {
  const pieces: string[] = [];
  const spaced = segment.replace(/ ?([=:]) ?/g, '$1').replace(/(?<=(?:^|[ =])[\d.]+)[:/](?=[\p{L}\ue000-\ue1ff])/u, ' ');
  for (const word of spaced.split(' ').filter((each) => each !== '')) {
    const last = pieces.at(-1) ?? '';
    const [name, content] = splitKey(last);
    const isComplete = /^[\ue000-\ue1ff]$/.test(content) || (fieldKeyOf(name) !== 'value' && /^#?\d[\w.]*$/.test(content));
    const startsField = (/[=:]/.test(last) || last.length === 1) && fieldKeyOf(/^([^=:]+)[=:]/.exec(word)?.[1] ?? '') !== null;
    if (last === '' || isComplete || startsField) pieces.push(word);
    else pieces[pieces.length - 1] = `${last} ${word}`;
  }
  return pieces.map((piece) => piece.replace(/(?<=[^.])\.$|^[:=]/, '')).filter((piece) => piece !== '');
}

/** Splits `n=5`, `ballot 5` or `accepted: v=X` into the key and the content. The key is empty if the piece has no known one. */
function splitKey(piece: string): [name: string, content: string] {
  const [, name, content] = /^([^=:<>]+)[=:](.*)$/.exec(piece) ?? [];
  if (name !== undefined) {
    // In `n1=5` and `v2=X`, the key is numbered.
    const key = name.replace(/(?<=^[nvb])(\d|'+)$/i, '');
    if (fieldKeyOf(key) === null) return ['', piece];
    const [inner, innerContent] = fieldKeyOf(key) === 'vote' ? splitKey(content!) : ['', content!];
    return [`${key} ${inner}`, innerContent];
  }
  const [, words = '', last = ''] = /^([^<>≤≥]*[ \p{sc=Han}])([^ <>\p{sc=Han}]+)$/u.exec(piece) ?? [];
  const isDatum = !/^\p{Ll}{2,}/u.test(last) || /\d/.test(last) || /^(value|accepted) $/i.test(words);
  const isPhrase = (last.length > 1 && isVariableName(last)) || statesNoVote(words);
  return fieldKeyOf(words) !== null && isDatum && !isPhrase ? [words, last] : ['', piece];
}
