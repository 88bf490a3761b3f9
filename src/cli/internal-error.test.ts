import { expect, it, onTestFinished, vi } from 'vitest';
import { World } from '../core/sim/index.ts';
import { runCli } from './testing.ts';

it('a bug exits with 70, and prints its details', async () => {
  const digest = vi.spyOn(World.prototype, 'digest').mockImplementation(() => {
    throw new TypeError('A planted bug');
  });
  onTestFinished(() => digest.mockRestore());
  expect(await runCli(['run', '-'], 'cluster 3\nrun 1s')).toMatchObject({
    code: 70,
    err: expect.stringContaining('TypeError: A planted bug'),
  });
});
