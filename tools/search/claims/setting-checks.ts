// Checks of the claims that name a setting.
import type { NodeId } from '../../../src/base/units.ts';
import type { BlockingCause, SettingClaims } from '../../../src/core/claims/setting-claims.ts';
import type { AnyMessage } from '../../../src/core/sim/events.ts';
import { linkDelay, regionLabel, regionOfAddress } from '../../../src/core/sim/cluster/regions.ts';
import { isCutHarmless } from './recovery-checks.ts';
import { ensure, ensureEqual, ensureList, isEqual } from './ensure.ts';
import { checkpointIn } from './executions.ts';
import { electoratesOf, hasRole, hasSwitch, isWitness, memberListsOf } from './nodes.ts';
import { ballotOf, slotOf, type Checks, type Scene } from './scene.ts';

/** Returns the time until the node's block ends, after checking its cause. */
function ensureBlocked(id: NodeId, cause: BlockingCause, { world, config }: Scene): number {
  const { status, disk, node, busyUntil } = world.node(id);
  ensure(status === 'up', 'the node is not up');
  if (cause === 'fsync') {
    ensure(config.blockingSync && disk.sync !== null, 'no fsync blocks the node');
    return disk.sync.dueAt - world.now;
  }
  ensure(config.checkpointMode === 'blocking' && node.taking !== null && busyUntil > world.now, 'no checkpoint blocks the node');
  return busyUntil - world.now;
}

export function ensureNoSyncedCheckpoint(nodes: readonly NodeId[], slot: number, scene: Scene): void {
  ensureList(nodes, 'nodes');
  for (const id of nodes) {
    const { rows, durable } = scene.node(id).sim.disk;
    for (let i = 0; i < durable; i++) {
      const { record, flaw } = rows.get(i)!;
      ensure(flaw !== undefined || (checkpointIn(record)?.index ?? 0) < slot, `n${id} has synced the checkpoint`);
    }
  }
}

export const SETTING_CHECKS: Checks<keyof SettingClaims> = {
  'slow-leader-sync'(claim, scene) {
    const { config, world } = scene.eventOf(claim, claim.leader);
    const { status, node, disk } = world.node(claim.leader);
    ensure(status === 'up' && node.role === 'leader' && disk.sync !== null, 'no running leader syncs');
    const actual = [disk.sync.dueAt - world.now, config.electionTimeoutMicros, config.blockingSync];
    ensureEqual([claim.micros, claim.timeoutMicros, claim.isBlocking], actual, 'times and setting');
    ensure(claim.micros > claim.timeoutMicros, 'the fsync ends within the timeout');
  },
  'leader-blocked'(claim, scene) {
    const now = scene.eventOf(claim);
    const leader = now.node(claim.leader);
    ensure(
      now.event.timer === 'election' && now.event.actor !== leader.id && hasRole(leader, 'leader'),
      'no follower of a leader times out',
    );
    ensureBlocked(leader.id, claim.cause, now);
    ensure(
      leader.sim.inbox.some(({ what }) => what.kind === 'timer' && what.timer === 'heartbeat'),
      'no heartbeat is overdue',
    );
  },
  'request-blocked'(claim, scene) {
    const now = scene.eventOf(claim, claim.message.to);
    const { id, to } = now.message(claim.message);
    const { happening, handled } = now.event;
    ensure(happening.kind === 'deliver' && happening.flight.id === id && handled === null, 'the event does not queue the message');
    ensureEqual(claim.micros, ensureBlocked(to, claim.cause, now), 'remaining time');
  },
  'timeout-too-short'(claim, scene) {
    const { event, config, world } = scene.eventOf(claim);
    const { actor } = event;
    ensure(event.timer === 'election', 'no election timer fires');
    ensure(claim.timeoutMicros === config.electionTimeoutMicros && claim.timeoutMicros < claim.micros, 'the timeout differs or suffices');
    const fromLeaders = world.flights().filter(({ from, to }) => to === actor && world.nodes[from - 1]?.node.role === 'leader');
    const allowed = {
      heartbeat: [config.heartbeatMicros],
      delay: fromLeaders.map(({ sentAt, arrivesAt }) => config.heartbeatMicros + arrivesAt - sentAt),
      'round-trip': [Math.min(...world.nodes.map(({ id }) => (id === actor ? Infinity : 2 * linkDelay(config, actor, id))))],
    };
    ensure(allowed[claim.limit].includes(claim.micros), 'the limit has another value');
  },
  'checkpoint-begun'(claim, scene) {
    const now = scene.eventOf(claim, claim.node);
    const { config, event } = now;
    const { taking } = now.node(claim.node).state;
    ensure(taking?.index === claim.slot && !isEqual(now.previous.node(claim.node).state.taking, taking), 'no such checkpoint begins');
    ensureEqual(claim.micros, Math.max(1, Math.ceil((taking.bytes * config.serialiseMicrosPerKib) / 1024)), 'serialization time');
    ensureEqual(claim.isBlocking, config.checkpointMode === 'blocking', 'blocking');
    const timers: Partial<Record<string, string>> = { 'checkpoint-idle': 'idle', 'checkpoint-bound': 'deadline' };
    const isDeferred = config.checkpointMode === 'idle' && config.checkpointPolicy === 'own';
    ensureEqual(claim.deferral, (isDeferred ? timers[event.timer ?? ''] : null) ?? null, 'deferral');
  },
  'checkpoint-awaited'(claim, scene) {
    const now = scene.eventOf(claim, claim.leader);
    const leader = now.node(claim.leader);
    const round = leader.paxos?.leadership?.checkpointRound;
    ensure(round?.index === claim.slot, 'the leader has no such round');
    ensure(
      claim.nodes.every((id) => memberListsOf(leader).flat().includes(id)),
      'a node is no member',
    );
    ensureNoSyncedCheckpoint(claim.nodes, claim.slot, now);
  },
  'thrifty-skipped'(claim, scene) {
    const now = scene.eventOf(claim, claim.node);
    const { from, message } = now.message(claim.message);
    ensure(now.config.thrifty && message.type === 'Accept', 'the message is no Accept of a thrifty leader');
    const isCopy = (m: AnyMessage): boolean => m.type === 'Accept' && slotOf(m) === message.slot && isEqual(ballotOf(m), message.ballot);
    ensure(!now.sent(from, claim.node).some((m) => isCopy(m.message)), 'the leader has sent the node that Accept');
  },
  'slow-link'(claim, scene) {
    const now = scene.eventOf(claim);
    const { id } = now.message(claim.message);
    const flight = now.event.sent.find((f) => f.id === id);
    ensure(flight?.transmittedAt !== undefined, 'the event does not send the message over a limited link');
    ensureEqual([claim.kibPerSecond, claim.micros], [now.config.bandwidthKibPerSecond, flight.transmittedAt - flight.sentAt], 'link');
  },
  'remote-quorum'({ leader, node, region, micros, events }, scene) {
    const { config } = scene.eventOf({ events }, leader);
    ensure(
      scene.siblings('acknowledged').some(({ tally }) => tally.nodes.includes(node)),
      'the node is not in the quorum',
    );
    ensure(regionOfAddress(config, node) !== regionOfAddress(config, leader), 'the node is in the region of the leader');
    ensureEqual(
      [region, micros],
      [regionLabel(regionOfAddress(config, node)), 2 * linkDelay(config, leader, node)],
      'region and round trip',
    );
  },
  'lease-margin'(claim, scene) {
    const { config } = scene.eventOf(claim);
    ensureEqual([claim.leaseMicros, claim.driftPpm], [config.leaseMicros, config.driftPpm], 'lease and drift');
    ensure(!hasSwitch(config, 'no-drift-bound'), 'leases ignore the drift');
  },
  'slow-clock'(claim, scene) {
    const now = scene.eventOf(claim, claim.node);
    ensure(claim.driftPpm > 0 && now.node(claim.node).sim.clock.driftPpm === -claim.driftPpm, 'the clock has another rate');
    ensure(hasSwitch(now.config, 'no-drift-bound'), 'leases allow for the drift');
  },
  'torn-record'(claim, scene) {
    const now = scene.eventOf(claim, claim.node);
    const endsTorn = (at: Scene): boolean => {
      const { rows } = at.node(claim.node).sim.disk;
      return rows.length > 0 && rows.get(rows.length - 1)!.flaw === 'torn';
    };
    ensureEqual([endsTorn(now.previous), endsTorn(now)], [claim.isRemoved, !claim.isRemoved], 'torn record before and after');
    ensure(claim.isSafe !== true || isCutHarmless(claim.node, now), 'the node may have acknowledged the record');
  },
  'quorum-sizes'(claim, scene) {
    const leader = scene.eventOf(claim, claim.leader).node(claim.leader);
    const sizesFor = (phase: 'election' | 'proposal'): number[][] => electoratesOf(leader, phase).map((e) => [e.members.length, e.needed]);
    ensureEqual([sizesFor('election'), sizesFor('proposal')], [[[claim.members, claim.election]], [[claim.members, claim.write]]], 'sizes');
    ensure(claim.election !== claim.write && claim.election + claim.write > claim.members, 'the quorums are equal, or do not intersect');
  },
  witness: (claim, scene) => ensure(isWitness(scene.eventOf(claim).node(claim.node)), 'the node is no witness'),
};
