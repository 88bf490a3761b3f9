// Checks Raft's durability rules from event lines alone: a vote or an acknowledgment is sent only after its records are synced, and a
// restarted server remembers the votes and acknowledgments that it has sent.
import { SyncTracker } from './sync-tracker.ts';
import type { ViolationReporter } from './event-file.ts';
import type { RaftDiskRecord, RaftEventHeader, RaftEventLine, RaftEventLineOfKind } from './raft-event-file.ts';
import { StoredEntries, type EntryId } from './raft-log-tree.ts';

interface Server {
  /** The highest synced term, and the synced vote of each term. */
  term: number;
  readonly votes: Map<number, string>;
  /** The last synced entry of the log, and the highest index that was ever synced. */
  last: EntryId;
  highestIndex: number;
  snapshotIndex: number;
  /** The highest term in which the server has sent a vote or an acknowledgment, with that vote and the highest acknowledged index. */
  sent: { readonly term: number; vote: string | null; match: number };
}

/** The connection to the checks that follow the servers' logs. */
export interface RaftLogObserver {
  /** Returns the term of the entry that the leader of `term` has at `index`, or null if it is unknown. */
  findLeaderEntry(term: number, index: number): number | null;
  /** Called when a server has synced an entry during that entry's own term. */
  onSyncedInOwnTerm(node: string, entry: EntryId, line: Pick<RaftEventLine, 'event'>): void;
}

export class RaftDurabilityChecker {
  private readonly servers = new Map<string, Server>();
  private readonly synced = new StoredEntries();
  /** The record types that the `write` lines have had so far. A rule applies only if the system reports the records that it needs. */
  private readonly recordTypes = new Set<RaftDiskRecord['type']>();
  private readonly syncs: SyncTracker<RaftDiskRecord>;
  private readonly report: ViolationReporter;
  private readonly logs: RaftLogObserver;

  constructor(header: RaftEventHeader, report: ViolationReporter, logs: RaftLogObserver) {
    this.report = report;
    this.logs = logs;
    this.syncs = new SyncTracker(header, report, (node, record, line) => this.onDurable(node, record, line));
  }

  take(line: RaftEventLine): void {
    if (line.kind === 'write') {
      this.recordTypes.add(line.record.type);
      this.syncs.write(line.node, line.lsn, line.record);
    } else if (line.kind === 'sync') this.syncs.sync(line, line.lsn);
    else if (line.kind === 'crash') this.syncs.crash(line, line.lost);
    else if (line.kind === 'send') this.send(line);
    else if (line.kind === 'restart' && line.damage === null) this.restart(line);
    else if (line.kind === 'truncate') this.truncate(line);
    else if (line.kind === 'fault' && line.what === 'disk-lost') this.syncs.loseDisk(line.node ?? '');
  }

  /** The entries that the servers have synced, or null if the lines do not report writes of entries. */
  get syncedEntries(): StoredEntries | null {
    return this.recordTypes.has('append') ? this.synced : null;
  }

  /** The last entry on the server's disk, or null if the lines do not report writes of entries. */
  lastSyncedEntry(node: string): EntryId | null {
    return this.syncedEntries === null ? null : this.serverOf(node).last;
  }

  private serverOf(node: string): Server {
    let server = this.servers.get(node);
    if (server === undefined) {
      const sent = { term: 0, vote: null, match: 0 };
      server = { term: 0, votes: new Map(), last: { index: 0, term: 0 }, highestIndex: 0, snapshotIndex: 0, sent };
      this.servers.set(node, server);
    }
    return server;
  }

  private onDurable(node: string, record: RaftDiskRecord, line: Pick<RaftEventLine, 'event'> | null): void {
    if (record.type === 'other') return;
    const server = this.serverOf(node);
    if (record.type !== 'append' && record.term !== undefined) {
      server.term = Math.max(server.term, record.term);
      if (record.votedFor !== null) server.votes.set(record.term, record.votedFor);
    }
    if (record.type === 'term') return;
    const entry = record.type === 'append' ? record : record.snapshot;
    if (record.type === 'snapshot') server.snapshotIndex = Math.max(server.snapshotIndex, entry.index);
    if (record.type === 'append' || Math.min(record.last ?? Infinity, server.last.index) <= entry.index) server.last = entry;
    server.highestIndex = Math.max(server.highestIndex, entry.index);
    this.synced.add(node, entry);
    if (line !== null && record.type === 'append' && record.term === server.term) this.logs.onSyncedInOwnTerm(node, record, line);
  }

  private send(line: RaftEventLineOfKind<'send'>): void {
    const { from, to, message: m } = line;
    const isBinding = m.type === 'Vote' ? m.granted && !m.pre : m.type === 'AppendReply' && m.match > 0;
    if (!isBinding || !('term' in m)) return;
    const server = this.serverOf(from);
    if (m.term > server.sent.term) server.sent = { term: m.term, vote: null, match: 0 };
    const isLatestTerm = m.term === server.sent.term;
    const writesTerms = this.recordTypes.has('term');
    if (m.type === 'Vote') {
      if (isLatestTerm) server.sent.vote = to;
      if (writesTerms && server.votes.get(m.term) !== to)
        this.report('sent-before-sync', line, `${from} votes for ${to} in term ${m.term} before the vote is synced.`);
      return;
    }
    if (isLatestTerm) server.sent.match = Math.max(server.sent.match, m.match);
    const missing = writesTerms && server.term < m.term ? 'that term' : this.isUnsynced(from, m.term, m.match) ? 'the entry' : null;
    if (missing !== null)
      this.report('sent-before-sync', line, `${from} acknowledges index ${m.match} in term ${m.term} before ${missing} is synced.`);
  }

  // An entry that was synced and then replaced still counts: one sync can release an acknowledgment and cover a later leader's entries.
  private isUnsynced(node: string, term: number, index: number): boolean {
    const server = this.serverOf(node);
    if (this.syncedEntries === null || server.snapshotIndex >= index) return false;
    const entryTerm = this.logs.findLeaderEntry(term, index);
    return entryTerm === null ? server.highestIndex < index : !this.synced.has(node, { index, term: entryTerm });
  }

  private restart(line: RaftEventLineOfKind<'restart'>): void {
    const { node, term, votedFor, lastIndex } = line;
    const { sent } = this.serverOf(node);
    if (term === undefined || term > sent.term) return;
    if (term < sent.term) this.report('durability', line, `${node} recovers term ${term}, but had already replied in term ${sent.term}.`);
    else if (votedFor !== undefined && sent.vote !== null && votedFor !== sent.vote)
      this.report('durability', line, `${node} recovers term ${term} without its vote for ${sent.vote}.`);
    else if (lastIndex !== undefined && lastIndex < sent.match)
      this.report('durability', line, `${node} recovers its log up to index ${lastIndex}, but had acknowledged index ${sent.match}.`);
  }

  private truncate(line: RaftEventLineOfKind<'truncate'>): void {
    if (this.syncedEntries !== null && this.serverOf(line.node).snapshotIndex < line.index)
      this.report('cut-before-sync', line, `${line.node} truncates its log up to index ${line.index} before a snapshot is synced.`);
  }
}
