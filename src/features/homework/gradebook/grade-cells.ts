// Reads the numbers, IDs and headers in the cells of a gradebook.
import { studentIdKey } from '../model/student-id.ts';
import { cellAt, plainInteger, type CsvRow } from './csv-document.ts';

export type DecimalSign = '.' | ',';

/**
 * Parses a grade with any decimal sign. `1.000` and `1,000` are ambiguous: they are 1,000 only if their separator is `groupSign`. Moodle
 * needs none, because it writes up to five decimals and never groups digits.
 */
export function parseGrade(cell: string, groupSign = ''): number | null {
  const text = cell.normalize('NFKC').replace(/[٫۔]/, '.');
  const plain = /^\d+(?:([.,])\d+)?(?:e[+-]?\d\d?)?$/i.exec(text);
  const grouped = /^([1-9]\d{0,2}([.,'\s])\d{3}(?:\2\d{3})*)(?:[.,](\d+))?$/.exec(text);
  if (plain !== null && (grouped === null || plain[1] !== groupSign)) return Number(text.replace(',', '.'));
  return grouped === null ? null : Number(`${grouped[1]!.replace(/\D/g, '')}.${grouped[3] ?? 0}`);
}

/** Returns the decimal sign of the first number that `fraction` matches, searching the columns in the order of `indexes`. */
export function findDecimalSign(rows: readonly CsvRow[], indexes: readonly number[], fraction = /([.,])\d+(e.*)?$/i): DecimalSign | null {
  for (const index of indexes) {
    const found = rows.find((row) => fraction.test(cellAt(row, index)) && parseGrade(cellAt(row, index)) !== null);
    if (found !== undefined) return fraction.exec(cellAt(found, index))![1] as DecimalSign;
  }
  return null;
}

export const isGradeOrBlank = (cell: string): boolean => /^-?[\d.,]*$/.test(cell) || parseGrade(cell) !== null;

export const findColumns = ({ cells }: CsvRow, test: (header: string, index: number) => boolean): readonly number[] =>
  cells.flatMap((header, index) => (test(header.normalize('NFKC'), index) ? [index] : []));

/** Splits a header such as `Essay (Real)` or `Essay (7)`. The suffix is '' if the header does not end with parentheses. */
export function splitHeader(header: string): { readonly name: string; readonly suffix: string } {
  const text = header.normalize('NFKC');
  const found = /\(([^()]+)\)$/.exec(text);
  return { name: text.slice(0, found?.index).trim(), suffix: found?.[1] ?? '' };
}

export const idKeysOf = (row: CsvRow, indexes: readonly number[]): readonly string[] =>
  indexes
    .flatMap((index) => [plainInteger(cellAt(row, index)), cellAt(row, index).split('@').slice(0, -1)].flat())
    .map(studentIdKey)
    .filter((id) => id !== '');
