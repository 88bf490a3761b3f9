import type { WriteSheet } from 'hucre';
import { writeXlsx } from 'hucre/xlsx';
import { expect, it } from 'vitest';
import { readTableFile } from './read-table-file.ts';

const LOGS = [
  ['Node', 1, 2],
  ['S1', 1, 2],
  ['S2', 1],
  ['S3', 1],
];

/** Returns the logs and the notes, the text of rows of messages, or the error. */
async function read(sheet: Partial<WriteSheet>): Promise<string> {
  const result = (await readTableFile(await writeXlsx({ sheets: [{ name: 'Logs', rows: LOGS, ...sheet }] }), 'quiz.xlsx', 'raft'))!;
  if (!result.ok) return result.error;
  if ('messageText' in result.value) return result.value.messageText;
  return [...result.value.grid.cells.map((row) => row.join('')), ...result.value.reading.notes.slice(1)].join(' ');
}

it('repeats a merged entry, but not a merged title', { tags: ['slow'] }, async () => {
  const merges = [
    { startRow: 0, startCol: 0, endRow: 0, endCol: 2 },
    { startRow: 2, startCol: 2, endRow: 3, endCol: 3 },
  ];
  expect(await read({ rows: [['Quiz 2'], ...LOGS], merges })).toMatch(/^122 122 1 .*each .*: C3:D4\. .*only .*: A1:C1\.$/);
});

it('delivers a merged message once to each acceptor', async () => {
  const rows = [['S1', 'p1', null, 'a1A'], ['S2']];
  expect(await read({ rows, merges: [{ startRow: 0, startCol: 1, endRow: 1, endCol: 2 }] })).toMatch(
    /^S1\tp1\t\ta1A\nS2\tp1\t\t\n# Merged/,
  );
});

it('omits and names hidden rows and columns', async () => {
  const hidden = { rowDefs: new Map([[3, { hidden: true }]]), columns: [{}, {}, { hidden: true }] };
  expect(await read(hidden)).toBe('1 1 Ignored hidden rows: 4. Ignored hidden columns: C.');
});

it.each([
  { value: 2, style: { font: { strikethrough: true } } },
  { richText: [{ text: '1', font: { strikethrough: true } }, { text: '2' }] },
])('refuses struck text in a visible cell: %j', async (cell) => {
  const cells = new Map([['1,2', cell]]);
  expect(await read({ cells })).toContain('cell C2: found text that is struck through');
  expect(await read({ cells, columns: [{}, {}, { hidden: true }] })).toMatch(/^1 1 1 /);
});

it.each([
  ['What happens if the leader crashes after Phase 1?', 'looks like prose'],
  ['I have 5 nodes, and S1 is the leader.\nS2 has accepted x in ballot 3, but S3 has not.\nThanks', 'looks like prose'],
  ['Suppose that the log of S1 is [1:x 2:y]. What does\nthe new leader do with slot 3?', 'looks like prose'],
  ['领导者崩溃以后会发生什么？', 'looks like prose'],
  ['gantt\ntitle Leaders\nS1 : 1, 3\nS2 : 3, 5', 'is a Mermaid chart'],
  ['```mermaid\nstateDiagram-v2\nP1 --> A1: Prepare(1)\nA1 --> P1: Promise(1)\n```', 'is a Mermaid chart'],
  ['from_micros,events,syncs\n0,12,3\n100,20,4', 'Line 1: found the headings'],
  ['[InternetShortcut]\r\nURL=https://example.org/#trace=abc', 'was not recognized'],
  ['%PDF-1.4\n1 0 obj\n<< /Type /Catalog >>\nendobj\nxref\n0 1\ntrailer\n%%EOF', 'was not recognized'],
  ['<html><body><pre>\nS1: 1 1 2\nS2: 1 1\n</pre></body></html>', 'found markup'],
  ['{\\rtf1\\ansi\n\\pard S1: 1 1 2\\par\nS2: 1 1\\par\n}', 'Line 1: found “{\\rtf1'],
])('says that %j is no table', async (text, error) => {
  const result = await readTableFile(new TextEncoder().encode(text), 'notes.txt', 'raft');
  expect(result).toMatchObject({ error: expect.stringContaining(error) as string });
});
