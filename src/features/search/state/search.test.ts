import { beforeEach, describe, expect, it } from 'vitest';
import type { SearchProgress, SearchResult } from '../job/search-types.ts';
import { useUiState } from '../../../ui/state/ui-state.ts';
import { useRunState } from '../../../ui/state/run-state.ts';
import { updateSearchRequest, DEFAULT_SEARCH_REQUEST, startSearch, stopSearch, useSearch } from './search.ts';
import { FakeJobWorker } from '../../../runtime/jobs/testing.ts';

const PROGRESS: SearchProgress = { seeds: 3, events: 900, inputs: 20, chosen: 12, millis: 400, marks: [['a', 0]] };
const EMPTY_RESULT: SearchResult = { stopped: false, progress: PROGRESS, found: null, small: null, play: null };

function startWithFakeWorker(): FakeJobWorker<'search'> {
  const worker = FakeJobWorker.install<'search'>();
  startSearch();
  return worker;
}

beforeEach(() => {
  updateSearchRequest(DEFAULT_SEARCH_REQUEST);
  useRunState.setState({ notices: [] });
});

describe('search', () => {
  it('starts the request and stores its progress and result', async () => {
    updateSearchRequest({ switchName: null, first: 5, last: 9 });
    const worker = startWithFakeWorker();
    expect(worker.input).toEqual({ protocol: 'multi-paxos', switchName: null, first: 5, last: 9 });
    worker.progress({ type: 'progress', progress: PROGRESS });
    expect(useSearch.getState()).toMatchObject({ stage: 'seeds', progress: PROGRESS });
    useUiState.setState({ drawer: 'search' });
    await worker.finish(EMPTY_RESULT);
    expect(useSearch.getState()).toMatchObject({ stage: 'done', result: EMPTY_RESULT });
    expect(useRunState.getState().notices).toEqual([]);
  });

  it('keeps the protocol and the rule switch consistent', () => {
    updateSearchRequest({ protocol: 'raft' });
    expect(useSearch.getState().request).toMatchObject({ protocol: 'raft', switchName: 'vote-twice' });
    updateSearchRequest({ switchName: 'amnesia' });
    expect(useSearch.getState().request).toMatchObject({ protocol: 'multi-paxos', switchName: 'amnesia' });
  });

  it('stays in the stopping state until the worker finishes', async () => {
    const worker = startWithFakeWorker();
    stopSearch();
    expect(worker.stopRequested).toBe(true);
    expect(useSearch.getState().stopping).toBe(true);
    await worker.finish({ ...EMPTY_RESULT, stopped: true });
    expect(useSearch.getState()).toMatchObject({ stage: 'done', stopping: false });
  });

  it('shows a notice if it finishes while another drawer is open', async () => {
    useUiState.setState({ drawer: 'disks' });
    await startWithFakeWorker().finish(EMPTY_RESULT);
    const [notice] = useRunState.getState().notices;
    expect(notice?.title).toBe('The search found nothing');
    notice?.action?.run();
    expect(useUiState.getState().drawer).toBe('search');
  });

  it('shows the error if it fails', async () => {
    await startWithFakeWorker().fail('Out of memory.');
    expect(useSearch.getState()).toMatchObject({ stage: 'failed', error: 'Out of memory.' });
  });
});
