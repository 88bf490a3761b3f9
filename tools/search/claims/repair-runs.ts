// Random runs in which fsync cannot be trusted, and followers crash soon after they have acknowledged entries or checkpoints.
import { makeRandomStream, pickRandom, randomBelow, type RandomStream } from '../../../src/base/prng.ts';
import { Moment } from '../../../src/core/history/moment.ts';
import { DEFAULT_CONFIG, type WorldConfig } from '../../../src/core/sim/config/config.ts';
import type { InputJournalEntry, SimulationInput } from '../../../src/core/sim/inputs.ts';
import type { ProtocolName } from '../../../src/core/sim/protocol/protocol-registry.ts';
import type { AnyWorld } from '../../../src/core/sim/world.ts';
import { percent, randomMessageActions, type RunToCheck } from './random-runs.ts';

const ROUNDS = 5;
const ELECTION_EVENTS = 45;
const EVENTS_AFTER_INPUTS = 300;

const UNSAFE_DISKS: readonly Partial<WorldConfig>[] = [
  { syncPolicy: 'background', groupMicros: 200_000 },
  { syncPolicy: 'early', syncMicros: 80_000 },
  { battery: true },
];

/** Returns what happens to the follower, in groups of inputs between which the run continues. */
function randomEpisode(s: RandomStream, world: AnyWorld): SimulationInput[][] {
  const ids = world.nodes.map(({ id }) => id);
  const leader = world.nodes.find((n) => n.status === 'up' && n.node.role === 'leader')?.id ?? 1;
  const followers = ids.filter((id) => id !== leader);
  const [node, other] = [pickRandom(s, followers), pickRandom(s, followers)];
  const write = (): SimulationInput => ({
    kind: 'command',
    operation: { op: 'put', key: 'x', value: String(randomBelow(s, 99)) },
    to: leader,
  });
  const crash: SimulationInput = { kind: 'crash', node, keeps: 0 };
  const restart: SimulationInput = { kind: 'restart', node };
  const checkpoint: SimulationInput = { kind: 'checkpoint', node: leader };
  const loss = [[write(), write()], [crash], [restart]];
  const join: SimulationInput[] = [
    { kind: 'add-node' },
    { kind: 'reconfigure', members: [...ids, ids.length + 1], policy: 'alpha-window' },
  ];
  return pickRandom<SimulationInput[][]>(s, [
    loss,
    [[write()], [crash, restart]],
    [[write()], [crash], [checkpoint], [restart]],
    [[crash, write()], [checkpoint], [restart], [crash, restart]],
    [[crash, { kind: 'lose-disk', node }, restart], [write()]],
    [join, ...loss],
    [[{ kind: 'isolate', node: leader }, write(), write()], [{ kind: 'campaign', node: other }], [], [{ kind: 'heal' }]],
    [[crash, write(), write()], [{ kind: 'campaign', node: other }], [restart]],
  ]);
}

/** The run goes on past any violation. */
export function makeRepairRun(seed: number, protocol: ProtocolName): RunToCheck {
  const s = makeRandomStream(seed, `repairs ${protocol}`);
  const disks = UNSAFE_DISKS[seed % UNSAFE_DISKS.length]!;
  const cluster = { nodes: pickRandom(s, [3, 3, 5]), clients: 0, checkpointEvery: pickRandom(s, [0, 0, 3]) };
  const header = { config: { ...DEFAULT_CONFIG, protocol, seed, ...cluster, ...disks } };
  const moment = Moment.first(header);
  const journal: InputJournalEntry[] = [];
  const play = (inputs: readonly SimulationInput[], events: number): void => {
    for (const input of inputs) {
      journal.push({ event: moment.event, at: moment.at, input });
      moment.step(journal);
    }
    for (let i = 0; i < events; i++) moment.step(journal);
  };
  play([{ kind: 'go-on' }, { kind: 'campaign', node: 1 }], ELECTION_EVENTS);
  if (disks.battery === true) play([{ kind: 'battery-failure', node: 2 }], 0);
  for (let round = 0; round < ROUNDS; round++)
    for (const inputs of randomEpisode(s, moment.world)) {
      play(inputs, randomBelow(s, pickRandom(s, [15, 40, 80])));
      if (percent(s, 15)) play(randomMessageActions(s, moment.world), 0);
    }
  return { header, journal, events: moment.event + EVENTS_AFTER_INPUTS };
}
