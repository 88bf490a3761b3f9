import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { SearchWorkerMessage, SearchProgress, SearchResult, SearchWorkerRequest } from '../job/search-types.ts';
import { useUiState } from '../../../ui/state/ui-state.ts';
import { useRunState } from '../../../ui/state/run-state.ts';
import { updateSearchRequest, DEFAULT_SEARCH_REQUEST, isSearching, startSearch, stopSearch, useSearch } from './search.ts';
import type { SearchWorker } from '../../../ui/state/worker-factories.ts';

const PROGRESS: SearchProgress = { seeds: 3, events: 900, inputs: 20, chosen: 12, millis: 400, marks: [['a', 0]] };
const EMPTY_RESULT: SearchResult = { stopped: false, progress: PROGRESS, found: null, small: null, play: null };

class FakeWorker implements SearchWorker {
  readonly received: SearchWorkerRequest[] = [];
  ended = false;
  onmessage: SearchWorker['onmessage'] = null;
  onerror: SearchWorker['onerror'] = null;
  postMessage(message: SearchWorkerRequest): void {
    this.received.push(message);
  }
  terminate(): void {
    this.ended = true;
  }
  emit(message: SearchWorkerMessage): void {
    this.onmessage?.({ data: message } as MessageEvent<SearchWorkerMessage>);
  }
}

function startWithFakeWorker(): FakeWorker {
  const worker = new FakeWorker();
  startSearch(() => worker);
  return worker;
}

beforeEach(() => {
  vi.useFakeTimers();
  updateSearchRequest(DEFAULT_SEARCH_REQUEST);
  useRunState.setState({ notices: [] });
});
afterEach(() => vi.useRealTimers());

describe('search', () => {
  it('posts the request, reports progress, and terminates the worker when done', () => {
    updateSearchRequest({ switchName: null, first: 5, last: 9 });
    const worker = startWithFakeWorker();
    expect(worker.received).toEqual([{ type: 'search', protocol: 'multi-paxos', switchName: null, first: 5, last: 9 }]);
    worker.emit({ type: 'progress', progress: PROGRESS });
    expect(useSearch.getState()).toMatchObject({ stage: 'seeds', progress: PROGRESS });
    useUiState.setState({ drawer: 'search' });
    worker.emit({ type: 'done', result: EMPTY_RESULT });
    expect(useSearch.getState()).toMatchObject({ stage: 'done', result: EMPTY_RESULT });
    expect(worker.ended).toBe(true);
    expect(useRunState.getState().notices).toEqual([]);
  });

  it('keeps the protocol and the rule switch consistent', () => {
    updateSearchRequest({ protocol: 'raft' });
    expect(useSearch.getState().request).toMatchObject({ protocol: 'raft', switchName: 'vote-twice' });
    updateSearchRequest({ switchName: 'amnesia' });
    expect(useSearch.getState().request).toMatchObject({ protocol: 'multi-paxos', switchName: 'amnesia' });
  });

  it('stays in the stopping state until the worker finishes', () => {
    const worker = startWithFakeWorker();
    stopSearch();
    expect(worker.received.at(-1)).toEqual({ type: 'stop' });
    expect(useSearch.getState().stopping).toBe(true);
    worker.emit({ type: 'done', result: { ...EMPTY_RESULT, stopped: true } });
    expect(useSearch.getState()).toMatchObject({ stage: 'done', stopping: false });
  });

  it('replaces the previous search and ignores its messages', () => {
    const first = startWithFakeWorker();
    const second = startWithFakeWorker();
    expect(first.ended).toBe(true);
    first.emit({ type: 'done', result: EMPTY_RESULT });
    expect(isSearching(useSearch.getState())).toBe(true);
    second.emit({ type: 'done', result: EMPTY_RESULT });
    expect(useSearch.getState().stage).toBe('done');
  });

  it('shows a notice if it finishes while another drawer is open', () => {
    useUiState.setState({ drawer: 'disks' });
    startWithFakeWorker().emit({ type: 'done', result: EMPTY_RESULT });
    const [notice] = useRunState.getState().notices;
    expect(notice?.title).toBe('The search found nothing');
    notice?.action?.run();
    expect(useUiState.getState().drawer).toBe('search');
  });
});

describe('failed search', () => {
  it('reports a rejected request, a worker error, a blocked worker and a timeout', () => {
    startWithFakeWorker().emit({ type: 'refused', error: 'The search: found nothing; expected a seed.' });
    expect(useSearch.getState()).toMatchObject({ stage: 'failed', error: 'The search: found nothing; expected a seed.' });
    const worker = startWithFakeWorker();
    worker.onerror?.({ message: 'out of memory', preventDefault: () => undefined } as unknown as ErrorEvent);
    expect(useSearch.getState()).toMatchObject({ stage: 'failed', error: 'out of memory.' });
    expect(worker.ended).toBe(true);
    startSearch(() => {
      throw new Error('workers are blocked');
    });
    expect(useSearch.getState()).toMatchObject({ stage: 'failed', error: 'workers are blocked.' });
    const silent = startWithFakeWorker();
    vi.advanceTimersByTime(60_000);
    expect(useSearch.getState()).toMatchObject({ stage: 'failed', error: 'it no longer answered.' });
    expect(silent.ended).toBe(true);
  });
});
