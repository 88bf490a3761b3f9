// Tests exporting a stored run as a trace without executing it.
import { expect, it } from 'vitest';
import { recoverRunAsTrace } from './rescue-run.ts';
import { FakeBrowserStorage, HostTestPage } from '../../../runtime/host/testing.ts';

async function storeTestRun(): Promise<{ device: FakeBrowserStorage; digest: unknown }> {
  const device = new FakeBrowserStorage();
  const page = await HostTestPage.open(device);
  await page.request('play', { speed: 1 });
  await page.advance(900);
  await page.request('pause');
  await page.request('input', { input: { kind: 'crash', node: 1 } });
  await page.request('step', { unit: 'message', direction: 1 });
  return { device, digest: await page.request('digest') };
}

async function rescueAndReopen(device: FakeBrowserStorage): Promise<unknown> {
  const found = await recoverRunAsTrace(device.platform());
  if (!found.ok) throw new Error(found.error);
  const page = await HostTestPage.open();
  expect(await page.request('open-trace', found.value)).toEqual({ note: null });
  return page.request('digest');
}

it('rescues the same run from the database', { tags: ['slow'] }, async () => {
  const { device, digest } = await storeTestRun();
  expect(await rescueAndReopen(device)).toEqual(digest);
});

it('rescues the same run from the backup journal if the database cannot be read', { tags: ['slow'] }, async () => {
  const { device, digest } = await storeTestRun();
  device.wrap = (durable) => ({ ...durable, load: () => Promise.reject(new Error('It is damaged.')) });
  expect(await rescueAndReopen(device)).toEqual(digest);
});

it('returns an error if nothing can be read', async () => {
  expect(await recoverRunAsTrace(new FakeBrowserStorage().platform())).toEqual({ ok: false, error: 'No data is stored for this run.' });
});
