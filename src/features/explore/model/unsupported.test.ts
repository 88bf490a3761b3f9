import { expect, it } from 'vitest';
import { openScenario } from '../../../core/scenario/open-scenario.ts';
import { NO_FAULTS } from '../../../core/search/bounds.ts';
import { begin } from './inquiry.ts';

function refusal(options: string, more = ''): string {
  const opened = openScenario(`cluster 3 exact ${options}\ntimeout n1\nrun until leader n1\n${more}`);
  if (!opened.ok) throw new Error(opened.error);
  const { header, journal, startEvent: event } = opened.value;
  const begun = begin({ header, journal, event, bounds: { ...NO_FAULTS, slots: null, states: 1_000 }, condition: null }).next();
  if (begun.done !== true) throw new Error('The run is longer than expected.');
  return begun.value.ok ? '' : begun.value.error;
}

it('rejects unsupported Multi-Paxos variants with a reason and accepts the others', () => {
  expect(refusal('election=ble')).toMatch(/^Ballot leader election cannot/);
  expect(refusal('preferred-leader=2')).toMatch(/preferred leader cannot/);
  expect(refusal('', 'transfer to n2')).toMatch(/transfer is under way/);
  expect(refusal('quorum1=3 quorum2=1 thrifty=yes witnesses=1')).toBe('');
});
