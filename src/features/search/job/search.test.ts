// Tests the violation search through the worker's message interface.
import { describe, expect, it } from 'vitest';
import { openScenario } from '../../../core/scenario/open-scenario.ts';
import { PAXOS_COVERAGE_POINTS } from '../../../core/search/coverage.ts';
import type { SearchWorkerMessage, SearchResult, SearchWorkerRequest } from './search-types.ts';
import { makeSearchHandler } from './search.ts';

/** Test client for the search worker. The fake clock advances 50 ms on each read. */
class SearchTestClient {
  readonly messages: SearchWorkerMessage[] = [];
  private clock = 0;
  private wake: () => void = () => undefined;
  private readonly search = makeSearchHandler({
    post: (message) => {
      this.messages.push(message);
      this.onMessage(message);
      if (message.type === 'done' || message.type === 'refused') this.wake();
    },
    now: () => (this.clock += 50),
    sleep: () => new Promise((resolve) => setImmediate(resolve)),
    failed: (error) => {
      throw error;
    },
  });
  onMessage: (message: SearchWorkerMessage) => void = () => undefined;

  send(message: SearchWorkerRequest | Record<string, unknown>): void {
    this.search.receive(message);
  }

  async runSearch(switchName: string | null, first: number, last: number): Promise<SearchResult> {
    const ended = new Promise<void>((resolve) => (this.wake = resolve));
    this.send({ type: 'search', protocol: 'multi-paxos', switchName, first, last });
    await ended;
    const message = this.messages.at(-1)!;
    if (message.type !== 'done') throw new Error(`it ended with ${JSON.stringify(message)}`);
    return message.result;
  }
}

describe('a search with one rule disabled', () => {
  it('deterministically finds a violation, shrinks it and returns a scenario that reproduces it', { tags: ['slow'] }, async () => {
    const results: SearchResult[] = [];
    for (let n = 0; n < 2; n++) {
      const page = new SearchTestClient();
      results.push(await page.runSearch('promise-before-sync', 1, 50));
      expect(page.messages.some((m) => m.type === 'found')).toBe(true);
      expect(page.messages.some((m) => m.type === 'smaller')).toBe(true);
    }
    const [{ found, small, play, stopped }] = results as [SearchResult, SearchResult];
    const plain = (r: SearchResult): unknown => ({ ...r, progress: { ...r.progress, millis: 0 } });
    expect(plain(results[1]!)).toEqual(plain(results[0]!));
    expect(stopped).toBe(false);
    expect(found).toMatchObject({ kind: 'violation', seed: 5 });
    expect(small!.size.inputs).toBeLessThan(found!.size.inputs);
    expect(play).toMatchObject({ trace: null, whyNot: '', stops: true });
    const opened = openScenario(play!.scenario!);
    expect(opened.ok && opened.value.violation?.invariant).toBe(small!.invariant);
    expect(opened.ok && opened.value.startAt).toBe(play!.at);
    expect(opened.ok && opened.value.header.config.switches).toEqual(['promise-before-sync']);
  });

  it('returns the smallest history so far when stopped during shrinking', async () => {
    const page = new SearchTestClient();
    page.onMessage = (m) => m.type === 'smaller' && page.send({ type: 'stop' });
    const { stopped, found, small, play } = await page.runSearch('promise-before-sync', 1, 50);
    expect(stopped).toBe(true);
    expect(found).not.toBeNull();
    expect(small).not.toBeNull();
    expect(openScenario(play!.scenario!).ok).toBe(true);
  });
});

describe('a search with all rules enabled', () => {
  it('finds nothing and reports its coverage', async () => {
    const page = new SearchTestClient();
    const { stopped, found, play, progress } = await page.runSearch(null, 3, 10);
    expect({ stopped, found, play }).toEqual({ stopped: false, found: null, play: null });
    expect(progress.seeds).toBe(8);
    expect(progress.events).toBeGreaterThan(2_000);
    expect(progress.marks.map(([mark]) => mark).sort()).toEqual([...PAXOS_COVERAGE_POINTS].sort());
    const counts = progress.marks.map(([, n]) => n);
    expect(counts).toEqual([...counts].sort((a, b) => a - b));
    expect(page.messages.filter((m) => m.type === 'progress').length).toBeGreaterThan(1);
  });

  it('can be stopped, and reports the number of seeds run', async () => {
    const page = new SearchTestClient();
    page.onMessage = (m) => m.type === 'progress' && page.send({ type: 'stop' });
    const { stopped, progress } = await page.runSearch(null, 1, 10_000);
    expect(stopped).toBe(true);
    expect(progress.seeds).toBeLessThan(30);
  });
});

describe('invalid requests', () => {
  it('rejects them with an error message', () => {
    const page = new SearchTestClient();
    page.send({ type: 'search', protocol: 'multi-paxos', switchName: 'no-such-rule', first: 1, last: 2 });
    page.send({ type: 'search', protocol: 'multi-paxos', switchName: null, first: 9, last: 2 });
    page.send({ type: 'search', protocol: 'multi-paxos', switchName: null, first: 1, last: 2_000_000 });
    page.send({ type: 'nonsense' });
    const errors = page.messages.map((m) => (m.type === 'refused' ? m.error : ''));
    expect(errors).toHaveLength(4);
    expect(errors[1]).toBe('The search: found a first seed above the last; expected one at or below it.');
    expect(errors[2]).toMatch(/more than 1000000 seeds; expected at most that many\.$/);
    expect(errors.every((e) => /expected/i.test(e) && e.endsWith('.'))).toBe(true);
  });

  it('rejects a second search while one is running', async () => {
    const page = new SearchTestClient();
    page.send({ type: 'search', protocol: 'multi-paxos', switchName: null, first: 1, last: 5 });
    page.send({ type: 'search', protocol: 'multi-paxos', switchName: null, first: 1, last: 5 });
    expect(page.messages.at(-1)).toMatchObject({ type: 'refused' });
    const ended = new Promise<void>((resolve) => {
      page.onMessage = (m) => m.type === 'done' && resolve();
    });
    page.send({ type: 'stop' });
    await ended;
  });
});
