// Tests a claim that something cannot happen. The recorded run may never try it, or get an input first, so the check also tries it in a copy.
import { USER_CLIENT_ID, type EventNumber, type NodeId } from '../../../src/base/units.ts';
import type { AnyEventRecord } from '../../../src/core/sim/events.ts';
import type { AnyWorld } from '../../../src/core/sim/world.ts';
import { ensure } from './ensure.ts';
import { hasRole, summarize } from './nodes.ts';
import type { RunRecord } from './run-record.ts';
import type { Scene } from './scene.ts';

/** A trial has time for a few elections and a write. */
const TRIAL_ELECTION_TIMEOUTS = 12;
const MAX_TRIAL_EVENTS = 500;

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
