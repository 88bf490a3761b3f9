// Runs with disk faults, for the tests of Records.
import { makeRandomStream, pickRandom, randomBelow } from '../../../base/index.ts';
import type { ProtocolName } from '../../sim/protocol/protocol-registry.ts';
import { openSteppedScenario, type SteppedRun } from '../../steps/testing.ts';

/** Writes values, and interrupts the fsyncs of some with a crash or a power failure. */
export function openCrashingRun(protocol: ProtocolName, nodes: number, seed: number, rounds = 8): SteppedRun {
  const stream = makeRandomStream(seed, 'crashes');
  const lines = Array.from({ length: rounds }, (_, round) => {
    const node = `n${1 + randomBelow(stream, nodes)}`;
    const write = `command ${pickRandom(stream, ['x', 'y'])}=${round + 1}`;
    const crash = [`crash ${node} after-write`, 'run 30ms', `restart ${node}`];
    const fault = pickRandom(stream, [crash, crash, crash, [`run ${8 + randomBelow(stream, 20)}ms`, 'power failure'], []]);
    return [write, ...fault, 'run 1200ms'];
  });
  const cluster = `cluster ${nodes} protocol=${protocol} clients=0 checkpoint=3 seed=${seed}`;
  return openSteppedScenario([cluster, 'timeout n1', 'run until leader n1', 'run 40ms', ...lines.flat()].join('\n'));
}
