// Names and parsers for the fields of a lesson, which are list items such as `- Speed: 10 ms a second`.
import { parseNodeName, USER_CLIENT_ID, type Notation } from '../../../../base/index.ts';
import { readMicros } from '../../../../core/syntax/token-reader.ts';
import { LESSON_PANELS, PANEL_BY_BOARD_VIEW, WORKSHEET_MODES, type LessonHighlight } from './lesson.ts';
import { truncateForDiagnostic } from './diagnostics.ts';
import { CONCLUSIONS, type Conclusion } from '../../../../core/history/question-conclusions.ts';
import type { PositionInEvent } from '../../../../core/history/step-position.ts';

const LESSON_FIELDS = {
  teaches: 'Teaches',
  'builds on': 'Builds on',
  speed: 'Speed',
  language: 'Language',
  ballots: 'Ballots',
  'other steps': 'Other steps',
  engine: 'Engine',
  hide: 'Hide',
  'option order': 'Option order',
} as const;
const STOP_FIELDS = {
  'look at': 'Look at',
  speed: 'Speed',
  try: 'Try',
  goal: 'Goal',
  done: 'Done',
  board: 'Board',
  'later steps': 'Later steps',
  hide: 'Hide',
  'option order': 'Option order',
  // `FIELD_PATTERN` tries the names in order, so the longer name comes first.
  'worksheet text': 'Worksheet text',
  worksheet: 'Worksheet',
} as const;

export type LessonField = keyof typeof LESSON_FIELDS | keyof typeof STOP_FIELDS;

export type LessonSection = 'header' | 'stop';

const SECTIONS = { header: LESSON_FIELDS, stop: STOP_FIELDS } as const;
export const LESSON_FIELD_LABELS: Readonly<Record<LessonField, string>> = { ...LESSON_FIELDS, ...STOP_FIELDS };
export const LESSON_HEADER_FIELDS = Object.keys(LESSON_FIELDS) as readonly LessonField[];

export const isFieldAllowedIn = (section: LessonSection, field: LessonField): boolean => field in SECTIONS[section];
/** Whether the field's value is inline Markdown. Other values are literal text. */
export const isMarkdownField = (field: LessonField): boolean => ['try', 'done', 'look at', 'worksheet text'].includes(field);
export const listAllowedFields = (section: LessonSection): string => Object.values(SECTIONS[section]).join(', ');

/** Splits the value of a field such as `Teaches`. */
export const splitFieldList = (text: string): readonly string[] => text.split(/[\s,]+/).filter((word) => word !== '');

export interface ParsedLessonField {
  readonly field: LessonField;
  /** True if the colon directly follows the field name, as in “Try: …” but not “Try this: …”. */
  readonly exact: boolean;
  readonly text: string;
}

/** The only values of these fields. An item with another value, such as “Worksheet: see page 3”, is ordinary text. */
const FIELD_KEYWORDS: Readonly<Partial<Record<LessonField, readonly string[]>>> = {
  ballots: ['hidden'],
  'other steps': ['skipped'],
  'later steps': ['optional'],
  worksheet: WORKSHEET_MODES,
};

const FIELD_PATTERN = new RegExp(`^(${Object.keys(LESSON_FIELD_LABELS).join('|')})(\\s*:|\\s)\\s*`, 'i');

/** Returns null if the list item is not a lesson field such as `Speed: 10 ms a second`. */
export function parseLessonField(item: string): ParsedLessonField | null {
  const match = FIELD_PATTERN.exec(item);
  if (match === null || !item.includes(':')) return null;
  const field = match[1]!.toLowerCase() as LessonField;
  const exact = match[2]!.endsWith(':');
  if (!exact && field !== 'look at' && field !== 'try' && field !== 'done') return null;
  // The colon of a URL, as in “Look at [the paper](https://…)”, does not make the item a field.
  if (field === 'look at' && /^[^:]*:\/\//.test(item)) return null;
  const text = item.slice(match[0].length);
  if (field === 'hide' && parseHideField(text) === null) return null;
  if (field === 'board' && parseBoardField(text) === null) return null;
  return FIELD_KEYWORDS[field]?.includes(text.trim()) === false ? null : { field, exact, text };
}

/** Parses `step 1 of this event`, which `, substep 2` may follow. Returns null for any other text, which makes the item ordinary prose. */
export function parseBoardField(text: string): PositionInEvent | null {
  const match = /^step\s+([1-9]\d?)\s+of\s+this\s+event(?:,\s*substep\s+([1-9]\d?))?$/i.exec(text.trim());
  return match && { index: Number(match[1]) - 1, ...(match[2] !== undefined && { substep: Number(match[2]) }) };
}

/** Parses a list such as `chosen, timers`, or `nothing`. Returns null for any other text, which makes the item ordinary prose. */
export function parseHideField(text: string): readonly Conclusion[] | null {
  const words = new Set(
    text
      .toLowerCase()
      .split(/[\s,;.`]+/)
      .filter((word) => word !== '' && word !== 'and'),
  );
  if (words.size === 0) return null;
  if (words.size === 1 && words.has('nothing')) return [];
  const listed = CONCLUSIONS.filter((conclusion) => words.has(conclusion));
  return listed.length === words.size ? listed : null;
}

/** Parses a lesson's `Look at` field, such as `log n2 n3 slot 2: no vote on n2, n3`. Returns an error message if invalid. */
export function parseHighlightField(text: string, notation: Notation = {}): LessonHighlight | string {
  const colon = text.indexOf(':');
  const label = text.slice(colon + 1).trim();
  const target = text
    .slice(0, colon)
    .split(/[\s,]+/)
    .filter((w) => w !== '' && w !== 'the' && w !== 'and');
  const isOnly = target[0] === 'only';
  const [name = '', ...words] = target.slice(isOnly ? 1 : 0);
  if (colon < 0 || label === '')
    return `Found “${truncateForDiagnostic(text)}”; expected a caption after a colon, such as “Look at log n2 slot 2: no vote on n2”.`;
  const views = Object.keys(PANEL_BY_BOARD_VIEW) as (keyof typeof PANEL_BY_BOARD_VIEW)[];
  const view = isOnly ? views.find((v) => v === name) : undefined;
  const panel = isOnly ? view && PANEL_BY_BOARD_VIEW[view] : LESSON_PANELS.find((p) => p === name);
  if (panel === undefined)
    return `Found “${truncateForDiagnostic(name)}”; expected one of: ${(isOnly ? views : LESSON_PANELS).join(', ')}.`;
  const nodes = words.flatMap((w) => parseNodeName(w, notation) ?? []);
  const slots = numbersOf(words, /^([1-9]\d{0,8})$/);
  const clients = [...(words.includes('you') ? [USER_CLIENT_ID] : []), ...numbersOf(words, /^c([1-9]\d?)$/).map((c) => USER_CLIENT_ID + c)];
  const invalidWord = words.find((w) => parseNodeName(w, notation) === null && !/^([1-9]\d{0,8}|c[1-9]\d?|you|slots?)$/.test(w));
  if (invalidWord !== undefined)
    return `Found “${truncateForDiagnostic(invalidWord)}”; expected nodes, slots or clients, such as “n2 slot 14 you”.`;
  return {
    panel,
    ...(view === undefined ? {} : { view }),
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
export function parseLessonSpeed(text: string): number | null {
  const found = /^([\d.]+)\s*(us|µs|ms|s)\b(\s+(a|per|each)\s+second)?$/.exec(text.trim());
  const micros = found === null ? null : readMicros(`${found[1]}${found[2]}`);
  return micros === null || micros === 0 || micros > 100_000_000 ? null : micros / 1_000_000;
}
