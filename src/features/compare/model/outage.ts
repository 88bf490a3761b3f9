// The three partial-connectivity scenarios of the Omni-Paxos paper. In each, at least one node still reaches a majority.
import type { NodeId } from '../../../base/units.ts';
import { initialMembers, type Config } from '../../../core/sim/config.ts';
import type { Input } from '../../../core/sim/inputs.ts';
import type { MeasuredRun } from './comparison.ts';
import { Trial } from './trial.ts';

export const SCENARIOS = ['Quorum loss', 'Constrained election', 'Chain'] as const;
export type Scenario = (typeof SCENARIOS)[number];

/** In the second half of the outage: answers under one leader; answers, but new leaders too; no answers. */
export const OUTCOMES = ['stable', 'unstable', 'unavailable'] as const;
export type Outcome = (typeof OUTCOMES)[number];

export interface Outage {
  readonly outcome: Outcome;
  /** The longest time without an answer, in election time-outs. */
  readonly downTimeouts: number;
  readonly leaders: number;
  readonly run: MeasuredRun;
}

export const OUTAGE_TIMEOUTS = 60;

const cutBoth = (a: NodeId, b: NodeId): readonly Input[] => [
  { kind: 'cut', from: a, to: b },
  { kind: 'cut', from: b, to: a },
];
const cutAmong = (nodes: readonly NodeId[]): readonly Input[] => nodes.flatMap((a, i) => nodes.slice(i + 1).flatMap((b) => cutBoth(a, b)));

export function measureOutage(cluster: Config, scenario: Scenario, title: string): Outage {
  const nodes = scenario === 'Chain' ? 3 : 5;
  const timeout = cluster.electionTimeoutMicros;
  // Clients give up on a node soon: the figure is to show the protocol's wait, not theirs.
  const trial = new Trial({ ...cluster, nodes, clients: 2, clientTimeoutMicros: timeout >> 1 });
  const leader = trial.warmUp();
  const followers = initialMembers(nodes).filter((n) => n !== leader);
  // Node numbers break ties between ballots, so the seeds take turns.
  const hub = followers[cluster.seed % followers.length]!;
  if (scenario === 'Constrained election') {
    // Long enough for the hub to miss entries, too short for its time-out.
    trial.apply(...cutBoth(leader, hub));
    trial.run(0.5);
  }
  trial.apply(...cutAmong(initialMembers(nodes).filter((n) => n !== hub)));

  const half = trial.now + (OUTAGE_TIMEOUTS * timeout) / 2;
  let [answeredAt, electedAt, down, leaders] = [trial.now, 0, 0, 0];
  trial.run(OUTAGE_TIMEOUTS, (r) => {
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
