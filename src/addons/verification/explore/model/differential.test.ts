// Whatever an ordinary run does within the bounds, the model checker must find. Each case takes a random moment of a faulty run, lets the
// simulator continue for a few events, and asks the model checker for the resulting state, for the last event, and for both together
// with the messages in flight.
import { describe, expect, it } from 'vitest';
import { formatAddress, formatMembers } from '../../../../base/index.ts';
import { propertySeed } from '../../../../base/seed-testing.ts';
import { eachByTier } from '../../../../base/tier-testing.ts';
import { makeRandomStream, pickRandom, randomBelow, type RandomStream } from '../../../../base/prng.ts';
import type { Moment } from '../../../../core/history/moment.ts';
import { conditionHolds, parseCondition, printCondition, type ScenarioCondition } from '../../../../core/scenario/condition.ts';
import { highestLogSlot, nodeStateReaderOf } from '../../../../core/sim/protocol/reader.ts';
import { ZERO_FAULT_COUNTS, type ModelCheckerFault } from '../../model/search/bounds.ts';
import type { AnyEventRecord, AnyInFlightMessage } from '../../../../core/sim/events.ts';
import type { SimulationInput } from '../../../../core/sim/inputs.ts';
import type { AnyWorld } from '../../../../core/sim/world.ts';
import { formatBallot } from '../../../../consensus/ballot.ts';
import { exploreStates } from './explore.ts';
import { ReachabilityQuery } from './reachability-query.ts';
import { momentOf } from './testing.ts';
import { EVENT_CONDITIONS } from '../../../../core/scenario/occurrences.ts';

const SHARED_OPTIONS = [
  '',
  'jitter=0 sync-jitter=0%',
  'pre-vote=no check-quorum=no',
  'lease=100ms',
  'checkpoint=2',
  'group=4',
  'sync-policy=background',
  'loss=10% timeout=60ms',
  'delay=40ms jitter=30ms timeout=60ms',
  'receive=2ms',
];
const VARIANTS = [
  ...[...SHARED_OPTIONS, 'election=lazy', 'election=basic', 'lease=200ms follower-lease=100ms', 'thrifty=yes witnesses=1', 'batch=2'],
  ...['window=1 alpha=1', 'window=2 alpha=2 quorum1=1 quorum2=3 jitter=0 sync-jitter=0%'],
  ...[...SHARED_OPTIONS, 'preferred-leader=2'].map((options) => `protocol=raft ${options}`),
];

function randomInput(world: AnyWorld, random: RandomStream): SimulationInput {
  const node = 1 + randomBelow(random, world.nodes.length);
  const down = world.nodes.find((n) => n.status === 'crashed' || n.status === 'paused');
  const write = { kind: 'command', operation: { op: 'put', key: 'x', value: String(world.events) }, to: node } as const;
  const members = world.nodes.map((n) => n.id).filter((id) => id !== node);
  const mode = pickRandom(random, ['quorum', 'leader-lease', 'follower-lease', 'stale'] as const);
  return pickRandom<SimulationInput>(random, [
    write,
    write,
    { kind: 'command', operation: { op: 'get', key: 'x' }, to: node, mode },
    down
      ? { kind: down.status === 'paused' ? 'resume' : 'restart', node: down.id }
      : { kind: pickRandom(random, ['crash', 'pause'] as const), node },
    { kind: 'campaign', node },
    { kind: 'cut', from: node, to: pickRandom(random, members) },
    { kind: 'heal' },
    world.nodes.length < 4 ? { kind: 'add-node' } : write,
    { kind: 'reconfigure', members, policy: pickRandom(random, ['stop-the-world', 'alpha-window'] as const) },
    world.config.protocol === 'raft' ? { kind: 'transfer', to: node } : write,
  ]);
}

function step({ world, checks }: Moment): AnyEventRecord | null {
  const record = world.step();
  if (record !== null) checks.observe(record, world);
  return record;
}

function randomMoment(options: string, random: RandomStream, seed: number): Moment {
  const moment = momentOf(`cluster 3 seed=${seed} clients=0 ${options.replace('; ', '\n')}\ntimeout n1`);
  const { world, checks } = moment;
  for (let inputs = 1 + randomBelow(random, 6); inputs > 0; inputs--) {
    for (let events = randomBelow(random, 40); events > 0; events--) step(moment);
    checks.observe(world.apply(randomInput(world, random), world.now), world);
  }
  for (let events = randomBelow(random, pickRandom(random, [4, 60])); events > 0; events--) step(moment);
  return moment;
}

/** Returns an input that the model checker has an action for, and the bound that it counts against. */
function randomRequest(world: AnyWorld, random: RandomStream): readonly [ModelCheckerFault, SimulationInput] {
  const to = 1 + randomBelow(random, world.nodes.length);
  const members = world.nodes.map((n) => n.id).filter((id) => id === to || randomBelow(random, 2) === 0);
  const mode = world.config.leaseMicros > 0 ? pickRandom(random, ['quorum', 'leader-lease'] as const) : 'quorum';
  const flights = world.flights().filter((f) => f.fate === 'arrive');
  return pickRandom<readonly [ModelCheckerFault, SimulationInput]>(random, [
    ['reads', { kind: 'command', operation: { op: 'get', key: 'x' }, to, mode }],
    ['changes', { kind: 'reconfigure', members, policy: pickRandom(random, ['stop-the-world', 'alpha-window'] as const) }],
    ['copies', { kind: 'duplicate', flight: flights.length > 0 ? pickRandom(random, flights).id : 0 }],
  ]);
}

/**
 * Continues for up to 12 events and two timers, in most runs with one request. Returns the bounds that cover those events, the last event
 * that a node or client handled, and the last event of all.
 */
function continueRun(moment: Moment, random: RandomStream) {
  const { world, checks } = moment;
  const faults = { ...ZERO_FAULT_COUNTS };
  const events = 1 + randomBelow(random, 12);
  const requestAt = randomBelow(random, events + 2);
  let handled: AnyEventRecord | null = null;
  let last: AnyEventRecord | null = null;
  const mayContinue = (): boolean => faults.timers + faults.retries < 2 || world.nextKind() === 'deliver' || world.nextKind() === 'sync';
  for (let n = 0; n < events && mayContinue(); n++) {
    if (n === requestAt) {
      const [fault, input] = randomRequest(world, random);
      faults[fault]++;
      checks.observe(world.apply(input, world.now), world);
    }
    last = step(moment);
    if (last === null) break;
    const { happening, worldNotes } = last;
    if (happening.kind === 'lose' || worldNotes.some((note) => note.kind === 'busy' || note.kind === 'deferred')) continue;
    handled = last;
    if (happening.kind === 'client') faults.retries++;
    if (happening.kind === 'timer') faults.timers++;
    if (happening.kind === 'timer' && happening.timer === 'election') faults.candidacies++;
  }
  return { faults, handled, last };
}

/** Returns the conjunction of the candidate conditions that hold. */
function conjunctionOf(candidates: readonly string[], { world, checks }: Moment, record: AnyEventRecord | null): ScenarioCondition {
  const parsed = candidates.map((text) => parseCondition(text)).flatMap((c) => (c.ok ? [c.value] : []));
  return { kind: 'all', of: parsed.filter((c) => conditionHolds(c, record, world, null, checks)) };
}

function stateCandidates(world: AnyWorld): string[] {
  const reader = nodeStateReaderOf(world);
  const acknowledged = world.sessions.reduce((sum, s) => sum + s.acknowledged, 0);
  const perNode = world.nodes.flatMap(({ id, node }) => [
    ...['leader', 'candidate', 'unsynced', 'synced', 'member', 'learner', 'removed', 'crashed'].map((name) => `${name} n${id}`),
    `promised ${formatBallot(reader.promised(node))} on n${id}`,
    `voted ${node.log.last()} on n${id}`,
    `applied ${node.appliedIndex} on n${id}`,
    `truncated ${node.log.floor} on n${id}`,
    `synced ${node.log.last()} on n${id}`,
    `chosen ${node.log.last()} in fact`,
    `chosen ${node.log.last()} on n${id}`,
    `checkpoint ${node.appliedIndex} on n${id}`,
    `gap on n${id}`,
    `open ${reader.openSlotCount(node)}`,
    `configuration ${formatMembers(reader.members(node))} governs on n${id}`,
  ]);
  return ['no leader', 'unknown', `acknowledged ${acknowledged}`, ...perNode];
}

const patternOf = ({ message, from, to }: AnyInFlightMessage): string => `${message.type} ${formatAddress(from)} -> ${formatAddress(to)}`;

function inFlightCandidates(world: AnyWorld): string[] {
  const patterns = world.flights().map(patternOf);
  return [...new Set(patterns)].map((pattern) => `in flight ${patterns.filter((other) => other === pattern).length} ${pattern}`);
}

function eventCandidates({ actor, happening, sent }: AnyEventRecord): string[] {
  const flights = [
    ...sent.map((f) => ['sent', f] as const),
    ...(happening.kind === 'deliver' ? [['arrival', happening.flight] as const] : []),
  ];
  return [
    ...Object.entries(EVENT_CONDITIONS).map(([name, { args }]) => `${name} ${args === 'slot' ? 'on ' : ''}${formatAddress(actor)}`),
    ...flights.map(([name, f]) => `${name} ${patternOf(f)}`),
  ];
}

const MAX_STATES = 6_000;

/** Returns the conditions that the model checker missed, and the number of searches that admitted to be incomplete. */
function compareWithRun(options: string, seed: number): { readonly missed: string[]; readonly undecided: number } {
  const random = makeRandomStream(seed, options);
  const start = randomMoment(options, random, seed);
  const run = start.clone();
  const { faults, handled, last } = continueRun(run, random);
  const halfLease = start.world.config.leaseMicros / 2;
  const waits = halfLease === 0 ? 0 : Math.min(4, Math.ceil((run.at - start.at) / halfLease));
  const bounds = { ...faults, waits, slots: Math.max(1, highestLogSlot(start.world), highestLogSlot(run.world)), states: MAX_STATES };
  const everything = [...stateCandidates(run.world), ...inFlightCandidates(run.world), ...(last ? eventCandidates(last) : [])];
  const conditions = [
    conjunctionOf(stateCandidates(run.world), run, null),
    ...(handled ? [conjunctionOf(eventCandidates(handled), run, handled)] : []),
    conjunctionOf(everything, run, last),
  ];
  const missed: string[] = [];
  let undecided = 0;
  for (const condition of conditions) {
    const work = exploreStates(start.world, start.checks, bounds, new ReachabilityQuery(condition));
    for (;;) {
      const { done, value } = work.next();
      if ([...value.shown.map((f) => f.what), ...value.unconfirmed].some((o) => o.kind === 'condition')) break;
      if (done !== true) continue;
      if (value.end === 'every' && !value.limitations.includes('coincidence'))
        missed.push(`seed ${seed}, ${JSON.stringify(bounds)}: ${printCondition(condition)}`);
      else undecided++;
      break;
    }
  }
  return { missed, undecided };
}

function expectAgreement(options: string, firstSeed: number, seeds: number): void {
  const results = Array.from({ length: seeds }, (_, i) => compareWithRun(options, propertySeed(firstSeed + i)));
  expect(results.flatMap((r) => r.missed)).toEqual([]);
  expect(results.reduce((sum, r) => sum + r.undecided, 0)).toBeLessThanOrEqual(2 * seeds); // There are three searches per seed.
}

describe('the model checker finds what an ordinary run does', () => {
  const variantsInCi = [
    'lease=100ms',
    'checkpoint=2',
    'window=1 alpha=1',
    'protocol=raft ',
    'protocol=raft checkpoint=2',
    'protocol=raft receive=2ms',
  ];
  eachByTier(it, { slow: (options) => variantsInCi.includes(options) }, VARIANTS)('with “%s”', (options) => expectAgreement(options, 1, 1));
  it.each(VARIANTS)('with “%s”, for more seeds', { tags: ['soak'] }, (options) => expectAgreement(options, 2, 10));
});
