// Describes in one sentence why a node is waiting, or returns '' if it is not. Only the most informative reason is given.
import { formatNodeList, pluralize } from '../../../base/format.ts';
import type { Message } from '../algorithm/messages.ts';
import { formatBallot } from '../../common/ballot.ts';
import { responsiveNodesMask } from '../algorithm/leader.ts';
import type { LeaderState } from '../algorithm/node.ts';
import { countMembersInMask, configurationForSlot, nodeBitmask } from '../../common/members.ts';
import { activeConfigurations, isMember, isQuorum, requiredVotes, newestConfiguration } from '../algorithm/configuration.ts';
import { localTime } from '../../../core/sim/clock.ts';
import { isConfiguredWitness } from '../../../core/sim/quorums.ts';
import { membershipStatusOf } from '../simulation/paxos-reader.ts';
import type { SimNode } from '../../../core/sim/sim-node.ts';
import type { World } from '../../../core/sim/world.ts';
import { describeWhyNodeIsBlocked } from '../../../core/view/node-blocker.ts';
import type { MultiPaxos } from '../simulation/multi-paxos.ts';

export function describeNodeWaitReason(n: SimNode<MultiPaxos>, world: World<MultiPaxos>): string {
  const stopped = describeWhyNodeIsBlocked(n, world);
  if (stopped !== null) return stopped;
  if (n.node.role === 'candidate') return describeCandidateWait(n);
  const held = n.disk.held[0]?.sends[0]?.message;
  if (n.node.role === 'leader') return describeLeaderWait(n, n.node.leadership!, world);
  if (held !== undefined) return `Waits for the sync of ${describeHeldRecord(held)}.`;
  return describeFollowerWait(n, world);
}

// Rules D1, D2, D3: names the disk record that must be synced before the message can be sent.
function describeHeldRecord(m: Message): string {
  if (m.type === 'Accepted') return `its vote in slot ${m.slot}`;
  if (m.type === 'Promise' || m.type === 'Prepare') return `its promise of ${formatBallot(m.ballot)}`;
  if (m.type === 'CheckpointSaved') return `the checkpoint at slot ${m.checkpoint.index}; the log is cut after that`;
  return 'what it has written';
}

// Rule L1: a candidate waits for a quorum of promises.
function describeCandidateWait(n: SimNode<MultiPaxos>): string {
  const c = n.node.candidacy!;
  if (isMember(n.node) && !c.promises.has(n.id)) return `Waits for the sync of its own promise of ${formatBallot(c.ballot)}.`;
  const bits = nodeBitmask(c.promises.keys());
  const missing = activeConfigurations(n.node).map((k) => requiredVotes(n.node, k, 'phase1') - countMembersInMask(k.members, bits));
  return `Waits for ${pluralize(Math.max(1, ...missing), 'more promise')}.`;
}

// Rules L2, R1, L4: describes why a leader is waiting.
function describeLeaderWait(n: SimNode<MultiPaxos>, l: LeaderState, world: World<MultiPaxos>): string {
  if (n.node.commitIndex < l.chosenUpTo) return `Waits to learn what is chosen up to slot ${l.chosenUpTo}, from n${l.learnFrom}.`;
  const queued = n.node.queue.length;
  if (l.transfer !== null)
    return `Waits ${l.transfer.draining ? 'for its open slots' : 'until its successor has caught up and no follower holds a lease'}; then n${l.transfer.to} takes over (H1).`;
  const change = describeReconfigWaitReason(n, l, world);
  if (change !== '') return change;
  const open = Math.min(...l.proposals.keys());
  if (open === Infinity) return describeIdleLeaderWait(n, l);
  const p = l.proposals.get(open)!;
  if (p.chosen)
    return `Slot ${open} is chosen; it waits for ${holdersMissing(n, p.votes)}, whose lease it has granted, to vote for it (Q4).`;
  const c = configurationForSlot(n.node, open);
  const missing = Math.max(1, requiredVotes(n.node, c, 'phase2') - countMembersInMask(c.members, p.votes));
  const others = queued === 0 ? '' : `; ${pluralize(queued, 'request waits', 'requests wait')} for room in the window`;
  return `Waits for ${pluralize(missing, 'more vote')} in slot ${open}${others}.`;
}

/** Rules M2, M4, M5: describes why a requested or started membership change is waiting, or returns '' if there is none. */
export function describeReconfigWaitReason(n: SimNode<MultiPaxos>, l: LeaderState, world: World<MultiPaxos>): string {
  const { node } = n;
  if (l.change !== null) {
    const members = formatNodeList(l.change.members);
    if (l.change.draining) return `Admits nothing until all open slots are chosen; then it proposes ${members} as members.`;
    if (!l.change.caughtUp && l.learners.length > 0)
      return `Waits until ${formatNodeList(l.learners)} has caught up; then it proposes ${members} as members.`;
    return isQuorum(node, l.change, responsiveNodesMask(node, l, localTime(n.clock, world.now)), 'both')
      ? `Waits for room in the window; then it proposes ${members} as members.`
      : `Waits until a quorum of ${members} answers; then it proposes them as members.`;
  }
  const c = newestConfiguration(node);
  if (isQuorum(node, c, l.promised, 'phase1')) return '';
  return `Waits for promises from a quorum of ${formatNodeList(c.members)}, who govern from slot ${c.from} on (M4).`;
}

// Rules B1, Q2: describes why a leader without open proposals is waiting.
function describeIdleLeaderWait(n: SimNode<MultiPaxos>, l: LeaderState): string {
  const queued = n.node.queue.length;
  if (queued > 0 && l.batchWaits) return `Collects a batch: ${queued} of ${n.node.settings.batchSize} commands so far.`;
  if (queued > 0) return `Waits for room for ${pluralize(queued, 'request')}.`;
  const reads = l.reads.filter((r) => !r.confirmed).length;
  if (reads > 0) return `Waits for a quorum to confirm that it still leads, for ${pluralize(reads, 'read')}.`;
  const round = l.checkpointRound;
  return round === null ? describeCheckpointWait(n) : `Waits for checkpoints at slot ${round.index} from all members; then logs are cut.`;
}

function holdersMissing(n: SimNode<MultiPaxos>, votes: number): string {
  const missing = [...n.node.holders.keys()].filter((h) => (votes & (1 << h)) === 0);
  return missing.length === 0 ? 'a follower' : formatNodeList(missing);
}

// Rules C5, D6: describes a wait caused by taking or installing a checkpoint.
function describeCheckpointWait(n: SimNode<MultiPaxos>): string {
  const { taking, installing } = n.node;
  if (installing !== null) return `Waits for the sync of the checkpoint at slot ${installing.index}, which n${installing.from} sent.`;
  if (taking === null) return '';
  if (n.timers.has('checkpoint')) return `Serialises a checkpoint at slot ${taking.index}.`;
  return `Waits for the sync of its checkpoint at slot ${taking.index}; its log is cut after that.`;
}

// Rule M5: a learner does not know about a pending change until the leader contacts it, so check the leader's state.
function describeLearnerWait(n: SimNode<MultiPaxos>, world: World<MultiPaxos>): string {
  const by = world.nodes.find((m) => m.status === 'up' && m.node.leadership?.change?.members.includes(n.id));
  return by === undefined
    ? 'Waits until the leader is asked to make it a member; then it is taught what is chosen (M5).'
    : `Waits to hear from n${by.id}, which has been asked to make it a member and teaches it first (M5).`;
}

function describeFollowerWait(n: SimNode<MultiPaxos>, world: World<MultiPaxos>): string {
  const { node } = n;
  if (node.behind !== null && node.behind.upTo > node.commitIndex) {
    const to = node.commitIndex + 1;
    const slots = node.behind.upTo === to ? `slot ${to}` : `slots ${to} to ${node.behind.upTo}`;
    return `Waits for what is chosen in ${slots}.`;
  }
  if (node.reads.some((r) => r.index < 0)) return `Waits for a lease from n${node.leader}, for ${pluralize(node.reads.length, 'read')}.`;
  if (node.reads.length > 0)
    return `Waits until it has applied slot ${Math.max(...node.reads.map((r) => r.index))}, for ${pluralize(node.reads.length, 'read')}.`;
  const checkpoint = describeCheckpointWait(n);
  if (checkpoint !== '') return checkpoint;
  if (node.leader !== 0) return '';
  // Rules M5, A4: only members have an election timeout.
  const membership = membershipStatusOf(node);
  if (membership === 'learner') return describeLearnerWait(n, world);
  if (membership === 'removed') return '';
  if (isConfiguredWitness(world.config, n.id)) return 'Waits to hear a leader; a witness starts no election (W1).';
  if (node.bound.until > localTime(n.clock, world.now) && node.bound.to !== n.id)
    return 'May not start an election yet: a lease that it has acknowledged is not over (Q3).';
  if (node.settings.election === 'basic') return '';
  if (node.ble !== null) return `Waits for the end of its round of probes; its own ballot is ${formatBallot(node.ble.ballot)} (E8).`;
  if (node.attempts > 0) return 'Waits a while before it starts another election.';
  return node.settings.election === 'lazy' ? '' : 'Waits to hear a leader; when its time-out ends, it starts an election.';
}
