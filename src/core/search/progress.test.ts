import { describe, expect, it } from 'vitest';
import { MOST_TIMEOUTS, runProgress, searchProgress, type Shape } from './progress.ts';
import { replayRun, runSeed, SEARCH_DEFAULTS } from './run-seed.ts';

/** Topologies in which some node can reach a majority. */
const MASTERED: readonly Shape[] = ['none', 'deaf', 'deaf-leader', 'chain', 'star'];

describe('liveness under partial link failure', () => {
  it.each(MASTERED)('keeps answering clients in topology %s', (shape) => {
    for (let seed = 1; seed <= 5; seed++) expect(runProgress(seed, shape).timeouts, `seed ${seed}`).toBeLessThanOrEqual(MOST_TIMEOUTS);
  });

  it('runs when the `progress` option is set, and replays from its journal', () => {
    const outcome = runSeed(3, { ...SEARCH_DEFAULTS, progress: true });
    expect(outcome).toEqual(searchProgress(3));
    expect(replayRun(outcome.header, outcome.journal, outcome.events)).toEqual({ violation: null, digest: outcome.digest });
  });
});
