// Follower, candidate or leader: how a node changes between them, whom it follows, and how long it waits for a leader (E1, E2, L7).
import type { Micros, NodeId, Slot } from '../../../base/units.ts';
import { compareBallots, NO_BALLOT, sameBallot, type Ballot } from './ballot.ts';
import type { Effect } from './effects.ts';
import { sameEntry, type Entry } from '../../common/entry.ts';
import type { Node } from './node.ts';
import { redirectQueue } from './replies.ts';

/** E2: the back-off doubles at most this often. */
const MAX_DOUBLINGS = 6;

/** E1, E3: restarts the time-out after which a follower takes its leader for dead. Basic mode has no failure detector. */
export function resetElectionTimer(node: Node, out: Effect[]): void {
  if (node.role !== 'follower' || node.settings.election === 'basic') return;
  setElectionTimer(node, 1, out);
}

/** E1: drawn from [T, 2T); E2: the range grows by `factor`. */
export function setElectionTimer(node: Node, factor: number, out: Effect[]): void {
  const T = node.settings.electionTimeoutMicros;
  out.push({ kind: 'timer', timer: 'election', min: T, max: T + T * factor - 1 });
}

/** E2: doubles with each candidacy in a row that came to nothing, up to a bound: time-outs too short for the network find their length. */
export const growth = (node: Node): number => 1 << Math.min(node.attempts, MAX_DOUBLINGS);

/** E2: waits a random, growing time before it starts an election again. */
export function backOff(node: Node, out: Effect[]): void {
  node.attempts++;
  out.push({ kind: 'back-off', attempts: node.attempts });
  setElectionTimer(node, growth(node), out);
}

/** A message of the leader of `ballot` has come. */
export function hearLeader(node: Node, from: NodeId, ballot: Ballot, now: Micros, out: Effect[]): void {
  const late = compareBallots(ballot, node.leaderBallot) < 0;
  if (node.id === from || late) return; // a higher ballot has led since
  node.attempts = 0;
  node.expecting = false;
  node.heardAt = now;
  node.preVote = null;
  if (node.leader !== from || !sameBallot(node.leaderBallot, ballot)) {
    node.leader = from;
    node.leaderBallot = ballot;
    out.push({ kind: 'follow', leader: from, ballot });
  }
  if (node.queue.length > 0 && node.role === 'follower') redirectQueue(node, out);
  resetElectionTimer(node, out);
}

/** Gives up its leadership or candidacy. */
export function becomeFollower(node: Node, out: Effect[]): void {
  node.role = 'follower';
  node.candidacy = null;
  node.leadership = null;
  node.leader = 0;
  for (const timer of ['candidacy', 'heartbeat', 'resend', 'learn', 'batch', 'lease'] as const) out.push({ kind: 'cancel', timer });
}

/** L7, E6: it can lead no more. A candidate backs off (E2); a leader's waiting requests are redirected or stay unanswered. */
export function stepDown(node: Node, seen: Ballot, why: Extract<Effect, { kind: 'step-down' }>['why'], out: Effect[]): void {
  const was = node.role === 'leader' ? 'leader' : 'candidate';
  out.push({ kind: 'step-down', ballot: node.ballot, seen, was, why });
  becomeFollower(node, out);
  if (was === 'candidate' || node.settings.election === 'basic') return backOff(node, out);
  redirectQueue(node, out);
  resetElectionTimer(node, out);
}

/**
 * L7: others know an entry to be chosen, in a slot up to `upTo`, that this leader does not propose, nor had Phase 1 shown that the slot was used: it has been
 * overtaken. It must tell no commit index beyond, or whoever voted for its own entry there would take that for the chosen one (R2).
 */
export function stepDownIfOvertaken(node: Node, upTo: Slot, entryAt: (slot: Slot) => Entry | undefined, out: Effect[]): void {
  const l = node.leadership;
  if (l === null) return;
  for (let slot = node.commitIndex + 1; slot <= upTo; slot++) {
    if (node.log.chosen(slot) !== undefined) continue;
    const own = l.proposals.get(slot)?.entry;
    const chosen = entryAt(slot);
    if (slot > l.recoverTo || (own !== undefined && chosen !== undefined && !sameEntry(own, chosen)))
      return stepDown(node, NO_BALLOT, 'overtaken', out);
  }
}
