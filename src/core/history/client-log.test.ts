// What the clients saw, judged for any moment of any branch.
import { describe, expect, it } from 'vitest';
import { DEFAULT_CONFIG } from '../sim/config.ts';
import type { RunHeader } from '../sim/inputs.ts';
import { PAXOS_SEEDS } from '../search/known-seeds-testing.ts';
import { runSeed, SEARCH_DEFAULTS } from '../search/run-seed.ts';
import { makeWorld } from '../sim/world.ts';
import { ClientHistory, MAX_OPERATIONS } from '../checks/linearizability/operations.ts';
import { judge, judgeClients } from './client-log.ts';
import { drain } from './searching.ts';
import { Timeline } from './timeline.ts';

const config = { ...DEFAULT_CONFIG, seed: 3, nodes: 3, clients: 4, readPercent: 50 };

function lived(header: RunHeader, events: number): Timeline {
  const t = new Timeline(header);
  while (t.tipEvent < events && t.forward() !== null);
  return t;
}

const judged = (t: Timeline) => drain(judgeClients(t));

describe('what the clients saw', () => {
  it('is linearizable where no rule is off, I10, and counted: answered, unknown, keys', () => {
    const t = lived({ config }, 3000);
    const verdict = judged(t);
    const { acknowledged } = t.live.counters;
    expect(verdict).toMatchObject({ window: null, undecided: [], stale: 0, forgotten: 0, keys: 4 });
    expect(verdict.operations - verdict.unknown).toBe(acknowledged);
    expect(verdict.unknown).toBeLessThanOrEqual(4);
  });

  it('is, for a moment in the past and on a branch from there, what was seen up to there', () => {
    const t = lived({ config }, 2000);
    const first = t.current.id;
    const whole = judged(t);
    t.seek(900);
    const then = judged(t);
    expect(then).toEqual(judged(lived({ config }, 900)));
    expect(t.act({ kind: 'crash', node: 1 }, t.shown.at).ok).toBe(true);
    expect(judged(t)).toEqual(then);
    for (let i = 0; i < 300; i++) t.forward();
    expect(judged(t).operations).toBeGreaterThan(then.operations);
    t.switchTo(first);
    expect(judged(t)).toEqual(whole);
  });

  it('begins in the middle of a long run, and says what came before', { tags: ['soak'] }, () => {
    const t = lived({ config: { ...config, thinkMicros: 0 } }, 420_000);
    const { acknowledged } = t.live.counters;
    expect(acknowledged).toBeGreaterThan(MAX_OPERATIONS);
    const verdict = judged(t);
    expect(verdict).toMatchObject({ window: null, undecided: [] });
    expect(verdict.forgotten).toBeGreaterThan(0);
    expect(verdict.forgotten + verdict.operations - verdict.unknown).toBeGreaterThan(acknowledged - 5);
    expect(verdict.operations).toBeLessThan(MAX_OPERATIONS);
  });

  it('leaves stale answers out (Q5), and says how many', () => {
    const verdict = judged(lived({ config: { ...config, readMode: 'stale' } }, 2000));
    expect(verdict.window).toBeNull();
    expect(verdict.stale).toBeGreaterThan(10);
  });

  it('names the smallest part that no order explains, where reads ask nobody (Q2 off)', () => {
    for (let seed = PAXOS_SEEDS['read-without-quorum'].byInvariant['I10']!; seed <= 400; seed++) {
      const found = runSeed(seed, { ...SEARCH_DEFAULTS, switches: ['read-without-quorum'], only: ['I10'] });
      if (found.violation?.invariant !== 'I10') continue;
      // The live check speaks when the answer leaves: the client hears it a little later.
      const history = new ClientHistory();
      const world = makeWorld(found.header);
      const due = new Map(found.journal.map((e) => [e.event, e]));
      while (world.events < found.events + 400) {
        const entry = due.get(world.events);
        const record = entry === undefined ? world.step() : world.apply(entry.input, entry.at);
        if (record !== null) history.observe(record);
      }
      const { window } = judge(history, found.header);
      if (window === null) continue; // it was lost on the way
      expect(window!.operations.length).toBeLessThan(6);
      expect(window!.says).toMatch(/is not linearizable: no order of/);
      return;
    }
    throw new Error('no seed shows it');
  });
});
