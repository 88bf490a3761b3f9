// Reads one acceptor's events in the notation of lecture notes, such as `p1 a1A reboot p2`.
import { quote, refuse } from '../../../../core/table/table-source.ts';
import { normalizeValue } from '../../../../core/table/table-value.ts';

export interface WrittenEvent {
  readonly kind: 'prepare' | 'accept' | 'decided' | 'crash' | 'restart';
  readonly text: string;
  /** The event's offset in its line. A run follows the text from left to right where it can. */
  readonly column: number;
  /** Such as `3` or `3.1`. Empty unless the event is a Prepare or an Accept. */
  readonly ballot: string;
  /** Null if the event has no value, or if the text leaves it open. */
  readonly value: string | null;
  /** The reply that the text states. */
  readonly mark?: 'rejected' | 'accepted';
}

const BALLOT = String.raw`(?<round>\d{1,5})(?:\.[ns]?(?<owner>\d{1,2}))?(?!\.?\d)`;
const VALUE = String.raw`v?\?+|no-op|[\p{L}\d](?:[\p{L}\d'′=+_]{0,28}[\p{L}\d'′+])?`;
const OPENING = String.raw` ?[(<⟨[] *`;
const CLOSING = String.raw` *[)>⟩\]]`;
const LABELED_BALLOT = `(?:[nb] ?= ?)?${BALLOT}`;
const LABELED_VALUE = `(?:v ?= ?)?['"]?(?<value>${VALUE})['"]?`;
const END = String.raw`(?![^\s,;.(\]✓✔✗✘])`;

const pattern = (source: string): RegExp => new RegExp(`^(?:${source})${END}`, 'iu');

/** The first matching spelling wins. */
const SPELLINGS: readonly (readonly [WrittenEvent['kind'], RegExp])[] = [
  ['crash', pattern('[(<]?(?:crash(?:e[sd])?|dead|die[sd]|down|fail(?:s|ed)?|offline|†)[)>]?')],
  ['restart', pattern('[(<]?(?:crash[+/])?(?:reboot|restart|recover)(?:s|ed)?[)>]?')],
  ['prepare', pattern(`(?:p|prep|prepare)${OPENING}${LABELED_BALLOT}${CLOSING}`)],
  ['prepare', pattern(`(?:p|prep|prepare) ?${BALLOT}`)],
  ['accept', pattern(`(?:a|acc|accept)${OPENING}${LABELED_BALLOT}(?: *[,;:/ ] *${LABELED_VALUE})?${CLOSING}`)],
  ['accept', pattern(`(?:a|acc|accept) ?${BALLOT}[(<⟨[](?!rej|nack|ok\\b|accepted|crash)${LABELED_VALUE}${CLOSING}`)],
  ['accept', pattern(`(?:a|acc|accept) ?${BALLOT}(?:[:/=.-]?${LABELED_VALUE})?`)],
  ['decided', pattern(`(?:d|decided?)${OPENING}${LABELED_VALUE}${CLOSING}`)],
  ['decided', pattern(`(?:decided? |d(?!ecide))(?<value>${VALUE})`)],
];
const SEPARATE_VALUE = pattern(`(?: *[,:] *| )${LABELED_VALUE}`);
const MARK = /^ *(?:(?<rejected>[✗✘]|\((?:rej|reject|rejected|nack)\))|[✓✔]|\((?:ok|accepted)\))/iu;
/** Arrows, dots, dashes and the brackets of a list only fill the space between events. */
const FILLER = /^(?:<-+|-+>|\(?(?:none|nothing)\b\)?|[\s,;.[\]_←→–—-])*/i;

const EXPECTED_EVENT = 'a Prepare such as p1, an Accept such as a1A, a decision such as dA, crash or reboot';
/** Words of lecture notes that are not events, with what to write instead. */
const EXPECTED_IN_PLACE_OF: readonly (readonly [RegExp, string])[] = [
  [/^\(?(rej|nack|ignored|refused|ok\b)/i, 'the mark directly after its message, as in a1A(rejected) or a1A(ok), or no mark'],
  [/^\(?(lost|dropped|delayed|missed)/i, 'only the messages that the acceptor receives'],
  [/^(promise|accepted|ack\b|(prepare|accept)[-_ ]?(ok|rej))/i, 'only Prepares and Accepts, from which the replies follow'],
];
const expectedInPlaceOf = (text: string): string | undefined => EXPECTED_IN_PLACE_OF.find(([word]) => word.test(text))?.[1];

/** Reads the event at the start of the text. */
export function matchEvent(text: string, column = 0): WrittenEvent | null {
  const [kind, spelling] = SPELLINGS.find(([, other]) => other.test(text)) ?? [];
  if (kind === undefined || expectedInPlaceOf(text) !== undefined) return null;
  const { 0: written, groups: { round, owner, value } = {} } = spelling!.exec(text)!;
  const ballot = round === undefined ? '' : `${Number(round)}${owner === undefined ? '' : `.${Number(owner)}`}`;
  // In `A 3.1 X` and `a1,X`, the next word is the value, unless it is an event.
  const rest = text.slice(written.length);
  const next = rest.replace(/^[\s,:]*/, '');
  const takesValue = kind === 'accept' && value === undefined && /\d$/.test(written) && expectedInPlaceOf(next) === undefined;
  const separate = takesValue && !SPELLINGS.some(([, other]) => other.test(next)) ? SEPARATE_VALUE.exec(rest.replace(/^ +/, ' ')) : null;
  const length = separate === null ? written.length : written.length + separate[0].length + rest.length - rest.replace(/^ +/, ' ').length;
  const mark = ballot === '' ? null : MARK.exec(text.slice(length));
  const stated = separate?.groups!['value'] ?? value ?? '?';
  return {
    kind,
    text: text.slice(0, length + (mark?.[0].length ?? 0)),
    column,
    ballot,
    value: stated.endsWith('?') ? null : stated,
    ...(mark !== null && { mark: mark.groups!['rejected'] === undefined ? 'accepted' : 'rejected' }),
  };
}

export const skipFiller = (text: string): string => text.replace(FILLER, '');

/** Reads the events of a line from the offset `start` on. */
export function readRowEvents(text: string, start: number, line: number): WrittenEvent[] {
  const events: WrittenEvent[] = [];
  for (let rest = skipFiller(text.slice(start)); rest !== ''; rest = skipFiller(rest.slice(events.at(-1)!.text.length))) {
    const event = matchEvent(rest, text.length - rest.length);
    if (event === null) refuse(line, quote(rest.split(' ')[0]!), expectedInPlaceOf(rest) ?? EXPECTED_EVENT);
    const found = quote(event.text);
    if (event.value === null ? event.kind === 'decided' : normalizeValue(event.value) === null)
      refuse(line, found, 'a value of one word, such as A');
    if (events.at(-1)?.kind === 'crash' && event.kind !== 'restart') refuse(line, `${found} after a crash`, '“reboot” between them');
    events.push(event);
  }
  return events;
}
