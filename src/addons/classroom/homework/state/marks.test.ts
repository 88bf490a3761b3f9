import { expect, it } from 'vitest';
import { applyContentImport } from '../../../../ui/state/content/content-items.ts';
import { readBackup, writeBackup } from '../../../../features/runs/state/backup-file.ts';
import { NO_MARK } from '../gradebook/scores.ts';
import { listMarkKeys, readMark } from './marks.ts';
import { unwrapOrReject } from '../../../../runtime/host/rejected-error.ts';

function markKeyOf(student: string, possibleLogins: readonly string[] = [], items = new Map<string, unknown>()): string {
  const uploader = { student, studentId: possibleLogins[0] ?? '', studentKey: student, possibleLogins };
  return listMarkKeys('mark/1', [{ ...uploader, owner: student, graded: null }], items)[0]!.markKey;
}

it('restores marks from a backup, and keeps the points and comments that the browser already has', async () => {
  const keys = ['Ada', 'Ben', 'Cem'].map((student) => markKeyOf(student));
  const saved = { points: 1.5, comment: 'Schön', idAccepted: true };
  const backup = unwrapOrReject(await readBackup(writeBackup({ runs: [], items: keys.map((key) => [key, saved]), preferences: {} })));
  const items = new Map<string, unknown>([
    [keys[1]!, { ...NO_MARK, comment: 'Later' }],
    [keys[2]!, { ...NO_MARK, points: 0 }],
  ]);
  for (const [key, value] of backup.items) applyContentImport(items, key, value);
  expect(keys.map((key) => readMark(items, key))).toEqual([saved, { ...saved, comment: 'Later' }, { ...saved, points: 0 }]);
});

it('finds a mark that was stored under the last word of a Blackboard login', () => {
  const keyOf = (studentId: string, items = new Map<string, unknown>()): string => markKeyOf(studentId, [studentId, 'smith'], items);
  expect(keyOf('jane_smith')).not.toBe(keyOf('john_smith'));
  expect(keyOf('jane_smith', new Map([[keyOf('smith'), NO_MARK]]))).toBe(keyOf('smith'));
});
