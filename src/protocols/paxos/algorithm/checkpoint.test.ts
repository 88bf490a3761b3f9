import { describe, expect, it } from 'vitest';
import { captureCheckpoint, type Checkpoint } from './checkpoint.ts';
import type { PaxosNodeEffect } from './effects.ts';
import type { PaxosNode } from './node.ts';
import { stepPaxosNode } from './step.ts';
import { recoverNode } from './recovery.ts';
import {
  makeBallot,
  withDisabledRules,
  fireTimer,
  makeTestLeader,
  decisionsOfKind,
  makePutEntry,
  makePutRequest,
  deliverMessage,
  sentMessages,
  makeTestSettings,
  startTestNode,
  messagesAwaitingSync,
} from './testing.ts';

const accept = (slot: number, value: string, commitIndex: number, round = 1) =>
  ({ type: 'Accept', ballot: makeBallot(round, 1), slot, entry: makePutEntry('x', value, 101_000, slot), commitIndex }) as const;

/** Returns n2 after it has applied slots 1 to `applied` with n1 as leader. */
function follower(applied: number, change: Parameters<typeof startTestNode>[1] = {}): PaxosNode {
  const n2 = startTestNode(2, change);
  for (let slot = 1; slot <= applied; slot++) deliverMessage(n2, 1, accept(slot, String(slot), slot - 1));
  deliverMessage(n2, 1, { type: 'Heartbeat', ballot: makeBallot(1, 1), commitIndex: applied, sentAt: 0, round: 1, checkpointAt: 0 });
  return n2;
}

const saved = (out: readonly PaxosNodeEffect[]): Checkpoint => messagesAwaitingSync(out, 'CheckpointSaved')[0]!.message.checkpoint;
/** Completes the checkpoint that is being serialized. */
function finish(node: PaxosNode): PaxosNodeEffect[] {
  const checkpoint = saved(fireTimer(node, 'checkpoint'));
  return deliverMessage(node, node.id, { type: 'CheckpointSaved', checkpoint });
}

describe('a checkpoint', () => {
  it('[C1] [C3] is taken at the applied index after the configured number of slots', () => {
    const n2 = follower(3, { checkpointEvery: 3 });
    expect(n2.taking?.index).toBe(3);
    expect(follower(2, { checkpointEvery: 3 }).taking).toBeNull();
  });

  it('[C1] with checkpoint-past-chosen includes entries that are voted for but not chosen', () => {
    const n2 = follower(3, { checkpointEvery: 3, ...withDisabledRules('checkpoint-past-chosen') });
    deliverMessage(n2, 1, accept(4, 'never chosen', 3));
    expect(captureCheckpoint(n2).index).toBe(4);
    expect(n2.machine.get('x')!.value).toBe('3'); // The switch affects only the checkpoint, not the node's own state.
  });

  it('[C2] [S3] holds state, sessions, configurations and digest', () => {
    const checkpoint = captureCheckpoint(follower(3));
    expect(checkpoint).toMatchObject({ index: 3, configurations: [{ from: 1, slot: 0, members: [1, 2, 3] }], retired: [] });
    expect(checkpoint.state.items).toEqual([['x', '3', 3]]);
    expect(checkpoint.state.sessions).toEqual([[101_000, 3, { version: 3 }]]);
    expect(captureCheckpoint(follower(3, withDisabledRules('forget-sessions'))).state.sessions).toEqual([]);
  });

  it('[D6] truncates the log when it is synced, not when it is written', () => {
    const n2 = follower(3, { checkpointEvery: 3 });
    const written = fireTimer(n2, 'checkpoint');
    expect(decisionsOfKind(written, 'truncate')).toEqual([]);
    expect(n2.log.floor).toBe(0);
    const out = deliverMessage(n2, 2, { type: 'CheckpointSaved', checkpoint: saved(written) });
    expect(decisionsOfKind(out, 'truncate')).toEqual([{ kind: 'truncate', index: 3 }]);
    expect(n2.log.vote(3)).toBeUndefined();
    const earlyTruncator = follower(3, { checkpointEvery: 3, ...withDisabledRules('truncate-early') });
    expect(decisionsOfKind(fireTimer(earlyTruncator, 'checkpoint'), 'truncate')).toHaveLength(1);
  });

  it("[C4] coordinated: is taken at the leader's index, and the log is truncated only on Truncate", () => {
    const n2 = follower(3, { checkpointEvery: 3, checkpointPolicy: 'coordinated' });
    expect(n2.taking).toBeNull(); // A follower does not start a checkpoint itself.
    deliverMessage(n2, 1, { type: 'CheckpointAt', ballot: makeBallot(1, 1), index: 3 });
    expect(sentMessages(finish(n2), 'CheckpointDone')[0]).toEqual({ to: 1, message: { type: 'CheckpointDone', index: 3 } });
    expect(n2.log.floor).toBe(0);
    deliverMessage(n2, 1, { type: 'Truncate', ballot: makeBallot(1, 1), index: 3 });
    expect(n2.log.floor).toBe(3);
    const without = follower(3, { checkpointPolicy: 'coordinated' });
    deliverMessage(without, 1, { type: 'Truncate', ballot: makeBallot(1, 1), index: 3 });
    expect(without.log.floor).toBe(0); // Rule D6: the node has no checkpoint.
  });

  it('[C4] a repeated Truncate has no effect', () => {
    const n2 = follower(3, { checkpointEvery: 3, checkpointPolicy: 'coordinated' });
    deliverMessage(n2, 1, { type: 'CheckpointAt', ballot: makeBallot(1, 1), index: 3 });
    finish(n2);
    const truncate = (): PaxosNodeEffect[] => deliverMessage(n2, 1, { type: 'Truncate', ballot: makeBallot(1, 1), index: 3 });
    expect([truncate(), truncate()]).toEqual([[{ kind: 'truncate', index: 3 }], []]);
  });

  it('[C4] is announced and acknowledged through heartbeats too, so a lost message does not force a timeout', () => {
    const n1 = makeTestLeader({ checkpointEvery: 1, checkpointPolicy: 'coordinated' });
    deliverMessage(n1, 101, makePutRequest('v'));
    for (const from of [1, 2]) deliverMessage(n1, from, { type: 'Accepted', ballot: makeBallot(1, 1), slot: 1 });
    finish(n1);
    const beat = sentMessages(fireTimer(n1, 'heartbeat'), 'Heartbeat')[0]!.message;
    expect(beat.checkpointAt).toBe(1);
    const n2 = follower(1, { checkpointPolicy: 'coordinated', checkpointEvery: 10 });
    deliverMessage(n2, 1, { ...beat, commitIndex: 1 });
    finish(n2);
    const ack = sentMessages(deliverMessage(n2, 1, beat), 'HeartbeatAck')[0]!.message;
    expect(decisionsOfKind(deliverMessage(n1, 2, ack), 'truncate')).toEqual([]);
    expect(sentMessages(deliverMessage(n1, 3, ack), 'Truncate').map((s) => s.to)).toEqual([2, 3]);
    expect(sentMessages(fireTimer(n1, 'heartbeat'), 'Heartbeat')[0]!.message.checkpointAt).toBe(0);
  });

  it('[C4] extends the deadline until a quorum has reported', () => {
    const n1 = makeTestLeader({ checkpointEvery: 1, checkpointPolicy: 'coordinated' });
    deliverMessage(n1, 101, makePutRequest('v'));
    for (const from of [1, 2]) deliverMessage(n1, from, { type: 'Accepted', ballot: makeBallot(1, 1), slot: 1 });
    finish(n1);
    expect(fireTimer(n1, 'checkpoint-bound')).toMatchObject([{ kind: 'timer', timer: 'checkpoint-bound' }]);
    deliverMessage(n1, 2, { type: 'CheckpointDone', index: 1 });
    expect(decisionsOfKind(fireTimer(n1, 'checkpoint-bound'), 'truncate')).toEqual([{ kind: 'truncate', index: 1 }]);
  });

  it('[C4] abandons its round when the policy changes, except in engine 6', () => {
    const changePolicyDuringRound = (engine: number) => {
      const n1 = makeTestLeader({ engine, checkpointEvery: 1, checkpointPolicy: 'coordinated' });
      deliverMessage(n1, 101, makePutRequest('v'));
      for (const from of [1, 2]) deliverMessage(n1, from, { type: 'Accepted', ballot: makeBallot(1, 1), slot: 1 });
      n1.settings = { ...n1.settings, checkpointPolicy: 'own' };
      finish(n1);
      return sentMessages(fireTimer(n1, 'heartbeat'), 'Heartbeat')[0]!.message.checkpointAt;
    };
    expect(changePolicyDuringRound(7)).toBe(0);
    expect(changePolicyDuringRound(6)).toBe(1);
  });

  it('[C4] is taken independently by each node in Basic mode, which has no stable leader', () => {
    const n2 = follower(3, { checkpointEvery: 3, checkpointPolicy: 'coordinated', election: 'basic' });
    expect(decisionsOfKind(finish(n2), 'truncate')).toEqual([{ kind: 'truncate', index: 3 }]);
  });

  it('[C5] blocks the node, runs in the background, or waits until the node is idle', () => {
    const busy = (mode: 'blocking' | 'background'): PaxosNodeEffect[] => {
      const n2 = follower(2, { checkpointEvery: 3, checkpointMode: mode, serialiseMicrosPerKib: 1024 });
      deliverMessage(n2, 1, accept(3, '3', 2));
      return deliverMessage(n2, 1, { type: 'Heartbeat', ballot: makeBallot(1, 1), commitIndex: 3, sentAt: 0, round: 2, checkpointAt: 0 });
    };
    const bytes = decisionsOfKind(busy('blocking'), 'checkpoint')[0]!.bytes;
    expect(busy('blocking').find((e) => e.kind === 'busy')).toEqual({ kind: 'busy', micros: bytes });
    expect(busy('background').some((e) => e.kind === 'busy')).toBe(false);
    const idle = follower(3, { checkpointEvery: 3, checkpointMode: 'idle' });
    expect(idle.taking).toBeNull();
    fireTimer(idle, 'checkpoint-idle');
    expect(idle.taking?.index).toBe(3);
  });

  it('[C7] starts on request, unless the node has applied nothing since its last checkpoint', () => {
    const requestCheckpoint = (node: PaxosNode) => decisionsOfKind(stepPaxosNode(node, { kind: 'checkpoint' }, 0), 'checkpoint');
    expect(requestCheckpoint(follower(0))).toEqual([]);
    const n2 = follower(2);
    expect(requestCheckpoint(n2)).toMatchObject([{ stage: 'begun', index: 2 }]);
    finish(n2);
    expect(requestCheckpoint(n2)).toEqual([]);
  });
});

describe('a lagging node', () => {
  it('[R5] receives the checkpoint if its next slot has been truncated', () => {
    const n2 = follower(3, { checkpointEvery: 3 });
    finish(n2);
    const out = deliverMessage(n2, 3, { type: 'CatchUpRequest', fromSlot: 2 });
    expect(sentMessages(out, 'InstallCheckpoint')[0]!.message.checkpoint.index).toBe(3);
    expect(sentMessages(deliverMessage(n2, 3, { type: 'CatchUpRequest', fromSlot: 2 }), 'InstallCheckpoint')).toEqual([]); // The checkpoint is already in flight.
  });

  it('[C6] installs the checkpoint in one record and keeps later votes', () => {
    const checkpoint = captureCheckpoint(follower(3));
    const n3 = startTestNode(3);
    deliverMessage(n3, 1, accept(1, '1', 0));
    deliverMessage(n3, 1, accept(4, '4', 0));
    const out = deliverMessage(n3, 2, { type: 'InstallCheckpoint', checkpoint });
    expect(n3).toMatchObject({ appliedIndex: 3, commitIndex: 3 });
    expect(n3.machine.digest()).toBe(checkpoint.digest);
    expect(messagesAwaitingSync(out, 'CheckpointSaved')[0]!.record).toMatchObject({ type: 'checkpoint', ballot: makeBallot(1, 1) });
    expect(out).toContainEqual({ kind: 'busy', micros: Math.ceil((checkpoint.bytes * n3.settings.serialiseMicrosPerKib) / 1024) });
    const synced = deliverMessage(n3, 3, { type: 'CheckpointSaved', checkpoint });
    expect(sentMessages(synced, 'Installed')).toEqual([{ to: 2, message: { type: 'Installed', index: 3 } }]);
    expect(n3.log.vote(1)).toBeUndefined();
    expect(n3.log.vote(4)).toBeDefined();
  });
});

describe('recovery', () => {
  it('[D7] loads the newest checkpoint and the later votes, and never lowers the promise', () => {
    const checkpoint = captureCheckpoint(follower(3));
    const node = recoverNode(
      2,
      makeTestSettings(),
      [
        { type: 'identity', node: 2, incarnation: 1 },
        { ...accept(2, 'old', 0), type: 'vote' },
        { type: 'checkpoint', checkpoint, ballot: makeBallot(7, 3), commitIndex: 3 },
        { ...accept(4, '4', 3), type: 'vote' },
      ],
      null,
    );
    expect(node).toMatchObject({ promised: makeBallot(7, 3), appliedIndex: 3, commitIndex: 3 });
    expect(node.log.vote(2)).toBeUndefined();
    expect(node.log.vote(4)).toBeDefined();
  });
});

describe('a new leader', () => {
  const promise = (votes: readonly never[], chosenUpTo: number, checkpointIndex: number) =>
    ({ type: 'Promise', ballot: makeBallot(1, 1), firstSlot: 1, votes, chosenUpTo, checkpointIndex }) as const;

  it('[L2] does not propose in checkpointed slots, or in any slot before it has learned them', () => {
    const n1 = startTestNode(1);
    deliverMessage(n1, 1, messagesAwaitingSync(fireTimer(n1, 'election'), 'Promise')[0]!.message);
    const out = deliverMessage(n1, 2, promise([], 5, 5));
    expect(sentMessages(out, 'CatchUpRequest')[0]).toEqual({ to: 2, message: { type: 'CatchUpRequest', fromSlot: 1 } });
    stepPaxosNode(
      n1,
      {
        kind: 'message',
        from: 100,
        message: { type: 'Request', session: 100_000, sequence: 1, operation: { op: 'get', key: 'x' }, mode: 'log' },
      },
      0,
    );
    expect(n1.leadership!.proposals.size).toBe(0);
    expect(decisionsOfKind(fireTimer(n1, 'learn'), 'propose')).toEqual([]);
  });
});
