import { beforeEach, describe, expect, it } from 'vitest';
import type { RandomSearchProgress, RandomSearchResult } from '../job/search.ts';
import { useUiState } from '../../../../ui/state/ui-state.ts';
import { DEFAULT_CONFIG, type WorldConfig } from '../../../../core/sim/config/config.ts';
import { useRunState, type RunState } from '../../../../ui/state/engine/run-state.ts';
import { updateRandomSearchRequest, DEFAULT_RANDOM_SEARCH, startRandomSearch, stopRandomSearch, useRandomSearch } from './search.ts';
import { FakeJobWorker } from '../../../../runtime/jobs/testing.ts';

const PROGRESS: RandomSearchProgress = {
  seeds: 3,
  events: 900,
  inputs: 20,
  chosen: 12,
  millis: 400,
  unexercisedPairs: [],
  marks: [['a', 0]],
};
const EMPTY_RESULT: RandomSearchResult = { stopped: false, progress: PROGRESS, found: null, small: null, play: null };

async function startWithFakeWorker(): Promise<FakeJobWorker<'search'>> {
  const worker = FakeJobWorker.install<'search'>();
  startRandomSearch();
  // The worker starts after the open assignment has allowed the solver.
  await new Promise((resolve) => setTimeout(resolve));
  return worker;
}

beforeEach(() => {
  updateRandomSearchRequest(DEFAULT_RANDOM_SEARCH);
  useRunState.setState({ notices: [] });
});

describe('search', () => {
  it('starts the request and stores its progress and result', async () => {
    updateRandomSearchRequest({ switchName: null, first: 5, last: 9 });
    const worker = await startWithFakeWorker();
    expect(worker.input).toEqual({ protocol: 'multi-paxos', switchName: null, first: 5, last: 9 });
    worker.progress({ type: 'progress', progress: PROGRESS });
    expect(useRandomSearch.getState()).toMatchObject({ stage: 'seeds', progress: PROGRESS });
    useUiState.setState({ drawer: 'search' });
    await worker.finish(EMPTY_RESULT);
    expect(useRandomSearch.getState()).toMatchObject({ stage: 'done', result: EMPTY_RESULT });
    expect(useRunState.getState().notices).toEqual([]);
  });

  it('keeps the protocol and the rule switch consistent', () => {
    updateRandomSearchRequest({ protocol: 'raft' });
    expect(useRandomSearch.getState().request).toMatchObject({ protocol: 'raft', switchName: 'vote-twice' });
    updateRandomSearchRequest({ switchName: 'amnesia' });
    expect(useRandomSearch.getState().request).toMatchObject({ protocol: 'multi-paxos', switchName: 'amnesia' });
  });

  it('takes the rule that the user has turned off in the open run, until the user selects another', () => {
    const show = (id: string, config: Partial<WorldConfig>): unknown => {
      useRunState.setState({ run: { id }, frame: { config: { ...DEFAULT_CONFIG, ...config } } } as RunState);
      return useRandomSearch.getState().request;
    };
    expect(show('a', { switches: ['own-value'] })).toMatchObject({ switchName: 'own-value' });
    expect(show('a', { switches: ['own-value', 'amnesia'] })).toMatchObject({ switchName: 'amnesia' });
    updateRandomSearchRequest({ switchName: null });
    expect(show('a', { switches: ['own-value', 'amnesia'] })).toMatchObject({ switchName: null });
    expect(show('b', { switches: ['own-value'] })).toMatchObject({ switchName: 'own-value' });
    expect(show('c', { protocol: 'raft', switches: ['vote-twice'] })).toMatchObject({ protocol: 'raft', switchName: 'vote-twice' });
    useRunState.setState({ run: null, frame: null });
  });

  it('stays in the stopping state until the worker finishes', async () => {
    const worker = await startWithFakeWorker();
    stopRandomSearch();
    expect(worker.stopRequested).toBe(true);
    expect(useRandomSearch.getState().stopping).toBe(true);
    await worker.finish({ ...EMPTY_RESULT, stopped: true });
    expect(useRandomSearch.getState()).toMatchObject({ stage: 'done', stopping: false });
  });

  it('shows a notice if it finishes while another drawer is open', async () => {
    useUiState.setState({ drawer: 'disks' });
    await (await startWithFakeWorker()).finish(EMPTY_RESULT);
    const [notice] = useRunState.getState().notices;
    expect(notice?.title).toBe('Random testing found no failure');
    notice?.action?.run();
    expect(useUiState.getState().drawer).toBe('search');
  });

  it('shows the error if it fails', async () => {
    await (await startWithFakeWorker()).fail('Out of memory.');
    expect(useRandomSearch.getState()).toMatchObject({ stage: 'failed', error: 'Out of memory.' });
  });
});
