// Tests membership changes (rules M1–M7, A4) and batching (rules B1, B2) by driving a leader directly.
import { describe, expect, it } from 'vitest';
import type { MembershipPolicy } from '../../../consensus/effects.ts';
import type { PaxosNodeEffect } from './effects.ts';
import { cloneNode, type PaxosNode } from './node.ts';
import { stepPaxosNode } from './step.ts';
import {
  makeBallot,
  withDisabledRules,
  fireTimer,
  makeTestLeader,
  decisionsOfKind,
  makePutEntry,
  makePutRequest,
  deliverMessage,
  messagesAwaitingSync,
  sentMessages,
  startTestNode,
} from './testing.ts';

const reconfigure = (node: PaxosNode, members: readonly number[], policy: MembershipPolicy): PaxosNodeEffect[] =>
  stepPaxosNode(node, { kind: 'reconfigure', members, policy }, 0);
const vote = (node: PaxosNode, from: number, slot: number): PaxosNodeEffect[] =>
  deliverMessage(node, from, { type: 'Accepted', ballot: node.ballot, slot });
/** Chooses the slot with votes from the leader and n2. */
const choose = (node: PaxosNode, slot: number): PaxosNodeEffect[] => [...vote(node, 1, slot), ...vote(node, 2, slot)];
const ack = (node: PaxosNode, from: number, appliedIndex: number, round = node.leadership!.round): PaxosNodeEffect[] =>
  deliverMessage(node, from, { type: 'HeartbeatAck', ballot: node.ballot, sentAt: 0, round, appliedIndex, checkpointIndex: 0 });
/** Requests a change, and lets all new members answer. */
const change = (node: PaxosNode, members: readonly number[], policy: MembershipPolicy): PaxosNodeEffect[] => [
  ...reconfigure(node, members, policy),
  ...members.filter((m) => m !== node.id).flatMap((m) => ack(node, m, 0)),
];
const proposals = (out: readonly PaxosNodeEffect[]) => decisionsOfKind(out, 'propose').map((p) => `${p.slot} ${p.entry.type}`);
const promise = (node: PaxosNode, from: number, firstSlot: number): PaxosNodeEffect[] =>
  deliverMessage(node, from, { type: 'Promise', ballot: node.ballot, firstSlot, votes: [], chosenUpTo: 0, checkpointIndex: 0 });
const ALPHA_1 = { alpha: 1, window: 1 };
const stages = (out: readonly PaxosNodeEffect[]): string[] => decisionsOfKind(out, 'membership').map((n) => n.stage);
/** Tells the node that slot 1 has removed n3. */
const learnRemovalOfN3 = (node: PaxosNode): PaxosNodeEffect[] =>
  deliverMessage(node, 1, {
    type: 'CatchUpReply',
    fromSlot: 1,
    entries: [{ type: 'configuration', members: [1, 2], after: 1 }],
    commitIndex: 1,
  });

describe('a membership change', () => {
  it('[M1] [M3] goes through the log and takes effect α slots later', () => {
    const n1 = makeTestLeader({ alpha: 4, window: 4 });
    expect(decisionsOfKind(change(n1, [1, 2], 'alpha-window'), 'propose')[0]!.entry).toEqual({
      type: 'configuration',
      members: [1, 2],
      after: 4,
    });
    const out = choose(n1, 1);
    expect(decisionsOfKind(out, 'configuration')).toEqual([{ kind: 'configuration', slot: 1, from: 5, members: [1, 2] }]);
  });

  it('[C4] applies to the announcement of a checkpoint at the last slot of the old members', () => {
    const n1 = makeTestLeader({ alpha: 2, window: 2, checkpointEvery: 2, checkpointPolicy: 'coordinated' });
    change(n1, [1, 2], 'alpha-window');
    deliverMessage(n1, 101, makePutRequest('v'));
    choose(n1, 1);
    expect(sentMessages(choose(n1, 2), 'CheckpointAt')).toMatchObject([{ to: 2, message: { index: 2 } }]);
  });

  it('[M3] leaves the window to commands until the new members have promised, and then fills it with no-ops', () => {
    const n1 = makeTestLeader({ alpha: 4, window: 2 });
    change(n1, [1, 4, 5], 'alpha-window');
    expect(proposals(choose(n1, 1))).toEqual([]);
    expect(proposals(deliverMessage(n1, 101, makePutRequest('a')))).toEqual(['2 commands']);
    expect(proposals(promise(n1, 4, 2))).toEqual(['3 noop', '4 noop']);
  });

  it('[M3] is completed by the next leader', () => {
    const entry = { type: 'configuration', members: [1, 2], after: 3 } as const;
    const n1 = makeTestLeader({ alpha: 3, window: 3 }, [{ slot: 1, ballot: makeBallot(0, 3), entry }]);
    expect(proposals(choose(n1, 1))).toEqual(['2 noop', '3 noop']);
  });

  it('[M2] with stop-the-world holds back commands until it is in effect', () => {
    const n1 = makeTestLeader({ alpha: 2, window: 2 });
    expect(stages(change(n1, [1, 2], 'stop-the-world'))).toEqual(['asked', 'holding', 'proposed']);
    expect(decisionsOfKind(deliverMessage(n1, 101, makePutRequest('a')), 'queue')).toMatchObject([{ why: 'membership' }]);
    expect(proposals(choose(n1, 1))).toEqual(['2 noop']);
    const inEffect = choose(n1, 2);
    expect([stages(inEffect), proposals(inEffect)]).toEqual([['resumed'], ['3 commands']]);
  });

  it('[M5] waits for replies to a heartbeat that was sent after the request, and lets commands continue', () => {
    const n1 = makeTestLeader();
    reconfigure(n1, [1, 3], 'stop-the-world');
    expect(stages(ack(n1, 3, 0, 1))).toEqual([]);
    expect(proposals(deliverMessage(n1, 101, makePutRequest('a')))).toEqual(['1 commands']);
    expect(stages(ack(n1, 3, 0))).toEqual(['holding', 'proposed']);
  });

  it('[M6] is on disk before a member acknowledges the heartbeat of a removed leader', () => {
    const n2 = startTestNode(2, ALPHA_1);
    const ballot = makeBallot(1, 1);
    deliverMessage(n2, 1, { type: 'Accept', ballot, slot: 1, entry: { type: 'configuration', members: [2, 3], after: 1 }, commitIndex: 0 });
    const out = deliverMessage(n2, 1, { type: 'Heartbeat', ballot, commitIndex: 1, sentAt: 0, round: 1, checkpointAt: 0 });
    expect(out.filter((e) => e.kind === 'write')).toMatchObject([
      { record: { commitIndex: 1 } },
      { then: [{ to: 1, message: { type: 'HeartbeatAck', appliedIndex: 1 } }] },
    ]);
    expect(sentMessages(out, 'HeartbeatAck')).toEqual([]);
  });

  it('[M4] proposes under the new members only with promises from a quorum of them', () => {
    const n1 = makeTestLeader(ALPHA_1);
    change(n1, [1, 4, 5], 'stop-the-world');
    const applied = choose(n1, 1);
    expect(sentMessages(applied, 'Prepare').map((p) => p.to)).toEqual([4, 5]);
    deliverMessage(n1, 101, makePutRequest('a'));
    expect(n1.leadership!.proposals.size).toBe(0);
    const known = { slot: 2, ballot: makeBallot(1, 5), entry: makePutEntry('x', 'chosen before', 103_000) };
    const out = deliverMessage(n1, 4, {
      type: 'Promise',
      ballot: n1.ballot,
      firstSlot: 2,
      votes: [known],
      chosenUpTo: 0,
      checkpointIndex: 0,
    });
    expect(stages(out)).toEqual(['promises', 'resumed']);
    // Rule L3: the entry reported by a new member is re-proposed before the client's command.
    expect(decisionsOfKind([...out, ...vote(n1, 1, 2), ...vote(n1, 4, 2)], 'propose').map((p) => [p.slot, p.why])).toEqual([
      [2, 'adopted'],
      [3, 'new'],
    ]);
  });

  it('[M4] with two-memberships proposes immediately', () => {
    const n1 = makeTestLeader({ ...ALPHA_1, ...withDisabledRules('two-memberships') });
    change(n1, [1, 4, 5], 'stop-the-world');
    choose(n1, 1);
    deliverMessage(n1, 101, makePutRequest('a'));
    expect(n1.leadership!.proposals.size).toBe(1);
  });

  it('[M5] waits until a new member has caught up', () => {
    const n1 = makeTestLeader({ alpha: 1, window: 1 });
    deliverMessage(n1, 101, makePutRequest('a'));
    choose(n1, 1);
    deliverMessage(n1, 101, makePutRequest('b', 101_000, 2));
    choose(n1, 2);
    expect(stages(reconfigure(n1, [1, 2, 3, 4], 'alpha-window'))).toEqual(['asked']);
    expect(sentMessages(fireTimer(n1, 'heartbeat'), 'Heartbeat').map((h) => h.to)).toEqual([2, 3, 4]);
    expect(stages([...ack(n1, 2, 2), ...ack(n1, 4, 0)])).toEqual([]);
    expect(stages(ack(n1, 4, 1))).toEqual(['caught-up', 'proposed']);
  });

  it('[M6] a removed leader hands over once the new members have applied the change', () => {
    const n1 = makeTestLeader(ALPHA_1);
    change(n1, [2, 3], 'stop-the-world');
    choose(n1, 1);
    promise(n1, 3, 2);
    expect(n1.role).toBe('leader');
    ack(n1, 2, 1);
    expect(stages(ack(n1, 3, 1))).toEqual(['handed-over']);
    expect(n1.role).toBe('follower');
  });

  it('[M6] a removed leader that is ready to hand over queues new requests until its open slot is chosen', () => {
    const n1 = makeTestLeader(ALPHA_1);
    change(n1, [2], 'stop-the-world');
    choose(n1, 1);
    deliverMessage(n1, 101, makePutRequest('a'));
    ack(n1, 2, 1);
    expect(decisionsOfKind(deliverMessage(n1, 102, makePutRequest('b', 102_000)), 'queue')).toMatchObject([{ why: 'membership' }]);
    const out = vote(n1, 2, 2);
    expect([stages(out), sentMessages(out, 'Redirect').map((r) => r.to)]).toEqual([['handed-over'], [102]]);
  });

  it('[M6] [E4] a removed leader also hands over in Basic mode', () => {
    const n1 = startTestNode(1, { ...ALPHA_1, election: 'basic' });
    const own = messagesAwaitingSync(stepPaxosNode(n1, { kind: 'campaign' }, 0), 'Promise')[0]!.message;
    for (const from of [1, 2]) deliverMessage(n1, from, own);
    change(n1, [2], 'stop-the-world');
    choose(n1, 1);
    expect([stages(ack(n1, 2, 1)), n1.role]).toEqual([['handed-over'], 'follower']);
  });

  it('advances in a cloned leader without affecting the original', () => {
    const n1 = makeTestLeader();
    expect(cloneNode(n1)).toEqual(n1);
    reconfigure(n1, [1, 2, 3, 4], 'alpha-window');
    ack(n1, 2, 0);
    for (const node of [cloneNode(n1), n1]) expect(stages(ack(node, 4, 0))).toEqual(['caught-up', 'proposed']);
  });

  it('[M7] is rejected while another change is in progress', () => {
    const n1 = makeTestLeader({ alpha: 4, window: 4 });
    change(n1, [1, 2], 'alpha-window');
    expect(stages(reconfigure(n1, [1, 3], 'alpha-window'))).toEqual(['refused']);
    choose(n1, 1);
    expect(stages(reconfigure(n1, [1, 3], 'alpha-window'))).toEqual(['refused']); // The first change has not taken effect yet.
  });

  it('[A4] a removed node is notified and stops campaigning, but a new node is not rejected', () => {
    const n2 = startTestNode(2);
    const entry = { type: 'configuration', members: [1, 2], after: 1 } as const;
    deliverMessage(n2, 1, { type: 'Accept', ballot: makeBallot(1, 1), slot: 1, entry, commitIndex: 0 });
    deliverMessage(n2, 1, { type: 'Heartbeat', ballot: makeBallot(1, 1), commitIndex: 1, sentAt: 0, round: 1, checkpointAt: 0 });
    const prepare = { type: 'Prepare', ballot: makeBallot(9, 3), firstSlot: 1 } as const;
    expect(sentMessages(deliverMessage(n2, 3, prepare), 'Members')[0]!.message).toEqual({ type: 'Members', slot: 1, members: [1, 2] });
    expect(decisionsOfKind(deliverMessage(n2, 4, { ...prepare, ballot: makeBallot(9, 4) }), 'promise')).toHaveLength(1);
    const n3 = startTestNode(3);
    expect(sentMessages(deliverMessage(n3, 2, { type: 'Members', slot: 1, members: [1, 2] }), 'CatchUpRequest')).toHaveLength(1);
    expect(stages(learnRemovalOfN3(n3))).toEqual(['removed']);
    expect(decisionsOfKind(fireTimer(n3, 'election'), 'candidate')).toEqual([]);
  });

  it('[A4] a node that cannot fetch the configuration that removed it remains a member', () => {
    const n3 = startTestNode(3);
    deliverMessage(n3, 2, { type: 'Members', slot: 1, members: [1, 2] });
    expect(decisionsOfKind(fireTimer(n3, 'election'), 'candidate')).toHaveLength(1);
  });

  it('[A4] a candidate stops when it learns that its removal is in effect', () => {
    const n3 = startTestNode(3);
    fireTimer(n3, 'election');
    learnRemovalOfN3(n3);
    expect(n3.role).toBe('follower');
  });

  it('[A4] [E7] a probe from a removed node is answered with the members', () => {
    const n2 = startTestNode(2, { election: 'ble' });
    learnRemovalOfN3(n2);
    const out = deliverMessage(n2, 3, { type: 'Probe' });
    expect(sentMessages(out, 'Members')).toEqual([{ to: 3, message: { type: 'Members', slot: 1, members: [1, 2] } }]);
    expect(sentMessages(out, 'ProbeReply')).toEqual([]);
  });

  it('[M6] a removed node does not count a confirmation of another configuration', () => {
    const n3 = startTestNode(3);
    learnRemovalOfN3(n3);
    deliverMessage(n3, 2, { type: 'Members', slot: 5, members: [2, 4], confirms: true });
    expect(sentMessages(fireTimer(n3, 'election'), 'Members').map((a) => a.to)).toEqual([1, 2]);
  });

  it('[M6] a removed node announces the members until each has confirmed from its disk', () => {
    const [n2, n3] = [startTestNode(2), startTestNode(3)];
    for (const node of [n2, n3]) learnRemovalOfN3(node);
    const announcements = sentMessages(fireTimer(n3, 'election'), 'Members');
    expect(announcements.map((a) => a.to)).toEqual([1, 2]);
    const [confirmation] = messagesAwaitingSync(deliverMessage(n2, 3, announcements[1]!.message), 'Members');
    expect(confirmation!.record).toMatchObject({ type: 'learned', commitIndex: 1 });
    deliverMessage(n3, 1, announcements[0]!.message);
    deliverMessage(n3, 2, confirmation!.message);
    expect(sentMessages(fireTimer(n3, 'election'), 'Members').map((a) => a.to)).toEqual([1]);
  });

  it('[A4] a member with an outdated configuration is sent the newer one and requests the missing entries', () => {
    const n2 = startTestNode(2);
    const entry = { type: 'configuration', members: [2, 3], after: 1 } as const;
    deliverMessage(n2, 1, { type: 'Accept', ballot: makeBallot(1, 1), slot: 1, entry, commitIndex: 0 });
    deliverMessage(n2, 1, { type: 'Heartbeat', ballot: makeBallot(1, 1), commitIndex: 1, sentAt: 0, round: 1, checkpointAt: 0 });
    const answer = sentMessages(deliverMessage(n2, 3, { type: 'Members', slot: 0, members: [1] }), 'Members');
    expect(answer).toMatchObject([{ to: 3, message: { slot: 1, members: [2, 3] } }]);
    expect(sentMessages(deliverMessage(n2, 3, { type: 'Members', slot: 1, members: [2, 3] }), 'Members')).toEqual([]);
    const n3 = startTestNode(3);
    expect(sentMessages(deliverMessage(n3, 2, answer[0]!.message), 'CatchUpRequest')).toMatchObject([{ to: 2, message: { fromSlot: 1 } }]);
  });
});

describe('a batch', () => {
  it('[B1] is proposed when it is full or its timer expires', () => {
    const n1 = makeTestLeader({ batchSize: 2, batchMicros: 5_000 });
    expect(decisionsOfKind(deliverMessage(n1, 101, makePutRequest('a')), 'propose')).toEqual([]);
    expect(decisionsOfKind(deliverMessage(n1, 102, makePutRequest('b', 102_000)), 'propose')[0]!.entry).toMatchObject({
      commands: [{ session: 101_000 }, { session: 102_000 }],
    });
    deliverMessage(n1, 103, makePutRequest('c', 103_000));
    expect(decisionsOfKind(fireTimer(n1, 'batch'), 'propose')).toHaveLength(1);
  });

  it('[B2] produces a separate reply for each command', () => {
    const n1 = makeTestLeader({ batchSize: 2, batchMicros: 5_000 });
    deliverMessage(n1, 101, makePutRequest('a'));
    deliverMessage(n1, 102, makePutRequest('b', 102_000));
    expect(sentMessages(choose(n1, 1), 'Reply').map((r) => [r.to, r.message.result.version])).toEqual([
      [101, 1],
      [102, 2],
    ]);
  });
});
