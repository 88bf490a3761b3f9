// Recognizes another program's vector clock log, as read by ShiViz. Runs on every opened file, so it never evaluates the log's own regular
// expression. `addons/experiments/import-log` parses the log.
import { looksLikeLesson, looksLikeScenario } from '../syntax/detect-format.ts';

export type VectorClock = ReadonlyMap<string, number>;

/** Matches a JSON object without nested objects. Its quotes may be escaped. */
const FLAT_OBJECT = /\{\s*\\?"[^{}]*\}/g;
const MAX_SCAN_LENGTH = 50_000;
const MAX_OBJECTS_PER_LINE = 20;
const HEAD_LINES = 12;
/** Far more than the hosts of a log need. It bounds the memory of `JSON.parse`. */
const MAX_CLOCK_LENGTH = 100_000;

/** Parses a JSON object of event counts by host. Like ShiViz, also accepts escaped quotes, which the TLC model checker prints. */
export function parseVectorClock(text: string): VectorClock | null {
  if (text.length > MAX_CLOCK_LENGTH) return null;
  for (const json of [text, text.replaceAll('\\"', '"')])
    try {
      const parsed: unknown = JSON.parse(json);
      if (typeof parsed !== 'object' || parsed === null || Array.isArray(parsed)) return null;
      const counts = Object.entries(parsed as Record<string, number>);
      return counts.every(([, count]) => Number.isSafeInteger(count) && count >= 0) ? new Map(counts) : null;
    } catch {
      // Try the next spelling.
    }
  return null;
}

export interface ClockInLine {
  readonly clock: VectorClock;
  /** The text before and after the clock, trimmed. */
  readonly before: string;
  readonly after: string;
}

/** Returns the objects in a line that can be vector clocks. */
export function findVectorClocks(line: string): readonly ClockInLine[] {
  const found: ClockInLine[] = [];
  let objects = 0;
  for (const { 0: text, index } of line.matchAll(FLAT_OBJECT)) {
    const clock = parseVectorClock(text);
    if (clock !== null) found.push({ clock, before: line.slice(0, index).trim(), after: line.slice(index + text.length).trim() });
    if (++objects === MAX_OBJECTS_PER_LINE) break;
  }
  return found;
}

/** Whether the line consists of a host and its vector clock, as in ShiViz's default layout. */
export const isHostAndClock = ({ clock, before, after }: ClockInLine): boolean => after === '' && clock.has(before);

/** Whether the line is a regular expression for events, which ShiViz expects in the first line of a file. */
export const isEventExpression = (line: string): boolean => /\(\?P?<(host|clock|event)>/.test(line);

/** Whether the text starts with a regular expression for events, or has vector clocks near its start and is no other known format. */
export function looksLikeVectorClockLog(text: string): boolean {
  const lines = text
    .slice(0, MAX_SCAN_LENGTH)
    .trimStart()
    .split(/[\r\n]+/);
  if (lines.slice(0, HEAD_LINES).some((line) => findVectorClocks(line).some(isHostAndClock))) return true;
  const firstLine = lines.find((line) => !line.startsWith('# ')) ?? '';
  if (/^(\{\s*("|$)|\[\s*(\{|$)|<)/.test(firstLine) || looksLikeScenario(text) || looksLikeLesson(text)) return false;
  if (isEventExpression(lines[0]!)) return true;
  const clocks = lines.flatMap((line) => findVectorClocks(line).slice(0, 1));
  return clocks.length > 1 || clocks.some(({ clock, before }) => [...clock.keys()].some((host) => before.endsWith(host)));
}
