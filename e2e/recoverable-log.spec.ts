import { expect, test } from './lab.ts';

const WITNESS_DISCARDS_ENTRIES = `title A witness discards entries
engine 6
cluster 3 witnesses=1
timeout n1
run until leader n1
crash n2
run until truncated 50 on n1
crash n3
run 1s
restart n3
run 1s`;

test('a run of engine 6 shows its violation of I14, although it has not stopped', async ({ lab, page }) => {
  await lab.openWorld(WITNESS_DISCARDS_ENTRIES);
  await lab.button(/^Invariant violated: .*\(I14\)\. Open the invariants/).click();
  const details = page.getByRole('region', { name: 'Recoverable log (I14) is violated' });
  await expect(details).toContainText('The Phase 1 quorum of n2 and n3 cannot rebuild slot 1 from its disks.');
});
