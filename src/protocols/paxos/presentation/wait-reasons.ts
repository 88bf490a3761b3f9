// Describes in one sentence why a node is waiting, or returns '' if it is not. Only the most informative reason is given.
import { formatNodeList, pluralize } from '../../../base/format.ts';
import type { Message } from '../algorithm/messages.ts';
import { formatBallot } from '../../common/ballot.ts';
import type { LeaderState } from '../algorithm/node.ts';
import { countMembersInMask, configurationForSlot, nodeBitmask } from '../../common/members.ts';
import { activeConfigurations, isQuorum, requiredVotes, newestConfiguration } from '../algorithm/configuration.ts';
import { localTime } from '../../../core/sim/clock.ts';
import { isConfiguredWitness } from '../../../core/sim/quorums.ts';
import { membershipStatusOf } from '../simulation/paxos-reader.ts';
import type { SimNode } from '../../../core/sim/sim-node.ts';
import type { World } from '../../../core/sim/world.ts';
import { describeWhyNodeIsBlocked } from '../../../core/view/node-blocker.ts';
import type { MultiPaxos } from '../simulation/multi-paxos.ts';
import { paxosAlgorithmOf } from '../simulation/paxos-algorithm.ts';

export function describeNodeWaitReason(n: SimNode<MultiPaxos>, world: World<MultiPaxos>): string {
  const stopped = describeWhyNodeIsBlocked(n, world);
  if (stopped !== null) return stopped;
  if (n.node.role === 'candidate') return describeCandidateWait(n);
  const held = n.disk.held[0]?.sends[0]?.message;
  if (n.node.role === 'leader') return describeLeaderWait(n, n.node.leadership!, world);
  if (held !== undefined) return `Waiting for the fsync of ${describeHeldRecord(held)}.`;
  return describeFollowerWait(n, world);
}

// Rules D1, D2, D3: names the disk record that must be synced before the message can be sent.
function describeHeldRecord(m: Message): string {
  if (m.type === 'Accepted') return `its vote in slot ${m.slot}`;
  if (m.type === 'Promise' || m.type === 'Prepare') return `its promise for ${formatBallot(m.ballot)}`;
  if (m.type === 'CheckpointSaved') return `the checkpoint at slot ${m.checkpoint.index}`;
  return 'its latest write';
}

// Rule L1: a candidate waits for a quorum of promises.
function describeCandidateWait(n: SimNode<MultiPaxos>): string {
  const c = n.node.candidacy!;
  if (paxosAlgorithmOf(n.node.settings).isMember(n.node) && !c.promises.has(n.id))
    return `Waiting for the fsync of its own promise for ${formatBallot(c.ballot)}.`;
  const bits = nodeBitmask(c.promises.keys());
  const missing = activeConfigurations(n.node).map((k) => requiredVotes(n.node, k, 'phase1') - countMembersInMask(k.members, bits));
  return `Waiting for ${pluralize(Math.max(1, ...missing), 'more promise')}.`;
}

// Rules L2, R1, L4: describes why a leader is waiting.
function describeLeaderWait(n: SimNode<MultiPaxos>, l: LeaderState, world: World<MultiPaxos>): string {
  if (n.node.commitIndex < l.chosenUpTo) return `Waiting for the chosen entries up to slot ${l.chosenUpTo} from n${l.learnFrom}.`;
  const queued = n.node.queue.length;
  if (l.transfer !== null)
    return `Waiting for ${l.transfer.draining ? 'open slots to be chosen' : 'its successor to catch up and follower leases to expire'} before n${l.transfer.to} takes over (H1).`;
  const change = describeReconfigWaitReason(n, l, world);
  if (change !== '') return change;
  const open = Math.min(...l.proposals.keys());
  if (open === Infinity) return describeIdleLeaderWait(n, l);
  const p = l.proposals.get(open)!;
  if (p.chosen) return `Slot ${open} has a quorum. Waiting for a vote from each lease holder: ${holdersMissing(n, p.votes)} (Q4).`;
  const c = configurationForSlot(n.node, open);
  const missing = Math.max(1, requiredVotes(n.node, c, 'phase2') - countMembersInMask(c.members, p.votes));
  const others = queued === 0 ? '' : ` ${pluralize(queued, 'request is', 'requests are')} queued.`;
  return `Waiting for ${pluralize(missing, 'more vote')} in slot ${open}.${others}`;
}

/** Rules M2, M4, M5: describes why a requested or started membership change is waiting, or returns '' if there is none. */
export function describeReconfigWaitReason(n: SimNode<MultiPaxos>, l: LeaderState, world: World<MultiPaxos>): string {
  const { node } = n;
  const algorithm = paxosAlgorithmOf(node.settings);
  if (l.change !== null) {
    const members = formatNodeList(l.change.members);
    if (algorithm.holdsBackCommands(l))
      return `Holding back commands until all open slots are chosen, before changing the members to ${members}.`;
    if (!l.change.caughtUp && l.learners.length > 0)
      return `Waiting for ${formatNodeList(l.learners)} to catch up before changing the members to ${members}.`;
    return algorithm.areNewMembersResponsive(node, l, l.change, localTime(n.clock, world.now))
      ? `Waiting for room in the window before changing the members to ${members}.`
      : `Waiting for a quorum of ${members} to respond before proposing the membership change.`;
  }
  const c = newestConfiguration(node);
  if (isQuorum(node, c, l.promised, 'phase1'))
    return algorithm.holdsBackCommands(l) ? 'Holding back commands until the membership change is in effect (M2).' : '';
  return `Waiting for promises from a quorum of ${formatNodeList(c.members)}, the members from slot ${c.from} on (M4).`;
}

// Rules B1, Q2: describes why a leader without open proposals is waiting.
function describeIdleLeaderWait(n: SimNode<MultiPaxos>, l: LeaderState): string {
  const queued = n.node.queue.length;
  if (queued > 0 && l.batchWaits) return `Collecting a batch: ${queued} of ${n.node.settings.batchSize} commands so far.`;
  if (queued > 0) return `Waiting for room in the window for ${pluralize(queued, 'request')}.`;
  const reads = l.reads.filter((r) => !r.confirmed).length;
  if (reads > 0) return `Waiting for a quorum to confirm its leadership (${pluralize(reads, 'read')} pending).`;
  const round = l.checkpointRound;
  return round === null
    ? describeCheckpointWait(n)
    : `Waiting for all members to checkpoint slot ${round.index} before logs are truncated.`;
}

function holdersMissing(n: SimNode<MultiPaxos>, votes: number): string {
  const missing = [...n.node.holders.keys()].filter((h) => (votes & (1 << h)) === 0);
  return missing.length === 0 ? 'a follower' : formatNodeList(missing);
}

// Rules C5, D6: describes a wait caused by taking or installing a checkpoint.
function describeCheckpointWait(n: SimNode<MultiPaxos>): string {
  const { taking, installing } = n.node;
  if (installing !== null) return `Waiting for the fsync of the checkpoint at slot ${installing.index} from n${installing.from}.`;
  if (taking === null) return '';
  if (n.timers.has('checkpoint')) return `Serializing a checkpoint at slot ${taking.index}.`;
  return `Waiting for the fsync of its checkpoint at slot ${taking.index} before truncating its log.`;
}

// Rule M5: a learner does not know about a pending change until the leader contacts it, so check the leader's state.
function describeLearnerWait(n: SimNode<MultiPaxos>, world: World<MultiPaxos>): string {
  const by = world.nodes.find((m) => m.status === 'up' && m.node.leadership?.change?.members.includes(n.id));
  return by === undefined
    ? 'Waiting for a membership change that adds this node (M5).'
    : `Waiting to catch up from n${by.id}, which is adding this node to the cluster (M5).`;
}

function describeFollowerWait(n: SimNode<MultiPaxos>, world: World<MultiPaxos>): string {
  const { node } = n;
  if (node.behind !== null && node.behind.upTo > node.commitIndex) {
    const to = node.commitIndex + 1;
    const slots = node.behind.upTo === to ? `slot ${to}` : `slots ${to} to ${node.behind.upTo}`;
    return `Waiting to learn the chosen ${node.behind.upTo === to ? 'entry' : 'entries'} in ${slots}.`;
  }
  if (node.reads.some((r) => r.index < 0))
    return `Waiting for a lease from n${node.leader} (${pluralize(node.reads.length, 'read')} pending).`;
  if (node.reads.length > 0)
    return `Waiting to apply slot ${Math.max(...node.reads.map((r) => r.index))} (${pluralize(node.reads.length, 'read')} pending).`;
  const checkpoint = describeCheckpointWait(n);
  if (checkpoint !== '') return checkpoint;
  if (node.leader !== 0) return '';
  // Rules M5, A4: only members have an election timeout.
  const membership = membershipStatusOf(node);
  if (membership === 'learner') return describeLearnerWait(n, world);
  if (membership === 'removed') return '';
  if (isConfiguredWitness(world.config, n.id)) return 'Waiting for a leader. A witness never starts an election (W1).';
  if (node.bound.until > localTime(n.clock, world.now) && node.bound.to !== n.id)
    return 'Cannot start an election until the lease that it granted expires (Q3).';
  if (node.settings.election === 'basic') return '';
  if (node.ble !== null) return `Waiting for the probe round to end. Its own ballot is ${formatBallot(node.ble.ballot)} (E8).`;
  if (node.attempts > 0) return 'Backing off before the next election.';
  return node.settings.election === 'lazy' ? '' : 'Waiting for a leader. It starts an election when its timeout expires.';
}
