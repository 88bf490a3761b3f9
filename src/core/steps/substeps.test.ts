import { describe, expect, it } from 'vitest';
import type { Claim, CoreClaim } from '../claims/claim.ts';
import { compareStepPositions, listWithSubsteps } from '../view/board/step.ts';
import { renderStep, vocabularyOf } from './display/render-step.ts';
import { withSubsteps } from './step-context.ts';
import { openSteppedScenario } from './testing.ts';

const paused = (node: number): CoreClaim => ({ kind: 'leader-paused', node, events: [0] });

describe('substeps', () => {
  const vocabulary = vocabularyOf(openSteppedScenario('failover').source.momentAt(0).world.config);
  const listSteps = (claims: readonly Claim[]) =>
    listWithSubsteps({ ...renderStep(claims, vocabulary), event: 7, index: 1, at: 0, episode: '' });

  it('come before their whole step, which keeps its claims and its position', () => {
    const steps = listSteps([...withSubsteps([paused(1)], [[paused(2)], []]), ...withSubsteps([paused(3)], [[paused(4)]])]);
    expect(steps.map(({ index, substep, claims }) => [index, substep, claims])).toEqual([
      [1, 1, [paused(2)]],
      [1, 2, [paused(4)]],
      [1, undefined, [paused(1), paused(3)]],
    ]);
    const positions = [{ event: 7, index: 0 }, ...steps, { event: 7, index: 2, substep: 1 }];
    expect(positions.toReversed().sort(compareStepPositions)).toEqual(positions);
  });

  it('are played only if they are marked', () => {
    const listMarks = (isPlayed: boolean) => listSteps(withSubsteps([paused(1)], [[paused(2)]], { isPlayed })).map((s) => s.playsSubsteps);
    expect([listMarks(false), listMarks(true)]).toEqual([
      [undefined, undefined],
      [true, true],
    ]);
  });
});
