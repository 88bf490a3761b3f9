// Names and parsers for the fields of a lesson, which are list items such as `- Speed: 10 ms a second`.
import { YOU } from '../../../base/units.ts';
import { readMicros } from '../../../core/scenario/words.ts';
import type { Look } from './lesson.ts';

const OF_LESSON = { teaches: 'Teaches', 'builds on': 'Builds on', speed: 'Speed', language: 'Language', engine: 'Engine' } as const;
const OF_STOP = { 'look at': 'Look at', speed: 'Speed', try: 'Try', goal: 'Goal', done: 'Done' } as const;

export type Field = keyof typeof OF_LESSON | keyof typeof OF_STOP;

export type Section = 'header' | 'stop';

const SECTIONS = { header: OF_LESSON, stop: OF_STOP } as const;
export const FIELD_NAMES: Readonly<Record<Field, string>> = { ...OF_LESSON, ...OF_STOP };
export const HEADER_FIELDS = Object.keys(OF_LESSON) as readonly Field[];

export const isFieldOf = (section: Section, field: Field): boolean => field in SECTIONS[section];
export const fieldNames = (section: Section): string => Object.values(SECTIONS[section]).join(', ');

export interface FoundField {
  readonly field: Field;
  /** The colon directly follows the name: “Try: …”, but not “Try this: …”. */
  readonly exact: boolean;
  readonly text: string;
}

const FIELD = new RegExp(`^(${Object.keys(FIELD_NAMES).join('|')})(\\s*:|\\s)\\s*`, 'i');

/** Returns null for an ordinary list item. */
export function readField(item: string): FoundField | null {
  const match = FIELD.exec(item);
  if (match === null || !item.includes(':')) return null;
  const field = match[1]!.toLowerCase() as Field;
  const exact = match[2]!.endsWith(':');
  if (!exact && field !== 'look at' && field !== 'try' && field !== 'done') return null;
  // The colon of a URL, as in “Look at [the paper](https://…)”.
  if (field === 'look at' && /^[^:]*:\/\//.test(item)) return null;
  return { field, exact, text: item.slice(match[0].length) };
}

/** Shortens a text to one line, for quoting in a message. */
export const cut = (text: string): string => (text.length > 60 ? `${text.slice(0, 60)}…` : text).replaceAll('\n', ' ');

const PANELS: Readonly<Record<Look['panel'], true>> = {
  stage: true,
  log: true,
  events: true,
  clients: true,
  disks: true,
  timeline: true,
  checks: true,
  numbers: true,
  bands: true,
  raft: true,
  both: true,
  roles: true,
};

/** Parses a `Look at` value such as `log n2 n3 slot 2: no vote on n2, n3`. Returns an error message if it is invalid. */
export function readLook(text: string): Look | string {
  const colon = text.indexOf(':');
  const label = text.slice(colon + 1).trim();
  const [panel = '', ...words] = text
    .slice(0, colon)
    .split(/[\s,]+/)
    .filter((w) => w !== '' && w !== 'the' && w !== 'and');
  if (colon < 0 || label === '')
    return `Found “${cut(text)}”; expected a few words after a colon, as “Look at log n2 slot 2: no vote on n2”.`;
  if (!Object.hasOwn(PANELS, panel)) return `Found “${cut(panel)}”; expected what to look at: ${Object.keys(PANELS).join(', ')}.`;
  const nodes = numbersOf(words, /^n([1-9]\d?)$/);
  const slots = numbersOf(words, /^([1-9]\d{0,8})$/);
  const clients = [...(words.includes('you') ? [YOU] : []), ...numbersOf(words, /^c([1-9]\d?)$/).map((c) => YOU + c)];
  const odd = words.find((w) => !/^(n[1-9]\d?|[1-9]\d{0,8}|c[1-9]\d?|you|slots?)$/.test(w));
  if (odd !== undefined) return `Found “${cut(odd)}”; expected nodes, slots or clients, as “n2 slot 14 you”.`;
  return {
    panel: panel as Look['panel'],
    ...(nodes.length > 0 ? { nodes } : {}),
    ...(slots.length > 0 ? { slots } : {}),
    ...(clients.length > 0 ? { clients } : {}),
    label,
  };
}

const numbersOf = (words: readonly string[], pattern: RegExp): number[] =>
  words.flatMap((w) => {
    const found = pattern.exec(w);
    return found === null ? [] : [Number(found[1])];
  });

/** Parses a speed such as `10 ms a second` into virtual seconds per real second. Returns null if it is invalid. */
export function readSpeed(text: string): number | null {
  const found = /^([\d.]+)\s*(us|µs|ms|s)\b(\s+(a|per|each)\s+second)?$/.exec(text.trim());
  const micros = found === null ? null : readMicros(`${found[1]}${found[2]}`);
  return micros === null || micros === 0 || micros > 100_000_000 ? null : micros / 1_000_000;
}
