import { sameBallot, type Ballot } from '../../common/ballot.ts';
import type { Message } from '../algorithm/messages.ts';
import type { SimNode } from '../../../core/sim/sim-node.ts';
import type { World } from '../../../core/sim/world.ts';
import type { ExplorationBounds } from '../../../core/search/bounds.ts';
import type { ModelCheckerAdapter } from '../../../core/search/protocol-adapter.ts';
import type { MultiPaxos } from '../simulation/multi-paxos.ts';

export const PAXOS_EXPLORER_ADAPTER: ModelCheckerAdapter<MultiPaxos> = {
  explainUnexplorable,
  acksMatter,
  ackFields: ['acks'],
  isSpent,
  keepsAlive: (m) => m.type === 'Heartbeat' || m.type === 'HeartbeatAck',
};

/** Returns the ballot that a Promise, Accepted, HeartbeatAck or Reject answers. Returns null for other messages. */
function repliedBallot(m: Message): Ballot | null {
  if (m.type === 'Promise' || m.type === 'Accepted' || m.type === 'HeartbeatAck') return m.ballot;
  return m.type === 'Reject' ? m.refused : null;
}

/**
 * Whether a reply that has no effect on the node now can never have one later. This requires that the node never uses the ballot again,
 * even after a crash: each new ballot exceeds every round that the node has seen or, after a crash, every round on its disk (rules D1, E1).
 * In the node's current ballot, a promise or vote counts only once (rules L1, L5, R1).
 */
function isSpent(n: SimNode<MultiPaxos>, m: Message, mayCrash: boolean, acksMatter: boolean): boolean {
  const ballot = repliedBallot(m);
  if (ballot === null || n.status !== 'up') return false;
  if (sameBallot(n.node.ballot, ballot)) return !acksMatter || m.type !== 'HeartbeatAck';
  if (!mayCrash) return n.node.roundSeen >= ballot.round;
  return n.disk.durable === n.disk.rows.length && n.node.promised.round >= ballot.round;
}

/**
 * Whether heartbeat acknowledgments can still affect behavior, through a lease, a read that bypasses the log, a membership change (Q2, Q3,
 * M5, M6) or a timer. The model checker never starts a lease, read or membership change itself.
 */
function acksMatter({ header, sessions, nodes }: World<MultiPaxos>, bounds: ExplorationBounds): boolean {
  const { leaseMicros, followerLeaseMicros, checkpointPolicy } = header.config;
  if (bounds.timers > 0 || leaseMicros > 0 || followerLeaseMicros > 0 || checkpointPolicy === 'coordinated') return true;
  if (sessions.some((s) => s.operation !== null && s.mode !== 'log')) return true;
  return nodes.some(
    ({ node }) => node.configurations.length > 1 || node.configurations[0]!.slot > 0 || (node.leadership?.change ?? null) !== null,
  );
}

// The model checker omits timers and heartbeat acknowledgments, so it rejects the Multi-Paxos features that depend on them. It would
// otherwise wrongly report a complete search.
function explainUnexplorable({ config, nodes }: World<MultiPaxos>): string | null {
  if (config.election === 'ble') return 'Ballot leader election cannot be explored: its rounds depend on time. Use another election mode.';
  if (config.preferredLeader !== 0) return 'A run with a preferred leader cannot be explored. Set the preferred leader to none first.';
  const transfers = nodes.some((n) => n.status !== 'crashed' && (n.node.leadership?.transfer ?? null) !== null);
  return transfers ? 'A leadership transfer is under way. Go on until the leader has stepped down, and explore from there.' : null;
}
