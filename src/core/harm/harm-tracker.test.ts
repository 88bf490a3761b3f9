import { describe, expect, it } from 'vitest';
import { deserializeSimState, serializeSimState } from '../history/snapshot.ts';
import { openSteppedScenario } from '../steps/testing.ts';
import { listHarms } from './harm-tracker.ts';
import { HARM_RUNS, LAGGING_READ, withoutBrokenRule } from './testing.ts';

function endOf(scenario: string) {
  const { source, start } = openSteppedScenario(scenario);
  return source.momentAt(start);
}

const kindsIn = (scenario: string): string[] => listHarms(endOf(scenario)).map(({ kind }) => kind);

describe.each(Object.entries(HARM_RUNS))('%s', (_name, { scenario, kinds }) => {
  it('does its harms', () => expect(kindsIn(scenario)).toEqual(kinds));
  it('does none with the rule on', () => expect(kindsIn(withoutBrokenRule(scenario))).toEqual([]));
});

it('allows a stale result in the read mode stale', () => {
  const end = endOf(LAGGING_READ);
  expect(end.staleReads.has(end.world.sessions[0]!.answers.at(-1)!)).toBe(true);
  expect(listHarms(end)).toEqual([]);
});

it('calls a missed write lost only if no running node has it', () => {
  const lastHarmOf = (name: keyof typeof HARM_RUNS) => listHarms(endOf(HARM_RUNS[name].scenario)).at(-1);
  expect(lastHarmOf('a phantom write')).toMatchObject({ isLost: true, missedValue: '7' });
  expect(lastHarmOf('a read from a deposed leader')).toMatchObject({ isLost: false, missedValue: '2' });
});

it('keeps the harms in a keyframe', () => {
  const end = endOf(HARM_RUNS['a retry without a session table'].scenario);
  expect(listHarms(deserializeSimState(serializeSimState(end)))).toEqual(listHarms(end));
});

it('keeps only the first few harms to simulated clients', () => {
  const kinds = kindsIn('cluster 3 clients=4 seed=1 client-timeout=15ms break=no-dedup\ngo on\ntimeout n1\nrun 1s');
  expect(kinds.filter((kind) => kind === 'ran-twice')).toHaveLength(4);
});
