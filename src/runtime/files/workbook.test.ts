import * as fc from 'fast-check';
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import { expect, test } from 'vitest';
import { writeWorkbook } from './workbook-testing.ts';
import { readWorkbook, sheetToCsv, type WorkbookSheet } from './workbook.ts';
import { isWorkbook } from './zip-format.ts';

async function readSheets(bytes: Uint8Array): Promise<readonly WorkbookSheet[]> {
  const read = await readWorkbook(bytes, 'x.xlsx');
  if (!read.ok) throw new Error(read.error);
  return read.value;
}

function editPart(bytes: Uint8Array, path: string, edit: (xml: string) => string): Uint8Array {
  const parts = unzipSync(bytes);
  return zipSync({ ...parts, [path]: strToU8(edit(strFromU8(parts[path]!))) }, { level: 1 });
}

/** A workbook with `a` in A1, followed by these rows. */
const withRows = async (xml: string): Promise<Uint8Array> =>
  editPart(await writeWorkbook({ S: [['a']] }), 'xl/worksheets/sheet1.xml', (sheet) => sheet.replace('</sheetData>', `${xml}$&`));

test('a workbook is recognized in any order of its entries, and a ZIP that contains one is not', async () => {
  const bytes = await writeWorkbook({ S: [['a']] });
  const reversed = zipSync(Object.fromEntries(Object.entries(unzipSync(bytes)).reverse()));
  expect([bytes, reversed, zipSync({ 'a.xlsx': bytes }, { level: 0 }), strToU8('a,b')].map(isWorkbook)).toEqual([true, true, false, false]);
});

test('empty rows and cells stay in place, and empty and hidden sheets are left out', async () => {
  const bytes = await writeWorkbook({ Empty: [], Hidden: [['h']], Logs: [[], [null, 'a, "b"', true], [], ['<é>']] });
  const sheets = await readSheets(editPart(bytes, 'xl/workbook.xml', (xml) => xml.replace('name="Hidden"', '$& state="hidden"')));
  expect(sheets.map(({ name }) => name)).toEqual(['Logs']);
  expect(sheetToCsv(sheets[0]!)).toBe(',,\n,"a, ""b""",TRUE\n,,\n<é>,,\n');
});

test.each([
  [0.1 + 0.2, 'General', '0.3', 'decimal'],
  [2.1, '0.00', '2.10', 'decimal'],
  [6.666, '0.0', '6.666', 'decimal'],
  [1234.5, '#,##0.00', '1234.5', 'decimal'],
  [0.07, '0%', '7%', 'decimal'],
  [123, '00000', '00123', undefined],
  [202_400_012_345, 'General', '202400012345', undefined],
  [62 / 1440, 'h:mm', '01:02:00', 'time'],
  [45_293, 'd-mmm', '2024-01-02', 'date'],
  ['2.10', '@', '2.10', undefined],
])('%s with the format %s is read as %s', async (value, format, text, type) => {
  const [sheet] = await readSheets(await writeWorkbook({ S: [[null, { value, format }]] }));
  expect(sheet!.rows).toEqual([['', text]]);
  expect(sheet!.convertedCells).toEqual(type === undefined ? [] : [{ address: 'B1', row: 0, column: 1, type }]);
});

test('a sheet that is a chart does not prevent reading the others', async () => {
  const bytes = await writeWorkbook({ Chart: [], Logs: [['a']] });
  const withChart = editPart(bytes, 'xl/_rels/workbook.xml.rels', (xml) => xml.replace('ships/worksheet', 'ships/chartsheet'));
  expect((await readSheets(withChart)).map(({ name }) => name)).toEqual(['Logs']);
});

test('errors and formulas without a result do not look empty', async () => {
  const cells = '<c r="A2" t="e"><v>#REF!</v></c><c r="B2"><f>1+1</f><v/></c><c r="C2"><f>1+2</f><v>3</v></c>';
  expect((await readSheets(await withRows(`<row r="2">${cells}</row>`)))[0]!.rows[1]).toEqual(['#REF!', '=1+1', '3']);
});

test('a distant cell is refused if it has a value, and ignored if it has only a format', async () => {
  expect(await readWorkbook(await withRows('<row r="1048576"><c r="XFD1048576"><v>1</v></c></row>'), 'x')).toMatchObject({
    error: expect.stringContaining('reaches XFD1048576, is larger than the limit of 1,000,000 cells') as string,
  });
  expect((await readSheets(await withRows('<row r="1048576"><c r="XFD1048576" s="0"/></row>')))[0]!.rows).toEqual([['a']]);
});

test('the packed and unpacked sizes are checked before unpacking', async () => {
  expect(await readWorkbook(new Uint8Array(10_000_001), 'x')).toMatchObject({
    error: expect.stringContaining('10,000,000 bytes') as string,
  });
  const bytes = Buffer.from(zipSync({ 'xl/workbook.xml': strToU8('a') }, { level: 0 }));
  bytes.writeUInt32LE(60_000_000, bytes.indexOf('PK\u0001\u0002') + 24);
  expect(await readWorkbook(bytes, 'x')).toMatchObject({ error: expect.stringContaining('50,000,000 unpacked bytes') as string });
});

test('a damaged workbook is read or refused, and never throws', async () => {
  const bytes = zipSync(unzipSync(await writeWorkbook({ S: [['a', 1]] })), { level: 0 });
  await fc.assert(
    fc.property(fc.nat(bytes.length - 1), fc.nat(255), async (at, byte) => {
      const read = await readWorkbook(bytes.with(at, byte), 'x');
      expect(read.ok || read.error.startsWith('x')).toBe(true);
    }),
    { numRuns: 30 },
  );
});
