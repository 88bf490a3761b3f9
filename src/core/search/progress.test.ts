// The shapes of a network in which clients go on being answered; a seed gives the same run twice.
import { describe, expect, it } from 'vitest';
import { MOST_TIMEOUTS, runProgress, searchProgress, type Shape } from './progress.ts';
import { replayRun, runSeed, SEARCH_DEFAULTS } from './run-seed.ts';

/** Every shape in which some node can talk to a majority. */
const MASTERED: readonly Shape[] = ['none', 'deaf', 'deaf-leader', 'chain', 'star'];

describe('progress', () => {
  it.each(MASTERED)('somebody is answered again and again: %s', (shape) => {
    for (let seed = 1; seed <= 5; seed++) expect(runProgress(seed, shape).timeouts, `seed ${seed}`).toBeLessThanOrEqual(MOST_TIMEOUTS);
  });

  it('is searched for where it is asked for, and replays from its journal', () => {
    const outcome = runSeed(3, { ...SEARCH_DEFAULTS, progress: true });
    expect(outcome).toEqual(searchProgress(3));
    expect(replayRun(outcome.header, outcome.journal, outcome.events)).toEqual({ violation: null, digest: outcome.digest });
  });
});
