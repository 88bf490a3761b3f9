// CSV formatting for spreadsheets in any locale.

/** Decimal separator style. Decimal-comma locales separate cells with semicolons, and would read 1.5 as a date. */
export type CsvDecimalStyle = '1.5' | '1,5';

/** Makes spreadsheets read the file as UTF-8. */
const BYTE_ORDER_MARK = '\uFEFF';

export type CsvCell = number | string | null;

/** `withBom` adds a byte-order mark, which non-ASCII text needs. */
export function formatCsv(rows: readonly (readonly CsvCell[])[], decimals: CsvDecimalStyle, withBom = true): string {
  const separator = decimals === '1.5' ? ',' : ';';
  return `${withBom ? BYTE_ORDER_MARK : ''}${rows.map((row) => row.map((v) => formatCell(v, decimals)).join(separator)).join('\n')}\n`;
}

function formatCell(value: CsvCell, decimals: CsvDecimalStyle): string {
  if (value === null) return '';
  if (typeof value === 'number') return String(Number(value.toFixed(6))).replace('.', decimals[1]!);
  // Escape text that a spreadsheet would evaluate as a formula.
  const text = /^[=+\-@\t\r]/.test(value) ? `'${value}` : value;
  return /[",;\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}
