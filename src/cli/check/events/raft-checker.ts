// Checks the five safety properties of Raft (Figure 3 of the paper), its votes and its majorities from event lines alone.
import { RaftDurabilityChecker } from './raft-durability-checker.ts';
import type { ViolationReporter } from './event-file.ts';
import {
  serializeRaftEntry,
  type RaftDiskRecord,
  type RaftEventHeader,
  type RaftEventLine,
  type RaftEventLineOfKind,
  type RaftMembership,
} from './raft-event-file.ts';
import { entryAt, lacksEntry, LogTree, StoredEntries, type EntryId, type LogTreeEntry } from './raft-log-tree.ts';
import { truncateText } from '../../../base/format.ts';

type Line = Pick<RaftEventLine, 'event'>;

interface Leader {
  readonly node: string;
  readonly term: number;
  /** The leader's log at its election, followed by the entries that it has created. */
  log: LogTreeEntry;
}

/** The last entry that was committed in `term`. */
interface Commit {
  /** The server that declared the commit, or `a majority` if it follows from the disks. */
  readonly by: string;
  readonly term: number;
  readonly entry: LogTreeEntry;
}

const MAX_QUOTED_CHARACTERS = 120;
const quote = (value: string | null): string => truncateText(value ?? 'an entry', MAX_QUOTED_CHARACTERS);

/** A joint configuration needs a majority of the old members and a majority of the new members. */
const isMajority = ({ members, old }: RaftMembership, counts: (node: string) => boolean): boolean =>
  [members, old ?? members].every((side) => 2 * side.filter(counts).length > side.length);

export class RaftChecker {
  private readonly tree = new LogTree();
  private readonly emptyLog: LogTreeEntry;
  private readonly logs = new Map<string, LogTreeEntry>();
  private readonly appended = new StoredEntries();
  private readonly syncedInOwnTerm = new StoredEntries();
  private readonly leaders = new Map<number, Leader>();
  /** The leader with the highest term so far. */
  private newestLeader: Leader | null = null;
  /** The candidates that each server has voted for, keyed by term and server. */
  private readonly votes = new Map<string, Set<string>>();
  /** The commits that extended the committed log, in order. Consecutive commits of one term are merged. */
  private readonly commits: Commit[] = [];
  private readonly applied = new Map<number, { readonly node: string; readonly value: string }>();
  /** Whether the system reports votes and appends. The rules that need these lines apply only after the first such line. */
  private reportsVotes = false;
  private reportsAppends = false;
  private readonly disks: RaftDurabilityChecker;
  private readonly report: ViolationReporter;

  constructor(header: RaftEventHeader, report: ViolationReporter) {
    this.report = report;
    this.emptyLog = this.tree.logEndingAt({ index: 0, term: 0 }, { members: header.members, old: null });
    this.disks = new RaftDurabilityChecker(header, report, {
      findLeaderEntry: (term, index) => entryAt(this.leaders.get(term)?.log ?? this.emptyLog, index)?.term ?? null,
      onSyncedInOwnTerm: (node, entry, line) => this.countTowardCommit(node, entry, line),
    });
    const initial = header.nodes.map((node, i) => ({ node, ...readInitialDisk(header.disks?.[i] ?? []) }));
    // Logs without a snapshot come first, because they supply the entries that the snapshots cover.
    for (const { node, snapshot, entries } of initial.sort((a, b) => (a.snapshot?.index ?? 0) - (b.snapshot?.index ?? 0))) {
      if (snapshot !== null) this.setLog(node, this.tree.logEndingAt(snapshot, snapshot.configuration ?? this.emptyLog.membership));
      for (const record of entries) this.append({ event: 0, node, ...record });
    }
  }

  take(line: RaftEventLine): void {
    this.disks.take(line);
    if (line.kind === 'send') this.send(line);
    else if (line.kind === 'lead') this.lead(line);
    else if (line.kind === 'append') this.append(line);
    else if (line.kind === 'commit') this.commit(line);
    else if (line.kind === 'apply') this.apply(line);
    else if (line.kind === 'install') this.install(line);
    else if (line.kind === 'restart') this.restart(line);
  }

  private logOf(node: string): LogTreeEntry {
    return this.logs.get(node) ?? this.emptyLog;
  }

  private setLog(node: string, log: LogTreeEntry): void {
    this.logs.set(node, log);
    this.appended.add(node, log);
  }

  private send(line: RaftEventLineOfKind<'send'>): void {
    const { from, to, message: m } = line;
    if (m.type !== 'Vote' || !m.granted || m.pre) return;
    this.reportsVotes = true;
    this.vote(line, from, to, m.term);
  }

  private vote(line: Line, voter: string, candidate: string, term: number): void {
    const candidates = this.votes.get(`${term} ${voter}`) ?? new Set<string>();
    this.votes.set(`${term} ${voter}`, candidates.add(candidate));
    const [first] = candidates;
    if (first !== candidate) this.report('one-vote', line, `${voter} votes for both ${first!} and ${candidate} in term ${term}.`);
  }

  private lead(line: RaftEventLineOfKind<'lead'>): void {
    const { node, term } = line;
    const other = this.leaders.get(term);
    if (other?.node === node) return;
    if (other !== undefined) this.report('election-safety', line, `${other.node} and ${node} are both leaders of term ${term}.`);
    const leader = { node, term, log: this.logOf(node) };
    this.leaders.set(term, leader);
    if (term >= (this.newestLeader?.term ?? 0)) this.newestLeader = leader;
    this.vote(line, node, node, term);
    if (this.reportsVotes && !isMajority(leader.log.membership, (voter) => this.votes.get(`${term} ${voter}`)?.has(node) === true))
      this.report('majority', line, `${node} leads term ${term} without votes from a majority.`);
    const commit = this.commits.findLast((c) => c.term < term);
    if (commit !== undefined) this.checkCompleteness(line, leader, commit);
  }

  private checkCompleteness(line: Line, leader: Leader, { by, term, entry }: Commit): void {
    if (leader.term <= term || !lacksEntry(leader.log, entry)) return;
    const lost = `index ${entry.index} (term ${entry.term}), which ${by} committed in term ${term}`;
    this.report('leader-completeness', line, `${leader.node}, the leader of term ${leader.term}, lacks ${lost}.`);
  }

  private append(line: Line & { readonly node: string } & Omit<AppendRecord, 'type'>): void {
    const { node, index, term } = line;
    this.reportsAppends = true;
    const log = this.logOf(node);
    const known = this.tree.find(line);
    const previous = entryAt(log, index - 1);
    if (index > log.index + 1) this.report('log-matching', line, `${node} appends index ${index}, but its log ends at index ${log.index}.`);
    const entry = previous === null ? this.tree.logEndingAt(line, log.membership) : this.tree.extend(previous, term, line.entry);
    this.setLog(node, entry);
    if (known !== undefined && known !== entry) {
      const difference =
        known.value === entry.value
          ? `after an entry of term ${entry.previous?.term}, but another log has it after an entry of term ${known.previous?.term}`
          : `as ${quote(entry.value)}, but another log has ${quote(known.value)} there`;
      this.report('log-matching', line, `${node} appends index ${index} (term ${term}) ${difference}.`);
    }
    // A deposed leader may replace its entries, but never with a new entry of its own term.
    const leader = this.leaders.get(term);
    if (leader?.node !== node || (known !== undefined && known === entry)) return;
    if (index <= log.index) this.report('leader-append-only', line, `${node}, the leader of term ${term}, overwrites index ${index}.`);
    leader.log = entry;
  }

  private commit(line: RaftEventLineOfKind<'commit'>): void {
    const { node, index, term } = line;
    if (!this.reportsAppends) return;
    const log = this.logOf(node);
    if (index > log.index)
      this.report('state-machine-safety', line, `${node} commits index ${index}, but its log ends at index ${log.index}.`);
    const entry = entryAt(log, index);
    if (entry === null || !this.extendCommittedLog(line, { by: node, term, entry })) return;
    const stored = this.disks.syncedEntries ?? this.appended;
    if (this.leaders.get(term)?.node === node && index > 0 && !isMajority(log.membership, (member) => stored.has(member, entry)))
      this.report('majority', line, `${node} commits index ${index} before a majority has stored it.`);
  }

  // An entry that a majority has synced during its own term is committed, even if no server knows it yet.
  private countTowardCommit(node: string, id: EntryId, line: Line): void {
    this.syncedInOwnTerm.add(node, id);
    const leader = this.leaders.get(id.term);
    const entry = this.tree.find(id);
    if (leader !== undefined && entry !== undefined && isMajority(leader.log.membership, (member) => this.syncedInOwnTerm.has(member, id)))
      this.extendCommittedLog(line, { by: 'a majority', term: id.term, entry });
  }

  /** Checks a commit against the earlier commits and the later leaders. Returns true if it extends the committed log. */
  private extendCommittedLog(line: Line, commit: Commit): boolean {
    const latest = this.commits.at(-1);
    if (latest !== undefined) {
      const index = Math.min(commit.entry.index, latest.entry.index);
      const [own, other] = [entryAt(commit.entry, index), entryAt(latest.entry, index)];
      if (own !== null && other !== null && own.term !== other.term) {
        const says = `At index ${index}, ${commit.by} commits an entry of term ${own.term}, but ${latest.by} committed an entry of term ${other.term}.`;
        this.report('state-machine-safety', line, says);
        return false;
      }
      if (commit.entry.index <= latest.entry.index) return false;
      if (latest.term === commit.term) this.commits.pop();
    }
    this.commits.push(commit);
    if (this.newestLeader !== null) this.checkCompleteness(line, this.newestLeader, commit);
    return true;
  }

  private apply(line: RaftEventLineOfKind<'apply'>): void {
    const { node, slot } = line;
    const value = serializeRaftEntry(line.entry);
    const first = this.applied.get(slot);
    if (first === undefined) this.applied.set(slot, { node, value });
    else if (first.value !== value)
      this.report(
        'state-machine-safety',
        line,
        `${node} applies ${quote(value)} at index ${slot}, but ${first.node} applied ${quote(first.value)}.`,
      );
  }

  // A server keeps its later entries only if its log contains the snapshot's last entry.
  private install(line: RaftEventLineOfKind<'install'>): void {
    const log = this.logOf(line.node);
    if (lacksEntry(log, line)) this.setLog(line.node, this.tree.logEndingAt(line, this.commits.at(-1)?.entry.membership ?? log.membership));
  }

  private restart({ node, lastIndex, lastTerm }: RaftEventLineOfKind<'restart'>): void {
    const log = this.logOf(node);
    const last =
      lastIndex === undefined
        ? this.disks.lastSyncedEntry(node)
        : { index: lastIndex, term: lastTerm ?? entryAt(log, lastIndex)?.term ?? 0 };
    if (last === null) return;
    const kept = entryAt(log, last.index);
    this.setLog(node, last.index === 0 ? this.emptyLog : kept?.term === last.term ? kept : this.tree.logEndingAt(last, log.membership));
  }
}

type AppendRecord = Extract<RaftDiskRecord, { type: 'append' }>;
type Snapshot = Extract<RaftDiskRecord, { type: 'snapshot' }>['snapshot'];

/** Returns the newest snapshot on an initial disk and the entries after it. */
function readInitialDisk(rows: NonNullable<RaftEventHeader['disks']>[number]): { snapshot: Snapshot | null; entries: AppendRecord[] } {
  let snapshot: Snapshot | null = null;
  const entries: AppendRecord[] = [];
  for (const { record, flaw } of rows) {
    if (flaw !== undefined) break;
    const lastKept = record.type === 'append' ? record.index - 1 : record.type === 'snapshot' ? (record.last ?? Infinity) : Infinity;
    while ((entries.at(-1)?.index ?? 0) > lastKept) entries.pop();
    if (record.type === 'append') entries.push(record);
    if (record.type === 'snapshot') snapshot = record.snapshot;
  }
  return { snapshot, entries: entries.filter(({ index }) => index > (snapshot?.index ?? 0)) };
}
