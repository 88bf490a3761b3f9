import { responsiveMicros } from '../../../../consensus/index.ts';
import type { RaftMessage } from '../../../../protocols/raft/algorithm/messages.ts';
import type { FollowerProgress, RaftServer } from '../../../../protocols/raft/algorithm/server.ts';
import { raftAlgorithmOf, type Raft } from '../../../../protocols/raft/simulation/raft.ts';
import type { SimNode } from '../../../../core/sim/types.ts';
import {
  DEADLINE_AGES,
  mayLoseSyncedRecords,
  type ExplorationScope,
  type ModelCheckerAdapter,
  type TimestampMapper,
} from '../search/protocol-search.ts';

export const RAFT_EXPLORER_ADAPTER: ModelCheckerAdapter<Raft> = {
  mapTimestamps,
  keepsAlive: (m) => m.type === 'AppendReply' || (m.type === 'AppendEntries' && m.entries.length === 0),

  // Rule RC2: each new leader appends a no-op. Rule RM3: a joint change takes two entries.
  extraSlots: ({ nodes }, faults) =>
    faults.candidacies +
    2 * faults.changes +
    nodes.filter(({ node }) => node.candidacy !== null || (node.leadership?.transfer ?? null) !== null).length,

  makeAbstraction({ nodes }, _inFlight, general) {
    const scope = { ...general, reads: general.reads || nodes.some(({ node }) => (node.leadership?.reads.length ?? 0) > 0) };
    return {
      nodeKey: (server) => serverKey(server, scope),
      // Only reads use heartbeat rounds (rule RR1), and only leases use send times (rule RR2).
      messageKey: (m) => ('sentAt' in m ? { ...m, round: scope.reads ? m.round : 0, sentAt: scope.leases ? m.sentAt : 0 } : m),
      staysIneffective: (n, m) => staysIneffective(n, m, scope),
    };
  },
};

function serverKey(server: RaftServer, { reads, leases, timers }: ExplorationScope): object {
  const key: Partial<Record<keyof RaftServer, unknown>> = { ...server, settings: null, replayed: 0 };
  const l = server.leadership;
  if (l === null) return key;
  const progressKey = (f: FollowerProgress): FollowerProgress => ({
    ...f,
    round: reads ? f.round : 0,
    ackedAt: leases ? f.ackedAt : 0,
    resends: timers ? f.resends : 0,
  });
  key.leadership = { ...l, round: reads ? l.round : 0, followers: new Map([...l.followers].map(([id, f]) => [id, progressKey(f)])) };
  return key;
}

// A synced term never decreases (rules RP1, RE3). Within a term, a vote counts once and a follower's `match` never decreases (rules RE5,
// RC1).
function staysIneffective({ status, disk, node }: SimNode<Raft>, m: RaftMessage, scope: ExplorationScope): boolean {
  if (status !== 'up' || (scope.restarts && (disk.durable < disk.rows.length || mayLoseSyncedRecords(disk)))) return false;
  // Rule RM6: a pending change can advance on any input once enough time has passed, and resets the progress of the servers that it adds.
  if (scope.changes || node.leadership?.change) return false;
  if (m.type === 'Vote') return m.election <= node.term && m.removed === undefined;
  if (m.type !== 'AppendReply') return false;
  // A server that has forgotten a term can lead it again, and then counts the replies from its first time.
  if (m.term === node.term && node.role === 'candidate') return false;
  return m.term < node.term || (m.refused === null && !scope.timers && !scope.leases && !scope.reads);
}

function mapTimestamps(server: RaftServer, map: TimestampMapper): void {
  const { electionTimeoutMicros: T, leaseMicros } = server.settings;
  // Rules RE6, RE8, RM8. With leases, this timestamp is also the start of the lease (rule RR2).
  if (leaseMicros === 0) server.heardAt = map('leader contact', server.heardAt, [0, T]);
  const { takeover, leadership: l } = server;
  if (takeover.failures > 0) server.takeover = { ...takeover, retryAt: map('takeover', takeover.retryAt, DEADLINE_AGES) };
  if (l === null) return;
  const silent = responsiveMicros(server.settings) + 1;
  const replyAges = l.change === null ? [0, silent] : [0, T + 1, silent, raftAlgorithmOf(server.settings).maxCatchUpRounds * T]; // Rules RE7, RL2, RM6, RT4.
  for (const [id, f] of l.followers) {
    const resendAges = [0, raftAlgorithmOf(server.settings).resendTimeoutMicros(server, f)];
    f.heardAt = map(`reply ${id}`, f.heardAt, replyAges);
    f.sentAt = map(`send ${id}`, f.sentAt, resendAges);
    f.repairedAt = map(`repair ${id}`, f.repairedAt, resendAges);
  }
  l.transferBackoff = { ...l.transferBackoff, retryAt: map('next transfer', l.transferBackoff.retryAt, DEADLINE_AGES) };
  if (l.transfer !== null) l.transfer = { ...l.transfer, since: map('transfer', l.transfer.since, [0, T]) };
  const round = l.change?.round;
  if (round) l.change = { ...l.change!, round: { ...round, since: map('catch-up round', round.since, [0, T]) } };
}
