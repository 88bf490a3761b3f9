// Reads the few notes that state a fact: a crash, a restart, a wanted value or a chosen value.
import type { Lifeline, Note } from './diagram.ts';
import { splitFields } from './fields.ts';
import { namedRoleOf, shortNameOf } from './lifeline-names.ts';
import { CONDITIONAL, CRASH, NEGATION, withoutQuoted, wordPattern } from './message-words.ts';
import type { OutcomeHint } from './outcome-hints.ts';
import { nameSeriesPrefixOf, serverNameOf } from './roles.ts';
import { isCommonWord, isPlaceholder, isVariable, mayReferTo } from './values.ts';

const RESTART = wordPattern(
  '(?:restart|reboot|recover)(?:s|ed)?(?! (?:phase|with (?:a )?(?:higher|new)|the|value))|(?:comes|is) back|back (?:up|online)',
  '重启|恢复|再起動|復旧',
);

const escapePattern = (text: string): string => text.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&');

/** Returns the lifelines that a text names. */
export function findNamedLifelines(text: string, lifelines: readonly Lifeline[]): Lifeline[] {
  const toWords = (name: string): string => ` ${name.replace(/[^\p{sc=Latin}\p{sc=Cyrillic}\d]+/gu, ' ').trim()} `;
  const words = toWords(text);
  const isUniqueServerName = (name: string): boolean =>
    nameSeriesPrefixOf(name) !== null && lifelines.filter((each) => each.id === name || serverNameOf(each) === name).length === 1;
  return lifelines.filter((lifeline) =>
    [lifeline.id, lifeline.label, shortNameOf(lifeline), ...[serverNameOf(lifeline)].filter(isUniqueServerName)].some((name) =>
      /\p{sc=Han}/u.test(name) ? text.includes(name) : words.trim() !== '' && words.includes(toWords(name)),
    ),
  );
}

/**
 * Lists the lifelines that a note may describe: those that it names, and those that it covers from its first to its last one. A sentence
 * without a place or a name may describe any of them if it suggests a vote.
 */
export function listNoteSubjects({ over, label }: Note, lifelines: readonly Lifeline[], hint: OutcomeHint | null): readonly Lifeline[] {
  const positions = over.map(({ id }) => lifelines.findIndex((lifeline) => lifeline.id === id));
  const covered = lifelines.slice(Math.min(...positions), Math.max(...positions) + 1);
  const subjects = [...new Set([...covered, ...findNamedLifelines(withoutQuoted(label), lifelines)])];
  return subjects.length === 0 && hint === 'success' ? lifelines : subjects;
}

export interface StatedFaults {
  readonly subjects: readonly Lifeline[];
  readonly kinds: readonly ('crash' | 'restart')[];
}

export function readFaults({ label, over }: Note, lifelines: readonly Lifeline[]): StatedFaults | null {
  const text = withoutQuoted(label);
  // “P1 fails” is as often about an attempt as about a node.
  const crash = CRASH.exec(text) ?? /(?<=^\W*(?:node|server|acceptor|[ASN]\d) ?\w? )fail(s|ed|ure)\W*$/i.exec(text);
  const restart = RESTART.exec(text);
  if (crash === null && restart === null) return null;
  const start = Math.min(crash?.index ?? Infinity, restart?.index ?? Infinity);
  const before = text.slice(0, start);
  const clause = before.split(/[.;!\n—]|, (?=\S+ ?$)|\bbut\b/).at(-1)!;
  if (
    CONDITIONAL.test(before) ||
    NEGATION.test(clause) ||
    /\?|crash[- ](?:recovery|safe)|in case|toler|surviv|suspect|think|detect|\bwant|\bbefore\b.*crash|容忍/i.test(text)
  )
    return null;
  const named = findNamedLifelines(/^(\w+, )+\w+ $/.test(before) ? before : clause, lifelines);
  // A note over an acceptor may say that “the leader crashed”.
  const isAboutOther = /leader|proposer/i.test(clause) && over.some((each) => namedRoleOf(each) === 'acceptor' || /^A\d$/.test(each.label));
  const subjects = named.length > 0 ? named : over.length === 1 && !isAboutOther ? over : [];
  // In “A1 promises P2 and crashes”, the subject is not evident.
  if (subjects.length === 0 || (named.length > 0 && /\b(to|from|promis\w+|accept(s|ed))\b/i.test(clause))) return null;
  return {
    subjects,
    kinds: [...(crash?.index === start ? (['crash'] as const) : []), ...(restart === null ? [] : (['restart'] as const))],
  };
}

/** Reads the value of “wants X” or “wants to propose the value "X"”. */
export function readWantedValue(label: string): string | null {
  const [, quoted, word] =
    /\bwants (?:to \w+:? )?(?:the )?(?:v(?:alue)? ?[=: ] ?)?(?:"([^"]{1,40})"|'?([\p{L}\d_=-]{1,40})'?(?=$|[,.\n)]))/iu.exec(label) ?? [];
  return quoted ?? (word === undefined || /^(to|value|consensus|it)$/i.test(word) ? null : word);
}

/** Reads the value of a client's request, such as `Request(X)` or `write "X"`. */
export function readRequestedValue(label: string): string | null {
  const fields = splitFields(label.replace(/^(?:client )?(?:request|propose|submit|write|send|请求|提议|提交)s?/i, ''));
  const field =
    fields.find(({ key, isQuoted }) => key === 'value' || isQuoted) ??
    (fields.length === 1 && fields[0]!.key !== 'ballot' ? fields[0] : undefined);
  if (field === undefined || field.written === label || isPlaceholder(field) || isVariable(field) || !/^.{1,40}$/.test(field.text.trim()))
    return null;
  return field.isQuoted || /^[\w=]+$/.test(field.text) ? field.text : null;
}

const ANY_VALUE = String.raw`(?<=")[^"\s][^"]{0,39}(?=")|-?[\p{L}\d](?:[\p{L}\d_=.-]{0,37}[\p{L}\d])?`;

/** Returns the value that a note calls chosen, preferably one of the `known` values. */
export function readChosenValue(label: string, known: readonly string[]): string | null {
  const sentence = label.replace(/^(chosen|decided) ?\((\D[^,]*)\)$/i, '$2 is $1');
  const [, quoted, word] = /^(?:value )?(?:"([^"]{1,40})"|(\p{L}\d?|\d{1,9})) is (?:chosen|decided)[.!]?$/iu.exec(sentence) ?? [];
  if (quoted?.trim() || (word !== undefined && !/^v$/i.test(word))) return quoted ?? word!;
  const prose = withoutQuoted(label);
  if (!/chosen|decided|consensus/i.test(prose) || known.length === 0) return null;
  if (
    CONDITIONAL.test(prose) ||
    NEGATION.test(prose) ||
    /think|believ|assum|possib|maybe|phase|goal|want|hope|\btr(y|ies)|decided to|chosen (as|for|from)/i.test(prose)
  )
    return null;
  const knownValue = matchChosenValue(sentence, known.map(escapePattern).join('|'));
  if (knownValue !== null) return knownValue;
  const other = matchChosenValue(sentence, ANY_VALUE);
  return other !== null && mayBeOtherValue(other, known) ? other : null;
}

export const mayBeOtherValue = (word: string, known: readonly string[]): boolean =>
  !isCommonWord(word) && !known.some((value) => mayReferTo(word, value) || mayReferTo(value, word));

function matchChosenValue(label: string, valuePattern: string): string | null {
  const value = `["']?(${valuePattern})["']?`;
  const lowered = label.replace(/\b(chosen|decided|consensus|reached|is)\b/gi, (each) => each.toLowerCase());
  const pattern = String.raw`(?<![\w'-]|(?:\b[nN] ?=|[pP]roposal|[bB]allot|[rR]ound|[sS]lot) ?)(?![nN]=)${value} (?:(?:is|was|has been|now) )*(?:chosen|decided)|(?:chosen|decided|consensus)(?: reached| value)?(?: on | ?[:=] ?)${value}(?=$|[!.\n]| [^\w+])`;
  const match = new RegExp(pattern, 'u').exec(lowered);
  return match?.[1] ?? match?.[2] ?? null;
}

/** Reads the value of a note that says only “a majority accepts X”. */
export function readMajorityValue(label: string): string | null {
  const pattern =
    /^(?:(?:a |the )?(?:majority|quorum) (?:has )?accept(?:s|ed) (?:value )?|多数派已?接受了? ?)["']?([^"'\s]+?)["']?[.!。]?$/i;
  return pattern.exec(label)?.[1] ?? null;
}

/** The words with which a note states each kind of fact. */
const FACT_WORDS = {
  chosen: /^(?:chosen|decided|consensus|reached|on|majority|quorum|accept(?:s|ed)|多数派已?接受了?)$/,
  fault: /^(?:(?:crash|restart|reboot|recover|fail)(?:e?s|ed)?|die[sd]|dead|goes|down|offline|comes|back|up|online|宕机|崩溃|重启|恢复)$/,
  loss: /^(?:message|request|to|lost|dropped|unreachable)$/,
  want: /^(?:wants|to|propose|write|v)$/,
  count: /^(?:\d|acceptors|nodes|servers)$/,
};
const FILLER_WORD = /^(?:a|the|and|is|are|was|has|been|now|value)$/;

export type NoteFact = keyof typeof FACT_WORDS;

const splitWords = (text: string): string[] => text.toLowerCase().match(/[\p{L}\d]+/gu) ?? [];

/** True if a note has no words beyond those of the facts, and the `names` of actors and values. */
export function noteStatesOnlyFacts(label: string, facts: readonly NoteFact[], names: readonly string[]): boolean {
  const nameWords = new Set(names.flatMap(splitWords));
  return splitWords(label).every(
    (word) => nameWords.has(word) || FILLER_WORD.test(word) || facts.some((fact) => FACT_WORDS[fact].test(word)),
  );
}

const PHASE = /phase|round|step|阶段/i;
const HEADING_WORDS =
  /paxos|phase|round|step|prepare|promise|propose|accept(?:ed)?|learn(?:ing)?|commit|request|and|\d[ab]?|阶段|[第一二三]|准备|承诺|接受|学习/gi;

/** True for “Phase 2: Accept”, but not for “Phase 2 succeeds”. */
export const isPhaseHeading = (label: string): boolean =>
  PHASE.test(label) && !/\d\/\d/.test(label) && !/\p{L}/u.test(label.replace(HEADING_WORDS, ''));
