import { readFileSync } from 'node:fs';
import { expect, test } from '../support/lab.ts';

const WITNESS_DISCARDS_ENTRIES = readFileSync('src/protocols/testdata/witness-discards-entries.txt', 'utf8');

test('a run of engine 6 shows its violation of I14, although it has not stopped', async ({ lab, page }) => {
  await lab.openWorld(`engine 6\n${WITNESS_DISCARDS_ENTRIES}`);
  await expect(page.getByRole('region', { name: 'Run status' })).toContainText(/Violated at event .*\(I14\)/);
  await lab.openDrawer('Invariants');
  const details = page.getByRole('region', { name: 'Recoverable log (I14) is violated' });
  await expect(details).toContainText('The Phase 1 quorum of n2 and n3 cannot rebuild slot 1 from its disks.');
});
