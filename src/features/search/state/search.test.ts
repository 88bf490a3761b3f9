import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { FromSearch, SearchProgress, SearchResult, ToSearch } from '../job/search-protocol.ts';
import { useChoices } from '../../../ui/state/choices.ts';
import { useRunState } from '../../../ui/state/run-state.ts';
import { changeAsk, FIRST_ASK, isSearching, startSearch, stopSearch, useSearch } from './search.ts';
import type { SearchWorker } from '../../../ui/state/side-workers.ts';

const PROGRESS: SearchProgress = { seeds: 3, events: 900, inputs: 20, chosen: 12, millis: 400, marks: [['a', 0]] };
const NOTHING: SearchResult = { stopped: false, progress: PROGRESS, found: null, small: null, play: null };

class FakeWorker implements SearchWorker {
  readonly heard: ToSearch[] = [];
  ended = false;
  onmessage: SearchWorker['onmessage'] = null;
  onerror: SearchWorker['onerror'] = null;
  postMessage(message: ToSearch): void {
    this.heard.push(message);
  }
  terminate(): void {
    this.ended = true;
  }
  say(message: FromSearch): void {
    this.onmessage?.({ data: message } as MessageEvent<FromSearch>);
  }
}

function begin(): FakeWorker {
  const worker = new FakeWorker();
  startSearch(() => worker);
  return worker;
}

beforeEach(() => {
  vi.useFakeTimers();
  changeAsk(FIRST_ASK);
  useRunState.setState({ notices: [] });
});
afterEach(() => vi.useRealTimers());

describe('search', () => {
  it('posts the request, reports progress, and terminates the worker when done', () => {
    changeAsk({ switchName: null, first: 5, last: 9 });
    const worker = begin();
    expect(worker.heard).toEqual([{ type: 'search', protocol: 'multi-paxos', switchName: null, first: 5, last: 9 }]);
    worker.say({ type: 'progress', progress: PROGRESS });
    expect(useSearch.getState()).toMatchObject({ stage: 'seeds', progress: PROGRESS });
    useChoices.setState({ drawer: 'search' });
    worker.say({ type: 'done', result: NOTHING });
    expect(useSearch.getState()).toMatchObject({ stage: 'done', result: NOTHING });
    expect(worker.ended).toBe(true);
    expect(useRunState.getState().notices).toEqual([]);
  });

  it('keeps the protocol and the rule switch consistent', () => {
    changeAsk({ protocol: 'raft' });
    expect(useSearch.getState().ask).toMatchObject({ protocol: 'raft', switchName: 'vote-twice' });
    changeAsk({ switchName: 'amnesia' });
    expect(useSearch.getState().ask).toMatchObject({ protocol: 'multi-paxos', switchName: 'amnesia' });
  });

  it('stays in the stopping state until the worker finishes', () => {
    const worker = begin();
    stopSearch();
    expect(worker.heard.at(-1)).toEqual({ type: 'stop' });
    expect(useSearch.getState().stopping).toBe(true);
    worker.say({ type: 'done', result: { ...NOTHING, stopped: true } });
    expect(useSearch.getState()).toMatchObject({ stage: 'done', stopping: false });
  });

  it('replaces the previous search and ignores its messages', () => {
    const first = begin();
    const second = begin();
    expect(first.ended).toBe(true);
    first.say({ type: 'done', result: NOTHING });
    expect(isSearching(useSearch.getState())).toBe(true);
    second.say({ type: 'done', result: NOTHING });
    expect(useSearch.getState().stage).toBe('done');
  });

  it('shows a notice if it finishes while another drawer is open', () => {
    useChoices.setState({ drawer: 'disks' });
    begin().say({ type: 'done', result: NOTHING });
    const [notice] = useRunState.getState().notices;
    expect(notice?.title).toBe('The search found nothing');
    notice?.action?.run();
    expect(useChoices.getState().drawer).toBe('search');
  });
});

describe('failed search', () => {
  it('reports a rejected request, a worker error, a blocked worker and a timeout', () => {
    begin().say({ type: 'refused', error: 'The search: found nothing; expected a seed.' });
    expect(useSearch.getState()).toMatchObject({ stage: 'failed', error: 'The search: found nothing; expected a seed.' });
    const worker = begin();
    worker.onerror?.({ message: 'out of memory', preventDefault: () => undefined } as unknown as ErrorEvent);
    expect(useSearch.getState()).toMatchObject({ stage: 'failed', error: 'out of memory.' });
    expect(worker.ended).toBe(true);
    startSearch(() => {
      throw new Error('workers are blocked');
    });
    expect(useSearch.getState()).toMatchObject({ stage: 'failed', error: 'workers are blocked.' });
    const silent = begin();
    vi.advanceTimersByTime(60_000);
    expect(useSearch.getState()).toMatchObject({ stage: 'failed', error: 'it no longer answered.' });
    expect(silent.ended).toBe(true);
  });
});
