// Lists the rows of the table of calls, and selects them by name.
import { UsageError } from '../../../src/cli/arguments.ts';
import { CLI_CALLS } from './cli-calls.ts';
import { LIBRARY_CALLS } from './library-calls.ts';
import { PAGE_CALLS } from './page-calls.ts';
import type { TimedCall } from './timed-call.ts';

export const ALL_CALLS: readonly TimedCall[] = [...CLI_CALLS, ...LIBRARY_CALLS, ...PAGE_CALLS];

/** A pattern is a row's name, or the start of a name followed by `*`. */
export function selectCalls(patterns: readonly string[]): readonly TimedCall[] {
  const matches = ({ name }: TimedCall, pattern: string): boolean =>
    pattern.endsWith('*') ? name.startsWith(pattern.slice(0, -1)) : name === pattern;
  const unmatched = patterns.find((pattern) => !ALL_CALLS.some((call) => matches(call, pattern)));
  if (unmatched !== undefined)
    throw new UsageError(`--only ${unmatched} matches nothing; expected some of ${ALL_CALLS.map(({ name }) => name).join(', ')}.`);
  return ALL_CALLS.filter((call) => patterns.some((pattern) => matches(call, pattern)));
}
