// For tests: the engine as it may be one day, of the next version and with other behaviour.
import { vi } from 'vitest';
import type * as prng from '../../base/prng.ts';
import type * as version from '../../core/trace/version.ts';

/** What `load` imports, in a later Synod. */
export async function inLaterSynod<T>(load: () => Promise<T>): Promise<T> {
  vi.resetModules();
  vi.doMock('../trace/version.ts', async (original) => {
    const today = await original<typeof version>();
    return { ...today, ENGINE_VERSION: today.ENGINE_VERSION + 1 };
  });
  // Every random choice is another one.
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
