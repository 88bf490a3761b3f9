// Random runs in which clients can lose acknowledged writes. Each writes, meets a fault, goes on past any violation, and reads.
import { makeRandomStream, pickRandom, randomBelow, type RandomStream } from '../../../src/base/prng.ts';
import type { NodeId } from '../../../src/base/units.ts';
import { Moment } from '../../../src/core/history/moment.ts';
import { DEFAULT_CONFIG, type WorldConfig } from '../../../src/core/sim/config/config.ts';
import type { InputJournalEntry, SimulationInput } from '../../../src/core/sim/inputs.ts';
import type { ProtocolName } from '../../../src/core/sim/protocol/protocol-registry.ts';
import { breaksSafety, ruleSwitchesOf } from '../../../src/core/sim/config/switches.ts';
import type { RunToCheck } from './random-runs.ts';

const NODES: readonly NodeId[] = [1, 2, 3];
const KEYS = ['x', 'y'];
/** A long run waits until its first writes lie before the warm-up of the second block of steps. */
const LONG_RUN_EVENTS = 2_100;
const ELECTION_EVENTS = 90;
const COMMAND_EVENTS = 30;

interface Hazard {
  readonly config: Partial<WorldConfig>;
  /** The inputs before the first write. */
  readonly preparation?: readonly SimulationInput[];
  readonly fault: readonly SimulationInput[];
}

function listHazards(seed: number, s: RandomStream, protocol: ProtocolName): Hazard[] {
  const victims = seed % 4 === 0 ? pickRandom(s, [[1, 2], [2]]) : NODES;
  const each = (kind: 'crash' | 'restart' | 'lose-disk' | 'battery-failure' | 'fail-sync'): SimulationInput[] =>
    victims.map((node) => ({ kind, node }));
  const powerCut: SimulationInput[] = [{ kind: 'power-failure', ...(seed % 2 === 0 && { tears: true }) }];
  const outage = pickRandom(s, [powerCut, [...each('crash'), ...each('restart')]]);
  const isPaxos = protocol === 'multi-paxos';
  return [
    { config: { syncPolicy: 'early', syncMicros: 80_000 }, fault: powerCut },
    { config: { syncPolicy: 'background', groupMicros: 200_000 }, fault: outage },
    { config: { battery: true }, preparation: each('battery-failure'), fault: outage },
    { config: { switches: isPaxos ? ['amnesia'] : [] }, fault: [...each('crash'), ...each('lose-disk'), ...each('restart')] },
    { config: { switches: ['retry-fsync'] }, preparation: each('fail-sync'), fault: outage },
    { config: { syncMicros: 60_000, ...(isPaxos ? { switches: ['vote-before-sync'] } : { syncPolicy: 'early' }) }, fault: outage },
    {
      config: { switches: [pickRandom(s, ruleSwitchesOf(protocol).filter(breaksSafety))], lossPpm: 100_000 },
      fault: outage,
    },
  ];
}

/** The hazards take turns. One seed in five has a long run. Each write of the user has a value of its own. */
export function makeLossRun(seed: number, protocol: ProtocolName): RunToCheck {
  const s = makeRandomStream(seed, `losses ${protocol}`);
  const hazards = listHazards(seed, s, protocol);
  const { config, preparation = [], fault } = hazards[seed % hazards.length]!;
  const load = { clients: pickRandom(s, [0, 0, 2]), checkpointEvery: pickRandom(s, [0, 0, 3]), batchSize: pickRandom(s, [1, 1, 3]) };
  const header = { config: { ...DEFAULT_CONFIG, protocol, seed, nodes: NODES.length, ...load, ...config } };
  const moment = Moment.first(header);
  const journal: InputJournalEntry[] = [];
  const apply = (...inputs: readonly SimulationInput[]): void => {
    for (const input of inputs) {
      journal.push({ event: moment.event, at: moment.at, input });
      moment.step(journal);
    }
  };
  const advance = (events: number): void => {
    for (let i = 0; i < events; i++) moment.step(journal);
  };
  const write = (count: number): void => {
    for (let i = 0; i < count; i++) {
      apply({ kind: 'command', operation: { op: 'put', key: pickRandom(s, KEYS), value: `v${moment.event}` } });
      advance(5 + randomBelow(s, COMMAND_EVENTS));
    }
  };
  apply({ kind: 'go-on' }, { kind: 'campaign', node: 1 });
  advance(ELECTION_EVENTS / 2);
  apply(...preparation);
  write(1 + randomBelow(s, 5));
  if (seed % 5 === 0) advance(LONG_RUN_EVENTS);
  write(randomBelow(s, 2));
  apply(...fault);
  advance(ELECTION_EVENTS);
  write(randomBelow(s, 2));
  for (const key of KEYS) {
    apply({ kind: 'command', operation: { op: 'get', key }, mode: pickRandom(s, ['log', 'quorum'] as const) });
    advance(COMMAND_EVENTS);
  }
  return { header, journal, events: moment.event };
}
