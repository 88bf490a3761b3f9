// Test helpers for driving a node one input at a time and inspecting its effects.
import type { PaxosRuleSwitch } from './switches.ts';
import type { PaxosNodeEffect, PaxosDecision, PaxosDecisionKind, TimerName } from './effects.ts';
import type { Entry } from '../../../consensus/entry.ts';
import type { Message, MessageType } from './messages.ts';
import type { PaxosNode } from './node.ts';
import type { DiskRecord } from './records.ts';
import { recoverNode } from './recovery.ts';
import type { PaxosSettings } from './settings.ts';
import { stepPaxosNode } from './step.ts';

export const makeTestSettings = (overrides: Partial<PaxosSettings> = {}): PaxosSettings => ({
  engine: 7,
  members: [1, 2, 3],
  nodes: overrides.members?.length ?? 3,
  oneValue: false,
  proposers: 0,
  learners: 0,
  backoff: true,
  byHand: false,
  quorum1: 0,
  quorum2: 0,
  witnesses: 0,
  thrifty: false,
  election: 'eager',
  electionTimeoutMicros: 200_000,
  preVote: false,
  checkQuorum: false,
  preferredLeader: 0,
  heartbeatMicros: 50_000,
  resendMicros: 60_000,
  catchUpMicros: 25_000,
  window: 8,
  alpha: 8,
  batchSize: 1,
  batchMicros: 0,
  checkpointEvery: 0,
  checkpointPolicy: 'own',
  checkpointMode: 'background',
  serialiseMicrosPerKib: 100,
  checkpointWaitMicros: 400_000,
  leaseMicros: 0,
  followerLeaseMicros: 0,
  driftBoundPpm: 0,
  broken: new Set(),
  ...overrides,
});

export const withDisabledRules = (...names: PaxosRuleSwitch[]): Partial<PaxosSettings> => ({ broken: new Set(names) });

/** Starts a node from these disk records, or as a new node if there are none. */
export function startTestNode(id: number, overrides: Partial<PaxosSettings> = {}, records: readonly DiskRecord[] = []): PaxosNode {
  const node = recoverNode(id, makeTestSettings(overrides), [{ type: 'identity', node: id, incarnation: 1 }, ...records], null);
  stepPaxosNode(node, { kind: 'start', isNew: records.length === 0 }, 0);
  return node;
}

export const deliverMessage = (node: PaxosNode, from: number, message: Message): PaxosNodeEffect[] =>
  stepPaxosNode(node, { kind: 'message', from, message }, 0);
export const fireTimer = (node: PaxosNode, timer: TimerName): PaxosNodeEffect[] => stepPaxosNode(node, { kind: 'timer', timer }, 0);

export const makeBallot = (round: number, node: number): { readonly round: number; readonly node: number } => ({ round, node });
export const makePutEntry = (key: string, value: string, session = 101_000, sequence = 1): Entry => ({
  type: 'commands',
  commands: [{ session, sequence, operation: { op: 'put', key, value } }],
});
export const makePutRequest = (value: string, session = 101_000, sequence = 1): Message => ({
  type: 'Request',
  session,
  sequence,
  operation: { op: 'put', key: 'x', value },
  mode: 'log',
});

/** Returns the messages of this type that are sent immediately. */
export const sentMessages = <T extends MessageType>(
  effects: readonly PaxosNodeEffect[],
  type: T,
): { to: number; message: Extract<Message, { type: T }> }[] =>
  effects.flatMap((e) =>
    e.kind === 'send' && e.message.type === type ? [{ to: e.to, message: e.message as Extract<Message, { type: T }> }] : [],
  );

/** Returns the messages of this type that wait for a sync, each with its record. */
export const messagesAwaitingSync = <T extends MessageType>(
  effects: readonly PaxosNodeEffect[],
  type: T,
): { record: DiskRecord | null; to: number; message: Extract<Message, { type: T }> }[] =>
  effects.flatMap((e) =>
    e.kind === 'write'
      ? e.then.flatMap((o) =>
          o.message.type === type ? [{ record: e.record, to: o.to, message: o.message as Extract<Message, { type: T }> }] : [],
        )
      : [],
  );

export const decisionsOfKind = <K extends PaxosDecisionKind>(
  effects: readonly PaxosNodeEffect[],
  kind: K,
): Extract<PaxosDecision, { kind: K }>[] => effects.flatMap((e) => (e.kind === kind ? [e as Extract<PaxosDecision, { kind: K }>] : []));

/** Returns n1 as the leader of three nodes in ballot 1.n1, with promises from itself and n2. */
export function makeTestLeader(
  overrides: Partial<PaxosSettings> = {},
  votes: Extract<Message, { type: 'Promise' }>['votes'] = [],
  chosenUpTo = 0,
): PaxosNode {
  const n1 = startTestNode(1, overrides);
  const own = messagesAwaitingSync(fireTimer(n1, 'election'), 'Promise')[0]!.message;
  deliverMessage(n1, 1, own);
  deliverMessage(n1, 2, { type: 'Promise', ballot: makeBallot(1, 1), firstSlot: 1, votes, chosenUpTo, checkpointIndex: 0 });
  return n1;
}
