// Checks Raft's five safety properties (Figure 3 of the paper), R6 for disks and I10 for reads, using only writes, sent messages and reported
// decisions, never a server's internal state. Data that grows with the run is shared between clones and discarded once every server has it
// in a snapshot.
import { ChunkedArray } from '../../../base/chunked-array.ts';
import { nodeName, type EventNumber, type NodeId, type Slot } from '../../../base/index.ts';
import { sameEntry, type Entry } from '../../../consensus/index.ts';
import type { RaftDecision } from '../algorithm/effects.ts';
import type { RaftLogEntry } from '../algorithm/log.ts';
import type { RaftSnapshot } from '../algorithm/snapshot.ts';
import type { EventRecord, Flight, Violation, World, InvariantChecks } from '../../../core/sim/types.ts';
import type { Raft } from '../simulation/raft.ts';
import {
  CommitTracker,
  lastLogIndex,
  logEntryAt,
  logTermAt,
  readableRecords,
  type CommittedEntry,
  type ReconstructedLog,
} from './commit-tracker.ts';
import { ReadChecker } from '../../../core/checks/read-checker.ts';
import {
  formatEntryInFinding,
  makeInvariantFinding,
  type InvariantFinding,
  type InvariantCheckCounts,
} from '../../../core/checks/findings.ts';
import { RaftRecoverabilityChecker } from './raft-recoverability.ts';

/** An entry that leader `by` has declared committed. With a rule disabled, the declaration can be false. Immutable. */
interface DeclaredEntry extends RaftLogEntry {
  readonly by: NodeId;
  readonly inTerm: number;
}

/** An entry seen in any log at a given index and term, with the term of the preceding entry. */
interface ObservedEntry extends RaftLogEntry {
  readonly before: number;
}

interface FirstApplyReport {
  readonly entry: Entry;
  readonly digest: number;
  readonly by: NodeId;
}

/** The winner of a term's election, and the highest term that had elected a leader by then. */
interface ElectionResult {
  readonly term: number;
  readonly node: NodeId;
  readonly highest: number;
}

interface ObservedServer {
  /** The term in which the server claims to lead, or 0 if it does not. */
  leads: number;
  applied: Slot;
  /** Index of the server's newest synced snapshot. */
  saved: Slot;
}

const VIOLATION_SUMMARIES = {
  R1: 'Two servers are leaders of the same term.',
  R2: 'A leader overwrites an entry in its own log.',
  R3: 'Two logs have an entry with the same index and term, but differ up to that index.',
  R4: 'A leader lacks an entry that was committed in an earlier term.',
  R5: 'Two servers disagree on the entry or the state at the same index.',
} as const;

const describeEntry = ({ term, entry }: RaftLogEntry): string => `${formatEntryInFinding(entry)} (term ${term})`;

/** All Raft invariant checks for one run. Create before the first event. Mutable; clone with the simulation state. */
export class RaftChecks implements InvariantChecks {
  private counts: InvariantCheckCounts = { R1: 0, R2: 0, R3: 0, R4: 0, R5: 0, R6: 0, I10: 0 };
  private servers: ObservedServer[];
  private elections = new ChunkedArray<ElectionResult>();
  /** `known`, `declared` and `applied` are keyed by log index. */
  private known = new ChunkedArray<readonly ObservedEntry[]>();
  private declared = new ChunkedArray<DeclaredEntry>();
  private applied = new ChunkedArray<FirstApplyReport>();
  private commits: CommitTracker;
  recoverability: RaftRecoverabilityChecker;
  private reads = new ReadChecker();
  /** Index of the newest snapshot on the initial disks. Earlier entries are unknown. */
  private base: Slot = 0;
  /** Violations found in the current event. */
  private found: InvariantFinding[] = [];

  constructor(world: World<Raft>) {
    this.commits = new CommitTracker(world);
    this.recoverability = new RaftRecoverabilityChecker(world);
    this.servers = world.nodes.map((n) => makeObservedServer(this.commits.logOf(n.id)));
    for (const { id } of world.nodes) {
      const log = this.commits.logOf(id);
      for (let index = log.floor + 1; index <= lastLogIndex(log); index++) this.checkMatching(id, index, logEntryAt(log, index)!);
    }
    const snapshot = newestSnapshot(world);
    if (snapshot === null) return;
    this.base = snapshot.index;
    this.reads.assumeState(snapshot.index, snapshot.state.items);
  }

  get tried(): Readonly<Record<string, number>> {
    return this.counts;
  }

  observe(record: EventRecord<Raft>, world: World<Raft>): Violation | null {
    const { number, actor, happening, notes, noteActors, worldNotes } = record;
    // Violations already present on the initial disks are reported at the first event.
    if (number > 0 && this.found.length > 0) this.found = [];
    const committedBefore = this.commits.last();
    if (happening.kind === 'sync') this.commits.onSync(actor, world.node(actor).disk, happening.rows, number);
    for (const n of worldNotes) {
      if (n.kind === 'added') {
        this.commits.onDiskReplaced(n.node, world.node(n.node).disk, number);
        this.servers.push(makeObservedServer(this.commits.logOf(n.node)));
      }
      if (n.kind === 'invoke' || n.kind === 'answered') this.reads.onWorldNote(n, number);
    }
    this.onWritten(record);
    for (let i = 0; i < notes.length; i++) this.onNote(noteActors?.[i] ?? actor, notes[i]!);
    for (const flight of record.sent) if (flight.sentBy === number) this.onSend(flight, number);
    // Crashes are handled last, because a server with a full disk stops in the middle of an event.
    for (const n of worldNotes) {
      if (n.kind !== 'crashed') continue;
      this.server(n.node).leads = 0;
      this.commits.onDiskReplaced(n.node, world.node(n.node).disk, number);
    }
    if (this.commits.last() > committedBefore) this.checkLeadersAfter(this.commits.lastCommitTerm);
    if (this.found.length > 0) this.recoverability.stop(); // R6 assumes the other invariants.
    this.recoverability.scheduleCheck(committedBefore + 1, this.commits.last());
    const unrecoverable = this.recoverability.observe(record, world, this.commits, this.counts);
    if (unrecoverable !== null) this.found.push(unrecoverable);
    return this.found.length === 0 ? null : { ...this.found[0]!, event: number };
  }

  allFound(event: EventNumber): readonly Violation[] {
    return this.found.map((f) => ({ ...f, event }));
  }

  /** Returns the entry committed at `index`, or undefined if there is none or only snapshots contain it. */
  chosen(index: Slot): CommittedEntry | undefined {
    return this.commits.entries.get(index);
  }

  /** Returns the highest committed index. */
  lastChosen(): Slot {
    return this.commits.last();
  }

  appliedBy(node: NodeId): Slot {
    return this.server(node).applied;
  }

  clone(): RaftChecks {
    const copy = Object.create(RaftChecks.prototype) as RaftChecks;
    copy.counts = { ...this.counts };
    copy.servers = this.servers.map((s) => ({ ...s }));
    copy.elections = this.elections.clone();
    copy.known = this.known.clone();
    copy.declared = this.declared.clone();
    copy.commits = this.commits.clone();
    copy.applied = this.applied.clone();
    copy.reads = this.reads.clone();
    copy.base = this.base;
    copy.found = this.found.slice();
    copy.recoverability = this.recoverability.clone();
    return copy;
  }

  private server(node: NodeId): ObservedServer {
    return this.servers[node - 1]!;
  }

  private report(
    id: keyof typeof VIOLATION_SUMMARIES,
    nodes: readonly NodeId[],
    index: Slot | null,
    first: string,
    second: string,
    summary: string = VIOLATION_SUMMARIES[id],
  ): void {
    this.found.push(makeInvariantFinding(id, nodes, index, summary, first, second));
  }

  private onWritten({ number, actor, written, notes }: EventRecord<Raft>): void {
    for (const { record: r } of written) {
      const { leads } = this.server(actor);
      if (r.type === 'append') {
        // Skip the append-only check if the leader stepped down in this event: one message can depose it and replace its entries.
        if (leads > 0 && !notes.some((n) => n.kind === 'resign')) this.checkAppendOnly(actor, r.index, r);
        this.checkMatching(actor, r.index, r);
      }
      this.commits.onWrite(actor, r, number);
    }
  }

  private onNote(node: NodeId, note: RaftDecision): void {
    const server = this.server(node);
    switch (note.kind) {
      case 'restart':
        server.applied = note.applied;
        return;
      case 'resign':
        server.leads = 0;
        return;
      case 'lead':
        this.checkOneLeader(node, note.term);
        server.leads = note.term;
        return this.checkCompleteness(node);
      case 'commit':
        return note.how === 'majority' ? this.onCommit(node, note.index) : undefined;
      case 'install':
        return this.checkApplied(node, note.index, null, note.digest);
      case 'apply':
        return this.onApply(node, note);
      case 'truncate':
        server.saved = note.index;
        return this.forget();
      default:
        return;
    }
  }

  private onSend({ from, message: m }: Flight<Raft>, event: EventNumber): void {
    if (m.type === 'AppendEntries' || m.type === 'InstallSnapshot') this.checkOneLeader(from, m.term);
    const found = m.type === 'Reply' ? this.reads.onReply(from, m, event, this.counts, 'index', this.base) : null;
    if (found !== null) this.found.push(found);
  }

  private onCommit(by: NodeId, upTo: Slot): void {
    const log = this.commits.logOf(by);
    const inTerm = this.server(by).leads;
    for (let index = Math.max(this.declared.length, log.floor + 1); index <= Math.min(upTo, lastLogIndex(log)); index++) {
      const { term, entry } = logEntryAt(log, index)!;
      this.declared.set(index, { term, entry, by, inTerm });
    }
    this.checkLeadersAfter(inTerm);
  }

  private checkLeadersAfter(term: number): void {
    for (let node = 1; node <= this.servers.length; node++) if (this.server(node).leads > term) this.checkCompleteness(node);
  }

  private onApply(node: NodeId, { slot, entry, digest, results }: Extract<RaftDecision, { kind: 'apply' }>): void {
    this.checkApplied(node, slot, entry, digest);
    if (slot >= this.applied.length && slot > this.base && entry.type === 'commands') this.reads.onEffect(slot, entry.commands, results);
    if (this.applied.get(slot) === undefined) this.applied.set(slot, { entry, digest, by: node });
  }

  private forget(): void {
    const commonSnapshotIndex = Math.min(...this.servers.map((s) => s.saved));
    for (const table of [this.known, this.declared, this.commits.entries, this.applied]) table.forget(commonSnapshotIndex);
  }

  // Invariant R1: Election Safety.
  private checkOneLeader(node: NodeId, term: number): void {
    this.counts.R1!++;
    if (this.server(node).leads === term) return;
    const { elections } = this;
    for (let i = elections.length - 1; i >= 0 && elections.get(i)!.highest >= term; i--) {
      const other = elections.get(i)!;
      if (other.term !== term) continue;
      if (other.node !== node)
        this.report(
          'R1',
          [other.node, node],
          null,
          `${nodeName(other.node)} is the leader of term ${term}.`,
          `${nodeName(node)} is also the leader of term ${term}.`,
        );
      return;
    }
    elections.push({ term, node, highest: Math.max(term, elections.get(elections.length - 1)?.highest ?? 0) });
  }

  // Invariant R2: Leader Append-Only.
  private checkAppendOnly(node: NodeId, index: Slot, written: RaftLogEntry): void {
    this.counts.R2!++;
    const { leads } = this.server(node);
    const log = this.commits.logOf(node);
    if (index > lastLogIndex(log)) return;
    const old = logEntryAt(log, index);
    const leaderFact = `${nodeName(node)} is the leader of term ${leads} and has ${old === undefined ? 'a snapshot' : describeEntry(old)} at index ${index}.`;
    this.report('R2', [node], index, leaderFact, `It overwrites that index with ${describeEntry(written)}.`);
  }

  // Invariant R3: Log Matching. By induction, it is enough to check that the same entry always has the same predecessor.
  private checkMatching(node: NodeId, index: Slot, { term, entry }: RaftLogEntry): void {
    this.counts.R3!++;
    const before = logTermAt(this.commits.logOf(node), index - 1) ?? -1;
    const all = this.known.get(index) ?? [];
    const known = all.find((k) => k.term === term);
    if (known === undefined)
      this.known.set(
        index,
        [...all, { term, entry, before }].sort((a, b) => a.term - b.term),
      );
    else if (known.before !== before || !sameEntry(known.entry, entry))
      this.report(
        'R3',
        [node],
        index,
        `One log has ${describeEntry(known)} at index ${index}, after an entry of term ${known.before}.`,
        before < 0
          ? `${nodeName(node)} has no entry at the preceding index.`
          : `${nodeName(node)} has ${describeEntry({ term, entry })} there, after an entry of term ${before}.`,
      );
  }

  // Invariant R4: Leader Completeness, for entries that a leader declared committed and for those that the disks commit.
  private checkCompleteness(node: NodeId): void {
    this.counts.R4!++;
    const { leads } = this.server(node);
    const log = this.commits.logOf(node);
    const declared = findMissingIndex(this.declared, log, leads);
    const missing = declared === 0 ? findMissingIndex(this.commits.entries, log, leads) : declared;
    if (missing === 0) return;
    const c = declared === 0 ? this.chosen(missing)! : this.declared.get(missing)!;
    const isCommitted = this.chosen(missing)?.term === c.term;
    const action = isCommitted ? `committed ${describeEntry(c)}` : `treated ${describeEntry(c)} as committed`;
    const commit =
      'by' in c
        ? `${nodeName(c.by)}, the leader of term ${c.inTerm}, ${action}`
        : `In term ${c.inTerm}, a majority stored and thereby committed ${describeEntry(c)}`;
    const own = logEntryAt(log, missing);
    this.report(
      'R4',
      'by' in c ? [c.by, node] : [node],
      missing,
      `${commit} at index ${missing}.`,
      `${nodeName(node)}, the leader of term ${leads}, has ${own === undefined ? 'no entry' : describeEntry(own)} there.`,
      isCommitted ? VIOLATION_SUMMARIES.R4 : 'A leader lacks an entry that an earlier leader treated as committed.',
    );
  }

  // Invariant R5: State Machine Safety. Compares the entry (null for an installed snapshot) and the resulting digest.
  private checkApplied(node: NodeId, index: Slot, entry: Entry | null, digest: number): void {
    this.counts.R5!++;
    this.server(node).applied = index;
    const first = this.applied.get(index);
    if (first === undefined) return;
    const same = entry === null || sameEntry(first.entry, entry);
    if (same && first.digest === digest) return;
    this.report(
      'R5',
      [first.by, node],
      index,
      `${nodeName(first.by)} has applied ${formatEntryInFinding(first.entry)} at index ${index}.`,
      `${nodeName(node)} ${entry === null ? 'installs a snapshot' : `applies ${formatEntryInFinding(entry)}`} there${same ? ', but reaches a different state' : ''}.`,
    );
  }
}

const makeObservedServer = (log: ReconstructedLog): ObservedServer => ({ leads: 0, applied: log.floor, saved: log.floor });

/**
 * Returns the lowest index committed before `term` that the log lacks, or 0. Scans backward, because by R3 a log that has a committed entry
 * has all earlier entries. R5 checks snapshots.
 */
function findMissingIndex(
  committed: Pick<ChunkedArray<CommittedEntry | DeclaredEntry>, 'length' | 'get'>,
  log: ReconstructedLog,
  term: number,
): Slot {
  let missing = 0;
  for (let index = committed.length - 1; index > log.floor; index--) {
    const c = committed.get(index);
    if (c === undefined || c.term === logTermAt(log, index)) break;
    if (c.inTerm < term) missing = index;
  }
  return missing;
}

function newestSnapshot(world: World<Raft>): RaftSnapshot | null {
  let newest: RaftSnapshot | null = null;
  for (const n of world.nodes)
    for (const r of readableRecords(n.disk))
      if (r.type === 'snapshot' && (newest === null || r.snapshot.index > newest.index)) newest = r.snapshot;
  return newest;
}
