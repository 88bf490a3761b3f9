import { describe, expect, it } from 'vitest';
import type { PaxosNodeEffect } from '../effects.ts';
import type { Message } from '../messages.ts';
import type { PaxosNode } from '../node.ts';
import { stepPaxosNode } from '../step.ts';
import {
  makeBallot,
  makeTestLeader,
  decisionsOfKind,
  makePutRequest,
  deliverMessage,
  sentMessages,
  startTestNode,
  messagesAwaitingSync,
} from '../testing.ts';

const B = makeBallot(1, 1);
const LEASES = { leaseMicros: 300_000, followerLeaseMicros: 100_000 };
const requestTransfer = (node: PaxosNode, to: number): PaxosNodeEffect[] => stepPaxosNode(node, { kind: 'transfer', to }, 0);
const tick = (node: PaxosNode, now: number): PaxosNodeEffect[] => stepPaxosNode(node, { kind: 'timer', timer: 'heartbeat' }, now);
const ack = (round: number) => ({ type: 'HeartbeatAck', ballot: B, sentAt: 0, round, appliedIndex: 0, checkpointIndex: 0 }) as const;
const heartbeat = (b = B): Message => ({ type: 'Heartbeat', ballot: b, commitIndex: 0, sentAt: 0, round: 1, checkpointAt: 0 });

describe('the leader', () => {
  it('[H1] keeps serving until the successor responds, then drains open slots and redirects clients to it', () => {
    const n1 = makeTestLeader();
    requestTransfer(n1, 3);
    deliverMessage(n1, 3, ack(1)); // Acknowledges a heartbeat sent before the transfer request.
    expect(decisionsOfKind(deliverMessage(n1, 101, makePutRequest('1')), 'propose')).toHaveLength(1);
    deliverMessage(n1, 3, ack(2));
    expect(decisionsOfKind(deliverMessage(n1, 102, makePutRequest('2', 102_000)), 'queue')).toMatchObject([{ why: 'transfer' }]);
    deliverMessage(n1, 1, { type: 'Accepted', ballot: B, slot: 1 });
    const last = deliverMessage(n1, 2, { type: 'Accepted', ballot: B, slot: 1 });
    expect(sentMessages(last, 'TakeOver')).toMatchObject([{ to: 3, message: { commitIndex: 1 } }]);
    expect(decisionsOfKind(last, 'transfer')).toEqual([{ kind: 'transfer', stage: 'sent', to: 3 }]);
    expect(sentMessages(last, 'Redirect')).toMatchObject([{ to: 102, message: { leader: 3 } }]);
    expect(n1.role).toBe('follower');
  });

  it('[H1] rejects a transfer to itself or a non-member, and abandons a transfer to an unresponsive node', () => {
    const n1 = makeTestLeader();
    expect([1, 4].map((to) => decisionsOfKind(requestTransfer(n1, to), 'transfer')[0]!.why)).toEqual(['leads', 'no-member']);
    requestTransfer(n1, 3);
    expect(decisionsOfKind(tick(n1, 400_001), 'transfer')).toMatchObject([{ stage: 'given-up' }]);
    expect(n1.role).toBe('leader');
  });

  it('[H1] abandons a transfer when a membership change is requested', () => {
    const n1 = makeTestLeader();
    requestTransfer(n1, 3);
    const out = stepPaxosNode(n1, { kind: 'reconfigure', members: [1, 2], policy: 'stop-the-world' }, 0);
    expect(decisionsOfKind(out, 'transfer')).toEqual([{ kind: 'transfer', stage: 'given-up', to: 3, why: 'membership' }]);
  });

  it('[H1] waits for follower leases to expire and grants no new ones', () => {
    const n1 = makeTestLeader(LEASES);
    const granted = (): number =>
      sentMessages(deliverMessage(n1, 2, { type: 'LeaseRequest', ballot: B, sentAt: 0 }), 'LeaseGrant')[0]!.message.lastsMicros;
    deliverMessage(n1, 2, ack(1));
    expect(granted()).toBe(100_000);
    requestTransfer(n1, 3);
    deliverMessage(n1, 3, ack(2));
    expect(granted()).toBe(0);
    expect(sentMessages(tick(n1, 99_999), 'TakeOver')).toEqual([]);
    expect(sentMessages(tick(n1, 100_000), 'TakeOver')).toHaveLength(1);
  });

  it('[H3] starts a transfer when the preferred leader is ready', () => {
    const n1 = makeTestLeader({ preferredLeader: 3 });
    expect(decisionsOfKind(deliverMessage(n1, 3, ack(1)), 'transfer')).toEqual([]);
    expect(decisionsOfKind(deliverMessage(n1, 3, { ...ack(1), readyToLead: true }), 'transfer')).toMatchObject([
      { stage: 'preferred', to: 3 },
    ]);
  });
});

describe('the other nodes', () => {
  it('[H2] the successor skips the pre-vote and the lease wait, and campaigns only once', () => {
    const n3 = startTestNode(3, { ...LEASES, preVote: true });
    deliverMessage(n3, 1, heartbeat());
    const takeOver: Message = { type: 'TakeOver', ballot: B, commitIndex: 0 };
    expect(messagesAwaitingSync(deliverMessage(n3, 1, takeOver), 'Prepare')[0]!.message).toMatchObject({
      ballot: makeBallot(2, 3),
      resigned: B,
    });
    expect(decisionsOfKind(deliverMessage(n3, 1, takeOver), 'candidate')).toEqual([]);
  });

  it('[H2] the successor campaigns above the resigned ballot, even if it has never seen that ballot', () => {
    const out = deliverMessage(startTestNode(3), 1, { type: 'TakeOver', ballot: makeBallot(7, 1), commitIndex: 0 });
    expect(decisionsOfKind(out, 'candidate')).toMatchObject([{ ballot: makeBallot(8, 3) }]);
  });

  it('[H3] the preferred leader adds readyToLead to its acknowledgment only after a quorum has answered its probes', () => {
    const n3 = startTestNode(3, { preferredLeader: 3 });
    const acknowledge = (): Message => sentMessages(deliverMessage(n3, 1, heartbeat()), 'HeartbeatAck')[0]!.message;
    expect(acknowledge()).toEqual(ack(1));
    deliverMessage(n3, 2, { type: 'ProbeReply', ballot: makeBallot(0, 0), connected: false, hasLeader: false });
    expect(acknowledge()).toEqual({ ...ack(1), readyToLead: true });
  });

  it('[H3] only the preferred leader probes the other members at a heartbeat', () => {
    const probedByN3 = (preferredLeader: number): number[] =>
      sentMessages(deliverMessage(startTestNode(3, { preferredLeader }), 1, heartbeat()), 'Probe').map((p) => p.to);
    expect([3, 2, 0].map(probedByN3)).toEqual([[1, 2], [], []]);
  });

  it('[H2] an acceptor releases a lease from the resigned ballot, but not from a later ballot', () => {
    const promises = [B, makeBallot(2, 1)].map((followed) => {
      const n2 = startTestNode(2, LEASES);
      deliverMessage(n2, 1, heartbeat(followed));
      return messagesAwaitingSync(
        deliverMessage(n2, 3, { type: 'Prepare', ballot: makeBallot(2, 3), firstSlot: 1, resigned: B }),
        'Promise',
      ).length;
    });
    expect(promises).toEqual([1, 0]);
  });
});
