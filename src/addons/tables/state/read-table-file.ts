// Reads a table of logs from a text file or a workbook, for the page and the CLI.
import { formatWordList, errorResult, ok, type Result } from '../../../base/index.ts';
import { normalizeImportedText } from '../../../core/scenario/clean-text.ts';
import { MAX_TABLE_CHARACTERS, TABLE_TOO_LONG_MESSAGE } from '../model/text/table-text.ts';
import {
  classifyText,
  describeUnknownText,
  describeWrongKind,
  opensInTableEditor,
  type FileKind,
} from '../../../runtime/files/file-kinds.ts';
import { cleanImportedText, decodeRawTextFile } from '../../../runtime/files/file-text.ts';
import { isWorkbook } from '../../../runtime/files/zip-format.ts';
import { readWorkbook, sheetToCsv, type WorkbookSheet } from '../../../runtime/files/workbook.ts';
import { readTableInput, type TableInput } from '../model/table-input.ts';
import { isGridEmpty } from '../model/edit-grid.ts';
import { readMessageRows } from '../model/messages/message-rows.ts';
import { readVisibleCells } from './visible-cells.ts';
import type { ProtocolName } from '../../../core/sim/protocol/protocol-registry.ts';
import type { TextReader } from '../model/text-reader.ts';

/** A line that only a scenario has. */
const SCENARIO_LINE = /^[^\S\n]*(cluster|holds|engine|run|timeout|command|step) \S+( |\s*$)/m;
/** A JSON object, unless its first key names a node. Python and Go print no double quotes around a key. */
const JSON_DOCUMENT = /^\s*\{\s*(?:"(?![\p{L} ]{0,9}\d+")|\}|$)/u;

/** A table with text around it can look like any of these kinds. */
const TABLE_LIKE_KINDS: readonly (FileKind | null)[] = [null, 'table', 'lesson', 'gradebook'];

const isValid = (read: Result<TableInput>): boolean => read.ok && ('messageText' in read.value || read.value.cellError === null);

/** `refusedText` is set if the reader of tables has refused the text, so that the user can try another reader. */
type TableFileResult = Result<TableInput> & { readonly refusedText?: string };

/** Without `readAs`, returns null if the file holds something else, such as a scenario or a trace. Each error begins with `name`. */
export async function readTableFile(
  bytes: Uint8Array,
  name: string,
  protocol: ProtocolName,
  readAs: TextReader | null = null,
): Promise<TableFileResult | null> {
  if (isWorkbook(bytes)) return readFirstSheet(bytes, name, protocol, readAs);
  const decoded = decodeRawTextFile(bytes, name);
  if (!decoded.ok) return decoded;
  const text = decoded.value;
  const start = normalizeImportedText(text.slice(0, MAX_TABLE_CHARACTERS));
  const kind = classifyText(text);
  const isOtherKind = JSON_DOCUMENT.test(start) || SCENARIO_LINE.test(start) || !TABLE_LIKE_KINDS.includes(kind);
  if (readAs === null && isOtherKind && !opensInTableEditor(kind)) return null;
  if (text.length > MAX_TABLE_CHARACTERS) return errorResult(`${name}: ${TABLE_TOO_LONG_MESSAGE}`);
  // The cleaned text is for scenarios: it changes case and indentation, which matter in a table.
  const cleaned = cleanImportedText(text, name);
  if (!cleaned.ok) return cleaned;
  const read = readTableInput(text, protocol, readAs);
  if (readAs === null && kind === 'gradebook' && !isValid(read)) return null;
  // Any word on a line of its own passes for a node with an empty log.
  const isEmpty = read.ok && 'grid' in read.value && isGridEmpty(read.value.grid);
  if (readAs === null && kind === null && isEmpty) return { ...errorResult(describeUnknownText(text, name)), refusedText: text };
  return read.ok ? read : { ...errorResult(`${name}: ${read.error}`), refusedText: text };
}

async function readFirstSheet(
  bytes: Uint8Array,
  name: string,
  protocol: ProtocolName,
  readAs: TextReader | null,
): Promise<TableFileResult> {
  const sheets = await readWorkbook(bytes, name);
  if (!sheets.ok) return sheets;
  const [sheet, ...others] = sheets.value;
  const place = `${name}, sheet “${sheet!.name}”`;
  const visible = readVisibleCells(sheet!, true);
  const text = sheetToCsv(visible, '\t');
  const read = readTableInput(text, protocol, readAs);
  if (!isValid(read) && classifyText(text) === 'gradebook') return errorResult(describeWrongKind(text, name, ['table'])!);
  const cellError = describeUnreadableCell(sheet!, read.ok ? listIgnoredLines(read.value) : []);
  if (cellError !== null) return errorResult(`${place}, ${cellError}`);
  const otherNames = others.map((other) => `“${other.name}”`);
  const otherSheets = others.length === 0 ? '' : ` Ignored sheets: ${formatWordList(otherNames, 10)}.`;
  if (!read.ok) return { ...errorResult([`${place}: ${read.error}${otherSheets}`, ...visible.notes].join(' ')), refusedText: text };
  const source = `The table is from the sheet “${sheet!.name}”.${otherSheets}`;
  if ('messageText' in read.value) {
    // Rows of messages stay text, so the notes become its comments.
    const messages = readVisibleCells(sheet!, false);
    const comments = [...(others.length === 0 ? [] : [source]), ...messages.notes].map((note) => `# ${note}\n`);
    return ok({ messageText: sheetToCsv(messages, '\t') + comments.join('') });
  }
  const notes = [source, ...visible.notes, ...read.value.reading.notes];
  return ok({ ...read.value, reading: { ...read.value.reading, notes } });
}

function listIgnoredLines(input: TableInput): number[] {
  const read = 'messageText' in input ? readMessageRows(input.messageText) : ok(input);
  return read.ok ? read.value.reading.ignoredLines.map(({ line }) => line) : [];
}

/** Describes the first visible cell of the table whose text does not say what its author meant. */
function describeUnreadableCell(sheet: WorkbookSheet, ignoredLines: readonly number[]): string | null {
  const ignored = new Set(ignoredLines);
  const isRead = ({ row, column }: { readonly row: number; readonly column: number }): boolean =>
    !ignored.has(row + 1) && !sheet.hiddenRows.has(row) && !sheet.hiddenColumns.has(column);
  const struck = sheet.struckCells.find(isRead);
  if (struck !== undefined)
    return `cell ${struck.address}: found text that is struck through; expected plain text. Delete the text, or remove the strikethrough.`;
  const converted = sheet.convertedCells.find((cell) => cell.type !== 'decimal' && isRead(cell));
  if (converted === undefined) return null;
  return `cell ${converted.address}: found a ${converted.type}; expected text. Format the cells as text, and type the entry again.`;
}
