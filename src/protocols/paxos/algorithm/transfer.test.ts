import { describe, expect, it } from 'vitest';
import type { Effect } from './effects.ts';
import type { Message } from './messages.ts';
import type { Node } from './node.ts';
import { step } from './step.ts';
import { ballot, leader, notes, request, say, sends, up, waits } from './testing.ts';

const B = ballot(1, 1);
const LEASES = { leaseMicros: 300_000, followerLeaseMicros: 100_000 };
const ask = (node: Node, to: number): Effect[] => step(node, { kind: 'transfer', to }, 0);
const tick = (node: Node, now: number): Effect[] => step(node, { kind: 'timer', timer: 'heartbeat' }, now);
const ack = (round: number) => ({ type: 'HeartbeatAck', ballot: B, sentAt: 0, round, appliedIndex: 0, checkpointIndex: 0 }) as const;
const heartbeat = (b = B): Message => ({ type: 'Heartbeat', ballot: b, commitIndex: 0, sentAt: 0, round: 1, checkpointAt: 0 });

describe('the leader', () => {
  it('[H1] keeps serving until the successor responds, then drains open slots and redirects clients to it', () => {
    const n1 = leader();
    ask(n1, 3);
    say(n1, 3, ack(1)); // Acknowledges a heartbeat sent before the transfer request.
    expect(notes(say(n1, 101, request('1')), 'propose')).toHaveLength(1);
    say(n1, 3, ack(2));
    expect(notes(say(n1, 102, request('2', 102_000)), 'queue')).toMatchObject([{ why: 'transfer' }]);
    say(n1, 1, { type: 'Accepted', ballot: B, slot: 1 });
    const last = say(n1, 2, { type: 'Accepted', ballot: B, slot: 1 });
    expect(sends(last, 'TakeOver')).toMatchObject([{ to: 3, message: { commitIndex: 1 } }]);
    expect(sends(last, 'Redirect')).toMatchObject([{ to: 102, message: { leader: 3 } }]);
    expect(n1.role).toBe('follower');
  });

  it('[H1] rejects a transfer to itself or a non-member, and abandons a transfer to an unresponsive node', () => {
    const n1 = leader();
    expect([1, 4].map((to) => notes(ask(n1, to), 'transfer')[0]!.why)).toEqual(['leads', 'no-member']);
    ask(n1, 3);
    expect(notes(tick(n1, 400_001), 'transfer')).toMatchObject([{ stage: 'given-up' }]);
    expect(n1.role).toBe('leader');
  });

  it('[H1] waits for follower leases to expire and grants no new ones', () => {
    const n1 = leader(LEASES);
    const granted = (): number => sends(say(n1, 2, { type: 'LeaseRequest', ballot: B, sentAt: 0 }), 'LeaseGrant')[0]!.message.lastsMicros;
    say(n1, 2, ack(1));
    expect(granted()).toBe(100_000);
    ask(n1, 3);
    say(n1, 3, ack(2));
    expect(granted()).toBe(0);
    expect(sends(tick(n1, 99_999), 'TakeOver')).toEqual([]);
    expect(sends(tick(n1, 100_000), 'TakeOver')).toHaveLength(1);
  });

  it('[H3] starts a transfer when the preferred leader is ready', () => {
    const n1 = leader({ preferredLeader: 3 });
    expect(notes(say(n1, 3, ack(1)), 'transfer')).toEqual([]);
    expect(notes(say(n1, 3, { ...ack(1), readyToLead: true }), 'transfer')).toMatchObject([{ stage: 'preferred', to: 3 }]);
  });
});

describe('the other nodes', () => {
  it('[H2] the successor skips the pre-vote and the lease wait, and campaigns only once', () => {
    const n3 = up(3, { ...LEASES, preVote: true });
    say(n3, 1, heartbeat());
    const takeOver: Message = { type: 'TakeOver', ballot: B, commitIndex: 0 };
    expect(waits(say(n3, 1, takeOver), 'Prepare')[0]!.message).toMatchObject({ ballot: ballot(2, 3), resigned: B });
    expect(notes(say(n3, 1, takeOver), 'candidate')).toEqual([]);
  });

  it('[H2] an acceptor releases a lease from the resigned ballot, but not from a later ballot', () => {
    const promises = [B, ballot(2, 1)].map((followed) => {
      const n2 = up(2, LEASES);
      say(n2, 1, heartbeat(followed));
      return waits(say(n2, 3, { type: 'Prepare', ballot: ballot(2, 3), firstSlot: 1, resigned: B }), 'Promise').length;
    });
    expect(promises).toEqual([1, 0]);
  });
});
