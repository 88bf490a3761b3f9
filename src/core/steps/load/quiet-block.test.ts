import { afterEach, expect, it, vi } from 'vitest';
import { assert } from '../../../base/index.ts';
import { eachByTier } from '../../../base/tier-testing.ts';
import { findKeyframeState } from '../../history/keyframes.ts';
import { Moment } from '../../history/moment.ts';
import { Timeline } from '../../history/timeline.ts';
import { loadAndSetUpScenario } from '../../scenario/open-scenario.ts';
import { BLOCK_EVENTS } from '../step-detector.ts';
import { StepIndex, type StepSource } from '../step-index.ts';
import { FOUR_PHASES, steadyLoad } from './load-testing.ts';

/** Executes the blocks, and returns a source that offers the timeline's keyframes. */
function executeBlocks(scenario: string, blocks: number): StepSource {
  const opened = loadAndSetUpScenario(scenario);
  assert(opened.ok, 'the scenario runs', opened);
  const timeline = new Timeline(opened.value.header, opened.value.journal);
  while (timeline.tipEvent < blocks * BLOCK_EVENTS) timeline.forward();
  return {
    journal: timeline.current.journal,
    momentAt: (event) => timeline.momentAt(Math.min(event, timeline.tipEvent)),
    keyframeStateAt: (event) => findKeyframeState(timeline.current, event),
  };
}

afterEach(() => vi.restoreAllMocks());

const SCENARIOS: Readonly<Record<string, string>> = {
  'an overload, its cure and a crash': FOUR_PHASES,
  'the same in Raft': FOUR_PHASES.replace('cluster 3', 'cluster 3 protocol=raft'),
  'elections without an input': steadyLoad('loss=25%'),
};

eachByTier(
  it,
  { slow: 1 },
  Object.keys(SCENARIOS),
)('keyframes change no step of %s', (name) => {
  const blocks = 9;
  const source = executeBlocks(SCENARIOS[name]!, blocks);
  const withoutKeyframes = { journal: source.journal, momentAt: source.momentAt };
  const [steps, replayed] = [source, withoutKeyframes].map((each) => [...new StepIndex(each).between(0, blocks * BLOCK_EVENTS, 'all')]);
  expect(steps).toEqual(replayed);
});

it('a block without a new report of the load is not replayed', () => {
  const index = new StepIndex(executeBlocks(steadyLoad(), 4));
  const step = vi.spyOn(Moment.prototype, 'step');
  const steps = [...index.between(2 * BLOCK_EVENTS + 1, 4 * BLOCK_EVENTS, 'all')];
  expect(steps.map(({ kind }) => kind)).toEqual(['load-unchanged', 'load-unchanged']);
  expect(step).not.toHaveBeenCalled();
});
