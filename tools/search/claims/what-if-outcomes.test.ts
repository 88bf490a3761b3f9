// Compares what What if says about each write with the claim checker's record, which follows states by their digests.
import '../../../src/protocols/register/all.ts';
import { describe, expect, it } from 'vitest';
import { deriveWhatIfActionsSync } from '../../../src/addons/experiments/what-if/model/testing.ts';
import { runWhatIf } from '../../../src/addons/experiments/what-if/model/what-if.ts';
import type { WriteOutcome } from '../../../src/addons/experiments/what-if/model/write-outcomes.ts';
import { makeRandomStream, pickRandom, randomBetween } from '../../../src/base/prng.ts';
import { propertySeeds } from '../../../src/base/seed-testing.ts';
import { samplesByTier } from '../../../src/base/tier-testing.ts';
import { formatCommandId, type CommandId } from '../../../src/consensus/entry.ts';
import { drainGenerator } from '../../../src/core/history/searching.ts';
import { Timeline } from '../../../src/core/history/timeline.ts';
import type { ConfigChange } from '../../../src/core/scenario/config-change.ts';
import { DEFAULT_CONFIG } from '../../../src/core/sim/config/config.ts';
import { breaksSafety, ruleSwitchesOf } from '../../../src/core/sim/config/switches.ts';
import type { SimulationInput } from '../../../src/core/sim/inputs.ts';
import type { ProtocolName } from '../../../src/core/sim/protocol/protocol-registry.ts';
import { toFlattenedRun, type FlattenedRun } from '../../../src/core/trace/exports/replay-events.ts';
import { hasCommand } from './client-checks.ts';
import { lostWrites } from './loss-checks.ts';
import { makeLossRun } from './loss-runs.ts';
import { isAlive } from './nodes.ts';
import { RunRecord } from './run-record.ts';
import { Scene } from './scene.ts';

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

const idOf = ({ session, sequence }: CommandId): string => formatCommandId(session, sequence);

function checkOutcomes(outcomes: readonly WriteOutcome[], { header, current, tipEvent }: Timeline, title: string): void {
  const run = new RunRecord(header, current.journal, tipEvent);
  const scene = new Scene(run, tipEvent, []);
  const states = scene.nodes.filter(isAlive).map(({ id, appliedIndex }) => ({
    id,
    appliedIndex,
    executed: new Set(run.executions.onNode(id, tipEvent).map(idOf)),
  }));
  const commands = new Map([...run.commands.values()].map((command) => [idOf(command), command]));
  const withoutCopy = lostWrites(scene).map(idOf);
  expect(
    outcomes.map(({ name }) => name),
    title,
  ).toEqual(expect.arrayContaining(withoutCopy));
  for (const { name, answeredAt, fate } of outcomes) {
    const command = commands.get(name)!;
    const slots = run.choices.all().flatMap(({ slot, entry }) => (hasCommand(entry, command) ? slot : []));
    const lacking = states.filter(({ executed }) => !executed.has(name));
    const passed = (slot: number): number[] => lacking.filter(({ appliedIndex }) => appliedIndex >= slot).map(({ id }) => id);
    const isExecuted = lacking.length < states.length;
    const executedSlots = scene.nodes.flatMap(({ id }) =>
      run.executions.onNode(id, tipEvent).flatMap((e) => (idOf(e) === name ? e.slot : [])),
    );
    // A node that applies past a gap lacks the write although no entry has replaced it.
    const isPassedOver = slots.length > 0 && passed(Math.max(...slots)).length > 0 && !header.config.switches.includes('apply-past-gap');
    const message = `${title}: ${name} is ${JSON.stringify(fate)}`;
    expect(answeredAt, message).toBe(command.answer === null ? null : run.events[command.answer.event]!.at);
    expect(isExecuted, message).toBe(fate.kind !== 'lost' && fate.kind !== 'open');
    if (fate.kind === 'retried') expect(command.requests.length, message).toBeGreaterThan(1);
    const isReplacedAfterReply = fate.kind === 'lost' && fate.isReplaced && answeredAt !== null;
    if (fate.kind === 'diverged' || isReplacedAfterReply) expect(run.violation, message).not.toBeNull();
    if (fate.kind === 'diverged') expect(passed(Math.min(...executedSlots)), message).toEqual(expect.arrayContaining([...fate.replacedOn]));
    else if (fate.kind !== 'lost') expect(isPassedOver, message).toBe(false);
    else if (fate.isReplaced) expect(passed(Math.min(...slots)), message).not.toEqual([]);
    else expect(withoutCopy, message).toContain(name);
  }
}

/** Checks both runs of a comparison, and returns their outcomes. */
function checkComparison(run: FlattenedRun, change: ConfigChange, title: string): WriteOutcome[] {
  const result = drainGenerator(runWhatIf({ run, actions: deriveWhatIfActionsSync(run), change, from: 0, triggers: new Map() }));
  if (!result.ok) throw new Error(`${title}: ${result.error}`);
  return result.value.sides.flatMap(({ writes, timeline }) => {
    const outcomes = writes.listOutcomes();
    checkOutcomes(outcomes, timeline, title);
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
