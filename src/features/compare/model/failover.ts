// Measures recovery from a leader crash under load.
import type { Micros, Slot } from '../../../base/units.ts';
import type { WorldConfig } from '../../../core/sim/config.ts';
import type { MeasuredRun } from './comparison.ts';
import { noStableLeaderError, MeasurementTrial } from './trial.ts';

export interface FailoverMeasurement {
  /** Time from the crash until a new leader is elected (`electionMicros`), and until the first client reply after that (`downMicros`). */
  readonly electionMicros: Micros;
  readonly downMicros: Micros;
  /** Number of the old leader's entries that the new leader proposed again (Multi-Paxos) or copied to a follower (Raft). */
  readonly repaired: number;
  /** Number of no-ops that fill gaps (Multi-Paxos) or start the term (Raft). */
  readonly noOps: number;
  readonly run: MeasuredRun;
}

export const FAILOVER_CLIENTS = 8;
const MAX_TIMEOUTS = 200;

export function measureFailover(cluster: WorldConfig, title: string): FailoverMeasurement {
  const trial = new MeasurementTrial({ ...cluster, clients: FAILOVER_CLIENTS });
  trial.apply({ kind: 'crash', node: trial.warmUp() });
  const crashedAt = trial.now;
  const repaired = new Set<Slot>();
  const seen = { electionMicros: 0, downMicros: 0, noOps: 0 };
  let newTerm = Infinity;
  for (let waited = 0; seen.downMicros === 0; waited += 5) {
    if (waited >= MAX_TIMEOUTS) throw noStableLeaderError();
    trial.run(5, (r) => {
      if (r.notes.some((n) => n.kind === 'lead')) seen.electionMicros ||= r.at - crashedAt;
      if (seen.electionMicros === 0) return;
      if (r.worldNotes.some((n) => n.kind === 'answered')) seen.downMicros ||= r.at - crashedAt;
      for (const n of r.notes) {
        if (n.kind === 'lead' && 'term' in n) newTerm = Math.min(newTerm, n.term);
        if (n.kind === 'propose' && n.why === 'adopted') repaired.add(n.slot);
        if (n.kind === 'append' && n.why === 'copied' && n.term < newTerm) repaired.add(n.index);
        if ((n.kind === 'propose' && n.why === 'filled') || (n.kind === 'append' && n.why === 'first')) seen.noOps++;
      }
    });
  }
  return { ...seen, repaired: repaired.size, run: trial.asRun(title) };
}
