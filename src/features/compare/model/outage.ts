// The three partial-connectivity scenarios of the Omni-Paxos paper. In each, at least one node still reaches a majority.
import type { NodeId } from '../../../base/index.ts';
import { initialMembers, type SimulationInput, type WorldConfig } from '../../../core/sim/index.ts';
import type { MeasuredRun } from './comparison.ts';
import { MeasurementTrial } from './trial.ts';

export const OUTAGE_SCENARIOS = ['Quorum loss', 'Constrained election', 'Chain'] as const;
export type OutageScenario = (typeof OUTAGE_SCENARIOS)[number];

/**
 * Outcome in the second half of the outage. `stable`: replies under one leader. `unstable`: replies, but also leader changes.
 * `unavailable`: no replies.
 */
export const OUTAGE_OUTCOMES = ['stable', 'unstable', 'unavailable'] as const;
export type OutageOutcome = (typeof OUTAGE_OUTCOMES)[number];

export interface OutageMeasurement {
  readonly outcome: OutageOutcome;
  /** The longest time without a reply, in election timeouts. */
  readonly downTimeouts: number;
  readonly leaders: number;
  readonly run: MeasuredRun;
}

export const OUTAGE_LENGTH_IN_TIMEOUTS = 60;

const cutBoth = (a: NodeId, b: NodeId): readonly SimulationInput[] => [
  { kind: 'cut', from: a, to: b },
  { kind: 'cut', from: b, to: a },
];
const cutAmong = (nodes: readonly NodeId[]): readonly SimulationInput[] =>
  nodes.flatMap((a, i) => nodes.slice(i + 1).flatMap((b) => cutBoth(a, b)));

export function measureOutage(cluster: WorldConfig, scenario: OutageScenario, title: string): OutageMeasurement {
  const nodes = scenario === 'Chain' ? 3 : 5;
  const timeout = cluster.electionTimeoutMicros;
  // Use a short client timeout, so that the result reflects the protocol's recovery time and not the clients' retry delay.
  const trial = new MeasurementTrial({ ...cluster, nodes, clients: 2, clientTimeoutMicros: timeout >> 1 });
  const leader = trial.warmUp();
  const followers = initialMembers(nodes).filter((n) => n !== leader);
  // The hub is the node that keeps its links. Node IDs break ties between ballots, so each seed picks another hub.
  const hub = followers[cluster.seed % followers.length]!;
  if (scenario === 'Constrained election') {
    // Disconnect `hub` from the leader long enough to miss log entries, but for less than its election timeout.
    trial.apply(...cutBoth(leader, hub));
    trial.run(0.5);
  }
  trial.apply(...cutAmong(initialMembers(nodes).filter((n) => n !== hub)));

  const half = trial.now + (OUTAGE_LENGTH_IN_TIMEOUTS * timeout) / 2;
  let [answeredAt, electedAt, down, leaders] = [trial.now, 0, 0, 0];
  trial.run(OUTAGE_LENGTH_IN_TIMEOUTS, (r) => {
    if (r.notes.some((n) => n.kind === 'lead')) {
      leaders++;
      electedAt = r.at;
    }
    if (r.worldNotes.some((n) => n.kind === 'answered')) {
      down = Math.max(down, r.at - answeredAt);
      answeredAt = r.at;
    }
  });
  const silentAtEnd = trial.now - answeredAt;
  return {
    outcome: answeredAt < half ? 'unavailable' : electedAt > half || silentAtEnd > timeout ? 'unstable' : 'stable',
    downTimeouts: Math.max(down, silentAtEnd) / timeout,
    leaders,
    run: trial.asRun(title),
  };
}
