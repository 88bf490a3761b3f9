// Each built-in scenario must open in the state that its `expect` line describes and continue without a violation, unless it is meant to
// demonstrate that violation.
import { describe, expect, it } from 'vitest';
import { eachByTier } from '../../base/tier-testing.ts';
import { makeInvariantChecks, type InvariantChecks } from '../sim/invariant-checks.ts';
import type { AnyEventRecord, Violation } from '../sim/events.ts';
import { makeAnyWorld, type AnyWorld } from '../sim/world.ts';
import { conditionHolds, parseCondition } from './condition.ts';
import { loadAndSetUpScenario, type LoadedScenario } from './open-scenario.ts';
import { parseScenario } from './parse-scenario.ts';
import { DEFAULT_SCENARIO, BUILT_IN_SCENARIOS, LISTED_SCENARIOS, builtInScenarioText } from './built-in-scenarios.ts';
import { TEST_SCENARIOS } from './scenarios-testing.ts';

const EXPECTED_VIOLATIONS: Readonly<Record<string, string>> = {
  'under-load': 'I5',
  'raft-under-load': 'R4',
  'one-phase': 'I6',
  'durability-background': 'I6',
  'durability-lying-disk': 'I6',
  phantom: 'I9',
  'phantom-write': 'I6',
  'overwritten-slot': 'I6',
  'raft-overwritten-commit': 'R5',
  'own-value': 'I5',
  'disjoint-quorums': 'I5',
  'stale-checkpoint': 'I12',
  'lease-no-bound': 'I11',
  'read-asks-nobody': 'I10',
  'runs-twice': 'I8',
  'raft-early-commit': 'R4',
  'raft-forget-vote': 'R1',
  'raft-always-truncate': 'R4',
  'raft-trust-heartbeat': 'R5',
  'raft-longest-log': 'R4',
};
/** These scenarios open before a violation that their own lines cause. */
const VIOLATIONS_IN_SETUP: Readonly<Record<string, string>> = {
  'one-phase': 'I5',
  'under-load': 'I4',
  'phantom-write': 'I9',
  'diverged-replica': 'I12',
  'durability-background': 'I4',
  'durability-lying-disk': 'I4',
  'overwritten-slot': 'I5',
  'two-quorums': 'I1',
  'repeated-command': 'I8',
  'deposed-leader-read': 'I10',
  'expired-lease': 'I11',
  'raft-overwritten-commit': 'R4',
  'raft-two-leaders': 'R1',
  'raft-deleted-entry': 'R4',
  'raft-diverged-replica': 'R5',
  'raft-outdated-leader': 'R4',
};
/** The conditions that must hold, in order, when each scenario continues without inputs. */
const EXPECTED_CONDITIONS: Readonly<Record<string, readonly string[]>> = {
  'five-chapters': ['election'],
  'raft-five-chapters': ['election'],
  story: ['election'],
  'raft-story': ['election'],
  intro: ['applied 2 on n3'],
  'raft-intro': ['applied 4 on n3'],
  'one-phase': ['chosen 1 v=milk on n1'],
  'late-proposer': ['adoption 1 n5', 'chosen 1 v=tea on n5'],
  livelock: ['refusal', 'back-off n4', 'chosen 1 v=milk everywhere'],
  'two-proposers': [],
  'under-load': ['election'],
  'raft-under-load': ['election'],
  failover: ['election n1', 'no-op 4'],
  'phase-1-once': ['applied 3 everywhere'],
  'gap-no-op': ['retry you', 'acknowledged y=2'],
  'four-cases': ['applied 4 on n2 and applied 4 on n3'],
  calm: ['election', 'applied 3 everywhere'],
  'leader-dies': ['chosen 7 in fact', 'candidacy', 'filling 8', 'adoption 9', 'applied 9 everywhere', 'retry', 'acknowledged 9'],
  'by-hand': ['back-off'],
  paused: ['step-down n1', 'refusal', 'acknowledged 8'],
  churn: ['election', 'election'],
  'short-timeout': ['election', 'election'],
  lazy: ['candidacy', 'election', 'acknowledged 3'],
  'basic-writes': ['applied 3 everywhere'],
  basic: ['election', 'acknowledged 3', 'candidacy', 'election', 'acknowledged 4'],
  'lost-accept': ['resend', 'applied 8 everywhere'],
  minority: ['retry', 'acknowledged 8'],
  'minority-leader': ['resend'],
  'split-brain': ['retry you', 'acknowledged x=1', 'acknowledged z=3'],
  'recovery-replay': ['applied 4 everywhere'],
  'log-replay': ['applied 6 everywhere'],
  'checkpoint-recovery': ['applied 7 everywhere'],
  'torn-write': ['applied 2 everywhere'],
  'wiped-disk': ['applied 2 on n5'],
  'one-way': ['step-down n1', 'election n2', 'acknowledged 12'],
  'quorum-loss': ['step-down n5', 'election n1', 'acknowledged 12'],
  'constrained-election': ['election n1', 'acknowledged 12'],
  chain: ['acknowledged 60', 'leader n1'],
  'catch-up': ['catch-up n4', 'applied 16 everywhere'],
  lossy: ['loss any', 'acknowledged 12'],
  'heavy-tail': ['election', 'step-down n1', 'acknowledged 20'],
  'nearest-quorum': ['applied 2 on n3'],
  'slow-minority': ['applied 3 on n2'],
  'durability-each': [],
  'durability-group': [],
  'durability-background': [],
  'durability-battery': [],
  'durability-lying-disk': [],
  'power-loss': ['election', 'acknowledged y=2'],
  busy: ['acknowledged 30'],
  phantom: ['violation I9'],
  'phantom-write': [],
  'diverged-replica': [],
  'overwritten-slot': [],
  'two-quorums': [],
  'repeated-command': [],
  'deposed-leader-read': [],
  'expired-lease': [],
  'raft-overwritten-commit': [],
  'raft-two-leaders': [],
  'raft-deleted-entry': [],
  'raft-diverged-replica': [],
  'raft-outdated-leader': [],
  'own-value': ['violation I5'],
  'phantom-right': ['election', 'unknown you', 'acknowledged x=7'],
  'slow-follower': ['offer', 'installed n5', 'truncated 24 on n5'],
  'retried-request': ['adoption 1 n2', 'retry you', 'acknowledged x=1'],
  'checkpoints-coordinated': ['checkpointed', 'arrival CheckpointDone', 'truncation', 'truncated 10 everywhere'],
  'blocking-fsync': ['step-down n1', 'acknowledged 2'],
  'blocking-checkpoint': ['applied 2 everywhere'],
  'idle-checkpoint': ['truncated 50 everywhere'],
  'own-checkpoints': ['truncated 3 everywhere'],
  'members-queue': ['configuration', 'resumption', 'member n4', 'removed n3'],
  'members-pause': ['configuration', 'resumption', 'member n6', 'removed n5'],
  'members-window': ['proposal', 'configuration', 'configuration {n1 n2 n3 n4 n6} governs', 'member n6'],
  'raft-figure-7': ['election n1', 'applied 11 everywhere'],
  'raft-early-commit': ['leader n5'],
  'raft-forget-vote': ['leader n1', 'leader n3'],
  'raft-always-truncate': ['arrival AppendEntries 2 n1 -> n2', 'election'],
  'raft-trust-heartbeat': ['arrival Heartbeat n2 -> n1'],
  'raft-longest-log': ['leader n1'],
  'raft-joint': ['member n5', 'handover n1', 'election', 'removed n2', 'acknowledged 16'],
  'leader-leaves': ['configuration', 'handover n1', 'election', 'removed n1', 'acknowledged 12'],
  'five-reads': ['applied 3 everywhere'],
  'ballot-takeover': ['leader n1'],
  'lease-drift': ['lease-refusal', 'election', 'leader n2 or leader n3'],
  'follower-read': ['applied 2 on n2'],
  'batched-writes': ['acknowledged 500'],
  'leader-busy': ['acknowledged 60'],
  'card-full': ['acknowledged 60'],
  'past-capacity': ['unknown', 'retry'],
  'disk-full': ['acknowledged 20'],
  transfer: ['step-down n1', 'election n3', 'acknowledged 12'],
  'flexible-quorums': ['acknowledged 30'],
  'thrifty-leader': ['applied 3 on n3'],
  witness: ['election n2', 'sent CatchUpReply n3 -> n2', 'applied 12 everywhere'],
  'disjoint-quorums': ['election n3', 'violation I5'],
  race: ['acknowledged 5'],
  'runs-twice': ['retry you', 'violation I8'],
  'read-asks-nobody': ['violation I10'],
  'stale-checkpoint': ['violation I12'],
  'lease-no-bound': ['violation I11'],
};

const openOrThrow = (text: string): LoadedScenario => {
  const o = loadAndSetUpScenario(text);
  if (!o.ok) throw new Error(o.error);
  return o.value;
};

/** Replays the header and journal up to the starting event, as the worker does. */
function replayToStart(o: LoadedScenario): { world: AnyWorld; checks: InvariantChecks; violation: Violation | null } {
  const world = makeAnyWorld(o.header);
  const checks = makeInvariantChecks(world);
  let violation: Violation | null = null;
  const journal = [...o.journal];
  while (world.events < o.startEvent) {
    const next = journal[0]?.event === world.events ? journal.shift()! : null;
    const record = next === null ? world.step()! : world.apply(next.input, next.at);
    violation ??= checks.observe(record, world);
  }
  return { world, checks, violation };
}

describe('the list of built-in scenarios', () => {
  it("has a title, group, description and suggestions that match the parser's result", () => {
    for (const w of BUILT_IN_SCENARIOS) {
      const s = parseScenario(w.text);
      if (!s.ok) throw new Error(`${w.id}: ${s.error}`);
      expect([s.value.title, s.value.group, s.value.description, s.value.suggestions]).toEqual([
        w.title,
        w.group,
        w.description,
        w.suggestions,
      ]);
      expect(
        w.title !== '' &&
          w.group !== '' &&
          w.description.endsWith('.') &&
          w.suggestions.length >= 2 &&
          w.suggestions.every((t) => t.endsWith('.')),
      ).toBe(true);
    }
    expect(new Set(BUILT_IN_SCENARIOS.map((w) => w.id)).size).toBe(BUILT_IN_SCENARIOS.length);
    expect(Object.keys(EXPECTED_CONDITIONS).sort()).toEqual(BUILT_IN_SCENARIOS.map((w) => w.id).sort());
    const groups = LISTED_SCENARIOS.map((w) => w.group).filter((g, i, all) => g !== all[i - 1]);
    expect(new Set(groups).size, 'worlds of a group stand together').toBe(groups.length);
  });

  it('omits an unlisted scenario, which still opens by its ID', () => {
    expect(LISTED_SCENARIOS.map(({ id }) => id)).not.toContain('leader-dies');
    expect(builtInScenarioText('leader-dies')).toMatchObject({ ok: true, value: DEFAULT_SCENARIO.text });
    expect(builtInScenarioText('none')).toMatchObject({ ok: false, error: expect.not.stringContaining('world:leader-dies') });
  });
});

describe('each built-in scenario', () => {
  eachByTier(
    it,
    { quick: 1, slow: 'all' },
    BUILT_IN_SCENARIOS.map((w) => [w.id, w] as const),
  )('%s opens in the expected state and continues as expected', (id, w) => {
    const o = openOrThrow(w.text);
    const violationInSetup = VIOLATIONS_IN_SETUP[id];
    expect(o.violation?.invariant).toBe(violationInSetup);
    const { world, checks, violation } = replayToStart(o);
    expect(violation?.invariant).toBe(violationInSetup);
    expect(o.startAt).toBeGreaterThanOrEqual(world.now);
    expect(o.startAt).toBeLessThanOrEqual(world.nextAt() ?? Infinity);
    const found = continueRun(world, checks, EXPECTED_CONDITIONS[id]!);
    expect(found?.invariant ?? 'none').toBe(EXPECTED_VIOLATIONS[id] ?? 'none');
  });

  it('the default scenario starts with messages in flight and elects a leader within 2.5 s at 1/20 speed', () => {
    const o = openOrThrow(DEFAULT_SCENARIO.text);
    const { world } = replayToStart(o);
    expect(world.flights().length).toBeGreaterThan(3);
    expect(world.nextAt()! - o.startAt).toBeLessThan(5_000);
    expect(o.header.config.nodes).toBe(5);
    expect(o.header.config.clients).toBe(2);
    while (!world.nodes.some((n) => n.status === 'up' && n.node.role === 'leader')) world.step();
    expect(world.now - o.startAt).toBeLessThan(125_000);
  });
});

describe('unsafe configurations', () => {
  it('with replies before the sync, a power failure loses votes that were already sent', () => {
    const { world, checks } = replayToStart(openOrThrow(TEST_SCENARIOS['early-answers']));
    for (let i = 0; i < 200; i++) expect(checks.observe(world.step()!, world)).toBeNull();
    while (world.nodes.every((n) => n.disk.durable === n.disk.rows.length)) expect(checks.observe(world.step()!, world)).toBeNull();
    expect(checks.observe(world.apply({ kind: 'power-failure' }, world.now), world)?.invariant).toMatch(/^I[49]$/);
  });

  it('after a battery failure, a crash loses state that the node has already sent', () => {
    const { world, checks } = replayToStart(openOrThrow(TEST_SCENARIOS['disk-battery']));
    expect(checks.observe(world.apply({ kind: 'battery-failure', node: 2 }, world.now), world)).toBeNull();
    expect(checks.observe(world.apply({ kind: 'crash', node: 2 }, world.now), world)?.invariant).toMatch(/^I[49]$/);
  });
});

/** Runs up to 5,000 events, stopping at a violation, and asserts that the conditions hold in order. */
function continueRun(world: AnyWorld, checks: InvariantChecks, conditions: readonly string[]): Violation | null {
  const remaining = conditions.map((text) => {
    const c = parseCondition(text);
    if (!c.ok) throw new Error(c.error);
    return c.value;
  });
  let found: Violation | null = null;
  for (let i = 0; i < 5_000 && found === null; i++) {
    const record: AnyEventRecord | null = world.step();
    if (record === null) break; // No events are pending when delivery is manual.
    found = checks.observe(record, world);
    while (remaining.length > 0 && conditionHolds(remaining[0]!, record, world, found, checks)) remaining.shift();
  }
  expect(remaining, 'everything came in its order').toEqual([]);
  return found;
}
