import { afterEach, expect, it, vi } from 'vitest';
import { mayHaveStoredRuns } from './store-names.ts';

const RUN = 'synod %2Fcourse%2F 2026-01-05T130000000 0123456789abcdef';

function stubStorage({ databases = [], directories = [], cacheNames = [] }: Readonly<Record<string, readonly string[]>>): void {
  vi.stubGlobal('indexedDB', { databases: async () => databases.map((name) => ({ name })) });
  vi.stubGlobal('navigator', { storage: { getDirectory: async () => ({ keys: () => directories }) } });
  vi.stubGlobal('caches', { keys: async () => cacheNames });
}

afterEach(() => void vi.unstubAllGlobals());

it.each([
  { databases: [RUN] },
  { databases: ['synod %2F'] },
  { databases: ['synod'] },
  { directories: [RUN] },
  { cacheNames: [`${RUN}-marker`] },
  { cacheNames: ['synod-marker'] },
])('finds a run of which only %j survives', async (storage) => {
  stubStorage(storage);
  expect(await mayHaveStoredRuns()).toBe(true);
});

it('ignores user content, the offline cache and other programs', async () => {
  stubStorage({ databases: ['synod.content', 'mail'], cacheNames: ['synod https://example.org/ 1'] });
  expect(await mayHaveStoredRuns()).toBe(false);
});

it('needs a list of the databases, but not the APIs that plain HTTP lacks', async () => {
  stubStorage({});
  vi.stubGlobal('navigator', {});
  vi.stubGlobal('caches', undefined);
  expect(await mayHaveStoredRuns()).toBe(false);
  vi.stubGlobal('indexedDB', {});
  expect(await mayHaveStoredRuns()).toBe(true);
});
