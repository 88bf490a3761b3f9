// Tests search findings that are exported as traces instead of scenarios.
import { describe, expect, it } from 'vitest';
import { runSeed, SEARCH_DEFAULTS, type SeedOutcome } from '../../../core/search/run-seed.ts';
import { readTrace } from '../../../core/trace/trace-file.ts';
import { describeFinding, toPlayableFinding } from './search-findings.ts';
import { TestPage } from '../../../runtime/host/testing.ts';

const outcome: SeedOutcome = runSeed(3, { ...SEARCH_DEFAULTS, maxEvents: 400 });

describe('a seed that gets stuck', () => {
  const stuck: SeedOutcome = { ...outcome, kind: 'stuck', why: 'a request stays unanswered' };
  it('is described, and opens as a trace with matching digests', async () => {
    expect(describeFinding(stuck)).toMatchObject({
      seed: 3,
      kind: 'stuck',
      invariant: '',
      says: 'A request stays unanswered.',
      event: stuck.events,
    });
    const { small, play } = toPlayableFinding(stuck, null);
    expect(small).toBeNull();
    expect(play).toMatchObject({ title: 'Seed 3: stuck', scenario: null, at: null, stops: false });
    const page = await TestPage.open();
    expect(await page.request('open-trace', { name: play.title, text: play.trace! })).toEqual({ note: null });
    expect((await page.request('digest')).event).toBe(stuck.events);
  });
});

describe('a seed in which the engine fails', () => {
  it('is saved with one extra event, so that replaying it reproduces the failure', () => {
    const { play } = toPlayableFinding({ ...outcome, kind: 'failed', why: 'a promise is kept' }, null);
    const read = readTrace(play.trace!);
    expect(read.ok && read.value.run.branches[0]!.tip).toBe(outcome.events + 1);
    expect(read.ok && read.value.digests.size).toBe(0);
    expect(play.stops).toBe(true);
  });
});

describe('a violation that cannot be written as a scenario', () => {
  it('opens as a trace and gives the reason', () => {
    const broken = runSeed(1, { ...SEARCH_DEFAULTS, switches: ['own-value'] });
    const { journal, violation } = broken;
    const header = { ...broken.header, disks: [[], [], [], [], []].slice(0, broken.header.config.nodes) };
    const { small, play } = toPlayableFinding(broken, { header, journal, violation: violation! });
    expect(small).toBeNull();
    expect(play.scenario).toBeNull();
    expect(play.whyNot).toMatch(/disks of an earlier run/);
    expect(readTrace(play.trace!).ok).toBe(true);
  });
});
