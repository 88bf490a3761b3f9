// Translates the event lines of a Raft run to actions of the specification, and reports the illegal ones. A vote is checked when the server
// writes it, and counts when it is sent. An entry is acknowledged when it becomes durable during its own term.
import type { Findings, NumberedLine } from './findings.ts';
import type { RaftDiskRecord, RaftEventHeader, RaftEventLine, RaftEventLineOfKind } from './raft-event-file.ts';
import { entryAt, lacksEntry, StoredEntries, type EntryId, type LogTreeEntry } from './raft-log-tree.ts';
import { isMajority, RAFT_PRECONDITIONS, RaftSpecification, type RaftAction, type RaftPrecondition } from './raft-specification.ts';
import { initialRows, SyncTracker } from './sync-tracker.ts';

type AppendRecord = Extract<RaftDiskRecord, { type: 'append' }>;
type Snapshot = Extract<RaftDiskRecord, { type: 'snapshot' }>['snapshot'];

/** `synod check` reports these preconditions under the names of its rules. */
const RULES: Partial<Record<RaftPrecondition, string>> = {
  'vote-majority': 'majority',
  'stored-majority': 'majority',
  'append-only': 'leader-append-only',
  'leader-entry': 'log-matching',
  'previous-entry': 'log-matching',
  'has-entry': 'state-machine-safety',
  'committed-entry': 'state-machine-safety',
};

/** For each precondition that applies, the sentence that describes its violation. Other preconditions are not checked. */
type Messages = Partial<Record<RaftPrecondition, false | (() => string)>>;

export class RaftValidator {
  readonly specification: RaftSpecification;
  readonly findings: Findings;
  readonly syncs: SyncTracker<RaftDiskRecord>;
  /** The entry that the latest line has committed by making it durable on a majority. */
  committedBySync: LogTreeEntry | null = null;
  /** Whether the lines are known to include every kind. Otherwise a precondition applies only if they show what it needs. */
  private readonly isComplete: boolean = false;
  private readonly isSynod: boolean;
  private readonly shown = new Set<'votes' | 'appends' | 'entry-writes' | 'commits'>();
  private readonly appended = new StoredEntries();
  private readonly synced = new StoredEntries();
  /** Each server's highest durable term, and the last entry on its disk. */
  private readonly syncedTerms = new Map<string, number>();
  private readonly lastSynced = new Map<string, EntryId>();
  private newestLeaderTerm = 0;
  /** Actions up to this index, and in earlier terms, are no longer checked. */
  private forgotten: EntryId = { index: 0, term: 0 };
  /** Null if disk lines show when entries become durable. Otherwise every `append` line is durable, except those with these event numbers. */
  private readonly volatileAppends: ReadonlySet<number> | null;

  constructor(header: RaftEventHeader, findings: Findings, isComplete: boolean, volatileAppends: ReadonlySet<number> | null = null) {
    this.volatileAppends = volatileAppends;
    this.specification = new RaftSpecification(header.members);
    this.findings = findings;
    this.isSynod = header.configuration !== undefined;
    this.syncs = new SyncTracker(header);
    for (const { node, record } of initialRows(header)) this.onDurable(node, record);
    const { tree, emptyLog } = this.specification;
    const initial = header.nodes.map((node, i) => ({ node, ...readInitialDisk(header.disks?.[i] ?? []) }));
    // Logs without a snapshot come first, because they supply the entries that the snapshots cover.
    for (const { node, snapshot, entries } of initial.sort((a, b) => (a.snapshot?.index ?? 0) - (b.snapshot?.index ?? 0))) {
      if (snapshot !== null) this.setLog(node, tree.logEndingAt(snapshot, snapshot.configuration ?? emptyLog.membership));
      for (const record of entries) this.append({ event: 0, node, ...record });
    }
    this.isComplete = isComplete; // The initial entries have no history.
  }

  get showsAppends(): boolean {
    return this.shown.has('appends');
  }

  /** The entries that the servers have synced, or null if the lines do not report writes of entries. */
  get syncedEntries(): StoredEntries | null {
    return this.shown.has('entry-writes') ? this.synced : null;
  }

  /** Returns the records that the line makes durable. */
  take(line: RaftEventLine): RaftDiskRecord[] {
    this.committedBySync = null;
    if (line.kind === 'lead') this.elect(line);
    else if (line.kind === 'append') this.takeAppend(line);
    else if (line.kind === 'commit' && this.showsAppends) this.commit(line);
    else if (line.kind === 'install') this.install(line);
    else if (line.kind === 'restart') this.restart(line);
    else if (line.kind === 'fault' && line.what === 'disk-lost') this.syncs.loseDisk(line.node ?? '');
    else if (line.kind === 'send' && line.message.type === 'Vote' && line.message.granted && !line.message.pre) {
      this.shown.add('votes');
      this.vote(line, line.from, line.message.term, line.to);
    } else if (line.kind === 'write' && line.record.type === 'append') this.shown.add('entry-writes');
    else if (line.kind === 'write' && line.record.type === 'term' && line.record.votedFor !== null)
      this.vote(line, line.node, line.record.term, line.record.votedFor);
    if (line.kind !== 'write' && line.kind !== 'sync' && line.kind !== 'crash') return [];
    const records = this.syncs.take(line);
    for (const record of records) {
      this.onDurable(line.node, record);
      if (record.type === 'append' && record.term === this.syncedTerms.get(line.node)) this.acknowledge(line.node, record);
    }
    return records;
  }

  private check(line: NumberedLine, action: RaftAction, messages: Messages): void {
    const { node, term } = action;
    if (term < this.forgotten.term || ('index' in action && action.index <= this.forgotten.index)) return;
    const isStale = () => `${node} acts in term ${term} after it has entered term ${this.specification.termOf(node)}.`;
    for (const name of this.specification.violations(action)) {
      const message = messages[name] ?? (name === 'term-not-lower' && this.isComplete && isStale);
      if (message) this.findings.report(RULES[name] ?? name, line, message(), { name, description: RAFT_PRECONDITIONS[name] });
    }
  }

  private setLog(node: string, log: LogTreeEntry): void {
    this.specification.logs.set(node, log);
    this.appended.add(node, log);
  }

  private vote(line: RaftEventLine, node: string, term: number, candidate: string): void {
    const { specification } = this;
    const isDecision = line.kind === 'write';
    // Until the term has a leader, neither log can change. Afterwards, only the write of the vote shows the logs that the voter compared.
    const showsLogs = (isDecision && this.isComplete) || (this.showsAppends && this.newestLeaderTerm < term);
    const isCandidacy = this.isComplete ? isDecision && node === candidate : true;
    if (isCandidacy || !specification.candidacies.has(`${term} ${candidate}`))
      specification.perform({ kind: 'campaign', node: candidate, term });
    const action = { kind: 'vote', node, term, candidate } as const;
    const ends = ({ index, term: lastTerm }: EntryId): string => `index ${index} (term ${lastTerm})`;
    const logs = () =>
      `ends at ${ends(specification.candidacies.get(`${term} ${candidate}`)!)}, but its own at ${ends(specification.logOf(node))}`;
    this.check(line, action, {
      ...(!isDecision && { 'term-not-lower': false }),
      'one-vote':
        !isDecision && (() => `${node} votes for both ${specification.votesOf(node, term)[0]!} and ${candidate} in term ${term}.`),
      'up-to-date-log': showsLogs && (() => `${node} votes in term ${term} for ${candidate}, whose log ${logs()}.`),
    });
    if (!isDecision) specification.perform(action);
    else if (this.isComplete) specification.terms.set(node, Math.max(term, specification.termOf(node)));
  }

  private elect(line: RaftEventLineOfKind<'lead'>): void {
    const { node, term } = line;
    if (this.specification.leaders.get(term)?.node === node) return;
    this.vote(line, node, term, node);
    this.newestLeaderTerm = Math.max(this.newestLeaderTerm, term);
    const showsVotes = this.isComplete || this.shown.has('votes');
    const action = { kind: 'elect', node, term } as const;
    this.check(line, action, { 'vote-majority': showsVotes && (() => `${node} leads term ${term} without votes from a majority.`) });
    this.specification.perform(action);
  }

  // Without disk lines, only the absence of a later term shows that the server stores the entry during the entry's own term.
  private takeAppend(line: RaftEventLineOfKind<'append'>): void {
    this.append(line);
    const isOwnTerm = line.term === this.newestLeaderTerm && line.term === this.specification.termOf(line.node);
    if (isOwnTerm && this.volatileAppends?.has(line.event) === false) this.acknowledge(line.node, line);
  }

  private append(line: NumberedLine & { readonly node: string } & Omit<AppendRecord, 'type'>): void {
    const { specification, isComplete } = this;
    const { node, index, term, entry } = line;
    this.shown.add('appends');
    const log = specification.logOf(node);
    const leader = specification.leaders.get(term);
    const appends = `${node} appends index ${index}`;
    // A deposed leader may copy its own entries back from a later leader.
    const isNew = leader?.node === node && (lacksEntry(leader.log, line) || !specification.tree.hasValue(line, entry));
    const action: RaftAction =
      isNew && entry !== undefined
        ? { kind: 'append', node, term, index, entry }
        : { kind: 'copy', node, term: this.findSender(node, line), index, entryTerm: term, entry };
    const showsCommits = isComplete || this.shown.has('commits');
    const gap = index > log.index + 1 && (() => `${appends}, but its log ends at index ${log.index}.`);
    const previousTerms = () => [entryAt(log, index - 1)?.term, specification.tree.find(line)?.previous?.term];
    this.check(line, action, {
      'append-only': gap || (() => `${node}, the leader of term ${term}, overwrites index ${index}.`),
      'one-change': showsCommits && (() => `${appends}, a configuration, before the one at index ${log.membershipIndex} is committed.`),
      'overlapping-majorities': () => `${appends}, a configuration that does not follow from the previous one in one step.`,
      'own-term-committed': showsCommits && (() => `${appends}, a configuration, before it has committed an entry of term ${term}.`),
      'leader-entry':
        (isComplete || !specification.tree.hasValue(line, entry)) &&
        (() => `${appends} (term ${term}), which no leader of term ${action.term} or later has.`),
      'previous-entry':
        gap ||
        (() =>
          `${appends} (term ${term}) after an entry of term ${previousTerms().join(', but another log has it after an entry of term ')}.`),
      // Another system may write `append` lines for entries that it keeps.
      'conflict-only': this.isSynod && (() => `${appends} again, and removes the entries up to index ${log.index} without a conflict.`),
    });
    specification.perform(action);
    this.appended.add(node, line);
  }

  // The lines do not name the sender of an entry. It is the earliest leader that has the entry and that the server could still follow.
  private findSender(node: string, id: EntryId): number {
    const { specification } = this;
    const first = Math.max(specification.termOf(node), id.term);
    for (let term = first; this.isComplete && term <= this.newestLeaderTerm; term++)
      if (!lacksEntry(specification.leaders.get(term)?.log ?? specification.emptyLog, id)) return term;
    return first;
  }

  // An entry that a majority has acknowledged is committed, even if no server knows it yet.
  private acknowledge(node: string, { index, term }: EntryId): void {
    const { specification } = this;
    specification.perform({ kind: 'acknowledge', node, term, index });
    const leader = specification.leaders.get(term);
    const isKnown = index <= specification.committed.index && !lacksEntry(specification.committed, { index, term });
    if (leader === undefined || isKnown || specification.violations({ kind: 'commit', node: leader.node, term, index }).length > 0) return;
    specification.perform({ kind: 'commit', node: leader.node, term, index });
    this.committedBySync = entryAt(leader.log, index);
  }

  private commit(line: RaftEventLineOfKind<'commit'>): void {
    const { specification, isComplete } = this;
    const { node, index, term } = line;
    this.shown.add('commits');
    const log = specification.logOf(node);
    const entry = entryAt(log, index);
    const leader = specification.leaders.get(term);
    const commits = `${node} commits index ${index}`;
    // Another system may not show in which term a server stored an entry, or may report a follower's commit before the leader's.
    const stored = this.syncedEntries ?? this.appended;
    const stores = (member: string): boolean => !isComplete && entry !== null && stored.has(member, entry);
    const isStored = (): boolean => isMajority((leader?.log ?? log).membership, stores);
    if (leader?.node === node && entry !== null && lacksEntry(specification.committed, entry)) {
      const isOnAll = [...log.membership.members, ...(log.membership.old ?? [])].every(stores);
      this.check(
        line,
        { kind: 'commit', node, term, index },
        {
          'current-term': !isOnAll && (() => `${commits}, an entry of term ${entry.term}, in term ${term}.`),
          'stored-majority': !isStored() && (() => `${commits} before a majority has stored it.`),
        },
      );
    } else
      this.check(
        line,
        { kind: 'learn', node, term, index },
        {
          'has-entry': () => `${commits}, but its log ends at index ${log.index}.`,
          'committed-entry':
            (isComplete || (leader !== undefined && !isStored())) &&
            (() => `${commits} (term ${entry?.term}), which no leader has committed.`),
        },
      );
    if (entry !== null && index > specification.committed.index) specification.committed = entry;
  }

  // A server keeps its later entries only if its log contains the snapshot's last entry.
  private install(line: RaftEventLineOfKind<'install'>): void {
    const { tree, committed } = this.specification;
    const log = this.specification.logOf(line.node);
    if (lacksEntry(log, line)) this.setLog(line.node, tree.logEndingAt(line, (committed.index > 0 ? committed : log).membership));
  }

  // A crash undoes the entries and the term that were not durable.
  private restart({ node, lastIndex, lastTerm }: RaftEventLineOfKind<'restart'>): void {
    const { terms, tree, emptyLog } = this.specification;
    const log = this.specification.logOf(node);
    terms.set(node, this.syncedTerms.get(node) ?? 0);
    const synced = this.syncedEntries && (this.lastSynced.get(node) ?? emptyLog);
    const last = lastIndex === undefined ? synced : { index: lastIndex, term: lastTerm ?? entryAt(log, lastIndex)?.term ?? 0 };
    if (last === null) return;
    const kept = entryAt(log, last.index);
    this.setLog(node, last.index === 0 ? emptyLog : kept?.term === last.term ? kept : tree.logEndingAt(last, log.membership));
  }

  private onDurable(node: string, record: RaftDiskRecord): void {
    if (record.type === 'term' || record.type === 'snapshot')
      this.syncedTerms.set(node, Math.max(this.syncedTerms.get(node) ?? 0, record.term ?? 0));
    if (record.type !== 'append' && record.type !== 'snapshot') return;
    const entry = record.type === 'append' ? record : record.snapshot;
    if (record.type === 'append' || Math.min(record.last ?? Infinity, this.lastSynced.get(node)?.index ?? 0) <= entry.index)
      this.lastSynced.set(node, entry);
    this.synced.add(node, entry);
  }

  /** Frees the state of all but the last `kept` committed entries, and of the terms before them. */
  forgetHistory(kept: number): void {
    const { tree, committed, leaders, votes, candidacies, acknowledged } = this.specification;
    const { index, term } = entryAt(committed, committed.index - kept) ?? this.forgotten;
    this.forgotten = { index, term };
    tree.forgetThrough(index);
    for (const byTerm of [leaders, votes, candidacies, acknowledged.highest, this.appended.highest, this.synced.highest] as Map<
      unknown,
      unknown
    >[])
      for (const key of byTerm.keys()) if (parseInt(String(key)) < term) byTerm.delete(key);
  }
}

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
