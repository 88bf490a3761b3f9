// Test helper that simulates a future engine with the next version number and different behavior.
import { vi } from 'vitest';
import type * as prng from '../../base/prng.ts';
import type * as version from '../../core/trace/version.ts';

/** Runs `load` so that its imports use the simulated future engine. */
export async function inLaterSynod<T>(load: () => Promise<T>): Promise<T> {
  vi.resetModules();
  vi.doMock('../trace/version.ts', async (original) => {
    const today = await original<typeof version>();
    return { ...today, ENGINE_VERSION: today.ENGINE_VERSION + 1 };
  });
  // Offset the seed so that random choices differ.
  vi.doMock('../base/prng.ts', async (original) => {
    const today = await original<typeof prng>();
    return { ...today, makeStream: (seed: number, name: string) => today.makeStream(seed + 1, name) };
  });
  try {
    return await load();
  } finally {
    vi.doUnmock('../../core/trace/version.ts');
    vi.doUnmock('../../base/prng.ts');
    vi.resetModules();
  }
}
