// A check that runs throughout every run: a leader with waiting commands and a responsive quorum must commit or step down within a bound.
// It judges by the simulator's state, never by what the leader has heard.
import { isClient, nodeName, type Micros, type NodeId } from '../../../../../base/index.ts';
import { bugSearchAdapterOf } from '../protocol-search.ts';
import {
  configuredQuorumSize,
  nodeStateReaderOf,
  type AnyEventRecord,
  type AnySimNode,
  type AnyWorld,
  type WorldConfig,
} from '../../../../../core/sim/index.ts';

/** Thrown when a run misses a deadline. Like a failed assertion, it shows a bug in the protocol and ends the run. */
export class StallError extends Error {}

/** The longest time that a correct leader with a responsive quorum can wait. Clock drift can double each timer. */
function leaderWaitBoundMicros(c: WorldConfig): Micros {
  // Learning (L2), a transfer (H1), and three round trips of two messages, two syncs and two waits for a CPU, each within T.
  const timeouts = (3 + 2 + 3 * 6) * c.electionTimeoutMicros;
  // The longest backoffs of a resend (L6, RL2) and of a request for entries (R2).
  const backoffs = (8 + 96) * c.resendMicros + c.catchUpMicros;
  return 2 * (timeouts + backoffs + c.heartbeatMicros + c.batchMicros + 3 * c.groupMicros + c.leaseMicros + c.followerLeaseMicros);
}

export class LeaderProgressCheck {
  /** For each waiting leader, the state of its responsive nodes and the time since which that state is unchanged. */
  private waits: ReadonlyMap<NodeId, { readonly state: string; readonly since: Micros }> = new Map();
  private nextPollAt: Micros = 0;
  /** The highest bound of the run so far, because a timer may stem from earlier settings. */
  private boundMicros: Micros = 0;

  clone(): LeaderProgressCheck {
    return Object.assign(new LeaderProgressCheck(), this);
  }

  /** @throws StallError if a leader has exceeded the bound. */
  observe(record: AnyEventRecord, world: AnyWorld): void {
    this.boundMicros = Math.max(this.boundMicros, leaderWaitBoundMicros(world.config));
    if (this.waits.size > 0 && isDisturbance(record)) this.waits = new Map();
    if (world.now < this.nextPollAt) return;
    this.nextPollAt = world.now + world.config.electionTimeoutMicros;
    const before = this.waits;
    this.waits = new Map(
      world.nodes.flatMap((leader) => {
        const nodes = hasWaitingCommands(world, leader) ? findResponsiveQuorum(world, leader) : null;
        if (nodes === null) return [];
        // A node that is catching up cannot vote yet, so a change of its log also restarts the wait.
        const state = [world.rules.reign(leader.node), ...nodes.flatMap(({ id, node }) => [id, node.commitIndex, node.log.last()])].join();
        const wait = before.get(leader.id);
        return [[leader.id, wait?.state === state ? wait : { state, since: world.now }]];
      }),
    );
    for (const [id, { since }] of this.waits) {
      if (world.now - since <= this.boundMicros) continue;
      const timeouts = Math.floor((world.now - since) / world.config.electionTimeoutMicros);
      throw new StallError(
        `${nodeName(id)} leads a responsive quorum, but has committed no waiting command for ${timeouts} election timeouts`,
      );
    }
  }
}

/** Whether the event is a fault, an operator's action, or the random loss of a message between nodes. */
function isDisturbance({ happening }: AnyEventRecord): boolean {
  if (happening.kind === 'input') return happening.input.kind !== 'command';
  return happening.kind === 'lose' && happening.why === 'loss' && !isClient(happening.flight.from) && !isClient(happening.flight.to);
}

export function hasWaitingCommands(world: AnyWorld, { node }: AnySimNode): boolean {
  const reader = nodeStateReaderOf(world);
  return node.role === 'leader' && reader.queuedRequestCount(node) + reader.openSlotCount(node) > 0;
}

/**
 * Returns the responsive nodes if they include the leader and a quorum of each of its configurations, otherwise null. A responsive node is
 * up and connected to the leader in both directions, and its CPU, its disk and its messages to and from the leader each take at most T.
 */
export function findResponsiveQuorum(world: AnyWorld, leader: AnySimNode): readonly AnySimNode[] | null {
  const { config, now } = world;
  const limit = config.electionTimeoutMicros;
  const late = world.flights().filter((f) => f.waits === true || f.endsAt - f.sentAt > limit);
  const isWorking = (from: NodeId, to: NodeId): boolean => !world.isCut(from, to) && !late.some((f) => f.from === from && f.to === to);
  const nodes = world.nodes.filter(({ id, status, busyUntil, inbox, disk }) => {
    const cpuMicros = busyUntil - now + inbox.length * (config.receiveMicros + config.sendMicros);
    const syncs = config.syncPolicy === 'each' ? disk.rows.length - disk.durable : 1;
    const diskMicros = disk.sync === null ? 0 : syncs * (disk.sync.dueAt - disk.sync.began);
    return status === 'up' && Math.max(cpuMicros, diskMicros) <= limit && isWorking(id, leader.id) && isWorking(leader.id, id);
  });
  const hasQuorum = (members: readonly NodeId[]): boolean =>
    nodes.filter((n) => members.includes(n.id)).length >= configuredQuorumSize(config, 'both', members.length);
  return nodes.includes(leader) && bugSearchAdapterOf(config).liveness.configurationsInForce(leader.node).every(hasQuorum) ? nodes : null;
}
