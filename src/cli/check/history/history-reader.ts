// Reads a client history (docs/reference/client-histories.md) and pairs each invocation with its completion.
import { formatInteger } from '../../../base/index.ts';
import { encodeValue, fieldsOf, formatValue, nameOf, type HistoryValue } from './edn-values.ts';
import { readStamp, type Stamp } from './entry-order.ts';
import { HistoryFormatError, MapScanner, parseEdnValue } from './map-scanner.ts';

export const MAX_HISTORY_FILE_OPERATIONS = 500_000;
export const HISTORY_LIMIT_ERROR = `the history exceeds the limit of ${formatInteger(MAX_HISTORY_FILE_OPERATIONS)} operations`;

export interface HistoryEntry {
  readonly line: number;
  /** Position in the history. Unlike `line`, it is unique. */
  readonly position: number;
  readonly type: string;
  readonly value: HistoryValue;
  readonly key: HistoryValue | undefined;
  readonly time: Stamp | undefined;
  readonly index: Stamp | undefined;
  /** Null unless Synod exported the entry. */
  readonly exported: ExportedFields | null;
}

export interface HistoryOperation {
  readonly process: HistoryValue;
  readonly f: string;
  readonly invocation: HistoryEntry;
  /** Null if the history ends before the operation. */
  completion: HistoryEntry | null;
}

export interface ParsedHistory {
  readonly operations: readonly HistoryOperation[];
  /** Number of entries, including those of the nemesis. */
  readonly entries: number;
  /** Number of lines of a text log that are not entries. */
  readonly skippedLines: number;
}

const ENTRY_TYPES = ['invoke', 'ok', 'fail', 'info'];
/** Process, type, function and value, after any prefix of a logger. A tab separates the value from an error. */
const TEXT_ENTRY = /(?:^|\s)(\d+|:nemesis)\s+:(invoke|ok|fail|info)\s+:(\S+)\s*([^\t]*)/;
const MAP_START = /^(?:[[(]\s*)?(?:#_)?(?:#[a-z][\w./-]*\s*)?(?:[{;\])]|$)/i;

/** Whether a line has no content in any history format: it is blank, a comment or a Markdown code fence. */
export const isIgnorableLine = (content: string): boolean => /^(;|# |\/\/|(```\w*)?$)/.test(content.trim());

/** Throws `HistoryFormatError` for an invalid history. Use one instance per file. */
export class HistoryReader {
  private readonly operations: HistoryOperation[] = [];
  private readonly inProgress = new Map<string, HistoryOperation>();
  private readonly scanner = new MapScanner((map, line) => this.takeEntry(fieldsOf(map), line));
  private hasMaps: boolean | null = null;
  private line = 0;
  private entries = 0;
  private skippedLines = 0;

  take(content: string): void {
    this.line++;
    if (isIgnorableLine(content) && !this.scanner.isInString()) return;
    this.hasMaps ??= MAP_START.test(content.trim());
    if (this.hasMaps) this.scanner.take(content, this.line);
    else this.takeTextLine(content);
  }

  /** Whether a valid entry was read, which shows that the file is a history. */
  hasEntries(): boolean {
    return this.entries > 0;
  }

  /** Call after the last line. */
  finish(): ParsedHistory {
    this.scanner.finish();
    return { operations: this.operations, entries: this.entries, skippedLines: this.skippedLines };
  }

  private takeTextLine(content: string): void {
    const [, process, type = '', f = '', text = ''] = TEXT_ENTRY.exec(content) ?? [];
    if (process === undefined) {
      this.skippedLines++;
      return;
    }
    // The value of any other entry is unused, and may be arbitrary text.
    const hasValue = process !== ':nemesis' && (type === 'invoke' || type === 'ok');
    if (hasValue && text === '') throw new HistoryFormatError(this.line, 'the value is missing; the file may be truncated');
    const value = hasValue ? parseEdnValue(text, this.line) : null;
    this.takeEntry(new Map(Object.entries({ process: process === ':nemesis' ? process : Number(process), type, f, value })), this.line);
  }

  private takeEntry(fields: ReadonlyMap<string | null, HistoryValue>, line: number): void {
    const missing = ['process', 'type', 'f'].find((name) => !fields.has(name));
    if (missing !== undefined) throw new HistoryFormatError(line, `${missing} is missing; expected an entry with process, type and f`);
    const position = this.entries++;
    const process = fields.get('process')!;
    if (nameOf(process) === 'nemesis') return;
    const type = nameOf(fields.get('type')) ?? '';
    if (!ENTRY_TYPES.includes(type))
      throw new HistoryFormatError(line, `type is ${formatValue(fields.get('type')!)}; expected one of ${ENTRY_TYPES.join(', ')}`);
    const f = nameOf(fields.get('f')) ?? formatValue(fields.get('f')!);
    const entry = {
      line,
      position,
      type,
      value: fields.get('value') ?? null,
      key: fields.get('key'),
      time: readStamp(fields.get('time')),
      index: readStamp(fields.get('index')),
      exported: readExportedFields(fields),
    };
    if (type === 'invoke') this.invoke({ process, f, invocation: entry, completion: null });
    else this.complete(process, f, entry);
  }

  private invoke(operation: HistoryOperation): void {
    const { process, invocation } = operation;
    const earlier = this.inProgress.get(encodeValue(process));
    if (earlier !== undefined)
      throw new HistoryFormatError(
        invocation.line,
        `process ${formatValue(process)} invokes an operation while its operation of line ${earlier.invocation.line} is in progress; expected ok, fail or info first`,
      );
    if (this.operations.push(operation) > MAX_HISTORY_FILE_OPERATIONS) throw new HistoryFormatError(invocation.line, HISTORY_LIMIT_ERROR);
    this.inProgress.set(encodeValue(process), operation);
  }

  private complete(process: HistoryValue, f: string, completion: HistoryEntry): void {
    const operation = this.inProgress.get(encodeValue(process));
    if (operation === undefined) {
      if (completion.type === 'info') return; // Jepsen also logs general information as `info` entries.
      throw new HistoryFormatError(completion.line, `process ${formatValue(process)} completes an operation that it has not invoked`);
    }
    if (operation.f !== f)
      throw new HistoryFormatError(completion.line, `f is ${f}; expected ${operation.f}, as invoked in line ${operation.invocation.line}`);
    operation.completion = completion;
    this.inProgress.delete(encodeValue(process));
  }
}

interface ExportedFields {
  readonly op: string | null;
  readonly expect: number | undefined;
  readonly version: number | undefined;
  readonly ok: boolean | undefined;
  readonly isStale: boolean;
}

/** Reads the additional fields of Synod's `history` and `edn` exports. `op` is the operation, if `f` is `txn`. */
function readExportedFields(fields: ReadonlyMap<string | null, HistoryValue>): ExportedFields | null {
  const numberOf = (name: string): number | undefined => {
    const value = fields.get(name);
    return typeof value === 'number' ? value : undefined;
  };
  if (numberOf('event') === undefined || typeof fields.get('key') !== 'string') return null;
  const ok = fields.get('ok');
  return {
    op: nameOf(fields.get('op')),
    expect: numberOf('expect'),
    version: numberOf('version'),
    ok: typeof ok === 'boolean' ? ok : undefined,
    isStale: nameOf(fields.get('mode')) === 'stale',
  };
}
