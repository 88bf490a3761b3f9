// Checks across features that results and notices end with their run.
// @module-tag slow
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { DEFAULT_CONFIG } from '../core/sim/index.ts';
import { startExploring, useExploration } from '../addons/verification/explore/state/exploration.ts';
import { playCounterexample, startRandomSearch, useRandomSearch } from '../addons/verification/search/state/search.ts';
import { useWhatIf } from '../addons/experiments/what-if/state/what-if.ts';
import { engine } from '../ui/state/engine/engine-client.ts';
import { useLinearizabilityCheck } from '../ui/state/engine/history-check.ts';
import { showNotice } from '../ui/state/page/notices.ts';
import { openScenarioPaused } from '../ui/state/runs/open-run.ts';
import { useRunState, type PageNotice } from '../ui/state/engine/run-state.ts';
import { setUrlParam, useUrlParams } from '../ui/state/sharing/url-params.ts';

const { jobSignals } = vi.hoisted(() => ({ jobSignals: [] as AbortSignal[] }));
vi.mock('../runtime/jobs/run-job.ts', () => ({
  runJob: (_name: string, _request: unknown, { signal }: { readonly signal: AbortSignal }) => {
    jobSignals.push(signal);
    return new Promise((_, reject) => signal.addEventListener('abort', () => reject(new Error('Canceled'))));
  },
}));

const request = vi.spyOn(engine, 'request');
const openAnotherRun = (): Promise<unknown> => openScenarioPaused('Another run', 'cluster 3', { confirm: false });
const notify = (id: string, tone: PageNotice['tone'] = 'info'): void => showNotice({ id, tone, title: id, text: '' });
const noticeIds = (): string[] => useRunState.getState().notices.map((n) => n.id);

beforeEach(() => {
  jobSignals.length = 0;
  request.mockReset().mockResolvedValue({ text: '' } as never);
  useRunState.setState({
    notices: [],
    run: { storage: { kind: 'indexeddb' }, bookmarks: [], branches: [{ id: 1, current: true }] } as never,
    frame: { event: 0, at: 0, config: DEFAULT_CONFIG } as never,
  });
});

describe('opening another run', () => {
  it('cancels the model checker and random testing', async () => {
    startRandomSearch();
    void startExploring();
    await vi.waitFor(() => expect(jobSignals).toHaveLength(2));
    await openAnotherRun();
    expect(jobSignals.map((signal) => signal.aborted)).toEqual([true, true]);
    expect(useExploration.getState()).toMatchObject({ stage: 'idle', from: null });
    expect(useRandomSearch.getState()).toMatchObject({ stage: 'idle', activeRequest: null });
  });

  it('clears the linearizability report and the what-if comparison', async () => {
    useLinearizabilityCheck.setState({ report: {} as never });
    useWhatIf.setState({ stage: 'choosing', actions: [] });
    setUrlParam('what-if', 'protocol=raft');
    await openAnotherRun();
    expect(useLinearizabilityCheck.getState().report).toBeNull();
    expect(useWhatIf.getState().actions).toBeNull();
    expect(useUrlParams.getState()).toEqual({});
  });

  it('keeps a counterexample while it is played, but not afterward', async () => {
    useRandomSearch.setState({ stage: 'done', result: { play: { title: 'Seed 7', scenario: 'cluster 3', at: 0 } } as never });
    expect(await playCounterexample('start')).toEqual({ ok: true });
    expect(useRandomSearch.getState().stage).toBe('done');
    await openAnotherRun();
    expect(useRandomSearch.getState().result).toBeNull();
  });

  it('dismisses notices, except those about the new run or about unsaved data', async () => {
    for (const id of ['saved', 'engine', 'storage-rebuilt', 'storage-memory', 'deleted:7']) notify(id);
    notify('backup', 'error');
    request.mockImplementationOnce((() => Promise.resolve(notify('engine'))) as never);
    await openAnotherRun();
    expect(noticeIds()).toEqual(['storage-memory', 'deleted:7', 'backup', 'engine']);
  });

  it('changes nothing if it fails', async () => {
    notify('saved');
    startRandomSearch();
    request.mockRejectedValueOnce(new Error('Line 1 is invalid.'));
    await openAnotherRun();
    expect(noticeIds()).toEqual(['saved', 'open']);
    expect(useRandomSearch.getState().stage).toBe('seeds');
    expect(useRunState.getState().pendingOpens).toBe(0);
  });
});
