// Test helpers for driving a Raft server one input at a time and inspecting its effects.
import type { Entry } from '../../common/entry.ts';
import type { RaftEffect, RaftInput, RaftNote, RaftTimer } from './effects.ts';
import type { LogEntry } from './log.ts';
import type { RaftMessage, RaftMessageType } from './messages.ts';
import type { RaftRecord } from './records.ts';
import { recoverServer } from './recovery.ts';
import type { Server } from './server.ts';
import type { RaftSettings, RaftSwitch } from './settings.ts';
import { step } from './step.ts';

export interface Change extends Partial<Omit<RaftSettings, 'broken'>> {
  readonly broken?: readonly RaftSwitch[];
}

export const T = 200_000;

const settings = (change: Change): RaftSettings => ({
  members: [1, 2, 3],
  electionTimeoutMicros: T,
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
  ...change,
  broken: new Set(change.broken),
});

export const put = (value: string, session = 101_000, sequence = 1): Entry => ({
  type: 'commands',
  commands: [{ session, sequence, operation: { op: 'put', key: 'x', value } }],
});

/** Builds a log with one entry per given term. Each value is derived from the entry's index and term. */
export const logOf = (...terms: number[]): LogEntry[] => terms.map((term, i) => ({ term, entry: put(`${i + 1}.${term}`, 101_000, i + 1) }));

/** Builds the disk records of a server whose log has these terms. */
export const recordsOf = (id: number, term: number, ...terms: number[]): RaftRecord[] => [
  { type: 'identity', node: id, incarnation: 1 },
  { type: 'term', term, votedFor: 0 },
  ...logOf(...terms).map((e, i): RaftRecord => ({ type: 'append', index: i + 1, ...e })),
];

/** Starts a server from these disk records, or as a new server by default. */
export function up(id: number, change: Change = {}, records: readonly RaftRecord[] = recordsOf(id, 0)): Server {
  const server = recoverServer(id, settings(change), records, null);
  step(server, { kind: 'start', isNew: records.length <= 2 }, 0);
  return server;
}

export const say = (s: Server, from: number, message: RaftMessage, now = 0): RaftEffect[] =>
  step(s, { kind: 'message', from, message }, now);
export const fire = (s: Server, timer: RaftTimer, now = 0): RaftEffect[] => step(s, { kind: 'timer', timer }, now);

type Said<T extends RaftMessageType> = Extract<RaftMessage, { readonly type: T }>;

/** Returns the messages of this type that are sent immediately. */
export const sends = <T extends RaftMessageType>(effects: readonly RaftEffect[], type: T): { to: number; message: Said<T> }[] =>
  effects.flatMap((e) => (e.kind === 'send' && e.message.type === type ? [{ to: e.to, message: e.message as Said<T> }] : []));

/** Returns the messages of this type that wait for a sync. */
export const waits = <T extends RaftMessageType>(effects: readonly RaftEffect[], type: T): { to: number; message: Said<T> }[] =>
  effects.flatMap((e) =>
    e.kind === 'write' ? e.then.flatMap((o) => (o.message.type === type ? [{ to: o.to, message: o.message as Said<T> }] : [])) : [],
  );

export const writes = (effects: readonly RaftEffect[]): RaftRecord[] =>
  effects.flatMap((e) => (e.kind === 'write' && e.record !== null ? [e.record] : []));

export const notes = <K extends RaftNote['kind']>(effects: readonly RaftEffect[], kind: K): Extract<RaftNote, { readonly kind: K }>[] =>
  effects.flatMap((e) => (e.kind === kind ? [e as Extract<RaftNote, { readonly kind: K }>] : []));

/** Runs an election with an instant sync and votes from `by`. Returns the effects of those votes. */
export function elect(s: Server, by: readonly number[] = [2], now = 0): RaftEffect[] {
  const own = waits(fire(s, 'election', now), 'Vote')[0]!.message;
  say(s, s.id, own, now);
  return by.flatMap((from) => say(s, from, { type: 'Vote', term: s.term, election: s.term, pre: false, granted: true }, now));
}

/** Builds a follower's acknowledgment of all entries through `match`. */
export const has = (s: Server, match: number, round = 0, sentAt = 0): RaftMessage => ({
  type: 'AppendReply',
  term: s.term,
  round,
  sentAt,
  match,
  refused: null,
});

/** Builds an AppendEntries message whose entries follow `prevIndex`. */
export const append = (
  term: number,
  prevIndex: number,
  prevTerm: number,
  entries: readonly LogEntry[] = [],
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

export const termsIn = (s: Server): number[] => s.log.from(s.log.floor + 1, 1000).map((e) => e.term);

/**
 * A test cluster with instant disks and network. The first three servers are the members unless `overrides` says otherwise, and n1 leads.
 */
export class Cluster {
  readonly servers: Server[];
  readonly disks: RaftRecord[][];
  /** Messages to and from these servers are dropped. */
  cut: readonly number[] = [];
  now = 0;

  constructor(size: number, change: Change = {}) {
    this.servers = Array.from({ length: size }, (_, i) => up(i + 1, change));
    this.disks = this.servers.map((s) => recordsOf(s.id, 0));
    this.fire(1, 'election');
  }

  at(id: number): Server {
    return this.servers[id - 1]!;
  }

  /** Delivers an input and all resulting messages. Returns the effects of all servers. */
  tell(id: number, input: RaftInput): RaftEffect[] {
    const all: RaftEffect[] = [];
    const queue: [number, RaftInput][] = [[id, input]];
    for (const [from, next] of queue) {
      const effects = step(this.at(from), next, this.now);
      all.push(...effects);
      this.disks[from - 1]!.push(...writes(effects));
      for (const { to, message } of effects.flatMap((e) => (e.kind === 'send' ? [e] : e.kind === 'write' ? e.then : []))) {
        const lost = to !== from && (this.cut.includes(to) || this.cut.includes(from));
        if (!lost && to <= this.servers.length) queue.push([to, { kind: 'message', from, message }]);
      }
    }
    return all;
  }

  /** Advances the clock by `after` and fires the timer. */
  fire(id: number, timer: RaftTimer, after = 0): RaftEffect[] {
    this.now += after;
    return this.tell(id, { kind: 'timer', timer });
  }

  reconfigure(members: readonly number[], leader = 1): RaftEffect[] {
    return this.tell(leader, { kind: 'reconfigure', members, policy: 'alpha-window' });
  }

  leaders(): number[] {
    return this.servers.filter((s) => s.role === 'leader').map((s) => s.id);
  }
}
