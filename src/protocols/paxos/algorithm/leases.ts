// Leases (Q3, Q4): promises that end by themselves, on the clock of whoever gave them. An acceptor that acknowledges a heartbeat promises no other
// node's ballot for a while, so that the leader may answer reads alone. The leader in turn promises a follower that nothing is chosen without its vote
// for a while, so that the follower may. Both stand on ε, the bound on how far a clock's rate may be from true.
import type { Micros, NodeId } from '../../../base/units.ts';
import { compareBallots, type Ballot } from './ballot.ts';
import { bitOf, inForce, neededOf, type Configuration } from './configuration.ts';
import type { Effect } from './effects.ts';
import type { Leadership, Node, Proposal } from './node.ts';

const MILLION = 1_000_000;
const epsilon = (node: Node): number => (node.settings.broken.has('no-drift-bound') ? 0 : node.settings.driftBoundPpm);
/** What a giver waits: by any clock at least `micros` of true time. */
const longer = (node: Node, micros: Micros): Micros => Math.ceil((micros * (MILLION + epsilon(node))) / MILLION);
/** What a holder counts on: by any clock at most `micros` of true time. */
export const shorter = (node: Node, micros: Micros): Micros => Math.floor((micros * (MILLION - epsilon(node))) / MILLION);

// The acceptor's grant ------------------------------------------------------------------------------------------------------

/** Q3: whether it must refuse the candidate, itself among them, for the sake of a lease that it granted. */
export const isBound = (node: Node, candidate: NodeId, now: Micros): boolean =>
  now < node.barredUntil || (now < node.bound.until && node.bound.to !== candidate);

/** Q3: the lease that keeps it from promising, and until when on its clock. `to` 0: one that it has forgotten. */
export const leaseGranted = (node: Node, now: Micros): Node['bound'] =>
  now < node.barredUntil ? { to: 0, until: node.barredUntil } : node.bound;

/**
 * Q3: it acknowledges a heartbeat of the leader, or sends its own. A grant to another leader may be over or not: this leader's ballot is the higher one
 * (A5), and is complete only if no lease below it is left.
 */
export function grantLease(node: Node, leader: NodeId, now: Micros): void {
  const { leaseMicros } = node.settings;
  if (leaseMicros > 0) node.bound = { to: leader, until: now + longer(node, leaseMicros) };
}

/** H2: the leader of `resigned` has stepped down. A lease granted in that ballot, or in a lower one, binds no more. */
export function releaseLease(node: Node, resigned: Ballot): void {
  if (compareBallots(node.leaderBallot, resigned) <= 0) node.bound = { to: 0, until: 0 };
}

/** Q3: its disk does not say what it had granted: who has promised nothing acknowledges heartbeats as well (A5). It waits one whole lease. */
export function barAfterRestart(node: Node, now: Micros): void {
  const { leaseMicros } = node.settings;
  if (leaseMicros > 0) node.barredUntil = now + longer(node, leaseMicros);
}

// The leader's lease --------------------------------------------------------------------------------------------------------

/** Q3: until when, on its own clock, this leader may answer alone; 0 where it holds no lease. */
export function leaseUntil(node: Node, l: Leadership, now: Micros): Micros {
  const { leaseMicros } = node.settings;
  if (leaseMicros === 0) return 0;
  let start = now;
  for (const c of inForce(node)) start = Math.min(start, quorumSentAt(node, l, c, now));
  return start < 0 ? 0 : start + shorter(node, leaseMicros);
}

// The latest sending time that a quorum has acknowledged, −1 where none has.
function quorumSentAt(node: Node, l: Leadership, c: Configuration, now: Micros): Micros {
  const times = c.members.map((m) => (m === node.id ? now : (l.acks.get(m)?.sentAt ?? -1))).sort((a, b) => b - a);
  return times[neededOf(node, c, 'phase2') - 1] ?? -1;
}

// A follower's lease, as the leader grants it -------------------------------------------------------------------------------

/**
 * Q4: until when a lease granted now counts as held; 0: none may be granted. The leader's own must outlast it. The follower must be a member wherever the
 * lease may count, no change of members may be open, and nothing may wait for the follower's vote already: else the wait would have no end.
 */
export function mayGrantUntil(node: Node, l: Leadership, follower: NodeId, now: Micros): Micros {
  const { followerLeaseMicros } = node.settings;
  const until = now + longer(node, followerLeaseMicros);
  if (followerLeaseMicros === 0 || leaseUntil(node, l, now) < until) return 0;
  if (node.bound.until < until) return 0; // F2: where it is a quorum alone, only its grant to itself holds others back
  if (l.transfer !== null) return 0; // H1
  if (!inForce(node).every((c) => c.members.includes(follower))) return 0;
  for (const slot of l.unapplied.keys()) if (slot > node.appliedIndex) return 0;
  for (const p of l.proposals.values()) if (p.chosen && (p.votes & bitOf(follower)) === 0) return 0;
  return until;
}

/**
 * Q4: whether the leader may take the slot for chosen: every follower that holds a lease has voted for it. Other members end every lease: what they choose,
 * a holder need not hear of. If not yet, it looks again when the first lease runs out.
 */
export function leasesAllow(node: Node, p: Proposal, now: Micros, out: Effect[]): boolean {
  const votes = p.entry.type === 'configuration' ? 0 : p.votes;
  let next = 0;
  for (const [holder, until] of node.holders) {
    if (until <= now) node.holders.delete(holder);
    else if ((votes & bitOf(holder)) === 0) next = next === 0 ? until : Math.min(next, until);
  }
  if (next === 0) return true;
  out.push({ kind: 'timer', timer: 'lease', min: next - now, max: next - now });
  return false;
}
