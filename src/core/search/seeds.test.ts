// Random worlds with random faults, all rules on: nothing may be found, and in the calm at the end every request is answered. Then the same
// search with a rule off: it must find something, which replays to the event and can be made smaller.
import { describe, expect, it } from 'vitest';
import { seedRanges } from '../../base/tier-testing.ts';
import { checkConfig } from '../sim/config.ts';
import { replayRun, runSeed, SEARCH_DEFAULTS, type Outcome } from './run-seed.ts';
import { shrink } from './shrink.ts';

const summary = (o: Outcome): unknown => ({ seed: o.seed, kind: o.kind, why: o.why, violation: o.violation });

describe('all rules on', () => {
  for (const { seeds, label, tags } of seedRanges({ quick: 30, slow: 150, soak: 600 }))
    it(`${label}: every invariant holds, every request is answered, the replicas converge`, { tags }, () => {
      for (const seed of seeds) expect(summary(runSeed(seed))).toEqual({ seed, kind: 'held', why: '', violation: null });
    });

  it('[M6] a leader that was removed while it still learns makes room for a member', () => {
    expect(runSeed(25_692)).toMatchObject({ kind: 'held', why: '' });
  });

  it('they are worth running: every invariant is tried, faults abound, much is chosen', { tags: ['slow'] }, () => {
    const outcomes = Array.from({ length: 60 }, (_, i) => runSeed(i + 1));
    const total = (of: (o: Outcome) => number): number => outcomes.reduce((n, o) => n + of(o), 0);
    for (const id of ['I1', 'I2', 'I3', 'I4', 'I5', 'I6', 'I7', 'I8', 'I9'])
      expect(
        total((o) => o.tried[id]!),
        id,
      ).toBeGreaterThan(400);
    expect(total((o) => o.journal.length)).toBeGreaterThan(1000);
    expect(total((o) => o.chosen)).toBeGreaterThan(400);
    expect(new Set(outcomes.map((o) => o.header.config.nodes)).size).toBeGreaterThan(4);
    expect(outcomes.every((o) => checkConfig(o.header.config).ok)).toBe(true);
  });
});

describe('seeds in which the search once found something', () => {
  // M6, A4: members who do not know that they are; 65096: a stall on a paused node whose sync was overdue; 109496: a read that
  // was confirmed under a lease and never answered; 71588: a leader of other members in a lower ballot than the former members promised; 77046: a removed node whose promise is
  // still needed, and which does not know the new member.
  it('hold', () => {
    for (const seed of [10329, 17489, 19277, 62179, 65096, 71588, 77046, 109496]) expect(runSeed(seed).kind, `seed ${seed}`).toBe('held');
  });
});

describe('an outcome', () => {
  it('is the same for the same seed, and its journal replays to the same digest', () => {
    for (const seed of [3, 14, 159]) {
      const outcome = runSeed(seed);
      expect(runSeed(seed)).toEqual(outcome);
      expect(replayRun(outcome.header, outcome.journal, outcome.events)).toEqual({ violation: null, digest: outcome.digest });
    }
  });

  it('with a violation replays to that violation, and can be made smaller with the same invariant violated', () => {
    const outcome = runSeed(1, { ...SEARCH_DEFAULTS, switches: ['own-value'] });
    const { header, journal, violation } = outcome;
    expect(violation).not.toBeNull();
    expect(replayRun(header, journal, outcome.events).violation).toEqual(violation);
    const small = shrink({ header, journal, violation: violation! });
    expect(small.journal.length).toBeLessThan(journal.length);
    expect(small.violation.invariant).toBe(violation!.invariant);
    expect(replayRun(small.header, small.journal, small.violation.event + 1).violation).toEqual(small.violation);
  });

  it('with a violation that only the whole history of the clients shows (I10) can be made smaller too', () => {
    const only = ['I10'];
    const { header, journal, violation } = runSeed(7, { ...SEARCH_DEFAULTS, switches: ['own-value'], only });
    expect(violation?.invariant).toBe('I10');
    const small = shrink({ header, journal, violation: violation!, only });
    expect(small.journal.length).toBeLessThan(journal.length);
    expect(small.violation.invariant).toBe('I10');
    expect(small.violation.event).toBeLessThanOrEqual(violation!.event);
  });
});
