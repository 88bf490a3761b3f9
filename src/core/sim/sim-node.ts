// A node in its world: protocol state, disk, timers, and whether it is up.
import type { EventNumber, Micros, NodeId } from '../../base/units.ts';
import { drawClock, type Clock } from './clock.ts';
import { initialMembers, type Config } from './config.ts';
import { cloneDisk, cutTornTail, damageOf, makeDisk, recordsOf, recoveryMicros, type Disk } from './disk.ts';
import type { DiskRow, RunHeader } from './inputs.ts';
import type { Scheduled } from './agenda.ts';
import type { MultiPaxos } from '../../protocols/paxos/simulation/multi-paxos.ts';
import { drive } from './node-host.ts';
import type { AnyProtocol, Protocol, NodeSettings } from './protocol.ts';
import type { AnyWorld } from './world.ts';

export interface SimTimer {
  setAt: Micros;
  dueAt: Micros;
  /** The event that set it. */
  cause: EventNumber;
  /** The queue's number of its event, which may come up before `dueAt`. */
  tag: number;
  queuedAt: Micros;
}

/** Mutable, owned by its world; copy with `cloneSimNode`. */
export interface SimNode<P extends AnyProtocol = MultiPaxos> {
  readonly id: NodeId;
  /** 'damaged': up, but its disk cannot be trusted (D7, D8) or is full, and it takes no part. */
  status: 'up' | 'crashed' | 'paused' | 'damaged';
  node: P['node'];
  disk: Disk<P>;
  readonly timers: Map<P['timer'], SimTimer>;
  /** What came while it was paused. */
  deferred: Scheduled<P>[];
  syncTag: number;
  groupTag: number;
  /** Until then it reads its log: it hears nothing, and does nothing. */
  readyAt: Micros;
  /** Its processor is busy until then; what comes meanwhile waits in order. */
  busyUntil: Micros;
  inbox: Scheduled<P>[];
  wakeTag: number;
  /** Its clock: what it showed at time 0, and by how much its rate is off. */
  readonly clock: Clock;
}

/** A node with a new disk, or with the rows that it is to recover from. */
export function makeSimNode<P extends AnyProtocol>(
  rules: Protocol<P>,
  id: NodeId,
  config: Config,
  settings: NodeSettings,
  rows: readonly DiskRow<P>[] | undefined,
): SimNode<P> {
  const disk = makeDisk<P>(rows ?? [{ lsn: 1, record: { type: 'identity', node: id, incarnation: 1 } }]);
  const node = rules.recover(id, settings, [], null);
  return {
    id,
    status: 'up',
    node,
    disk,
    timers: new Map(),
    deferred: [],
    syncTag: -1,
    groupTag: -1,
    readyAt: 0,
    busyUntil: 0,
    inbox: [],
    wakeTag: -1,
    clock: drawClock(config, id),
  };
}

export function cloneSimNode<P extends AnyProtocol>(rules: Protocol<P>, n: SimNode<P>): SimNode<P> {
  const timers = new Map<P['timer'], SimTimer>();
  for (const [name, t] of n.timers) timers.set(name, { ...t });
  return { ...n, node: rules.clone(n.node), disk: cloneDisk(n.disk), timers, deferred: n.deferred.slice(), inbox: n.inbox.slice() };
}

/** D7: the node comes up with what its disk holds and nothing else. What it reads there is told at once, and takes its time. */
export function bootNode(world: AnyWorld, n: SimNode<AnyProtocol>, isNew = false): void {
  const lsns = cutTornTail(n.disk);
  if (lsns.length > 0) world.note({ kind: 'cut-tail', node: n.id, lsns });
  const damage = damageOf(n.disk);
  n.node = world.rules.recover(n.id, settingsOf(world), recordsOf(n.disk), damage);
  n.status = n.node.damage === null ? 'up' : 'damaged';
  n.disk.lost = 0;
  n.readyAt = world.now + (isNew ? 0 : recoveryMicros(world.rules, n.disk, world.config));
  n.busyUntil = n.readyAt;
  drive(world, n, { kind: 'start', isNew });
}

/** What the configuration tells every node. What membership and leases stand on is as it was when the world began. */
export function settingsOf({ config, header }: { readonly config: Config; readonly header: RunHeader<AnyProtocol> }): NodeSettings {
  const { nodes, alpha, window, leaseMicros, followerLeaseMicros, driftPpm } = header.config;
  return {
    ...config,
    members: initialMembers(nodes),
    alpha: Math.max(alpha, window),
    leaseMicros,
    followerLeaseMicros,
    driftBoundPpm: driftPpm,
    broken: new Set(config.switches),
  };
}

export type AnyNode = SimNode<AnyProtocol>;
