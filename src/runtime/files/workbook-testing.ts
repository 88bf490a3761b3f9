// Writes small workbooks for tests.
import { writeXlsx } from 'hucre/xlsx';

type TestValue = string | number | boolean | Date | null;
/** `format` is a number format of Excel, such as `0.00` or `h:mm`. */
type TestCell = TestValue | { readonly value: TestValue; readonly format: string };

/** The keys of `sheets` are the sheets' names. Strings are stored as text, and numbers as numbers. */
export function writeWorkbook(sheets: Readonly<Record<string, readonly (readonly TestCell[])[]>>): Promise<Uint8Array> {
  return writeXlsx({
    sheets: Object.entries(sheets).map(([name, rows]) => ({
      name,
      rows: rows.map((row) => row.map((cell) => (hasFormat(cell) ? cell.value : cell))),
      cells: new Map(
        rows.flatMap((row, r) =>
          row.flatMap((cell, c) =>
            hasFormat(cell) ? [[`${r},${c}`, { value: cell.value, style: { numFmt: cell.format } }] as const] : [],
          ),
        ),
      ),
    })),
  });
}

const hasFormat = (cell: TestCell): cell is Exclude<TestCell, TestValue> => typeof cell === 'object' && cell !== null && 'format' in cell;
