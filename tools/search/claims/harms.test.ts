// @module-tag slow
import { expect, it } from 'vitest';
import { HARM_RUNS } from '../../../src/core/harm/testing.ts';
import { findBuiltInScenario } from '../../../src/core/scenario/built-in-scenarios.ts';
import { checkPlantedErrors, checkRun, scenarioToRun } from './check-run.ts';

it.each(Object.entries(HARM_RUNS))('the claims about %s are true, and a wrong harm is rejected', (_name, { scenario }) => {
  const result = checkRun({ ...scenarioToRun(scenario), events: 200 });
  expect(result.rejected.map(({ claim, reason }) => `${claim.kind}: ${reason}`)).toEqual([]);
  const planted = checkPlantedErrors(result).filter(({ claim }) => claim.kind === 'harm');
  expect(planted.length).toBeGreaterThan(0);
  // The sentences name neither of these, and a lost write may be left unsaid.
  const unspoken = /missedVersion|isLost/;
  expect(planted.filter(({ isRejected, field }) => !isRejected && !unspoken.test(field)).map(({ field }) => field)).toEqual([]);
});

it('the claims about an early read and an early reply are true', () => {
  const result = checkRun({ ...scenarioToRun(findBuiltInScenario('phantom-write')!.text), events: 200 });
  expect(result.rejected.map(({ claim, reason }) => `${claim.kind}: ${reason}`)).toEqual([]);
  expect(checkPlantedErrors(result).filter(({ claim, isRejected }) => claim.kind === 'early-read' && isRejected)).not.toEqual([]);
});
