// Measures how long a healthy, idle cluster takes to get one command chosen. The guided view shows the result next to the fsync slider.
import type { Micros } from '../../base/index.ts';
import { makeAnyWorld, nodeStateReaderOf, type NodeEvent, type WorldConfig } from '../sim/index.ts';

const COMMANDS = 9;
const MAX_EVENTS = 20_000;

/** Returns the median time from the leader's proposal to its decision, or null if the cluster chooses nothing with these settings. */
export function measureCommitLatency(config: WorldConfig): Micros | null {
  const world = makeAnyWorld({ config: { ...config, clients: 0, byHand: false } });
  const runUntil = (matches: (event: NodeEvent) => boolean): boolean => {
    for (let record = world.step(); record !== null && world.events < MAX_EVENTS; record = world.step())
      if (nodeStateReaderOf(world).common(record).notes.some(matches)) return true;
    return false;
  };
  world.apply({ kind: 'campaign', node: 1 }, world.now);
  const latencies: Micros[] = [];
  for (let i = 0; i < COMMANDS; i++) {
    world.apply({ kind: 'command', operation: { op: 'put', key: 'x', value: String(i) } }, world.now);
    if (!runUntil((e) => e.kind === 'propose' && e.why === 'new')) break;
    const proposedAt = world.now;
    if (!runUntil((e) => e.kind === 'chosen' && e.how === 'quorum' && e.entry.type === 'commands')) break;
    latencies.push(world.now - proposedAt);
  }
  return latencies.sort((a, b) => a - b)[latencies.length >> 1] ?? null;
}
