import type { Raft } from '../simulation/raft.ts';
import type { ModelCheckerAdapter } from '../../../core/search/protocol-adapter.ts';

export const RAFT_EXPLORER_ADAPTER: ModelCheckerAdapter<Raft> = {
  // Acknowledgments matter for timers, leases, reads that bypass the log, and membership changes (rules RE7, RR1, RR2, RM6, RM7). The model
  // checker never starts a lease, read or membership change itself.
  acksMatter: ({ header, sessions, nodes }, bounds) =>
    bounds.timers > 0 ||
    header.config.leaseMicros > 0 ||
    sessions.some((s) => s.operation !== null && s.mode !== 'log') ||
    nodes.some(({ node }) => (node.leadership?.change ?? null) !== null),

  ackFields: ['round', 'sentAt', 'ackedAt', 'heardAt'],

  // A persisted term never decreases (rules RP1, RE3). Within a term, a vote counts once and a follower's `match` never decreases (rules
  // RE5, RC1).
  isSpent({ status, disk, node }, m, mayCrash, acksMatter) {
    if (status !== 'up' || (mayCrash && disk.durable < disk.rows.length)) return false;
    if (m.type === 'Vote') return m.election <= node.term && m.removed === undefined;
    return m.type === 'AppendReply' && (m.term < node.term || (!acksMatter && m.refused === null));
  },

  keepsAlive: (m) => m.type === 'AppendReply' || (m.type === 'AppendEntries' && m.entries.length === 0),

  // Rule RC2: each new leader appends a no-op.
  slotsForElections: ({ nodes }, faults) =>
    faults.candidacies + nodes.filter(({ node }) => node.candidacy !== null || (node.leadership?.transfer ?? null) !== null).length,

  age(server, timer) {
    // (rules RE6, RE8, RM8) Assume that the leader was last heard long ago. With leases, the model checker advances time instead.
    if (server.settings.leaseMicros === 0) server.heardAt = null;
    // Rule RL2: treat every unacknowledged entry as due for a resend.
    if (timer === 'resend') for (const f of server.leadership?.followers.values() ?? []) f.sentAt = -Infinity;
  },
};
