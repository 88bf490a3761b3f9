// Random runs for the checker. Odd seeds are the harsh runs of the random search, and even seeds imitate a user of the page.
import { makeRandomStream, pickRandom, randomBelow, randomChance, type RandomStream } from '../../../src/base/prng.ts';
import { USER_CLIENT_ID, type EventNumber, type NodeId } from '../../../src/base/units.ts';
import { Moment } from '../../../src/core/history/moment.ts';
import { randomPartitionGroups } from '../../../src/addons/verification/model/search/fault-injector.ts';
import { randomSearchConfig } from '../../../src/addons/verification/model/search/random-config.ts';
import { baseConfigOf, DEFAULT_FUZZ_OPTIONS } from '../../../src/addons/verification/model/search/run-seed.ts';
import { DEFAULT_CONFIG, type WorldConfig } from '../../../src/core/sim/config/config.ts';
import type { InputJournalEntry, RunHeader, SimulationInput } from '../../../src/core/sim/inputs.ts';
import { networkMessageTypesOf } from '../../../src/core/sim/messages/table.ts';
import { breaksSafety, ruleSwitchesOf } from '../../../src/core/sim/config/switches.ts';
import type { AnyWorld } from '../../../src/core/sim/world.ts';
import type { Operation } from '../../../src/consensus/entry.ts';
import { bugSearchAdapterOf } from '../../../src/addons/verification/model/search/protocol-search.ts';
import type { ProtocolName } from '../../../src/core/sim/protocol/protocol-registry.ts';
import type { RuleCode } from '../../../src/consensus/rule-code.ts';

export interface RunToCheck {
  readonly header: RunHeader;
  readonly journal: readonly InputJournalEntry[];
  /** The steps up to this event are checked. */
  readonly events: EventNumber;
}

/** Steps are detected in blocks of 2,048 events. Most runs fit into the first. */
const SHORT_RUN = { inputsUntil: 700, events: 1_300 };
const LONG_RUN = { inputsUntil: 3_000, events: 4_000 };

const BREAK_RULE_AFTER = 100;

export const percent = (s: RandomStream, share: number): boolean => randomChance(s, share * 10_000);

function randomPaxosOptions(s: RandomStream, nodes: number): Partial<WorldConfig> {
  const quorum2 = percent(s, 15) ? 1 + randomBelow(s, nodes) : 0;
  return {
    election: pickRandom(s, ['eager', 'eager', 'eager', 'eager', 'lazy', 'basic', 'ble'] as const),
    quorum1: quorum2 === 0 ? 0 : Math.max(1, nodes + (percent(s, 85) ? 1 : 0) - quorum2),
    quorum2,
    witnesses: percent(s, 10) ? 1 : 0,
    thrifty: percent(s, 10),
    checkpointPolicy: percent(s, 20) ? 'coordinated' : 'own',
    alpha: pickRandom(s, [1, 2, 8]),
  };
}

function randomUserConfig(s: RandomStream, protocol: ProtocolName): WorldConfig {
  const nodes = pickRandom(s, [2, 3, 3, 3, 4, 5, 5]);
  const hasLeases = percent(s, 25);
  return {
    ...DEFAULT_CONFIG,
    nodes,
    clients: pickRandom(s, [0, 0, 0, 1, 3]),
    preVote: percent(s, 50),
    checkQuorum: percent(s, 50),
    lossPpm: pickRandom(s, [0, 0, 0, 100_000]),
    window: pickRandom(s, [1, 2, 8, 8]),
    batchSize: pickRandom(s, [1, 1, 1, 4]),
    checkpointEvery: pickRandom(s, [0, 0, 2, 5]),
    ...(hasLeases && { leaseMicros: 600_000, followerLeaseMicros: pickRandom(s, [0, 300_000]) }),
    ...(percent(s, 5) && { syncPolicy: pickRandom(s, ['early', 'background'] as const) }),
    ...(percent(s, 5) && { preferredLeader: 1 }),
    ...(protocol !== 'raft' && randomPaxosOptions(s, nodes)),
  };
}

function randomCommand(s: RandomStream, to: NodeId): SimulationInput {
  const [key, value] = [pickRandom(s, ['x', 'x', 'y']), String(randomBelow(s, 99))];
  const put: Operation = { op: 'put', key, value };
  const get: Operation = { op: 'get', key };
  const operation = pickRandom<Operation>(s, [
    put,
    put,
    put,
    put,
    get,
    get,
    get,
    { op: 'delete', key },
    { op: 'cas', key, value, expect: 1 },
  ]);
  const mode = pickRandom(s, ['log', 'quorum', 'leader-lease', 'follower-lease', 'stale'] as const);
  return { kind: 'command', operation, ...(operation.op === 'get' && { mode }), ...(percent(s, 35) && { to }) };
}

export function randomMessageActions(s: RandomStream, world: AnyWorld): SimulationInput[] {
  const all = world.flights();
  const important = all.filter((f) => !f.message.type.startsWith('Heartbeat') || f.from === USER_CLIENT_ID);
  if (all.length === 0) return [];
  const { id: flight, message } = pickRandom(s, important.length > 0 && percent(s, 80) ? important : all);
  return pickRandom<SimulationInput[]>(s, [
    [{ kind: 'drop', flight }],
    [{ kind: 'drop', flight }],
    all.filter((f) => f.message.type === message.type).map((f) => ({ kind: 'drop', flight: f.id })),
    [{ kind: 'delay', flight, byMicros: pickRandom(s, [20_000, 400_000, 1_500_000]) }],
    [{ kind: pickRandom(s, ['duplicate', 'hold', 'deliver'] as const), flight }],
  ]);
}

export function randomRepair(s: RandomStream, world: AnyWorld): SimulationInput {
  const repairs = world.nodes.flatMap(({ id: node, status, disk }): SimulationInput[] => {
    if (disk.full) return [{ kind: 'free-disk', node }];
    return status === 'crashed' ? [{ kind: 'restart', node }] : status === 'paused' ? [{ kind: 'resume', node }] : [];
  });
  const held = world.flights().filter((f) => f.waits === true);
  if (held.length > 0) repairs.push({ kind: 'deliver', flight: pickRandom(s, held).id });
  if (world.config.byHand) repairs.push({ kind: 'set', field: 'byHand', value: false });
  return pickRandom(s, [...repairs, ...repairs, { kind: 'heal' }]);
}

function randomUserActions(s: RandomStream, world: AnyWorld): SimulationInput[] {
  const ids = world.nodes.map((n) => n.id);
  const leader = world.nodes.find((n) => n.status === 'up' && n.node.role === 'leader')?.id;
  const other = pickRandom(s, ids);
  const node = leader !== undefined && percent(s, 40) ? leader : pickRandom(s, ids);
  const share = randomBelow(s, 100);
  if (share < 35) return Array.from({ length: pickRandom(s, [1, 1, 1, 2, 4]) }, () => randomCommand(s, other));
  if (share < 50) return randomMessageActions(s, world);
  if (share < 65) return [randomRepair(s, world)];
  const members = ids.filter((id) => id === other || percent(s, 70));
  const type = pickRandom(s, networkMessageTypesOf(world.config));
  const inputs: SimulationInput[] = [
    { kind: 'crash', node },
    { kind: 'crash', node },
    { kind: 'pause', node },
    { kind: 'isolate', node },
    { kind: 'partition', groups: randomPartitionGroups(world, s) },
    { kind: 'cut', from: node, to: other },
    { kind: 'cut', from: other, to: node },
    { kind: 'drop-every', type, ...pickRandom(s, [{}, { from: node }, { to: node }]) },
    {
      kind: 'drop-every',
      type: pickRandom(
        s,
        world.config.protocol === 'raft' ? (['AppendReply', 'Vote'] as const) : (['Accepted', 'Accept', 'Promise'] as const),
      ),
    },
    { kind: 'campaign', node: other },
    { kind: 'election-timer', node: other },
    { kind: 'checkpoint', node },
    {
      kind: 'set-node-sync',
      node,
      micros: pickRandom(s, [null, 80_000, 900_000]),
    },
    {
      kind: 'set',
      field: 'syncMicros',
      value: pickRandom(s, [1_000, 200_000]),
    },
    { kind: 'stall', node, micros: 700_000 },
    { kind: 'transfer', to: other },
    { kind: 'reconfigure', members, policy: pickRandom(s, ['stop-the-world', 'alpha-window'] as const) },
    { kind: 'reconfigure', members: ids, policy: 'alpha-window' },
    { kind: 'add-node' },
    pickRandom<SimulationInput>(s, [
      { kind: 'set', field: 'byHand', value: true },
      { kind: 'power-failure', tears: true },
      { kind: 'cancel-reconfigure' },
      { kind: 'fill-disk', node },
      { kind: 'fail-sync', node },
      { kind: 'lose-disk', node },
    ]),
  ];
  return [pickRandom(s, inputs)];
}

/**
 * A third of the seeds break a rule from the start, and one in nineteen breaks one later. One in thirteen
 * has a blocking fsync, and one in seventeen spans two blocks of steps.
 */
export function makeRandomRun(seed: number, protocol: ProtocolName, settings: Partial<WorldConfig> = {}): RunToCheck {
  const s = makeRandomStream(seed, `claims ${protocol}`);
  const switches = seed % 3 === 0 ? [pickRandom(s, ruleSwitchesOf(protocol).filter(breaksSafety))] : [];
  const { inputsUntil, events } = seed % 17 === 0 ? LONG_RUN : SHORT_RUN;
  const base = baseConfigOf(seed, { ...DEFAULT_FUZZ_OPTIONS, protocol, switches });
  const isHarsh = seed % 2 === 1;
  const initial = { ...(isHarsh ? randomSearchConfig(seed, switches) : randomUserConfig(s, protocol)), ...base };
  const plan = isHarsh ? bugSearchAdapterOf(initial).planSeed(initial) : null;
  const header = { config: { ...initial, ...plan?.config, ...base, blockingSync: seed % 13 === 0, ...settings } };
  const moment = Moment.first(header);
  const journal: InputJournalEntry[] = [];
  const meanGap = pickRandom(s, [8, 25, 60]);
  while (moment.event < inputsUntil && moment.violation === null) {
    const record = moment.step(journal);
    const acts = record === null || randomBelow(s, meanGap) === 0;
    let inputs =
      plan === null ? (acts ? randomUserActions(s, moment.world) : []) : record === null ? null : plan.faults.after(record, moment.world);
    if (inputs === null || (record === null && journal.length > 100)) break;
    if (seed % 19 === 0 && record?.number === BREAK_RULE_AFTER)
      inputs = [{ kind: 'break-rule', name: pickRandom(s, ruleSwitchesOf(protocol).filter(breaksSafety)) }, ...inputs];
    for (const input of inputs) {
      if (moment.violation !== null) break;
      journal.push({ event: moment.event, at: moment.at, input });
      moment.step(journal);
    }
  }
  return { header, journal, events };
}

/** The settings that rule code excludes. */
export const RULE_CODE_SETTINGS = { quorum1: 0, quorum2: 0, witnesses: 0, switches: [] } as const;

/** Imitates a user of a Multi-Paxos run with rule code, who continues past a violation. */
export function makeRandomCodeRun(seed: number, rules: RuleCode): RunToCheck {
  const s = makeRandomStream(seed, 'claims rule code');
  const header = { config: { ...randomUserConfig(s, 'multi-paxos'), ...RULE_CODE_SETTINGS, seed, rules } };
  const moment = Moment.first(header);
  const journal: InputJournalEntry[] = [];
  const apply = (input: SimulationInput): void => {
    journal.push({ event: moment.event, at: moment.at, input });
    moment.step(journal);
    if (moment.stops(journal)) apply({ kind: 'go-on' });
  };
  const { inputsUntil, events } = seed % 17 === 0 ? LONG_RUN : SHORT_RUN;
  const meanGap = pickRandom(s, [8, 25]);
  while (moment.event < inputsUntil) {
    const isIdle = moment.step(journal) === null;
    if (moment.stops(journal)) apply({ kind: 'go-on' });
    if (isIdle || randomBelow(s, meanGap) === 0) randomUserActions(s, moment.world).forEach(apply);
  }
  return { header, journal, events };
}
