import { expect, it } from 'vitest';
import { BLOCK_EVENTS } from './step-detector.ts';
import { makeSteppedRun, openSteppedScenario } from './testing.ts';

it.each([
  ['clients=3 loss=1%', true],
  ['clients=0', false],
  ['clients=1 think=2s', false],
])('finds the same steps after an input, whether or not it reuses earlier blocks: %s', (settings, isReused) => {
  const { source, index } = openSteppedScenario(`cluster 3 ${settings}`);
  const event = BLOCK_EVENTS + 100;
  const [start] = [...index.between(0, event)];
  const moment = source.momentAt(0);
  while (moment.event < event) moment.step(source.journal);
  const journal = [...source.journal, { event, at: moment.at, input: { kind: 'crash', node: 1 } as const }];
  const [fresh, reusing] = [0, 1].map(() => makeSteppedRun(moment.world.header, journal).index);
  reusing!.reuseBlocks(index, event);
  const steps = [...reusing!.between(0, event + 100)];
  expect(steps).toEqual([...fresh!.between(0, event + 100)]);
  expect(steps[0] === start).toBe(isReused);
});
