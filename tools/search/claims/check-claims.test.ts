// @module-tag slow
import { describe, expect, it } from 'vitest';
import { seedRangesByTier } from '../../../src/base/tier-testing.ts';
import { checkPlantedErrors, checkRun, listScenarios, scenarioToRun, type RunResult } from './check-run.ts';
import { ERROR_TYPES } from './plant-errors.ts';
import { makeRandomRun } from './random-runs.ts';
import { PROTOCOL_NAMES } from '../../../src/core/sim/protocol/protocol-registry.ts';

const QUICK_EVENTS = 300;

const faultsOf = ({ rejected }: RunResult): string[] =>
  rejected.map(({ claim, reason, explanation }) => `${claim.kind} after ${explanation.event} events: ${reason}. ${explanation.text}`);

describe.each(PROTOCOL_NAMES)('the claims about %s', (protocol) => {
  for (const { seeds, label, tags } of seedRangesByTier({ slow: 1, soak: 60 }))
    it(`are true in the random runs of ${label}`, { tags }, () => {
      for (const seed of seeds) {
        const run = makeRandomRun(seed, protocol);
        const result = checkRun(tags.length === 0 ? { ...run, events: QUICK_EVENTS } : run);
        expect(result.explanations.length).toBeGreaterThan(1);
        expect(faultsOf(result), `seed ${seed}`).toEqual([]);
      }
    });
});

it.each([
  ['a successor that is removed during its transfer', 80, 'multi-paxos'],
  ['a message that is sent before the first event', 172, 'multi-paxos'],
  ['a returning node that has promised another candidate', 57, 'multi-paxos'],
  ['a candidate that has already lost', 73, 'multi-paxos'],
  ['a change of members while another is pending', 204, 'multi-paxos'],
  ['a retry that a power failure discards', 9104, 'multi-paxos'],
  ['a crashed leader whose no-op has lost to another', 9122, 'raft'],
  ['a term that a full disk could not store', 115, 'raft'],
  ['a rival candidate that is no member', 88, 'raft'],
  ['a retry that is queued at a blocked node', 26, 'raft'],
  ['a pending read through the log', 18, 'raft'],
  ['a stale read of an entry that was applied before its fsync', 58, 'raft'],
] as const)('the claims about %s are true', (_name, seed, protocol) => {
  expect(faultsOf(checkRun(makeRandomRun(seed, protocol)))).toEqual([]);
});

it('the claims about a change of the load are true, and a wrong rate is rejected', () => {
  const text = 'cluster 3 clients=0\ntimeout n1\nrun 100ms\nset load=open\nset rate=60\nset clients=3\nrun 50ms\nset clients=0';
  const result = checkRun({ ...scenarioToRun(text), events: QUICK_EVENTS });
  expect(faultsOf(result)).toEqual([]);
  const planted = checkPlantedErrors(result).filter(({ claim, field }) => claim.kind === 'load-set' && field === 'openPerSecond');
  expect(new Set(planted.map(({ isRejected }) => isRejected))).toEqual(new Set([true]));
});

it('the claims about the built-in and test scenarios are true', { tags: ['soak'] }, () => {
  for (const [name, text] of listScenarios()) expect(faultsOf(checkRun(scenarioToRun(text))), name).toEqual([]);
});

describe('a planted error', () => {
  const script = [
    'cluster 3 clients=0',
    'timeout n1',
    'run until leader n1',
    'isolate n3',
    'command x=1 to n1',
    'run until acknowledged 1',
    'crash n1',
    'heal',
    'run 1s',
  ];
  const plant = (): ReturnType<typeof checkPlantedErrors> =>
    checkPlantedErrors(checkRun({ ...scenarioToRun(script.join('\n')), events: 150 }));

  it('is rejected, whether it is a wrong value, node, ballot, slot, cause, count or event', () => {
    const planted = plant();
    const fields = [
      'value: propose entries.entry.commands.operation.value',
      'node: elected tally.nodes',
      'ballot: campaign ballot.round',
      'slot: learned entries.slot',
      'cause: not-awaited missing.reason',
      'count: answered micros',
      'event: crash events',
    ];
    expect(fields.map((field) => field.split(':')[0])).toEqual(ERROR_TYPES);
    for (const field of fields) {
      const results = planted.filter((p) => `${p.type}: ${p.claim.kind} ${p.field}` === field).map((p) => p.isRejected);
      expect(new Set(results), field).toEqual(new Set([true]));
    }
    // The rest are true as well, such as that the slot after an unused slot is unused.
    expect(planted.filter((p) => p.isRejected).length / planted.length).toBeGreaterThan(0.95);
  });

  it('is rejected if it names a slot that no configuration decides', { tags: ['soak'] }, () => {
    const planted = checkPlantedErrors(checkRun(makeRandomRun(8, 'multi-paxos')));
    expect(planted.filter((p) => p.claim.kind === 'not-asked' && p.type === 'slot').map((p) => p.isRejected)).toContain(true);
  });
});
