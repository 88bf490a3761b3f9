// Tests a claim that something can or cannot happen. The recorded run may never try it, or get an input first, so the check also tries it in a copy.
import { USER_CLIENT_ID, type EventNumber, type NodeId, type Slot } from '../../../src/base/units.ts';
import type { Ballot } from '../../../src/consensus/ballot.ts';
import type { AnyEventRecord } from '../../../src/core/sim/events.ts';
import type { SimulationInput } from '../../../src/core/sim/inputs.ts';
import type { AnyWorld } from '../../../src/core/sim/world.ts';
import { ensure, reject } from './ensure.ts';
import { hasRole, isAbove, memberListsOf, summarize, viewNode, type NodeView } from './nodes.ts';
import type { RunRecord } from './run-record.ts';
import type { Scene } from './scene.ts';

/** A trial has time for a few elections and a write. */
const TRIAL_ELECTION_TIMEOUTS = 12;
const MAX_TRIAL_EVENTS = 500;
/** A repair can wait for a resend with the longest backoff, in a busy cluster. */
const MAX_REPAIR_EVENTS = 20_000;

/** For each run, the earliest state from which a trial has confirmed a prediction. It then holds until the next input. */
const confirmed = new WeakMap<RunRecord, Map<string, EventNumber>>();

/** Continues a copy of the world without the run's later inputs. Each running node gets a write, and each new leader another. */
function* runTrial(scene: Scene): Generator<readonly [AnyEventRecord, AnyWorld]> {
  const world = scene.world.clone();
  const { electionTimeoutMicros, leaseMicros } = world.config;
  const end = world.now + leaseMicros + TRIAL_ELECTION_TIMEOUTS * electionTimeoutMicros;
  const write = (to: NodeId): AnyEventRecord =>
    world.apply({ kind: 'command', operation: { op: 'put', key: 'x', value: '1' }, to }, world.now);
  const leads = (id: NodeId): boolean => world.nodes[id - 1]?.node.role === 'leader';
  const leaders = new Set(world.nodes.map(({ id }) => id).filter(leads));
  for (const { id, status } of world.nodes) if (status === 'up') yield [write(id), world];
  for (let count = 0; count < MAX_TRIAL_EVENTS && (world.nextAt() ?? Infinity) <= end; count++) {
    const record = world.step()!;
    yield [record, world];
    if (!leads(record.actor) || leaders.has(record.actor)) continue;
    leaders.add(record.actor);
    yield [write(record.actor), world];
  }
}

function confirmOnce(scene: Scene, prediction: string, test: () => void): void {
  const { run, count } = scene;
  const key = `${prediction} after input ${run.journal.findLastIndex(({ event }) => event < count)}`;
  const earliest = confirmed.get(run) ?? new Map<string, EventNumber>();
  confirmed.set(run, earliest);
  if (count >= (earliest.get(key) ?? Infinity)) return;
  test();
  earliest.set(key, count);
}

function ensureNoRecordedWrite(scene: Scene, leader?: NodeId): void {
  for (const { handled, number, after } of scene.undisturbedFuture) {
    if (leader !== undefined && !hasRole(after[leader - 1], 'leader')) return;
    if (handled?.message.type !== 'Reply' || (leader !== undefined && handled.from !== leader)) continue;
    const { requests, operation } = scene.run.command(handled.message)!;
    ensure(operation.op === 'get' || requests[0]!.sentIn < scene.count, `a later write completes in event ${number}`);
  }
}

function ensureNoTrialWrite(scene: Scene, leader?: NodeId): void {
  const writes = new Set<string>();
  for (const [{ happening, sent }, world] of runTrial(scene)) {
    if (leader !== undefined && !hasRole(summarize(world.node(leader)), 'leader')) return;
    for (const { from, message } of sent) {
      if (!('session' in message)) continue;
      const command = `${message.session} ${message.sequence}`;
      if (happening.kind === 'input' && from === USER_CLIENT_ID) writes.add(command);
      const isCompleted = message.type === 'Reply' && writes.has(command) && from === (leader ?? from);
      ensure(!isCompleted, `n${from} would complete a new write without a further input`);
    }
  }
}

/** Without another input, no write that is first sent from now on may be acknowledged, by `leader` while it leads, or by anyone. */
export function ensureNoWriteCompletes(scene: Scene, leader?: NodeId): void {
  if (!scene.isSafe) return;
  ensureNoRecordedWrite(scene, leader);
  confirmOnce(scene, `write by ${leader}`, () => ensureNoTrialWrite(scene, leader));
}

/** Without another input, `candidate` must not be elected. Without that argument, no node may be. */
export function ensureNoElection(scene: Scene, candidate?: NodeId): void {
  if (!scene.isSafe) return;
  const followers = scene.nodes.filter((node) => node.id === (candidate ?? node.id) && !hasRole(node, 'leader'));
  confirmOnce(scene, `election of ${candidate}`, () => {
    for (const [, world] of runTrial(scene))
      for (const { id } of followers)
        ensure(!hasRole(summarize(world.node(id)), 'leader'), `n${id} would be elected without a further input`);
  });
}

/** The Raft node's term for an entry. A snapshot stands for every entry that it covers. */
function termOfEntry(world: AnyWorld, node: NodeId, slot: Slot): number | 'covered' | undefined {
  const { log } = viewNode(world, node).raft!;
  return slot < log.floor ? 'covered' : log.termAt(slot);
}

/** Without another input, the node must not get the Raft leader's entry at `slot`, until a new term or a snapshot beyond that slot. */
export function ensureNoRepair(scene: Scene, leader: NodeId, node: NodeId, slot: Slot): void {
  const { ballot } = scene.node(leader);
  const term = termOfEntry(scene.world, leader, slot);
  confirmOnce(scene, `no repair of ${node} at ${slot} by ${leader} in ${ballot.round}`, () => {
    for (const [, world] of runTrial(scene)) {
      const isReplaced = world.nodes.some(
        (n) => n.id !== leader && hasRole(summarize(n), 'leader') && !isAbove(ballot, summarize(n).ballot),
      );
      if (isReplaced || !hasRole(summarize(world.node(leader)), 'leader', ballot) || termOfEntry(world, leader, slot) === 'covered') return;
      const found = termOfEntry(world, node, slot);
      ensure(found !== term && found !== 'covered', `n${node} would get index ${slot} without a further input`);
    }
  });
}

/** Whether the node has applied the slot, or in Raft, has the entry that has this term in the leader's log. */
function hasEntry(node: NodeView, slot: Slot, term: number | undefined): boolean {
  return slot <= node.appliedIndex || (term !== undefined && node.raft?.log.termAt(slot) === term);
}

/** Whether both nodes run, and the leader still leads the node in this ballot. */
function isReplicating(leader: NodeView, node: NodeView, ballot: Ballot): boolean {
  const isRunning = leader.status === 'up' && node.status === 'up';
  const isFollower = leader.raft?.leadership?.followers.has(node.id) ?? memberListsOf(leader).at(-1)!.includes(node.id);
  return isRunning && isFollower && hasRole(leader, 'leader', ballot) && !isAbove(node.promised, ballot);
}

/**
 * The node must get the leader's log up to `slot` if the network allows it. The copy therefore loses no further message, and delivers the
 * held ones. It proves nothing if the leader stops replicating to the node.
 */
export function ensureLogIsRepaired(scene: Scene, leader: NodeId, node: NodeId, slot: Slot): void {
  const { ballot, raft } = scene.node(leader);
  const term = raft?.log.termAt(slot);
  const world = scene.world.clone();
  const remedies: SimulationInput[] = [
    { kind: 'heal' },
    { kind: 'set', field: 'lossPpm', value: 0 },
    { kind: 'set', field: 'byHand', value: false },
  ];
  for (const input of remedies) world.apply(input, world.now);
  for (const { id, waits } of world.flights()) if (waits === true) world.apply({ kind: 'deliver', flight: id }, world.now);
  for (let count = 0; count < MAX_REPAIR_EVENTS; count++) {
    const receiver = viewNode(world, node);
    if (!isReplicating(viewNode(world, leader), receiver, ballot) || hasEntry(receiver, slot, term)) return;
    if (world.step() === null) break;
  }
  reject(`n${node} would not get the log up to ${slot}`);
}
