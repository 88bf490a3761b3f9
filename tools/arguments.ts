// Command-line handling that the developer tools share.
import { UsageError, hasHelpFlag, parseRangeOption, throwInvalidValue, type ParsedOption } from '../src/cli/arguments.ts';

/** Reads a tool's arguments with `read`. Prints the usage and exits on `--help` (code 0) and on a usage error (code 2). */
export function readArgumentsOrExit<T>(usage: string, read: (args: readonly string[]) => T): T {
  const args = process.argv.slice(2);
  if (hasHelpFlag(args)) {
    console.log(usage);
    process.exit(0);
  }
  try {
    return read(args);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    console.error(`${error.message}\n\n${usage}`);
    process.exit(2);
  }
}

/** Reads a range that has at least one seed. */
export function parseSeedRange(option: ParsedOption): { readonly first: number; readonly last: number } {
  const range = parseRangeOption(option);
  return range.first <= range.last ? range : throwInvalidValue(option, 'a range like 1..1000, with the lower seed first');
}
