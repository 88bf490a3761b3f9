import { expect, it } from 'vitest';
import { csvFile, submission } from './gradebook-testing.ts';
import { assignMarks, readMarksFile } from './read-marks.ts';

const MARKS = 'student,student ID,variant ID,answer points\nAda,40041,1234567,1.5\n';
const ADA = { ...submission('Ada Lovelace', '40041', { variantId: '1234567' }), aliases: ['Ada Lovelace'] };

/** Returns Ada's mark, or the error. */
function read(text: string): number | string | null | undefined {
  const file = readMarksFile(csvFile(text, 'marks.csv'), 2);
  return file.ok ? assignMarks(file.value, [ADA], null).marks[0]!.points : file.error;
}

it.each([
  ['capitalized headers', MARKS.toUpperCase()],
  ['a title above the header', `Homework 1\n\nSpring,2026\n${MARKS}`],
  ['Excel’s separator line', `sep=;\n${MARKS.replaceAll(',', ';').replace('1.5', '1,5')}`],
  ['an exponent', MARKS.replace('1.5', '1.50E+00')],
  ['IDs that a spreadsheet has formatted as numbers', MARKS.replace('40041,1234567', '40041.0,"1,234,567"')],
])('reads a file with %s', (_, text) => expect(read(text)).toBe(1.5));

it.each([
  ['a,b', 'marks.csv lacks the columns'],
  [MARKS.replace('Ada', '"Ada'), 'a quoted cell that is not closed'],
  [MARKS.replace('1.5', '1,5'), 'more cells in the row that starts with “Ada”'],
  [`${MARKS},,,-`, 'the mark “-” for a row without a student'],
])('names the problem in %j', (text, problem) => expect(read(text)).toContain(problem));

it.each([
  ['Ada,1,Good\nAda,1,Bad', 'Good', 'Bad'],
  ['Ada,,Good\nAda,1,Bad', 'Bad', 'Good'],
])('uses the comment of the first row with a mark in %j, and names the other', (rows, used, ignored) => {
  const file = readMarksFile(csvFile(`student,answer points,comment\n${rows}`, 'marks.csv'), 2);
  expect(file.ok && [assignMarks(file.value, [{ ...ADA, aliases: ['Ada'] }], null).marks[0]!.comment, file.value.warnings]).toEqual([
    used,
    [expect.stringContaining(`“${ignored}” is ignored`)],
  ]);
});
