// @module-tag slow
// Starts Vite's preview server with the project's configuration, as `npm start` does.
import type { AddressInfo } from 'node:net';
import { createLogger, preview } from 'vite';
import { expect, it, onTestFinished } from 'vitest';
import { setUpTempFolder } from '../../src/cli/testing.ts';

const { folder, at } = setUpTempFolder();

async function serve(port: number, outDir = folder): Promise<{ readonly port: number; readonly warnings: string[] }> {
  const warnings: string[] = [];
  const customLogger = { ...createLogger('silent'), warn: (message: string) => void warnings.push(message) };
  const server = await preview({ customLogger, build: { outDir }, preview: { host: '127.0.0.1', port } });
  onTestFinished(() => server.close());
  return { port: (server.httpServer.address() as AddressInfo).port, warnings };
}

it('serves on another port if the requested one is busy, and warns that the stored runs are not shown', async () => {
  const first = await serve(0);
  const second = await serve(first.port);
  expect(second.port).not.toBe(first.port);
  expect(first.warnings).toEqual([]);
  expect(second.warnings).toEqual([expect.stringMatching(`^Port ${first.port} is in use.* will not show the runs stored for that port`)]);
});

it('does not start without a built page', async () => {
  await expect(serve(0, at('missing'))).rejects.toThrow('does not exist');
});
