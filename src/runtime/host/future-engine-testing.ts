// Test helper that simulates a future engine with the next version number and different behavior.
import { vi } from 'vitest';
import type * as prng from '../../base/prng.ts';
import type * as version from '../../core/sim/engines.ts';

/** Runs `load` so that its imports use the simulated future engine. */
export async function importWithMockNextEngine<T>(load: () => Promise<T>): Promise<T> {
  vi.resetModules();
  vi.doMock('../../core/sim/engines.ts', async (original) => {
    const actual = await original<typeof version>();
    const next = actual.ENGINE_VERSION + 1;
    return {
      ...actual,
      ENGINE_VERSION: next,
      BUILT_IN_ENGINES: [next],
      newestEngineWith: () => next,
      isFrozenEngine: (engine: number) => engine < next,
    };
  });
  // Offset the seed so that random choices differ.
  vi.doMock('../../base/prng.ts', async (original) => {
    const actual = await original<typeof prng>();
    return { ...actual, makeRandomStream: (seed: number, name: string) => actual.makeRandomStream(seed + 1, name) };
  });
  try {
    await import('../../protocols/register/all.ts');
    return await load();
  } finally {
    vi.doUnmock('../../core/sim/engines.ts');
    vi.doUnmock('../../base/prng.ts');
    vi.resetModules();
    await import('../../protocols/register/all.ts'); // Later dynamic imports get new modules, with empty registries.
  }
}
