import { NO_BALLOT, sameBallot, responsiveMicros } from '../../../../consensus/index.ts';
import type { Message } from '../../../../protocols/paxos/algorithm/messages.ts';
import type { LeaderState, PaxosNode } from '../../../../protocols/paxos/algorithm/node.ts';
import { diskRecords, newestRecords } from '../../../../core/sim/cluster/disk.ts';
import type { SimNode, World } from '../../../../core/sim/types.ts';
import {
  DEADLINE_AGES,
  mayLoseSyncedRecords,
  type ExplorationScope,
  type ModelCheckerAdapter,
  type TimestampMapper,
} from '../search/protocol-search.ts';
import { paxosAlgorithmOf, type MultiPaxos } from '../../../../protocols/paxos/simulation/multi-paxos.ts';
import { isUnsafeConfig } from '../../../../core/sim/config/unsafe-config.ts';
import type { Slot } from '../../../../base/index.ts';
import { BUILT_IN_DECISIONS } from '../../../../protocols/paxos/algorithm/decisions/built-in.ts';
import { decisionsOf } from '../../../../protocols/paxos/algorithm/decisions/select.ts';

interface PaxosScope extends ExplorationScope {
  /** Whether a membership change or a leadership transfer can be requested or exists anywhere in the cluster. */
  readonly handovers: boolean;
  /** Whether a checkpoint exists or can be taken. */
  readonly checkpoints: boolean;
  /** Whether any node can start another ballot. */
  readonly elections: boolean;
  /** Whether a leader can act on heartbeat acknowledgments (rules Q2, Q3, M5, M6, H1). */
  readonly acks: boolean;
  /** Whether the run can break the protocol's rules, through a rule switch, rule code, an unsafe setting or a disk that loses synced records. */
  readonly isUnsafe: boolean;
}

export const PAXOS_EXPLORER_ADAPTER: ModelCheckerAdapter<MultiPaxos> = {
  explainUnexplorable,
  mapTimestamps,
  keepsAlive: (m) => m.type === 'Heartbeat' || m.type === 'HeartbeatAck',
  extraSlots: ({ config }, faults) => faults.changes * config.alpha, // Rule M3: a change takes effect α slots after its own.
  makeAbstraction(world, inFlight, general) {
    const scope = findScope(world, inFlight, general);
    return {
      nodeKey: (node) => nodeKey(node, scope),
      messageKey: (m) => (!scope.acks && (m.type === 'Heartbeat' || m.type === 'HeartbeatAck') ? { ...m, round: 0, sentAt: 0 } : m),
      staysIneffective: (n, m) => staysIneffective(n, m, scope),
    };
  },
};

function findScope({ config, nodes }: World<MultiPaxos>, inFlight: readonly Message[], scope: ExplorationScope): PaxosScope {
  const handovers =
    scope.changes ||
    config.preferredLeader !== 0 ||
    inFlight.some((m) => m.type === 'TakeOver' || (m.type === 'Accept' && m.entry.type === 'configuration')) ||
    nodes.some(hasHandover);
  const elections = scope.forcedElections || scope.timers || handovers || config.election !== 'eager' || nodes.some((n) => n.node.preVote);
  const reads = scope.reads || nodes.some(({ node }) => node.reads.length > 0 || (node.leadership?.reads.length ?? 0) > 0);
  const checkpoints =
    config.checkpointEvery > 0 ||
    inFlight.some((m) => m.type === 'InstallCheckpoint') ||
    nodes.some((n) => n.node.checkpoint ?? n.node.taking ?? n.node.installing);
  const isUnsafe = isUnsafeConfig(config) || nodes.some((n) => mayLoseSyncedRecords(n.disk));
  return { ...scope, isUnsafe, reads, checkpoints, handovers, elections, acks: scope.leases || reads || handovers };
}

function hasHandover({ node, disk }: SimNode<MultiPaxos>): boolean {
  if (node.configurations.some((c) => c.slot > 0) || node.leadership?.change || node.leadership?.transfer) return true;
  for (const record of diskRecords(disk)) if ('entry' in record && record.entry.type === 'configuration') return true;
  return false;
}

function nodeKey(node: PaxosNode, scope: PaxosScope): object {
  const { election } = node.settings;
  const key: Partial<Record<keyof PaxosNode, unknown>> = { ...node, settings: null, replayed: 0 };
  // Only ballot leader election reads a follower's last ballot (rule E7).
  if (node.role === 'follower' && node.ble === null) key.ballot = NO_BALLOT;
  // In eager mode, no request starts an election, so the backoff only sets the length of timers (rules E2, E3). It also
  // makes a separate proposer, which is not a member, try again (rule E10).
  const retries = node.attempts > 0 && !paxosAlgorithmOf(node.settings).isMember(node);
  if (election === 'eager') [key.attempts, key.expecting] = [retries, null];
  if (!scope.elections) key.roundSeen = 0;
  // Rule R2: the catch-up state is read by the catch-up timer, by stale reads and after a checkpoint is installed.
  if (!scope.timers && !scope.reads && !scope.checkpoints) key.behind = null;
  // Rule L2: the order of the promises decides from which node the leader learns the chosen entries. In an unsafe run, it
  // can also decide which vote the leader adopts, because rule L3 may be off, or one ballot may have two entries.
  const ordered = [...(node.candidacy?.promises ?? [])].filter(
    ([, p]) => Math.max(p.chosenUpTo, p.checkpointIndex) > node.commitIndex || (scope.isUnsafe && p.votes.length > 0),
  );
  key.candidacy = node.candidacy && [node.candidacy, ordered.map(([by]) => by)];
  key.leadership = node.leadership && leadershipKey(node.leadership, scope);
  return key;
}

function leadershipKey(l: LeaderState, scope: PaxosScope): object {
  const key: Partial<Record<keyof LeaderState, unknown>> = { ...l };
  if (!scope.acks) key.acks = key.round = null;
  if (!scope.timers) key.recentVotes = null;
  // The nodes that reported a vote appear only in event descriptions.
  key.reported = new Map([...l.reported].map(([slot, vote]) => [slot, { ...vote, by: null }]));
  return key;
}

// A reply has no later effect if the node never uses its ballot again: each new ballot exceeds every round that the node has seen or,
// after a restart, every round on its disk (rules D1, E1). In the current ballot, a promise or vote counts only once (rules L1, L5, R1).
function staysIneffective(n: SimNode<MultiPaxos>, m: Message, scope: PaxosScope): boolean {
  // A membership change or transfer can advance on any input once enough time has passed, and changes whose promises count.
  if (n.status !== 'up' || scope.handovers) return false;
  if (n.node.settings.rules !== undefined && mayAffectRuleCode(n.node, m, scope)) return false;
  const usedRound = scope.restarts ? durableRound(n) : n.node.roundSeen;
  if (m.type === 'Reject') return usedRound >= Math.max(m.refused.round, scope.elections ? m.promised.round : 0);
  if (m.type !== 'Promise' && m.type !== 'Accepted' && m.type !== 'HeartbeatAck') return false;
  if (usedRound < m.ballot.round || (m.type === 'Promise' && n.node.settings.broken.has('count-old-promise'))) return false;
  if (n.node.role === 'follower' || !sameBallot(n.node.ballot, m.ballot) || m.type === 'Promise') return true;
  // A node that has forgotten a ballot and uses it again can get a reply from its first use, before it has sent the request.
  if (n.node.leadership === null || (m.type === 'Accepted' && !hasProposed(n.node, m.slot))) return false;
  // Rule L6: even a repeated reply affects the next resend.
  return !scope.timers && (m.type === 'Accepted' || !(scope.acks || n.node.settings.checkpointPolicy === 'coordinated'));
}

// Rule code receives old and repeated replies (rule U2), and no finite test shows that it ignores them.
function mayAffectRuleCode(node: PaxosNode, m: Message, scope: PaxosScope): boolean {
  // A checkpoint records only the promise that the code has kept, so a restarted node may use a ballot again.
  if (scope.restarts && scope.checkpoints) return true;
  const decisions = decisionsOf(node);
  if (m.type === 'Promise') return scope.elections && decisions.recordPromise !== BUILT_IN_DECISIONS.recordPromise;
  if (m.type !== 'Accepted' || decisions.recordAccepted === undefined) return false;
  if (node.settings.oneValue) return true;
  const mayLead = scope.elections || node.role !== 'follower';
  return mayLead && (scope.restarts || node.log.chosen(m.slot) === undefined);
}

const hasProposed = ({ leadership, commitIndex, log }: PaxosNode, slot: Slot): boolean =>
  leadership?.proposals.has(slot) === true || slot <= commitIndex || log.chosen(slot) !== undefined;

// Returns a round that survives every crash, or 0 if the disk can lose synced records.
function durableRound({ disk, node }: SimNode<MultiPaxos>): number {
  // If a vote does not raise the promise, a truncation can remove the only record of its round.
  const skipsVotes = node.settings.broken.has('vote-keeps-promise');
  for (const record of newestRecords(disk, mayLoseSyncedRecords(disk) ? 0 : disk.durable))
    if ('ballot' in record && !(skipsVotes && record.type === 'vote')) return record.ballot.round;
  return 0;
}

function mapTimestamps(node: PaxosNode, map: TimestampMapper): void {
  const { electionTimeoutMicros: T, resendMicros, followerLeaseMicros } = node.settings;
  node.heardAt = map('leader contact', node.heardAt, [0, T]); // Rule E5.
  for (const [to, offer] of node.offers)
    node.offers.set(to, { ...offer, at: map(`offer ${to}`, offer.at, [0, paxosAlgorithmOf(node.settings).offerTicks * resendMicros]) });
  if (node.takeover.failures > 0) node.takeover = { ...node.takeover, retryAt: map('takeover', node.takeover.retryAt, DEADLINE_AGES) };
  const l = node.leadership;
  if (l === null) return;
  const silent = responsiveMicros(node.settings) + 1;
  for (const [peer, at] of l.heard) l.heard.set(peer, map(`reply ${peer}`, at, [0, silent])); // Rules E6, L6, M5.
  if (l.change !== null) l.change.since = map('catch-up round', l.change.since, [0, T]);
  if (l.transfer !== null && followerLeaseMicros === 0)
    l.transfer = { ...l.transfer, leasesEnd: map('transfer', l.transfer.leasesEnd, [0, 2 * T + 1]) };
}

// These features need many timers and heartbeat rounds for a single step, more than any practical bound allows.
function explainUnexplorable({ config, nodes }: World<MultiPaxos>): string | null {
  if (config.election === 'ble') return 'Ballot leader election cannot be explored: its rounds depend on time. Use another election mode.';
  if (config.preferredLeader !== 0) return 'A run with a preferred leader cannot be explored. Set the preferred leader to none first.';
  const transfers = nodes.some((n) => n.status !== 'crashed' && (n.node.leadership?.transfer ?? null) !== null);
  return transfers ? 'A leadership transfer is under way. Continue until the leader has stepped down, and explore from there.' : null;
}
