import { describe, expect, it } from 'vitest';
import type { PaxosNodeEffect } from './effects.ts';
import { StateMachine } from '../../../consensus/state-machine.ts';
import { recoverNode } from './recovery.ts';
import type { Operation } from '../../../consensus/entry.ts';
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
} from './testing.ts';
import { stepPaxosNode } from './step.ts';
import { captureCheckpoint } from './checkpoint.ts';

const accept = (round: number, slot: number, value: string, commitIndex = 0) =>
  ({ type: 'Accept', ballot: makeBallot(round, 1), slot, entry: makePutEntry('x', value, 101_000, slot), commitIndex }) as const;
const heartbeat = (round: number, commitIndex: number) =>
  ({ type: 'Heartbeat', ballot: makeBallot(round, 1), commitIndex, sentAt: 0, round: 1, checkpointAt: 0 }) as const;

describe('a learner', () => {
  it('[R2] treats its votes in the leader’s ballot as chosen and requests the other entries', () => {
    const n2 = startTestNode(2);
    deliverMessage(n2, 1, accept(1, 1, 'a'));
    deliverMessage(n2, 3, { ...accept(1, 2, 'old'), ballot: makeBallot(1, 3) });
    const out = deliverMessage(n2, 1, heartbeat(2, 2));
    expect(decisionsOfKind(out, 'chosen')).toEqual([]); // Neither vote is in ballot 2.n1.
    expect(sentMessages(fireTimer(n2, 'catch-up'), 'CatchUpRequest')[0]!.message.fromSlot).toBe(1);
    const reply = { type: 'CatchUpReply', fromSlot: 1, entries: [makePutEntry('x', 'a'), makePutEntry('x', 'b')], commitIndex: 2 } as const;
    expect(decisionsOfKind(deliverMessage(n2, 1, reply), 'chosen').map((c) => c.how)).toEqual(['catch-up', 'catch-up']);
  });

  it('[R2] [L6] backs off after each unanswered catch-up request and keeps that delay for the next entries', () => {
    const wait = (out: readonly PaxosNodeEffect[]): number[] =>
      out.flatMap((e) => (e.kind === 'timer' && e.timer === 'catch-up' ? [e.min] : []));
    const n2 = startTestNode(2);
    deliverMessage(n2, 1, heartbeat(1, 3));
    expect([1, 2, 3].flatMap(() => wait(fireTimer(n2, 'catch-up')))).toEqual([60_000, 120_000, 240_000]);
    const reply = (fromSlot: number) =>
      ({ type: 'CatchUpReply', fromSlot, entries: [makePutEntry('x', 'a', 101_000, fromSlot)], commitIndex: 3 }) as const;
    expect(wait(deliverMessage(n2, 1, reply(1)))).toEqual([240_000]);
    for (const slot of [2, 3]) deliverMessage(n2, 1, reply(slot));
    deliverMessage(n2, 1, heartbeat(1, 4));
    expect(wait(fireTimer(n2, 'catch-up'))).toEqual([60_000]); // The catch-up retry delay was reset when the node caught up.
  });

  it('[R2] learns and writes only the entries of a catch-up reply that it does not know to be chosen', () => {
    const n2 = startTestNode(2);
    deliverMessage(n2, 1, accept(1, 1, '1', 1));
    const entry = (slot: number) => makePutEntry('x', String(slot), 101_000, slot);
    deliverMessage(n2, 1, { type: 'CatchUpReply', fromSlot: 3, entries: [entry(3)], commitIndex: 3 });
    expect(n2.commitIndex).toBe(1); // Slot 3 is known to be chosen, but slot 2 is a gap.
    const out = deliverMessage(n2, 1, { type: 'CatchUpReply', fromSlot: 1, entries: [1, 2, 3].map(entry), commitIndex: 3 });
    expect(decisionsOfKind(out, 'chosen').map((c) => c.slot)).toEqual([2]);
    expect(out.filter((e) => e.kind === 'write')).toMatchObject([{ record: { type: 'learned', slot: 2 } }]);
    expect(n2.commitIndex).toBe(3);
  });

  it('[R2] with believe-commit-index treats any vote as chosen', () => {
    const n2 = startTestNode(2, withDisabledRules('believe-commit-index'));
    deliverMessage(n2, 1, accept(1, 1, 'a'));
    expect(decisionsOfKind(deliverMessage(n2, 1, heartbeat(2, 1)), 'chosen')).toHaveLength(1);
  });

  it('[R3] applies in slot order, never past a gap', () => {
    const n2 = startTestNode(2);
    deliverMessage(n2, 1, accept(1, 2, 'b'));
    deliverMessage(n2, 1, heartbeat(1, 2));
    expect(n2.appliedIndex).toBe(0);
    const out = deliverMessage(n2, 1, accept(1, 1, 'a', 2));
    expect(decisionsOfKind(out, 'apply').map((a) => a.slot)).toEqual([1, 2]);
    const careless = startTestNode(2, withDisabledRules('apply-past-gap'));
    deliverMessage(careless, 1, accept(1, 2, 'b'));
    expect(decisionsOfKind(deliverMessage(careless, 1, heartbeat(1, 2)), 'apply').map((a) => a.slot)).toEqual([2]);
  });

  it('[R4] the node that received a request replies after applying it', () => {
    const n1 = makeTestLeader();
    deliverMessage(n1, 101, makePutRequest('v'));
    deliverMessage(n1, 1, { type: 'Accepted', ballot: makeBallot(1, 1), slot: 1 });
    const out = deliverMessage(n1, 3, { type: 'Accepted', ballot: makeBallot(1, 1), slot: 1 });
    expect(sentMessages(out, 'Reply')[0]).toMatchObject({ to: 101, message: { sequence: 1, result: { version: 1 }, appliedIndex: 1 } });
  });

  it('[S2] answers a repeated request from the session table', () => {
    const n1 = makeTestLeader();
    deliverMessage(n1, 101, makePutRequest('v'));
    for (const from of [1, 2]) deliverMessage(n1, from, { type: 'Accepted', ballot: makeBallot(1, 1), slot: 1 });
    const out = deliverMessage(n1, 101, makePutRequest('v'));
    expect(decisionsOfKind(out, 'known')[0]!.why).toBe('answered');
    expect(sentMessages(out, 'Reply')).toHaveLength(1);
    expect(n1.leadership!.proposals.size).toBe(0);
  });
});

describe('the state machine', () => {
  const run = (m: StateMachine, operation: Operation, session = 1, sequence = 1) => m.apply({ session, sequence, operation }, true).result;

  it('[S1] identifies a command by session and sequence number', () => {
    const m = new StateMachine();
    run(m, { op: 'put', key: 'x', value: 'a' }, 1, 1);
    run(m, { op: 'put', key: 'x', value: 'b' }, 2, 1);
    expect(m.get('x')).toEqual({ value: 'b', version: 2 });
  });

  it('[S2] ignores a repeated sequence number unless the rule is disabled', () => {
    const m = new StateMachine();
    const command = { session: 1, sequence: 1, operation: { op: 'put', key: 'x', value: 'a' } } as const;
    expect(m.apply(command, true).repeated).toBe(false);
    expect(m.apply(command, true)).toEqual({ result: { version: 1 }, repeated: true });
    expect(m.apply(command, false).result).toEqual({ version: 2 });
  });

  it('[S3] sessions are part of the digest', () => {
    const a = new StateMachine();
    const b = new StateMachine();
    run(a, { op: 'put', key: 'x', value: 'v' }, 1, 1);
    run(b, { op: 'put', key: 'x', value: 'v' }, 2, 1);
    expect(a.digest()).not.toBe(b.digest());
  });

  it('[S4] supports get, put, delete and compare-and-set, and never reuses a version', () => {
    const m = new StateMachine();
    expect(run(m, { op: 'get', key: 'x' }, 1, 1)).toEqual({ version: 0 });
    expect(run(m, { op: 'cas', key: 'x', expect: 0, value: 'a' }, 1, 2)).toEqual({ version: 1, ok: true });
    expect(run(m, { op: 'cas', key: 'x', expect: 0, value: 'b' }, 1, 3)).toEqual({ version: 1, ok: false });
    expect(run(m, { op: 'delete', key: 'x' }, 1, 4)).toEqual({ version: 0, ok: true });
    expect(run(m, { op: 'put', key: 'x', value: 'c' }, 1, 5)).toEqual({ version: 3 });
    expect(run(m, { op: 'get', key: 'x' }, 1, 6)).toEqual({ version: 3, value: 'c' });
  });
});

describe('recovery', () => {
  it('[D7] restores the highest ballot of any record as the promise and replays the chosen entries', () => {
    const n2 = startTestNode(2, {}, [
      { type: 'promise', ballot: makeBallot(1, 1), commitIndex: 0 },
      { type: 'vote', ballot: makeBallot(3, 3), slot: 1, entry: makePutEntry('x', 'a'), commitIndex: 0 },
      { type: 'vote', ballot: makeBallot(3, 3), slot: 2, entry: makePutEntry('x', 'b', 101_000, 2), commitIndex: 1 },
    ]);
    expect(n2.promised).toEqual(makeBallot(3, 3));
    expect([n2.commitIndex, n2.appliedIndex, n2.machine.get('x')!.value]).toEqual([1, 1, 'a']);
  });

  it('[D7] prefers a learned entry to a vote in the same slot', () => {
    const n2 = startTestNode(2, {}, [
      { type: 'vote', ballot: makeBallot(1, 1), slot: 1, entry: makePutEntry('x', 'voted'), commitIndex: 0 },
      { type: 'learned', slot: 1, entry: makePutEntry('x', 'chosen'), commitIndex: 0 },
      { type: 'promise', ballot: makeBallot(2, 3), commitIndex: 1 },
    ]);
    expect(n2.machine.get('x')!.value).toBe('chosen');
  });

  it('[D7] applies no entry from a damaged disk', () => {
    const record = { type: 'learned', slot: 1, entry: makePutEntry('x', 'a'), commitIndex: 1 } as const;
    const n2 = recoverNode(2, makeTestSettings(), [record], 'record 3 is damaged');
    expect(stepPaxosNode(n2, { kind: 'start', isNew: false }, 0).map((e) => e.kind)).toEqual(['recover']);
  });

  it('[D7] [D8] a node with a damaged or wiped disk never votes', () => {
    for (const damage of ['record 3 is damaged', null]) {
      const n2 = recoverNode(2, makeTestSettings(), [], damage);
      stepPaxosNode(n2, { kind: 'start', isNew: false }, 0);
      const out = deliverMessage(n2, 1, { type: 'Prepare', ballot: makeBallot(1, 1), firstSlot: 1 });
      expect(out).toEqual([{ kind: 'ignore', what: 'Prepare', why: 'damaged' }]);
    }
    const forgetful = recoverNode(2, makeTestSettings(withDisabledRules('amnesia')), [], null);
    expect(forgetful.damage).toBeNull();
  });
});

it('[R2] a late Accept does not make a node forget a higher commit index', () => {
  const n2 = startTestNode(2, { election: 'basic' });
  deliverMessage(n2, 1, { type: 'Heartbeat', ballot: makeBallot(1, 1), commitIndex: 2, sentAt: 0, round: 1, checkpointAt: 0 });
  deliverMessage(n2, 1, { type: 'Accept', ballot: makeBallot(1, 1), slot: 2, entry: makePutEntry('x', '1'), commitIndex: 1 });
  expect(decisionsOfKind(fireTimer(n2, 'catch-up'), 'ask')).toMatchObject([{ upTo: 2 }]);
});

it('[R2] a new leader ends the catch-up backoff', () => {
  const n2 = startTestNode(2);
  deliverMessage(n2, 1, heartbeat(1, 2));
  for (let unanswered = 0; unanswered < 5; unanswered++) fireTimer(n2, 'catch-up');
  const catchUpTimers = (out: PaxosNodeEffect[]) => out.filter((e) => e.kind === 'timer' && e.timer === 'catch-up');
  expect(catchUpTimers(deliverMessage(n2, 1, heartbeat(1, 3)))).toEqual([]);
  expect(catchUpTimers(deliverMessage(n2, 3, { ...heartbeat(2, 3), ballot: makeBallot(2, 3) }))).toMatchObject([{ min: 25_000 }]);
});

it('[R5] passes on an installed checkpoint before syncing it', () => {
  const n3 = startTestNode(3);
  deliverMessage(n3, 1, accept(1, 1, 'a', 1));
  const n2 = startTestNode(2);
  deliverMessage(n2, 3, { type: 'InstallCheckpoint', checkpoint: captureCheckpoint(n3) });
  const out = deliverMessage(n2, 1, { type: 'CatchUpRequest', fromSlot: 1 });
  expect(sentMessages(out, 'InstallCheckpoint').map(({ message }) => message.checkpoint.index)).toEqual([1]);
});

it('[R3] skips the slots that a rule switch has removed from the disk, without failing an assertion', () => {
  const record = { type: 'promise', ballot: makeBallot(1, 1), commitIndex: 2 } as const;
  expect(startTestNode(2, withDisabledRules('truncate-early'), [record]).appliedIndex).toBe(2);
});
