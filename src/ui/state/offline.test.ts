import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { keepFiles, useOffline } from './offline.ts';
import { useRunState } from './run-state.ts';

type State = 'installing' | 'activated' | 'redundant';

class Worker extends EventTarget {
  state: State = 'installing';
  become(state: State): void {
    this.state = state;
    this.dispatchEvent(new Event('statechange'));
  }
}

/** Stubs a browser whose service worker reaches the given state on each registration attempt. */
function browser(ends: readonly State[], refusal?: string) {
  const left = [...ends];
  const register = vi.fn(async () => {
    const worker = new Worker();
    setTimeout(() => worker.become(left.shift()!), 100);
    return { active: null, waiting: null, installing: worker };
  });
  vi.stubGlobal('navigator', { serviceWorker: { register, controller: null } });
  vi.stubGlobal('document', { documentElement: { dataset: refusal === undefined ? {} : { refusal } } });
  vi.stubGlobal('location', { search: '', pathname: '/', hash: '' });
  return register;
}

describe('offline caching', () => {
  beforeEach(() => {
    vi.stubEnv('PROD', true);
    vi.useFakeTimers();
    vi.spyOn(console, 'info').mockReturnValue();
    useOffline.setState(false, true);
  });
  afterEach(() => {
    vi.useRealTimers();
    vi.unstubAllGlobals();
    vi.unstubAllEnvs();
    vi.restoreAllMocks();
  });

  it('reports offline readiness only after all files are cached', async () => {
    browser(['activated']);
    const done = keepFiles();
    await vi.advanceTimersByTimeAsync(50);
    expect(useOffline.getState()).toBe(false);
    await vi.advanceTimersByTimeAsync(100);
    await done;
    expect(useOffline.getState()).toBe(true);
  });

  it('retries after a network failure and eventually gives up', async () => {
    const register = browser(['redundant', 'redundant', 'activated']);
    void keepFiles();
    await vi.advanceTimersByTimeAsync(5000);
    expect(register).toHaveBeenCalledTimes(1);
    await vi.advanceTimersByTimeAsync(100_000);
    expect(register).toHaveBeenCalledTimes(3);
    expect(useOffline.getState()).toBe(true);

    useOffline.setState(false, true);
    const refused = browser(['redundant', 'redundant', 'redundant', 'redundant']);
    void keepFiles();
    await vi.advanceTimersByTimeAsync(3_600_000);
    expect(refused).toHaveBeenCalledTimes(4);
    expect(useOffline.getState()).toBe(false);
    expect(console.info).toHaveBeenCalledOnce();
  });

  it('shows a notice only if the server rejects the page request', async () => {
    browser(['activated', 'activated']);
    void keepFiles();
    await vi.advanceTimersByTimeAsync(1000);
    expect(useRunState.getState().notices).toEqual([]);
    browser(['activated'], '410');
    void keepFiles();
    await vi.advanceTimersByTimeAsync(1000);
    expect(useRunState.getState().notices).toMatchObject([{ id: 'refusal', text: expect.stringContaining('410') as string }]);
  });
});
