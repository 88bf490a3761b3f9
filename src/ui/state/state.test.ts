import { describe, expect, it } from 'vitest';
import type { RunViewModel } from '../../runtime/host/protocol.ts';
import { parsePreferences } from './persistence/preferences.ts';
import { coalesceCalls } from './page/throttle.ts';
import { useRunState } from './engine/run-state.ts';
import { hasUnsavedWork, markRunSaved } from './runs/unsaved-changes.ts';

describe('stored preferences', () => {
  it('keeps valid fields and drops invalid ones independently', () => {
    expect(
      parsePreferences({ theme: 'dark', presenter: 'yes', closed: ['log', 'nonsense'], layout: { main: { stage: 58 } }, extra: 1 }),
    ).toEqual({
      theme: 'dark',
      layout: { main: { stage: 58 } },
    });
    expect(parsePreferences(null)).toEqual({});
    expect(parsePreferences('x')).toEqual({});
  });
});

describe('coalesceCalls', () => {
  it('runs the first call and only the newest of the queued calls', async () => {
    const calls: number[] = [];
    const finish: (() => void)[] = [];
    const call = coalesceCalls((n: number) => {
      calls.push(n);
      return new Promise<void>((resolve) => finish.push(resolve));
    });
    const all = Promise.all([call(1), call(2), call(3)]);
    finish[0]!();
    await Promise.resolve();
    await Promise.resolve();
    finish[1]!();
    await all;
    expect(calls).toEqual([1, 3]);
  });

  it('accepts calls after a failure', async () => {
    const call = coalesceCalls((n: number) => (n === 1 ? Promise.reject(new Error('no')) : Promise.resolve()));
    await expect(call(1)).rejects.toThrow('no');
    await expect(call(2)).resolves.toBeUndefined();
  });
});

describe('unsaved work', () => {
  const played = { session: 's', tipEvent: 1561, readOnly: false, work: { title: 'a' }, touched: false } as RunViewModel;
  const acted = { ...played, work: { title: 'a', actions: 'b' }, touched: true };
  const isUnsaved = (run: RunViewModel | null): boolean => {
    useRunState.setState({ run });
    return hasUnsavedWork();
  };

  it('exists only in a run of this tab that has work', () => {
    expect([null, played, { ...acted, readOnly: true }, acted].map(isUnsaved)).toEqual([false, false, false, true]);
  });

  it('ends with saving, and starts again with further work or another run', () => {
    useRunState.setState({ run: acted });
    markRunSaved();
    const later = [{ tipEvent: 9000 }, { work: { ...acted.work, code: 'c' } }, { session: 't' }];
    expect(later.map((change) => isUnsaved({ ...acted, ...change }))).toEqual([false, true, true]);
  });
});
