import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { jsonChecksum } from '../../../base/json.ts';
import { isBackupFile, MAX_BACKUP_BYTES, readBackup, writeBackup, type BackupFileContents } from './backup-file.ts';

const BACKUP: BackupFileContents = {
  site: '/größe/',
  browser: 'b',
  savedAt: 5,
  positions: [['a', { session: 's', branch: 1, at: 0, movedAt: 4 }]],
  runs: [{ id: 'a' }],
  items: [
    ['lesson/own-1', { name: 'a', text: '# “Grüße”\u00a0日本語 🙂\r\n' }],
    ['practice/A1', { right: 1, wrong: 2 }],
  ],
  drafts: [],
  preferences: { theme: 'dark' },
};
const TEXT = await writeBackup(BACKUP).text();
const read = (text: string): ReturnType<typeof readBackup> => readBackup(new Blob([text]));

it('computes the checksums that existing backups contain', () => {
  expect(jsonChecksum({ b: [1, 'ü'], a: null })).toMatchInlineSnapshot(`"03a65e2f6a3e38"`);
});

it.each([
  ['as written', TEXT],
  ['with a BOM and CRLF', `\ufeff${TEXT.replaceAll('\n', '\r\n')}`],
  ['reformatted', JSON.stringify(JSON.parse(TEXT), null, 2)],
  ['in UTF-16', new Uint8Array(Buffer.from(`\ufeff${TEXT}`, 'utf16le'))],
])('reads a backup %s', async (_, content) => {
  const file = new Blob([content]);
  expect([await isBackupFile(file), await readBackup(file)]).toEqual([true, { ok: true, value: { ...BACKUP, damaged: 0 } }]);
});

it('reports why a backup was rejected', async () => {
  expect(await read(TEXT.slice(0, -20))).toMatchObject({ error: expect.stringContaining('incomplete') });
  expect(await read(TEXT.replace('"version":3', '"version":4'))).toMatchObject({ error: expect.stringContaining('newer version') });
  expect(await readBackup({ size: MAX_BACKUP_BYTES + 1 } as Blob)).toMatchObject({ error: expect.stringContaining('500 MB') });
});

it('names the line of a syntax error, and refuses deep nesting', async () => {
  expect(await read(TEXT.replace('"runs":[', '"runs":[,'))).toMatchObject({
    error: expect.stringMatching(/^The backup, line 8, column 9/),
  });
  expect(await read(TEXT.replace('"runs":', '"runs":' + '['.repeat(200)))).toMatchObject({ error: expect.stringContaining('too deeply') });
});

it('refuses millions of empty objects', { tags: ['soak'] }, async () => {
  const dense = TEXT.replace('"runs":[', `"runs":[${'{},'.repeat(2_000_000)}`);
  expect(await read(dense)).toMatchObject({ error: expect.stringContaining('too many objects') });
});

it('returns only intact entries of a corrupted file, and counts the others', { tags: ['slow'] }, async () => {
  await fc.assert(
    fc.property(fc.nat(TEXT.length), fc.nat(5), fc.string({ maxLength: 3 }), async (at, removed, inserted) => {
      const result = await read(TEXT.slice(0, at) + inserted + TEXT.slice(at + removed));
      if (!result.ok) return;
      const { runs, items, positions, damaged } = result.value;
      expect([...BACKUP.runs, ...BACKUP.items]).toEqual(expect.arrayContaining([...runs, ...items]));
      expect(runs.length + items.length + damaged).toBeOneOf([3, 4 - positions.length]);
    }),
    { numRuns: 500 },
  );
});

it('keeps the drafts of forms', async () => {
  const backup = { ...BACKUP, drafts: [['assignment', { title: 'Homework' }] as const] };
  expect(await readBackup(writeBackup(backup))).toEqual({ ok: true, value: { ...backup, damaged: 0 } });
});
