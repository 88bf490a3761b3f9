// What a leader can do about a follower whose log does not match: go back as far as the follower's hint says, or nothing (rule RL4).
import type { NodeId, Slot } from '../../../base/index.ts';
import type { Flight, World } from '../../../core/sim/index.ts';
import { listMessagesQueuedAt } from '../../../core/steps/delays/waits.ts';
import { claim, type Claims, type StepContext } from '../../../core/steps/step-context.ts';
import type { RaftEffect } from '../algorithm/effects.ts';
import { onAppendReply } from '../algorithm/leader.ts';
import type { RaftLog } from '../algorithm/log.ts';
import type { AppendReply } from '../algorithm/messages.ts';
import { cloneServer, type RaftServer } from '../algorithm/server.ts';
import type { Raft } from '../simulation/raft.ts';

/** Lists the messages on a link that the receiver has yet to handle. */
function listPendingMessages(world: World<Raft>, from: NodeId, to: NodeId): Raft['message'][] {
  const flights = [...world.flights(), ...(listMessagesQueuedAt(world, to) as Flight<Raft>[])];
  return flights.filter((flight) => flight.from === from && flight.to === to).map(({ message }) => message);
}

/** Whether the follower lacks the leader's entry, and the leader's snapshot does not reach beyond it. */
const lacksEntry = (follower: RaftLog, leader: RaftLog, index: Slot): boolean =>
  index > follower.floor && index >= leader.floor && follower.termAt(index) !== leader.termAt(index);

/** Returns the leader's matchIndex for a running follower that no longer has that entry, unless a message under way can restore it. */
export function findLostAcknowledgment(world: World<Raft>, leaderId: NodeId, followerId: NodeId): Slot | null {
  const [leader, follower] = [world.node(leaderId), world.node(followerId)];
  const match = leader.node.leadership?.followers.get(followerId)?.match;
  if (match === undefined || leader.status !== 'up' || follower.status !== 'up' || follower.node.term > leader.node.term) return null;
  // Without the check, a follower also acknowledges entries that it has never had.
  if (world.config.switches.includes('no-consistency-check') || !lacksEntry(follower.node.log, leader.node.log, match)) return null;
  const canRestore = (m: Raft['message']): boolean =>
    m.type === 'InstallSnapshot' || (m.type === 'AppendEntries' && m.entries.length > 0 && m.prevIndex < match);
  return world.nodes.some(({ id }) => listPendingMessages(world, id, followerId).some(canRestore)) ? null : match;
}

/** Returns the index from which the leader would send entries if it handled the refusal now, or null if it would ignore it. */
function findRetryIndex(leader: RaftServer, follower: NodeId, reply: AppendReply): Slot | null {
  const effects: RaftEffect[] = [];
  onAppendReply(cloneServer(leader), follower, reply, reply.sentAt, effects);
  return effects.find((effect) => effect.kind === 'back-up')?.next ?? null;
}

/** Whether an acknowledgment that the leader has counted, or has yet to handle, is for an entry that the follower no longer has. */
function hasLostAcknowledgedEntry(world: World<Raft>, leaderId: NodeId, followerId: NodeId): boolean {
  const [leader, follower] = [world.node(leaderId).node, world.node(followerId).node];
  const pending = listPendingMessages(world, followerId, leaderId).flatMap((m) =>
    m.type === 'AppendReply' && m.term === leader.term ? [m.match] : [],
  );
  const counted = leader.leadership?.followers.get(followerId)?.match ?? 0;
  return [counted, ...pending].some((index) => lacksEntry(follower.log, leader.log, index));
}

function listTerms(log: RaftLog, first: Slot, last: Slot): number[] {
  const terms = new Set<number>();
  for (let index = first; index <= last; index++) terms.add(log.termAt(index)!);
  return [...terms];
}

/** Call when the acting server sends this refusal. Says how far its hint takes the leader back, unless a snapshot follows instead. */
export function claimBacktrack(c: StepContext<Raft>, { from: node, to: leader, message: reply }: Flight<Raft>): Claims {
  const { world } = c;
  const leaderState = world.node(leader).node;
  if (reply.type !== 'AppendReply' || reply.refused === null || reply.term !== leaderState.term) return [];
  const next = findRetryIndex(leaderState, node, reply);
  if (next === null || next <= leaderState.log.floor || hasLostAcknowledgedEntry(world, leader, node)) return [];
  const { prevIndex, hint: slot, hintTerm: term } = reply.refused;
  const reason = slot === prevIndex ? 'other-term' : slot === world.node(node).node.log.last() ? 'log-end' : 'later-terms';
  const skippedTerms = listTerms(leaderState.log, next, slot);
  return [claim(c, 'backtrack', { node, leader, hint: { slot, term, reason }, first: prevIndex + 1, next, skippedTerms })];
}
