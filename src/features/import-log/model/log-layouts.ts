// Finds the events of a vector clock log that comes without a regular expression. docs/reference/exports.md lists the layouts.
import { findVectorClocks, isHostAndClock, type ClockInLine } from '../../../core/trace/external-log.ts';
import type { LoggedEvent } from './causal-order.ts';

/** Yields events lazily, so that the caller can stop at its limit. `line` is the 0-based index in `lines`. */
type LogLayout = (lines: readonly string[]) => Generator<LoggedEvent>;

/** A line with a host and its clock, and a description in the line above or below. */
function* readLinePairs(lines: readonly string[]): Generator<LoggedEvent> {
  let descriptionOffset: number | undefined;
  for (const [line, text] of lines.entries()) {
    const found = findVectorClocks(text).find(isHostAndClock);
    if (found === undefined) continue;
    descriptionOffset ??= hasDescriptionsAbove(lines, line) ? -1 : 1;
    const description = lines[line + descriptionOffset] ?? '';
    yield { host: found.before, clock: found.clock, description: isClockLine(description) ? '' : description.trim(), line };
  }
}

const isClockLine = (text: string): boolean => findVectorClocks(text).some(isHostAndClock);

function hasDescriptionsAbove(lines: readonly string[], firstClockLine: number): boolean {
  const hasText = (line: number): boolean => (lines[line] ?? '').trim() !== '';
  if (hasText(firstClockLine - 1)) return true;
  // The first description may be empty, or may be separated from a title by a blank line.
  return firstClockLine > 0 && !hasText(lines.findLastIndex(isClockLine) + 1);
}

/** A trace of the TLC model checker whose states have the variables `Host` and `Clock`. The action's name is the description. */
function* readTlcStates(lines: readonly string[]): Generator<LoggedEvent> {
  let state: Partial<LoggedEvent> | null = null;
  for (const [line, text] of lines.entries()) {
    const [, number, action = ''] = /^State (\d+): <(\w*)/.exec(text) ?? [];
    // The initial state is not the result of an action.
    if (number !== undefined) state = number === '1' ? null : { description: action };
    if (state === null) continue;
    if (text.startsWith('/\\ Host = ')) state = { ...state, host: text.slice('/\\ Host = '.length).trim().replaceAll('"', '') };
    if (text.startsWith('/\\ Clock = ')) state = { ...state, clock: findVectorClocks(text)[0]?.clock ?? new Map() };
    const { host, clock, description = '' }: Partial<LoggedEvent> = state;
    if (host === undefined || clock?.has(host) !== true) continue;
    yield { host, clock, description, line };
    state = null;
  }
}

/** One line with any prefix that ends in the host, then the clock, then the description. */
function* readSingleLines(lines: readonly string[]): Generator<LoggedEvent> {
  for (const [line, text] of lines.entries())
    for (const found of findVectorClocks(text)) {
      const host = findHostBefore(found);
      if (host === undefined) continue;
      yield { host, clock: found.clock, description: found.after === '' ? found.before : found.after, line };
      break;
    }
}

/** Returns the clock's host whose name directly precedes the clock, apart from punctuation. */
function findHostBefore({ clock, before }: ClockInLine): string | undefined {
  let end = before.length;
  while (end > 0 && ' \t:|,;-=>)]'.includes(before[end - 1]!)) end--;
  const endsAt = (host: string, position: number): boolean =>
    host !== '' && before.endsWith(host, position) && !/[\p{L}\p{N}_]/u.test(before[position - host.length - 1] ?? '');
  return [...clock.keys()].filter((host) => endsAt(host, before.length) || endsAt(host, end)).sort((a, b) => b.length - a.length)[0];
}

/** The parsers for the known line formats of vector clock logs, in order of preference. */
export const LOG_LAYOUTS: readonly LogLayout[] = [readLinePairs, readTlcStates, readSingleLines];
