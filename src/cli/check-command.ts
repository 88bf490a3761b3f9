// `synod check`: checks event lines for safety violations, or a client history for linearizability, without using the engine.
import { statSync } from 'node:fs';
import { MAX_SCENARIO_CHARACTERS } from '../base/index.ts';
import { loadOldRuns } from '../runtime/engines/load-old-runs.ts';
import { UserFacingError } from '../runtime/host/rejected-error.ts';
import { describeWrongKind, HISTORY_INVOCATION_PATTERN } from '../runtime/files/file-kinds.ts';
import { describeEventLogResult } from './check/events/describe-result.ts';
import { EventLogChecker, namesOldEngine } from './check/events/event-log-checker.ts';
import type { HistoryValue } from './check/history/edn-values.ts';
import { EXIT_CODES, type ExitCode, type CommandOptions } from './commands.ts';
import { displayNameOf, readInputLines } from './files.ts';
import { checkHistory } from './check/history/check-history.ts';
import { HISTORY_LIMIT_ERROR, HistoryReader, isIgnorableLine, MAX_HISTORY_FILE_OPERATIONS } from './check/history/history-reader.ts';
import { HistoryFormatError, parseEdnValue } from './check/history/map-scanner.ts';
import { printStdout } from './output.ts';
import { withProgress, type ProgressReporter } from './progress-reporter.ts';

interface CheckOutcome {
  readonly code: ExitCode;
  readonly lines: readonly string[];
}

const EXPECTED_FORMS = 'expected event lines (docs/reference/event-lines.md) or a client history (docs/reference/client-histories.md)';
const HISTORY_EXIT_CODES = {
  linearizable: EXIT_CODES.success,
  violation: EXIT_CODES.problemFound,
  undecided: EXIT_CODES.undecided,
} as const;
/** Number of leading lines that determine the kind of file. */
const MAX_HEAD_LINES = 1_000;
/** A smaller history is within the limit. The size of a pipe is 0. */
const MIN_COUNTED_BYTES = 5_000_000;

export async function checkCommand(options: CommandOptions<'check'>): Promise<ExitCode> {
  const path = options.files[0]!;
  const name = displayNameOf(path);
  const input = readInputLines(path);
  const head = takeHead(input);
  const firstLine = head.find((line) => !isIgnorableLine(line)) ?? '';
  const lines = (function* (): Generator<string> {
    yield* head;
    yield* input;
  })();
  const isEventFile = looksLikeEventLine(firstLine);
  const wrongKind = describeWrongKind(head.join('\n'), name, ['events', 'history']);
  if (isEventFile && hasHistoryOptions(options))
    throw new UserFacingError('--initial and --ignore-nil-reads apply to a client history, but the file contains event lines.');
  if (!isEventFile) rejectLongHistory(path);
  else if (namesOldEngine(firstLine)) await loadOldRuns();
  const work = (reporter: ProgressReporter): CheckOutcome =>
    isEventFile ? checkEventLines(lines, reporter) : checkHistoryLines({ name, wrongKind }, lines, options, reporter);
  const outcome = await withProgress('check', options.progress, work, { unit: 'lines' });
  for (const line of outcome.lines) printStdout(line);
  return outcome.code;
}

function takeHead(input: Iterator<string>): string[] {
  const head: string[] = [];
  let characters = 0;
  for (let next = input.next(); next.done !== true; next = input.next()) {
    characters += next.value.length;
    if (head.push(next.value) === MAX_HEAD_LINES || characters > MAX_SCENARIO_CHARACTERS) break;
  }
  return head;
}

/** Also accepts a damaged header, or an event without a header, so that the checker can name the missing field. */
function looksLikeEventLine(line: string): boolean {
  if (!/^\s*\{/.test(line)) return false;
  if (/"format"\s*:\s*"synod-events"/.test(line)) return true;
  return /"(format|nodes|members|kind)"\s*:/.test(line) && !/"process"\s*:|"synod-(trace|scenario|backup)"/.test(line);
}

const hasHistoryOptions = ({ initial, ignoreNilReads }: CommandOptions<'check'>): boolean => initial !== null || ignoreNilReads;

function checkEventLines(input: Iterable<string>, reporter: ProgressReporter): CheckOutcome {
  const checker = new EventLogChecker();
  let lineCount = 0;
  for (const text of input) {
    if (!checker.take(text)) break;
    reporter.report(++lineCount, null);
  }
  const result = checker.finish();
  const lines = describeEventLogResult(result);
  if (result.problems.length > 0) return { code: EXIT_CODES.problemFound, lines };
  return { code: result.undecided.length > 0 ? EXIT_CODES.undecided : EXIT_CODES.success, lines };
}

/** Counts the lines that start an operation, which is much quicker than parsing them. A pipe cannot be read twice. */
function rejectLongHistory(path: string): void {
  if (path === '-' || statSync(path).size < MIN_COUNTED_BYTES) return;
  let operations = 0;
  for (const line of readInputLines(path))
    if (
      HISTORY_INVOCATION_PATTERN.test(line) &&
      !line.includes('nemesis') &&
      !isIgnorableLine(line) &&
      ++operations > MAX_HISTORY_FILE_OPERATIONS
    )
      throw new UserFacingError(`${path}: ${HISTORY_LIMIT_ERROR}.`);
}

/** `wrongKind` is reported only if the file has no entry, because a Jepsen log may begin with any text. */
function checkHistoryLines(
  { name, wrongKind }: { readonly name: string; readonly wrongKind: string | null },
  input: Iterable<string>,
  options: CommandOptions<'check'>,
  reporter: ProgressReporter,
): CheckOutcome {
  const initial = parseInitialValue(options.initial);
  const reader = new HistoryReader();
  let lineCount = 0;
  try {
    for (const text of input) {
      reader.take(text);
      reporter.report(++lineCount, null);
    }
    const history = reader.finish();
    if (history.entries === 0)
      throw new UserFacingError(
        wrongKind ?? `${name} ${history.skippedLines === 0 ? 'is empty' : 'has an unknown format'}; ${EXPECTED_FORMS}.`,
      );
    const { kind, lines } = checkHistory(history, { initial, ignoreNilReads: options.ignoreNilReads });
    return { code: HISTORY_EXIT_CODES[kind], lines };
  } catch (error) {
    if (!(error instanceof HistoryFormatError)) throw error;
    throw new UserFacingError(
      reader.hasEntries()
        ? `${name}, ${error.message}`
        : (wrongKind ?? `${name} has an unknown format; ${EXPECTED_FORMS}. As a history, it fails at ${error.message}`),
    );
  }
}

/** Reads `--initial` as EDN. A bare word is a string, because the shell removes quotes. */
function parseInitialValue(text: string | null): HistoryValue {
  if (text === null || (/^[a-z]/i.test(text) && !/^(nil|true|false)$/.test(text))) return text;
  try {
    return parseEdnValue(text, 1);
  } catch {
    throw new UserFacingError(`--initial is ${text}; expected an EDN value, such as 0 or "a".`);
  }
}
