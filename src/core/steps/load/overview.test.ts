import '../../../protocols/register/all.ts';
import { expect, it } from 'vitest';
import { LOAD_BIN_MICROS } from '../../metrics/load/load-bin.ts';
import { stepSeconds, wordBesideChart, type Step } from '../../view/board/step.ts';
import { openSteppedScenario } from '../testing.ts';
import { overviewRate } from './overview.ts';
import { NORMAL_OPERATION_EPISODE } from '../../claims/episodes.ts';

const CLUSTER = 'cluster 3 seed=31 window=64 alpha=64 delay=5ms sync=8ms load=open rate=60 clients=3 reads=0% client-timeout=600ms';

/** Returns the steps of this many events after the scenario's last input. */
function listLastSteps(scenario: string, events: number): Step[] {
  const { source, index } = openSteppedScenario(scenario);
  const { event } = source.journal.at(-1)!;
  return [...index.between(event, event + events, 'all')];
}

it('leaves time to read a crash under load before the next report replaces it', () => {
  const crash = listLastSteps(`${CLUSTER}\ntimeout n1\nrun 2030ms\ncrash n1`, 1).find(({ kind }) => kind === 'crash')!;
  const caption = wordBesideChart(crash);
  expect(caption.sentences).toEqual([expect.stringMatching(/^It loses [^(]*$/)]);
  const report = Math.ceil(crash.at / LOAD_BIN_MICROS) * LOAD_BIN_MICROS;
  expect((report - crash.at) / 1_000_000 / overviewRate(report - 1, crash)).toBeCloseTo(stepSeconds(caption));
  expect(overviewRate(report, crash)).toBeGreaterThan(overviewRate(crash.at, crash));
});

it('does not call the wait of a write in an overload normal operation', () => {
  const steps = listLastSteps(`${CLUSTER} sync-policy=each\ntimeout n1\nrun 3s\ncommand w=1 to n1`, 4000);
  expect(steps.filter(({ kind }) => kind === 'retry').length).toBeGreaterThan(1);
  expect(steps.map(({ episode }) => episode)).not.toContain(NORMAL_OPERATION_EPISODE);
});
