import { expect, it } from 'vitest';
import { describeRecordStorage } from './describe-storage.ts';

const runWith = (verifiedRowCount: number | null, readOnly = false) =>
  ({ storage: { kind: 'indexeddb', commits: 1, rows: 9, verifiedRowCount }, readOnly }) as const;

it('says that the drawn records are stored only at the latest event', () => {
  expect(describeRecordStorage(runWith(null), 'stored', true)).toBe('The synced records are stored in IndexedDB.');
  expect(describeRecordStorage(runWith(null), 'stored', false)).toBe('IndexedDB has the synced records as of the latest step.');
});

it('counts the records that were verified', () => {
  expect(describeRecordStorage(runWith(1200), 'stored', true)).toContain('On reopening, 1,200 were read and verified.');
});

it('claims nothing if the browser may discard the run, or if another tab writes it', () => {
  for (const status of ['partitioned', 'temporary', 'standalone', 'memory'] as const)
    expect(describeRecordStorage(runWith(9), status, true)).not.toMatch(/IndexedDB|verified/);
  expect(describeRecordStorage(runWith(9, true), 'stored', true)).toBe('');
});
