import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { enableOfflineCache, useOfflineStatus } from './offline.ts';
import { useRunState } from '../engine/run-state.ts';

type State = 'installing' | 'activated' | 'redundant';

class Worker extends EventTarget {
  state: State = 'installing';
  become(state: State): void {
    this.state = state;
    this.dispatchEvent(new Event('statechange'));
  }
}

/** Stubs a browser whose service worker reaches the given state on each registration attempt. */
function stubBrowser(finalStates: readonly State[], refusal?: string) {
  const remaining = [...finalStates];
  const register = vi.fn(async () => {
    const worker = new Worker();
    setTimeout(() => worker.become(remaining.shift()!), 100);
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
    useOfflineStatus.setState('unsupported', true);
  });
  afterEach(() => {
    vi.useRealTimers();
    vi.unstubAllGlobals();
    vi.unstubAllEnvs();
    vi.restoreAllMocks();
  });

  it('reports offline readiness only after all files are cached', async () => {
    stubBrowser(['activated']);
    const done = enableOfflineCache(Promise.resolve());
    await vi.advanceTimersByTimeAsync(3050);
    expect(useOfflineStatus.getState()).toBe('copying');
    await vi.advanceTimersByTimeAsync(100);
    await done;
    expect(useOfflineStatus.getState()).toBe('ready');
  });

  it('registers nothing until the page has loaded, and the first steps have had their time', async () => {
    const register = stubBrowser(['activated']);
    void enableOfflineCache(new Promise((resolve) => setTimeout(resolve, 60_000)));
    await vi.advanceTimersByTimeAsync(62_000);
    expect(register).not.toHaveBeenCalled();
    await vi.advanceTimersByTimeAsync(2000);
    expect(register).toHaveBeenCalledOnce();
  });

  it('retries after a network failure and eventually gives up', async () => {
    const register = stubBrowser(['redundant', 'redundant', 'activated']);
    void enableOfflineCache(Promise.resolve());
    await vi.advanceTimersByTimeAsync(5000);
    expect(register).toHaveBeenCalledTimes(1);
    await vi.advanceTimersByTimeAsync(100_000);
    expect(register).toHaveBeenCalledTimes(3);
    expect(useOfflineStatus.getState()).toBe('ready');

    useOfflineStatus.setState('unsupported', true);
    const alwaysFailing = stubBrowser(['redundant', 'redundant', 'redundant', 'redundant']);
    void enableOfflineCache(Promise.resolve());
    await vi.advanceTimersByTimeAsync(3_600_000);
    expect(alwaysFailing).toHaveBeenCalledTimes(4);
    expect(useOfflineStatus.getState()).toBe('failed');
    expect(console.info).toHaveBeenCalledOnce();
  });

  it('shows a notice only if the server rejects the page request', async () => {
    stubBrowser(['activated', 'activated']);
    void enableOfflineCache(Promise.resolve());
    await vi.advanceTimersByTimeAsync(1000);
    expect(useRunState.getState().notices).toEqual([]);
    stubBrowser(['activated'], '410');
    void enableOfflineCache(Promise.resolve());
    await vi.advanceTimersByTimeAsync(1000);
    expect(useRunState.getState().notices).toMatchObject([{ id: 'refusal', text: expect.stringContaining('410') as string }]);
  });
});
