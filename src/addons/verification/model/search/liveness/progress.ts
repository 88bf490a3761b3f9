// Runs a cluster until it has shown progress, or until a deadline. docs/development/random-search.md explains the conditions and bounds.
import {
  makeRandomStream,
  nodeName,
  randomBelow,
  formatAddress,
  USER_CLIENT_ID,
  type Micros,
  type NodeId,
  type Slot,
} from '../../../../../base/index.ts';
import { formatBallot, formatOperation } from '../../../../../consensus/index.ts';
import { bugSearchAdapterOf } from '../protocol-search.ts';
import { nodeStateReaderOf, type AnySimNode, type AnyWorld } from '../../../../../core/sim/index.ts';
import type { CheckedRun } from '../checked-run.ts';
import { newestAppliedConfiguration } from '../configurations.ts';
import { idleSettingInputs, listRepairInputs, TIMEOUT_MICROS } from './environment.ts';
import { isMembershipKnown, isViableCore, repairableNodes, replicasOf } from './healthy-core.ts';
import { findResponsiveQuorum, hasWaitingCommands, StallError } from './leader-progress.ts';

/** Deadline after a repair, in election timeouts. At the maximum backoff, a failed candidacy and the next wait take up to 193 (rule E2). */
export const RECOVERY_TIMEOUTS = 200;
/** Conditions are evaluated at this interval, which is much cheaper than after every event. */
const POLL_MICROS: Micros = TIMEOUT_MICROS / 4;
/** A follower has caught up if it has applied everything that was committed this many polls (2T) ago. */
const MAX_LAG_POLLS = 8;
/** Ends a wait in which the number of messages grows without bound. */
const MAX_WAIT_EVENTS = 400_000;

/** Returns the running leader with the highest commit index. A deposed leader may not know of its successor, but commits nothing. */
export function workingLeader(world: AnyWorld): AnySimNode | undefined {
  const leaders = world.nodes.filter((n) => n.status === 'up' && n.node.role === 'leader');
  return leaders.sort((a, b) => b.node.commitIndex - a.node.commitIndex)[0];
}

/**
 * Runs until `findProblem` returns null. Returns the last problem if the deadline passes first. The deadline is `timeouts` election timeouts
 * after the delays that earlier faults left behind.
 */
function waitUntilSolved(run: CheckedRun, core: readonly NodeId[], timeouts: number, findProblem: () => string | null): string | null {
  const { world } = run;
  const { leaseMicros, followerLeaseMicros } = world.config;
  const start = world.now;
  // A restart, a deposed leader and a failed takeover can each delay an election by one lease, which clock drift can double.
  const deadline = leftoverDelaysEnd(world, core) + timeouts * TIMEOUT_MICROS + 6 * (leaseMicros + followerLeaseMicros);
  const lastEvent = world.events + MAX_WAIT_EVENTS;
  for (let problem = findProblem(); problem !== null; problem = findProblem()) {
    if (world.now > deadline || world.events > lastEvent || (!runFor(run, POLL_MICROS) && findProblem() !== null))
      return `${problem} after ${Math.floor((world.now - start) / TIMEOUT_MICROS)} election timeouts`;
  }
  return null;
}

/** Runs for at least `micros`. Returns false if the run ends first. */
export function runFor(run: CheckedRun, micros: Micros): boolean {
  const until = run.world.now + micros;
  while (run.world.now < until) if (run.step() === null) return false;
  return true;
}

// Returns the time at which the pending timers, syncs and messages of the core end. They may stem from slower settings or a long backoff.
function leftoverDelaysEnd(world: AnyWorld, core: readonly NodeId[]): Micros {
  let end = world.now;
  for (const { timers, disk, busyUntil } of core.map((id) => world.node(id))) {
    end = Math.max(end, busyUntil, (disk.sync?.dueAt ?? world.now) + disk.stall);
    for (const { dueAt } of timers.values()) end = Math.max(end, dueAt);
  }
  return world.flights().reduce((latest, f) => Math.max(latest, f.endsAt), end);
}

/**
 * Waits for a window of `windowTimeouts` without elections, lagging followers, transfers or membership changes, in which a write and all
 * earlier requests are answered. Returns the obstacle if no such window ends in time, otherwise null.
 */
export function awaitProgress(run: CheckedRun, core: readonly NodeId[], timeouts: number, windowTimeouts: number): string | null {
  const monitor = new ProgressMonitor(run, core, windowTimeouts);
  return waitUntilSolved(run, core, timeouts + windowTimeouts, () => monitor.poll());
}

class ProgressMonitor {
  private readonly run: CheckedRun;
  private readonly world: AnyWorld;
  private readonly core: readonly NodeId[];
  /** Length of the required window, in election timeouts. */
  private readonly windowTimeouts: number;
  /** Each interruption starts a new window. */
  private windowStart: Micros;
  /** The reason why the previous window ended. */
  private lastInterruption = 'the cluster makes no progress';
  /** Send time of the last test write, or -1. */
  private writeSentAt: Micros = -1;
  /** The leader and the core's ballots at the last poll. Any election that affects the core changes this text. */
  private ballots = '';
  private elections = 0;
  /** The highest commit index at each recent poll, oldest first. */
  private readonly commitIndexes: Slot[] = [];

  constructor(run: CheckedRun, core: readonly NodeId[], windowTimeouts: number) {
    this.run = run;
    this.world = run.world;
    this.core = core;
    this.windowTimeouts = windowTimeouts;
    this.windowStart = run.world.now;
  }

  /** Returns the reason why the window is not complete, or null. */
  poll(): string | null {
    const { world, core, commitIndexes } = this;
    const hasStableLeader = bugSearchAdapterOf(world.config).liveness.hasStableLeader(world.config);
    const leader = hasStableLeader ? workingLeader(world) : undefined;
    commitIndexes.push(highestCommitIndex(world));
    if (commitIndexes.length > MAX_LAG_POLLS + 1) commitIndexes.shift();
    const followers = memberReplicas(world, core).filter((n) => leader === undefined || areConnected(world, n.id, leader.id));
    const interruption =
      (hasStableLeader ? this.findElection(leader) : null) ??
      this.findOpenOperation(leader === undefined ? followers : [leader, ...followers]) ??
      findLaggingReplica(followers, commitIndexes[0]!);
    if (interruption !== null) {
      this.lastInterruption = interruption;
      this.windowStart = world.now;
    }
    // The test write also starts elections in lazy mode, and fills the slots before a new configuration takes effect (rules E3, M3).
    if (this.writeSentAt < this.windowStart && world.sessions.every((s) => s.client !== USER_CLIENT_ID || s.state === 'idle')) {
      this.writeSentAt = world.now;
      sendTestWrite(this.run, leader?.id ?? core[world.events % core.length]!);
    }
    if (world.now - this.windowStart < this.windowTimeouts * TIMEOUT_MICROS) return this.lastInterruption;
    return findUnansweredRequest(world, Math.max(this.windowStart, this.writeSentAt));
  }

  private findElection(leader: AnySimNode | undefined): string | null {
    const { world } = this;
    if (leader === undefined) return 'there is no leader';
    const { members } = newestAppliedConfiguration(world);
    if (!members.includes(leader.id)) return `the removed leader ${nodeName(leader.id)} has not handed over`;
    const nodes = [leader, ...this.core.filter((id) => members.includes(id)).map((id) => world.node(id))];
    const previous = this.ballots;
    this.ballots = nodes.map((n) => `${n.id} ${formatBallot(nodeStateReaderOf(world).promised(n.node))}`).join();
    if (previous === this.ballots || previous === '') return null;
    return `elections continue (${++this.elections} so far)`;
  }

  private findOpenOperation(nodes: readonly AnySimNode[]): string | null {
    const { core } = this;
    const [first] = openOperationsOf(this.world, core, nodes);
    if (first?.mayWait === true) {
      const { now } = this.world;
      this.run.checkOnCopy((copy) => {
        sendTestWrite(copy, core[0]!);
        const problem = waitUntilSolved(copy, core, RECOVERY_TIMEOUTS, () => findUnansweredRequest(copy.world, now));
        if (problem !== null) throw new StallError(`${problem} while a membership change waits`);
      });
      this.run.apply({ kind: 'cancel-reconfigure' });
    }
    return first?.problem ?? null;
  }
}

/** Rule M5: a change may wait for a faulty or unreachable new member until an operator cancels it. */
function openOperationsOf(world: AnyWorld, core: readonly NodeId[], nodes: readonly AnySimNode[]): { problem: string; mayWait: boolean }[] {
  return nodes.flatMap(({ id, node }) => {
    const operation = bugSearchAdapterOf(world.config).liveness.openOperation(node);
    if (operation === null) return [];
    const name =
      operation.kind === 'transfer'
        ? `leadership transfer from ${nodeName(id)} to ${nodeName(operation.to)}`
        : `membership change on ${nodeName(id)}`;
    const mayWait = operation.kind === 'requested' && !operation.members.every((m) => core.includes(m) && areConnected(world, m, id));
    return { problem: `the ${name} has not ended`, mayWait };
  });
}

/** Describes a transfer or a membership change that must end without a command. In lazy and Basic mode, that needs a leader. */
export function findIdleOperation(world: AnyWorld, core: readonly NodeId[]): string | null {
  const awaitsElection = !['lazy', 'basic'].includes(world.config.election) && workingLeader(world) === undefined;
  const nodes = awaitsElection ? memberReplicas(world, core) : world.nodes.filter((n) => core.includes(n.id) && n.node.role === 'leader');
  const operation = openOperationsOf(world, core, nodes).find(({ mayWait }) => !mayWait);
  return operation === undefined ? null : `${operation.problem} in an idle cluster`;
}

/** Sends a write to a leader with a responsive quorum, and runs for as long as `LeaderProgressCheck` holds that leader to its bound. */
function awaitLeaderCommit(run: CheckedRun): void {
  const { world } = run;
  const leader = workingLeader(world);
  if (leader === undefined || findResponsiveQuorum(world, leader) === null) return;
  sendTestWrite(run, leader.id);
  runFor(run, POLL_MICROS);
  const isWaiting = (): boolean => hasWaitingCommands(world, leader) && findResponsiveQuorum(world, leader) !== null;
  waitUntilSolved(run, [leader.id], RECOVERY_TIMEOUTS, () => (isWaiting() ? 'the leader waits' : null));
}

/**
 * Stops the load and waits until all requests are answered and the replicas in the core are equal. Under load, later messages make up for a
 * lost commit index, so only an idle cluster shows whether the last entry reaches every replica.
 */
export function awaitConvergence(run: CheckedRun, core: readonly NodeId[], timeouts: number): string | null {
  const { world } = run;
  run.apply({ kind: 'set', field: 'clients', value: 0 });
  const unanswered = waitUntilSolved(run, core, timeouts, () => findUnansweredRequest(world, Infinity));
  if (unanswered !== null) return unanswered;
  sendTestWrite(run, core[world.events % core.length]!);
  const findLag = (): string | null => findLaggingReplica(memberReplicas(world, core), highestCommitIndex(world));
  return waitUntilSolved(run, core, timeouts, () => findUnansweredRequest(world, Infinity) ?? findLag());
}

const sendTestWrite = (run: CheckedRun, to: NodeId): unknown =>
  run.apply({ kind: 'command', operation: { op: 'put', key: 'z', value: String(run.journal.length) }, to });

const areConnected = (world: AnyWorld, a: NodeId, b: NodeId): boolean => !world.isCut(a, b) && !world.isCut(b, a);

const highestCommitIndex = (world: AnyWorld): Slot => Math.max(...world.nodes.map((n) => n.node.commitIndex));

const memberReplicas = (world: AnyWorld, core: readonly NodeId[]): readonly AnySimNode[] =>
  replicasOf(world, newestAppliedConfiguration(world).members)
    .filter((id) => core.includes(id))
    .map((id) => world.node(id));

function findLaggingReplica(replicas: readonly AnySimNode[], committed: Slot): string | null {
  const lagging = replicas.find((n) => n.node.appliedIndex < committed);
  return lagging === undefined
    ? null
    : `${nodeName(lagging.id)} has applied only ${lagging.node.appliedIndex} of ${committed} committed entries`;
}

function findUnansweredRequest(world: AnyWorld, sentBy: Micros): string | null {
  const session = world.sessions.find((s) => s.operation !== null && s.since <= sentBy);
  return session === undefined
    ? null
    : `the request ${formatOperation(session.operation!)} of ${formatAddress(session.client)} has no reply`;
}

// A repair can hide a stall: a restarted node may be the one that a leader is waiting for. This check therefore repairs nothing if the
// cluster has a healthy quorum, and otherwise one thing at a time, until it has one.

/** Requires progress from the cluster as the faults, including `injectLastFaults`, left it. The run stays unchanged unless the check fails. */
export const requireProgressBeforeRepair = (original: CheckedRun, injectLastFaults?: (copy: CheckedRun) => void): void =>
  original.checkOnCopy((run) => {
    const { world } = run;
    run.applyAll(idleSettingInputs(world));
    injectLastFaults?.(run);
    const core = repairUntilViable(run);
    if (core === null) return;
    requireSolved(run, core, () => findIdleOperation(world, core));
    sendTestWrite(run, core.find((id) => world.node(id).node.role === 'leader') ?? core[0]!);
    requireSolved(run, core, () => findUnansweredRequest(world, Infinity));
  });

/** Runs until `findProblem` returns null. Throws a `StallError` if that takes too long although the core can make progress. */
export function requireSolved(run: CheckedRun, core: readonly NodeId[], findProblem: () => string | null): void {
  const { world } = run;
  // A change that was already under way may take the quorum away.
  const problem = waitUntilSolved(run, core, RECOVERY_TIMEOUTS, () => (hasQuorums(world, core) ? findProblem() : null));
  if (problem !== null && findCore(world) !== null)
    throw new StallError(`${problem} without further repairs (healthy nodes: ${core.map(nodeName).join(' ')})`);
}

/** Restores the links, resumes nodes, and then restarts nodes in random order. Returns the core as soon as there is one, or null if there is none. */
export function repairUntilViable(run: CheckedRun): readonly NodeId[] | null {
  const { world } = run;
  const stream = makeRandomStream(world.config.seed, `repairs ${world.events}`);
  if (findCore(world) === null) awaitLeaderCommit(run);
  if (findCore(world) === null) run.apply({ kind: 'heal' });
  for (const { id, status } of world.nodes) if (status === 'paused' && findCore(world) === null) run.apply({ kind: 'resume', node: id });
  const nodes = [...repairableNodes(world)];
  while (findCore(world) === null && nodes.length > 0)
    run.applyAll(listRepairInputs(world, nodes.splice(randomBelow(stream, nodes.length), 1)));
  return findCore(world);
}

/** Returns healthy nodes that reach each other and the clients, and from which the specification promises progress. */
function findCore(world: AnyWorld): readonly NodeId[] | null {
  const intact = repairableNodes(world);
  const up = world.nodes.filter((n) => n.status === 'up').map((n) => n.id);
  const cuts = world.network.cuts();
  const isIsolated = (id: NodeId): boolean => up.every((other) => other === id || (world.isCut(id, other) && world.isCut(other, id)));
  const isPartial = cuts.some((ends) => ends.every((id) => up.includes(id) && !isIsolated(id)));
  if (isPartial && bugSearchAdapterOf(world.config).liveness.requiredLinks(world.config) === 'all') return null;
  const isCutFromClients = (id: NodeId): boolean => world.sessions.some((s) => world.isCut(id, s.client));
  // A node that reaches other nodes but no client can become the leader, and then no command completes.
  if (up.some((id) => isCutFromClients(id) && !isIsolated(id))) return null;
  const canWrite = ({ disk }: AnySimNode): boolean => !disk.full && !disk.failsNextSync;
  const healthy = up.filter((id) => intact.includes(id) && canWrite(world.node(id)) && !isCutFromClients(id));
  const joinIfConnected = (core: readonly NodeId[], id: NodeId): readonly NodeId[] =>
    core.every((other) => other !== id && areConnected(world, id, other)) ? [...core, id] : core;
  return healthy.map((first) => healthy.reduce(joinIfConnected, [first])).find((core) => hasQuorums(world, core)) ?? null;
}

/** Whether the core has a quorum of each configuration that its nodes use. Former members count until the current ones know better. */
function hasQuorums(world: AnyWorld, core: readonly NodeId[]): boolean {
  const { members } = newestAppliedConfiguration(world);
  const { liveness } = bugSearchAdapterOf(world.config);
  const nodes = new Set(isMembershipKnown(world, core) ? core.filter((id) => members.includes(id)) : core);
  const configurations = [members];
  // Also require a quorum of each configuration that these nodes still use. After a restart, a change can be committed although no node
  // knows it.
  for (const id of nodes)
    for (const inForce of liveness.configurationsInForce(world.node(id).node)) {
      configurations.push(inForce);
      for (const member of inForce) if (core.includes(member)) nodes.add(member);
    }
  return isViableCore(world, core, configurations);
}
