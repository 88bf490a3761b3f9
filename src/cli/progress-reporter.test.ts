import { afterEach, expect, it, vi } from 'vitest';
import { withProgress } from './progress-reporter.ts';

afterEach(() => vi.restoreAllMocks());

it.each([
  [{}, null, 'task: 50,000 events\n'],
  [{ unit: 'lines' }, null, 'task: 50,000 lines\n'],
  [{ unit: 'states' }, 80_000, 'task: 50,000 of 80,000 states\n'],
] as const)('names the unit of its counts with the options %j', async (options, total, line) => {
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  await withProgress('task', true, (reporter) => Promise.resolve(reporter.report(50_000, total)), options);
  expect(write.mock.calls).toEqual([[line]]);
});
