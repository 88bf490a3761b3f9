// Number, word and list formatting shared by the page, event descriptions and the CLI.
import { formatInteger, type Micros } from './units.ts';

/** Formats a count with its noun: `1 vote`, `2,400 votes`. */
export const pluralize = (n: number, singular: string, pluralForm = `${singular}s`): string =>
  `${formatInteger(n)} ${n === 1 ? singular : pluralForm}`;

/** Shortens text to at most `maxLength` UTF-16 code units, including the ellipsis, without splitting a surrogate pair. */
export const truncateText = (text: string, maxLength: number): string =>
  text.length <= maxLength ? text : `${text.slice(0, maxLength - 1).replace(/[\ud800-\udbff]$/, '')}…`;

export const capitalize = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/** Adds a period if the text ends in a letter or a digit. */
export const endSentence = (text: string): string => (/[\p{L}\p{N}]$/u.test(text) ? `${text}.` : text);

/** Joins words as `a, b and c`, or as `a, b, c and 4 more` if there are more than `limit`. */
export function formatWordList(words: readonly string[], limit = Infinity): string {
  if (words.length > limit) return `${words.slice(0, limit - 1).join(', ')} and ${formatInteger(words.length - limit + 1)} more`;
  return words.length < 2 ? words.join('') : `${words.slice(0, -1).join(', ')} and ${words.at(-1)!}`;
}

/** Formats a duration in a suitable unit, to three significant digits: `40 µs`, `1.5 ms`, `2 s`. */
export function formatDuration(micros: number): string {
  if (micros < 1000) return `${Math.round(micros)} µs`;
  const [n, unit] = micros < 1_000_000 ? [micros / 1000, 'ms'] : [micros / 1_000_000, 's'];
  return `${n >= 100 ? formatInteger(Math.round(n)) : Number(n.toPrecision(3))} ${unit}`;
}

/** Formats a duration without rounding below ten seconds, for text in which times must add up: `850 µs`, `31.2 ms`, `12.5 s`. */
export function formatExactDuration(micros: Micros): string {
  if (micros < 1000) return `${micros} µs`;
  return micros < 10_000_000 ? `${formatThousandths(micros)} ms` : `${formatThousandths(Math.round(micros / 1000))} s`;
}

// Formats 31200 as `31.2`.
function formatThousandths(n: number): string {
  const rest = n % 1000;
  const integerPart = formatInteger(Math.floor(n / 1000));
  return rest === 0 ? integerPart : `${integerPart}.${String(rest).padStart(3, '0').replace(/0+$/, '')}`;
}
