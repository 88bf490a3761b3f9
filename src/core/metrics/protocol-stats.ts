// Statistics for the "Rules that differ" table, which compares Multi-Paxos with Raft. Immutable, so that state snapshots can share them.
import type { Micros, NodeId, Slot } from '../../base/index.ts';
import { compareBallots, sameBallot, type Ballot, type ReadMode } from '../../consensus/index.ts';
import { bytesWithEnvelope } from '../sim/cluster/sizes.ts';
import { messageSpecOf, type AnyMessage, type NodeEvent, type NormalizedEventRecord, type VoteReport } from '../sim/index.ts';

/** Statistics of the most recent successful election. */
export interface LastElectionStats {
  readonly node: NodeId;
  readonly ballot: Ballot;
  /** Time from the start of the election until the candidate won. */
  readonly micros: Micros;
  /** Number of Prepare rounds: one, plus resends (rule L6). */
  readonly asked: number;
  /** Phase 1 messages sent by any node during the candidacy. */
  readonly messages: number;
  readonly quorum: readonly NodeId[];
  /** Quorum members whose last vote was later than the candidate's, comparing ballot and then slot, as Raft does. */
  readonly ahead: readonly NodeId[];
  /**
   * Votes reported by the other quorum members. `bytes` is the approximate size of their promises, and `learned` counts the slots in which
   * the candidate had no vote.
   */
  readonly votes: number;
  readonly bytes: number;
  readonly learned: number;
  /** `adopted`: slots re-proposed. `filled`: slots filled with a no-op (rule L3). `fetched`: entries fetched (rule L2). */
  readonly adopted: number;
  readonly filled: number;
  readonly fetched: number;
}

interface Candidacy {
  readonly node: NodeId;
  readonly ballot: Ballot;
  readonly at: Micros;
  readonly phase1: number;
  readonly asked: number;
  readonly promises: readonly (readonly [NodeId, VoteReport])[];
}

export interface ComparisonStats {
  readonly takeOver: LastElectionStats | null;
  /** The latest unsuccessful or pending candidacy of each node. */
  readonly candidacies: readonly Candidacy[];
  /** Number of slots that a leader saw chosen while a lower slot was not. */
  readonly aboveHole: number;
  readonly adopted: number;
  /** Counts and approximate sizes of the entries and checkpoints sent to lagging nodes. */
  readonly copied: number;
  readonly copiedBytes: number;
  readonly checkpointsSent: number;
  readonly checkpointsSentBytes: number;
  readonly checkpoints: number;
  readonly reads: Readonly<Partial<Record<ReadMode, number>>>;
}

export const EMPTY_COMPARISON_STATS: ComparisonStats = {
  takeOver: null,
  candidacies: [],
  aboveHole: 0,
  adopted: 0,
  copied: 0,
  copiedBytes: 0,
  checkpointsSent: 0,
  checkpointsSentBytes: 0,
  checkpoints: 0,
  reads: {},
};

export function addCatchUpStats(b: ComparisonStats, message: AnyMessage): ComparisonStats {
  const entries = messageSpecOf(message).copiedEntries?.(message);
  if (entries === undefined) return b;
  return { ...b, copied: b.copied + entries.length, copiedBytes: b.copiedBytes + bytesWithEnvelope(entries.map((entry) => ({ entry }))) };
}

export function addVoteReportStats(b: ComparisonStats, { happening: h, actor }: NormalizedEventRecord): ComparisonStats {
  if (h.kind !== 'deliver') return b;
  const report = messageSpecOf(h.flight.message).voteReport?.(h.flight.message);
  if (report === undefined) return b;
  const { from } = h.flight;
  const s = b.candidacies.find((x) => x.node === actor && sameBallot(x.ballot, report.ballot));
  if (s === undefined || s.promises.some(([by]) => by === from)) return b;
  const updated: Candidacy = { ...s, promises: [...s.promises, [from, report]] };
  return { ...b, candidacies: b.candidacies.map((x) => (x === s ? updated : x)) };
}

export const addReadStats = (b: ComparisonStats, mode: ReadMode): ComparisonStats => ({
  ...b,
  reads: { ...b.reads, [mode]: (b.reads[mode] ?? 0) + 1 },
});

/** Updates the protocol comparison statistics for a node event. `phase1` is the Phase 1 message count including this event. */
export function addNodeEventStats(b: ComparisonStats, n: NodeEvent, record: NormalizedEventRecord, phase1: number): ComparisonStats {
  const { actor, at } = record;
  switch (n.kind) {
    case 'campaigned': {
      const candidacy: Candidacy = { node: actor, ballot: n.ballot, at, phase1, asked: 1, promises: [] };
      return { ...b, candidacies: [...b.candidacies.filter((s) => s.node !== actor), candidacy] };
    }
    case 'elected':
      return { ...b, takeOver: takeOver(b, actor, n, at, phase1), candidacies: b.candidacies.filter((s) => s.node !== actor) };
    case 'resent':
      return n.phase === 'election'
        ? { ...b, candidacies: b.candidacies.map((s) => (s.node === actor ? { ...s, asked: s.asked + 1 } : s)) }
        : b;
    case 'propose':
      return addProposalStats(b, actor, n);
    case 'chosen':
      return addChosenStats(b, n, record);
    case 'offer':
      return { ...b, checkpointsSent: b.checkpointsSent + 1, checkpointsSentBytes: b.checkpointsSentBytes + n.bytes };
    case 'checkpoint':
      return n.stage === 'saved' ? { ...b, checkpoints: b.checkpoints + 1 } : b;
    default:
      return b;
  }
}

function addProposalStats(b: ComparisonStats, node: NodeId, n: NodeEvent & { kind: 'propose' }): ComparisonStats {
  const t = b.takeOver;
  if (n.why === 'new') return b;
  const own = t !== null && t.node === node && sameBallot(t.ballot, n.ballot);
  const [adopted, filled] = n.why === 'adopted' ? [1, 0] : [0, 1];
  const takeOver = own ? { ...t, adopted: t.adopted + adopted, filled: t.filled + filled } : t;
  return { ...b, adopted: b.adopted + adopted, takeOver };
}

// Rule R3: if a slot is chosen but not applied in the same event, an earlier log slot is still missing.
function addChosenStats(b: ComparisonStats, n: NodeEvent & { kind: 'chosen' }, record: NormalizedEventRecord): ComparisonStats {
  const { takeOver: t } = b;
  if (n.how === 'catch-up' && t?.node === record.actor) return { ...b, takeOver: { ...t, fetched: t.fetched + 1 } };
  if (n.how !== 'quorum' || record.notes.some((x) => x.kind === 'apply' && x.slot === n.slot)) return b;
  return { ...b, aboveHole: b.aboveHole + 1 };
}

function takeOver(b: ComparisonStats, node: NodeId, n: NodeEvent & { kind: 'elected' }, at: Micros, phase1: number): LastElectionStats {
  const s = b.candidacies.find((x) => x.node === node && sameBallot(x.ballot, n.ballot));
  const promises = s?.promises ?? [];
  const own = promises.find(([by]) => by === node)?.[1];
  const others = promises.filter(([by]) => by !== node);
  const ownSlots = new Set(own?.votes.map((v) => v.slot));
  const reported = new Set<Slot>(others.flatMap(([, p]) => p.votes.map((v) => v.slot)));
  return {
    node,
    ballot: n.ballot,
    micros: at - (s?.at ?? at),
    asked: s?.asked ?? 0,
    messages: phase1 - (s?.phase1 ?? phase1),
    quorum: n.quorum,
    ahead: others.filter(([, p]) => own !== undefined && isLater(p, own)).map(([by]) => by),
    votes: others.reduce((sum, [, p]) => sum + p.votes.length, 0),
    bytes: others.reduce((sum, [, p]) => sum + bytesWithEnvelope(p.votes), 0),
    learned: [...reported].filter((slot) => !ownSlots.has(slot)).length,
    adopted: 0,
    filled: 0,
    fetched: 0,
  };
}

// Raft's up-to-date check (paper §5.4.1) for promises: compares the last vote's ballot, then its slot, or `chosenUpTo` without votes.
function isLater(a: VoteReport, b: VoteReport): boolean {
  const [x, y] = [a.votes.at(-1), b.votes.at(-1)];
  if (x === undefined || y === undefined) return (x?.slot ?? a.chosenUpTo) > (y?.slot ?? b.chosenUpTo);
  const order = compareBallots(x.ballot, y.ballot);
  return order > 0 || (order === 0 && x.slot > y.slot);
}
