// Setting changes during a fuzzing run: random changes in the fault phase, and a reset to healthy values for recovery.
import { randomBelow, pickRandom, type RandomStream } from '../../base/prng.ts';
import { DEFAULT_CONFIG, type ConfigFieldName } from '../sim/config.ts';
import type { SimulationInput } from '../sim/inputs.ts';
import type { AnyWorld } from '../sim/world.ts';

/** Returns a random setting change, within limits that let the run finish. */
export function randomConfigChangeInput(world: AnyWorld, s: RandomStream): SimulationInput {
  const micros = pickRandom(s, [1, 500, 5_000, 40_000]);
  return pickRandom<() => SimulationInput>(s, [
    () => ({ kind: 'set', field: 'lossPpm', value: pickRandom(s, [0, 50_000, 300_000]) }),
    () => ({ kind: 'set', field: 'duplicatePpm', value: pickRandom(s, [0, 300_000]) }),
    () => ({ kind: 'set', field: 'delayMicros', value: pickRandom(s, [200, 5_000, 30_000]) }),
    () => ({ kind: 'set', field: 'syncMicros', value: micros }),
    () => ({ kind: 'set', field: 'window', value: pickRandom(s, [1, 3, 16]) }),
    () => ({ kind: 'set', field: 'clients', value: randomBelow(s, 6) }),
    () => ({ kind: 'set', field: 'electionTimeoutMicros', value: pickRandom(s, [5_000, 50_000, 200_000]) }),
    () => ({ kind: 'set', field: 'groupSize', value: pickRandom(s, [1, 8]) }),
    () => ({ kind: 'set-node-sync', node: pickRandom(s, world.nodes).id, micros: pickRandom(s, [null, micros]) }),
  ])();
}

const RECOVERY_SETTINGS: readonly (readonly [ConfigFieldName, number | boolean | string])[] = [
  ['lossPpm', 0],
  ['duplicatePpm', 0],
  ['delayMicros', 5_000],
  ['jitterMicros', 1_000],
  ['syncMicros', 1_000],
  ['groupSize', 1],
  ['electionTimeoutMicros', DEFAULT_CONFIG.electionTimeoutMicros],
  ['heartbeatMicros', DEFAULT_CONFIG.heartbeatMicros],
  ['resendMicros', DEFAULT_CONFIG.resendMicros],
  ['catchUpMicros', DEFAULT_CONFIG.catchUpMicros],
  ['clientTimeoutMicros', DEFAULT_CONFIG.clientTimeoutMicros],
  ['window', DEFAULT_CONFIG.window],
  ['clients', 3],
  ['thinkMicros', 5_000],
  ['stallPpm', 0],
  ['receiveMicros', 0],
  ['sendMicros', 0],
  ['delayShape', 'uniform'],
  ['bandwidthKibPerSecond', 0],
  ['cardKibPerSecond', 0],
  ['diskKibPerSecond', 0],
  ['replayMicros', 0],
  ['batchMicros', 0],
];

/** Returns the inputs that repair all faults: links healed, nodes running, fast disks, no message loss and a moderate load. */
export function faultRepairInputs(world: AnyWorld): readonly SimulationInput[] {
  const slow = world.config.nodeSyncMicros.flatMap((m, i) => (m === null || m === undefined ? [] : [i + 1]));
  return [
    { kind: 'heal' },
    ...RECOVERY_SETTINGS.map(([field, value]): SimulationInput => ({ kind: 'set', field, value })),
    ...slow.map((node): SimulationInput => ({ kind: 'set-node-sync', node, micros: null })),
    ...world.nodes.flatMap((n): SimulationInput[] => (n.disk.full ? [{ kind: 'free-disk', node: n.id }] : [])),
    ...world.nodes.flatMap((n): SimulationInput[] =>
      n.status === 'paused' ? [{ kind: 'resume', node: n.id }] : n.status === 'crashed' ? [{ kind: 'restart', node: n.id }] : [],
    ),
  ];
}
