// Test helpers for driving a Raft server one input at a time and inspecting its effects.
import type { Entry } from '../../../consensus/entry.ts';
import type { RaftEffect, RaftInput, RaftDecision, RaftTimer } from './effects.ts';
import type { RaftLogEntry } from './log.ts';
import type { RaftMessage, RaftMessageType } from './messages.ts';
import type { RaftRecord } from './records.ts';
import { recoverServer } from './recovery.ts';
import type { RaftServer } from './server.ts';
import type { RaftSettings, RaftRuleSwitch } from './settings.ts';
import { stepRaftServer } from './step.ts';

export interface RaftSettingsOverrides extends Partial<Omit<RaftSettings, 'broken'>> {
  readonly broken?: readonly RaftRuleSwitch[];
}

export const TEST_ELECTION_TIMEOUT = 200_000;

const settings = (overrides: RaftSettingsOverrides): RaftSettings => ({
  engine: 7,
  members: [1, 2, 3],
  electionTimeoutMicros: TEST_ELECTION_TIMEOUT,
  heartbeatMicros: 50_000,
  resendMicros: 60_000,
  preVote: false,
  checkQuorum: false,
  window: 8,
  batchSize: 1,
  checkpointEvery: 0,
  checkpointMode: 'background',
  serialiseMicrosPerKib: 100,
  leaseMicros: 0,
  driftBoundPpm: 0,
  preferredLeader: 0,
  ...overrides,
  broken: new Set(overrides.broken),
});

export const makeRaftPutEntry = (value: string, session = 101_000, sequence = 1): Entry => ({
  type: 'commands',
  commands: [{ session, sequence, operation: { op: 'put', key: 'x', value } }],
});

/** Builds a log with one entry per given term. Each value is derived from the entry's index and term. */
export const makeLogWithTerms = (...terms: number[]): RaftLogEntry[] =>
  terms.map((term, i) => ({ term, entry: makeRaftPutEntry(`${i + 1}.${term}`, 101_000, i + 1) }));

/** Builds the disk records of a server whose log has these terms. */
export const makeRaftRecords = (id: number, term: number, ...terms: number[]): RaftRecord[] => [
  { type: 'identity', node: id, incarnation: 1 },
  { type: 'term', term, votedFor: 0 },
  ...makeLogWithTerms(...terms).map((e, i): RaftRecord => ({ type: 'append', index: i + 1, ...e })),
];

/** Starts a server from these disk records, or as a new server by default. */
export function startTestServer(
  id: number,
  overrides: RaftSettingsOverrides = {},
  records: readonly RaftRecord[] = makeRaftRecords(id, 0),
): RaftServer {
  const server = recoverServer(id, settings(overrides), records, null);
  stepRaftServer(server, { kind: 'start', isNew: records.length <= 2 }, 0);
  return server;
}

export const deliverMessage = (s: RaftServer, from: number, message: RaftMessage, now = 0): RaftEffect[] =>
  stepRaftServer(s, { kind: 'message', from, message }, now);
export const fireTimer = (s: RaftServer, timer: RaftTimer, now = 0): RaftEffect[] => stepRaftServer(s, { kind: 'timer', timer }, now);

type MessageOfType<T extends RaftMessageType> = Extract<RaftMessage, { readonly type: T }>;

/** Returns the messages of this type that are sent immediately. */
export const sentMessages = <T extends RaftMessageType>(
  effects: readonly RaftEffect[],
  type: T,
): { to: number; message: MessageOfType<T> }[] =>
  effects.flatMap((e) => (e.kind === 'send' && e.message.type === type ? [{ to: e.to, message: e.message as MessageOfType<T> }] : []));

/** Returns the messages of this type that wait for a sync. */
export const messagesAwaitingSync = <T extends RaftMessageType>(
  effects: readonly RaftEffect[],
  type: T,
): { to: number; message: MessageOfType<T> }[] =>
  effects.flatMap((e) =>
    e.kind === 'write'
      ? e.then.flatMap((o) => (o.message.type === type ? [{ to: o.to, message: o.message as MessageOfType<T> }] : []))
      : [],
  );

export const writtenRecords = (effects: readonly RaftEffect[]): RaftRecord[] =>
  effects.flatMap((e) => (e.kind === 'write' && e.record !== null ? [e.record] : []));

export const decisionsOfKind = <K extends RaftDecision['kind']>(
  effects: readonly RaftEffect[],
  kind: K,
): Extract<RaftDecision, { readonly kind: K }>[] =>
  effects.flatMap((e) => (e.kind === kind ? [e as Extract<RaftDecision, { readonly kind: K }>] : []));

/** Runs an election with an instant sync and votes from `by`. Returns the effects of those votes. */
export function runElection(s: RaftServer, by: readonly number[] = [2], now = 0): RaftEffect[] {
  const own = messagesAwaitingSync(fireTimer(s, 'election', now), 'Vote')[0]!.message;
  deliverMessage(s, s.id, own, now);
  return by.flatMap((from) => deliverMessage(s, from, { type: 'Vote', term: s.term, election: s.term, pre: false, granted: true }, now));
}

/** Builds a follower's acknowledgment of all entries through `match`. */
export const makeAppendAck = (s: RaftServer, match: number, round = 0, sentAt = 0): RaftMessage => ({
  type: 'AppendReply',
  term: s.term,
  round,
  sentAt,
  match,
  refused: null,
});

/** Builds an AppendEntries message whose entries follow `prevIndex`. */
export const makeAppendMessage = (
  term: number,
  prevIndex: number,
  prevTerm: number,
  entries: readonly RaftLogEntry[] = [],
  commitIndex = 0,
): RaftMessage => ({
  type: 'AppendEntries',
  term,
  round: 1,
  sentAt: 0,
  prevIndex,
  prevTerm,
  entries,
  commitIndex,
});

export const logTerms = (s: RaftServer): number[] => s.log.from(s.log.floor + 1, 1000).map((e) => e.term);

/**
 * A test cluster with instant disks and network. The first three servers are the members unless `overrides` says otherwise, and n1 leads.
 */
export class RaftTestCluster {
  readonly servers: RaftServer[];
  readonly disks: RaftRecord[][];
  /** Messages to and from these servers are dropped. */
  isolated: readonly number[] = [];
  now = 0;

  constructor(size: number, overrides: RaftSettingsOverrides = {}) {
    this.servers = Array.from({ length: size }, (_, i) => startTestServer(i + 1, overrides));
    this.disks = this.servers.map((s) => makeRaftRecords(s.id, 0));
    this.fire(1, 'election');
  }

  at(id: number): RaftServer {
    return this.servers[id - 1]!;
  }

  /** Delivers an input and all resulting messages. Returns the effects of all servers. */
  deliver(id: number, input: RaftInput): RaftEffect[] {
    const all: RaftEffect[] = [];
    const queue: [number, RaftInput][] = [[id, input]];
    for (const [from, next] of queue) {
      const effects = stepRaftServer(this.at(from), next, this.now);
      all.push(...effects);
      this.disks[from - 1]!.push(...writtenRecords(effects));
      for (const { to, message } of effects.flatMap((e) => (e.kind === 'send' ? [e] : e.kind === 'write' ? e.then : []))) {
        const lost = to !== from && (this.isolated.includes(to) || this.isolated.includes(from));
        if (!lost && to <= this.servers.length) queue.push([to, { kind: 'message', from, message }]);
      }
    }
    return all;
  }

  /** Advances the clock by `after` and fires the timer. */
  fire(id: number, timer: RaftTimer, after = 0): RaftEffect[] {
    this.now += after;
    return this.deliver(id, { kind: 'timer', timer });
  }

  reconfigure(members: readonly number[], leader = 1): RaftEffect[] {
    return this.deliver(leader, { kind: 'reconfigure', members, policy: 'alpha-window' });
  }

  leaders(): number[] {
    return this.servers.filter((s) => s.role === 'leader').map((s) => s.id);
  }
}
