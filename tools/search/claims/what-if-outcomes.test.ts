// Compares what What if says about each write with the claim checker's record, which follows states by their digests.
import '../../../src/protocols/register/all.ts';
import { describe, expect, it } from 'vitest';
import { deriveWhatIfActionsSync } from '../../../src/addons/experiments/what-if/model/testing.ts';
import { runWhatIf } from '../../../src/addons/experiments/what-if/model/what-if.ts';
import type { WriteOutcome } from '../../../src/addons/experiments/what-if/model/write-outcomes.ts';
import { makeRandomStream, pickRandom, randomBetween } from '../../../src/base/prng.ts';
import { propertySeeds } from '../../../src/base/seed-testing.ts';
import { samplesByTier } from '../../../src/base/tier-testing.ts';
import { formatCommandId } from '../../../src/consensus/entry.ts';
import { drainGenerator } from '../../../src/core/history/searching.ts';
import { Timeline } from '../../../src/core/history/timeline.ts';
import type { ConfigChange } from '../../../src/core/scenario/config-change.ts';
import { DEFAULT_CONFIG } from '../../../src/core/sim/config/config.ts';
import { breaksSafety, ruleSwitchesOf } from '../../../src/core/sim/config/switches.ts';
import type { SimulationInput } from '../../../src/core/sim/inputs.ts';
import type { ProtocolName } from '../../../src/core/sim/protocol/protocol-registry.ts';
import { toFlattenedRun, type FlattenedRun } from '../../../src/core/trace/exports/replay-events.ts';
import { findRejection } from './ensure.ts';
import { lostWrites } from './loss-checks.ts';
import { makeLossRun } from './loss-runs.ts';
import { CheckedSide } from './verdict-checks.ts';

const NODES = [1, 2, 3];

/** Each leader takes writes while one follower is cut off, and then fails. That follower campaigns first. All rules are on. */
function makeFailoverRun(seed: number, protocol: ProtocolName): FlattenedRun {
  const s = makeRandomStream(seed, 'what-if outcomes');
  const load = { clients: pickRandom(s, [0, 0, 2]), checkpointEvery: pickRandom(s, [0, 3]), batchSize: pickRandom(s, [1, 3]) };
  const config = { ...DEFAULT_CONFIG, protocol, seed, nodes: NODES.length, electionTimeoutMicros: 100_000, preVote: false, ...load };
  const timeline = new Timeline({ config });
  const act = (input: SimulationInput, waitMillis: number): void => {
    const until = timeline.live.at + 1000 * waitMillis;
    timeline.act(input, timeline.live.at);
    while ((timeline.nextAt() ?? Infinity) <= until) timeline.forward();
  };
  let leader = 1;
  act({ kind: 'campaign', node: leader }, 60);
  for (let round = randomBetween(s, 1, 2); round > 0; round--) {
    const write = (): void => {
      const operation = { op: 'put', key: pickRandom(s, ['x', 'y']), value: `v${timeline.tipEvent}` } as const;
      act({ kind: 'command', operation, to: leader }, randomBetween(s, 10, 60));
    };
    const next = pickRandom(s, NODES.toSpliced(leader - 1, 1));
    act({ kind: 'cut', from: leader, to: next }, 0);
    for (let writes = randomBetween(s, 1, 3); writes > 0; writes--) write();
    const [fault, old] = [pickRandom(s, ['crash', 'isolate'] as const), leader];
    act({ kind: fault, node: old }, 0);
    leader = next;
    act({ kind: 'campaign', node: leader }, 60);
    write();
    if (round > 1 || randomBetween(s, 0, 1) === 1) act(fault === 'crash' ? { kind: 'restart', node: old } : { kind: 'heal' }, 60);
  }
  return toFlattenedRun(timeline.run());
}

/** Checks both runs of a comparison, and returns their outcomes. */
function checkComparison(run: FlattenedRun, change: ConfigChange, title: string): WriteOutcome[] {
  const result = drainGenerator(runWhatIf({ run, actions: deriveWhatIfActionsSync(run), change, from: 0, triggers: new Map() }));
  if (!result.ok) throw new Error(`${title}: ${result.error}`);
  return result.value.sides.flatMap(({ writes, run: sideRun }) => {
    const outcomes = writes.listOutcomes();
    const side = new CheckedSide(sideRun);
    const withoutCopy = lostWrites(side.scene).map(({ session, sequence }) => formatCommandId(session, sequence));
    expect(
      outcomes.map(({ name }) => name),
      title,
    ).toEqual(expect.arrayContaining(withoutCopy));
    for (const outcome of outcomes)
      expect(
        findRejection(() => side.checkWrite(outcome)),
        title,
      ).toBeNull();
    return outcomes;
  });
}

describe.each([
  ['multi-paxos', 'own-value'],
  ['raft', 'any-log'],
] as const)('What if in %s', (protocol, losingRule) => {
  const rules = ruleSwitchesOf(protocol).filter(breaksSafety);

  for (const { size, tags, expectsVariety } of samplesByTier({ slow: 4, soak: 100 }))
    it(`gives each write the outcome that the checker finds, with ${size} seeds`, { tags }, () => {
      const outcomes = propertySeeds(size).flatMap((seed) => {
        const rule = seed % 2 === 0 ? rules[(seed / 2) % rules.length]! : losingRule;
        return [
          ...checkComparison(makeFailoverRun(seed, protocol), { switches: [rule] }, `failover ${seed} with ${rule}`),
          ...checkComparison(makeLossRun(seed, protocol), { delayMicros: 7_000 }, `loss ${seed}`),
        ];
      });
      const acknowledged = outcomes.filter(({ answeredAt }) => answeredAt !== null);
      if (expectsVariety) expect(acknowledged.map(({ fate }) => fate.kind)).toEqual(expect.arrayContaining(['kept', 'lost']));
    });
});
