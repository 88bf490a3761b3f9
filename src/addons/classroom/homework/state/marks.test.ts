import { expect, it } from 'vitest';
import { applyContentImport } from '../../../../ui/state/content/content-items.ts';
import { readBackup, writeBackup } from '../../../../features/runs/state/backup-file.ts';
import { NO_MARK } from '../gradebook/scores.ts';
import { readMark } from './marks.ts';
import { unwrapOrReject } from '../../../../runtime/host/rejected-error.ts';

it('restores marks from a backup, and keeps the points and comments that the browser already has', async () => {
  const keys = ['mark/1-a', 'mark/1-b', 'mark/1-c'];
  const saved = { points: 1.5, comment: 'Schön', idAccepted: true };
  const backup = unwrapOrReject(
    await readBackup(
      writeBackup({ site: '/', positions: [], drafts: [], runs: [], items: keys.map((key) => [key, saved]), preferences: {} }),
    ),
  );
  const items = new Map<string, unknown>([
    [keys[1]!, { ...NO_MARK, comment: 'Later' }],
    [keys[2]!, { ...NO_MARK, points: 0 }],
  ]);
  for (const [key, value] of backup.items) applyContentImport(items, key, value);
  expect(keys.map((key) => readMark(items, key))).toEqual([saved, { ...saved, comment: 'Later' }, { ...saved, points: 0 }]);
});
