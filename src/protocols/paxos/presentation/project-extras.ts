// Builds display data for a Multi-Paxos node's membership, checkpoint and leases. Converts local times to simulation time.
import { isBoundByLease, blockingLease, leaderLeaseExpiry } from '../algorithm/leases.ts';
import { isConfiguredWitness } from '../../../core/sim/quorums.ts';
import { membershipStatusOf } from '../simulation/paxos-reader.ts';
import { collectConfigurations, membersAtSlot } from './members.ts';
import { localTime, localToGlobalDuration } from '../../../core/sim/clock.ts';
import type { SimNode } from '../../../core/sim/sim-node.ts';
import type { World } from '../../../core/sim/world.ts';
import type { CheckpointViewModel, LeaseViewModel, NodeViewModel } from '../../../core/view/frame.ts';
import { describeReconfigWaitReason } from './wait-reasons.ts';
import type { MultiPaxos } from '../simulation/multi-paxos.ts';

type NodeExtras = Pick<NodeViewModel, 'membership' | 'witness' | 'unaware' | 'change' | 'checkpoint' | 'logFloor' | 'leases'>;

export function buildNodeStatusDetails(world: World<MultiPaxos>, n: SimNode<MultiPaxos>): NodeExtras {
  const down = n.status === 'crashed';
  return {
    membership: membershipStatusOf(n.node),
    ...(isConfiguredWitness(world.config, n.id) ? { witness: true } : {}),
    ...(isUnawareOfRemoval(world, n) ? { unaware: true } : {}),
    change: down || n.node.leadership === null ? '' : describeReconfigWaitReason(n, n.node.leadership, world),
    checkpoint: projectCheckpoint(n),
    logFloor: n.node.log.floor,
    leases: down ? [] : projectLeases(world, n),
  };
}

// Rules M3, A4: whether the node believes it is a member but is in neither the current configuration nor a later one. A new node can learn
// its configuration before that takes effect.
function isUnawareOfRemoval(world: World<MultiPaxos>, n: SimNode<MultiPaxos>): boolean {
  if (membershipStatusOf(n.node) !== 'member') return false;
  const next = Math.max(...world.nodes.map((x) => x.node.commitIndex)) + 1;
  if (membersAtSlot(world, next).includes(n.id)) return false;
  return !collectConfigurations(world).some((c) => c.from > next && c.members.includes(n.id));
}

function projectCheckpoint(n: SimNode<MultiPaxos>): CheckpointViewModel {
  const { checkpoint, taking, installing } = n.node;
  const timer = n.timers.get('checkpoint');
  const down = n.status === 'crashed';
  return {
    index: checkpoint?.index ?? 0,
    bytes: checkpoint?.bytes ?? 0,
    taking:
      taking === null || down
        ? null
        : { index: taking.index, bytes: taking.bytes, setAt: timer?.setAt ?? 0, until: timer === undefined ? null : timer.dueAt },
    installingFrom: down ? 0 : (installing?.from ?? 0),
  };
}

// Rules Q3, Q4: converts lease expiry from the node's clock to simulation time.
function projectLeases(world: World<MultiPaxos>, n: SimNode<MultiPaxos>): LeaseViewModel[] {
  const { node } = n;
  if (node.settings.leaseMicros === 0) return [];
  const now = localTime(n.clock, world.now);
  const leases: LeaseViewModel[] = [];
  const add = (what: LeaseViewModel['what'], owner: number, until: number): void => {
    if (until > now) leases.push({ what, node: owner, until: world.now + localToGlobalDuration(n.clock, until - now) });
  };
  if (node.leadership !== null) {
    add('leader', n.id, leaderLeaseExpiry(node, node.leadership, now));
    for (const [holder, until] of node.holders) add('holder', holder, until);
  } else {
    add('follower', n.id, node.followerLease.until);
    const granted = blockingLease(node, now);
    if (isBoundByLease(node, n.id, now)) add('bound', granted.to, granted.until);
  }
  return leases;
}
