// Tests exporting a stored run as a trace without executing it.
import { expect, it } from 'vitest';
import { rescued } from './rescue-run.ts';
import { Device, Page } from '../../../runtime/host/testing.ts';

async function played(): Promise<{ device: Device; digest: unknown }> {
  const device = new Device();
  const page = await Page.open(device);
  await page.ask('play', { speed: 1 });
  await page.pass(900);
  await page.ask('pause');
  await page.ask('input', { input: { kind: 'crash', node: 1 } });
  await page.ask('step', { unit: 'message', direction: 1 });
  return { device, digest: await page.ask('digest') };
}

async function reopened(device: Device): Promise<unknown> {
  const found = await rescued(device.platform());
  if ('error' in found) throw new Error(found.error);
  const page = await Page.open();
  expect(await page.ask('open-trace', found)).toEqual({ note: null });
  return page.ask('digest');
}

it('rescues the same run from the database', async () => {
  const { device, digest } = await played();
  expect(await reopened(device)).toEqual(digest);
});

it('rescues the same run from the backup journal if the database cannot be read', async () => {
  const { device, digest } = await played();
  device.wrap = (durable) => ({ ...durable, load: () => Promise.reject(new Error('It is damaged.')) });
  expect(await reopened(device)).toEqual(digest);
});

it('returns an error if nothing can be read', async () => {
  expect(await rescued(new Device().platform())).toEqual({ error: 'Nothing is stored of this run.' });
});
