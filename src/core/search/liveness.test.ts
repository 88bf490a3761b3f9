import { describe, expect, it } from 'vitest';
import { MAX_STALL_TIMEOUTS, runLivenessSeed, checkLivenessSeed, type LinkTopology } from './liveness.ts';
import { replayRun, runFuzzSeed, DEFAULT_FUZZ_OPTIONS } from './run-seed.ts';

/** Topologies in which some node can reach a majority. */
const LIVE_TOPOLOGIES: readonly LinkTopology[] = ['none', 'deaf', 'deaf-leader', 'chain', 'star'];

describe('liveness under partial link failure', () => {
  it.each(LIVE_TOPOLOGIES)('keeps answering clients in topology %s', (shape) => {
    for (let seed = 1; seed <= 5; seed++)
      expect(runLivenessSeed(seed, shape).timeouts, `seed ${seed}`).toBeLessThanOrEqual(MAX_STALL_TIMEOUTS);
  });

  it('runs when the `progress` option is set, and replays from its journal', () => {
    const outcome = runFuzzSeed(3, { ...DEFAULT_FUZZ_OPTIONS, progress: true });
    expect(outcome).toEqual(checkLivenessSeed(3));
    expect(replayRun(outcome.header, outcome.journal, outcome.events)).toEqual({ violation: null, digest: outcome.digest });
  });
});
