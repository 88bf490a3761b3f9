// Tests exporting a stored run as a trace without executing it.
import { expect, it } from 'vitest';
import { recoverRunAsTrace } from './rescue-run.ts';
import { TestDevice, TestPage } from '../../../runtime/host/testing.ts';

async function storeTestRun(): Promise<{ device: TestDevice; digest: unknown }> {
  const device = new TestDevice();
  const page = await TestPage.open(device);
  await page.request('play', { speed: 1 });
  await page.advance(900);
  await page.request('pause');
  await page.request('input', { input: { kind: 'crash', node: 1 } });
  await page.request('step', { unit: 'message', direction: 1 });
  return { device, digest: await page.request('digest') };
}

async function rescueAndReopen(device: TestDevice): Promise<unknown> {
  const found = await recoverRunAsTrace(device.platform());
  if (!found.ok) throw new Error(found.error);
  const page = await TestPage.open();
  expect(await page.request('open-trace', found.value)).toEqual({ note: null });
  return page.request('digest');
}

it('rescues the same run from the database', async () => {
  const { device, digest } = await storeTestRun();
  expect(await rescueAndReopen(device)).toEqual(digest);
});

it('rescues the same run from the backup journal if the database cannot be read', async () => {
  const { device, digest } = await storeTestRun();
  device.wrap = (durable) => ({ ...durable, load: () => Promise.reject(new Error('It is damaged.')) });
  expect(await rescueAndReopen(device)).toEqual(digest);
});

it('returns an error if nothing can be read', async () => {
  expect(await recoverRunAsTrace(new TestDevice().platform())).toEqual({ ok: false, error: 'Nothing is stored of this run.' });
});
