// Cumulative run statistics, updated per event and stored in every keyframe. Recent replies are also sampled, so that the displayed metrics
// react quickly to setting changes.
import { isClient, type Micros, type Slot } from '../../base/units.ts';
import type { ReadMode } from '../../protocols/common/client-messages.ts';
import type { WorldNote, AnyMessage } from '../sim/events.ts';
import { classifyFlight, type MessageClass } from './message-class.ts';
import { countNewCommands } from './meter.ts';
import type { AnyProtocol } from '../sim/protocol.ts';
import {
  EMPTY_PROTOCOL_STATS,
  addCatchUpStats,
  addDeliveryStats,
  addNoteStats,
  addReadStats,
  type ProtocolStats,
} from './protocol-stats.ts';
import type { NormalizedRecord, NodeEvent } from '../sim/node-event.ts';

/** Number of recent reply samples retained. */
export const MAX_REPLY_SAMPLES = 256;
/** Minimum number of reply samples needed for meaningful metrics. */
export const MIN_REPLY_SAMPLES = 8;

/** A client reply, with the counter values at the time it arrived. Immutable. */
export interface ReplySample {
  readonly at: Micros;
  readonly afterMicros: Micros;
  /** The read mode, or null for a write. */
  readonly read: ReadMode | null;
  /** Number of slots that the node knew it was missing when it replied (Q5). */
  readonly behind: number;
  readonly phase1: number;
  readonly phase2: number;
  readonly phase1Rounds: number;
  readonly phase2Rounds: number;
  readonly commands: number;
}

/** Cumulative statistics of a run. Mutable; copy with `cloneCounters`. */
export interface RunCounters {
  /** All messages sent over the network, including duplicates. */
  messages: number;
  /** Messages per phase: Prepares or Accepts and their replies, including Rejects. */
  phase1: number;
  phase2: number;
  /** Replies received by clients. */
  acknowledged: number;
  /** Round trips per phase: elections started, and slots chosen by a quorum of votes. */
  phase1Rounds: number;
  phase2Rounds: number;
  /** Number of distinct commands applied. `appliedUpTo` is the highest slot that any node has applied. */
  commands: number;
  appliedUpTo: Slot;
  /** Number of elections won. */
  elections: number;
  /** Slots filled with a no-op. */
  noops: number;
  /**
   * Time at which the leader stopped admitting requests for a reconfiguration (M2), or null. `pauseMicros` is the length of the last such
   * pause.
   */
  drainingSince: Micros | null;
  pauseMicros: Micros | null;
  /** The most recent replies since the last setting change. */
  answers: ReplySample[];
  /** Replies from before the last setting change, for comparison. `changedAt` is the time of that change. */
  before: readonly ReplySample[];
  changedAt: Micros;
  /** Statistics for comparing Multi-Paxos with Raft: the last takeover, gaps and repairs. */
  beside: ProtocolStats;
}

export const makeCounters = (): RunCounters => ({
  messages: 0,
  phase1: 0,
  phase2: 0,
  acknowledged: 0,
  phase1Rounds: 0,
  phase2Rounds: 0,
  commands: 0,
  appliedUpTo: 0,
  elections: 0,
  noops: 0,
  drainingSince: null,
  pauseMicros: null,
  answers: [],
  before: [],
  changedAt: 0,
  beside: EMPTY_PROTOCOL_STATS,
});
export const cloneCounters = (c: RunCounters): RunCounters => ({ ...c, answers: c.answers.slice() });

/** Updates the counters for one event. This is a hot path, so each message and note is visited once. */
export function countEvent(c: RunCounters, record: NormalizedRecord): void {
  const { happening: h, sent, notes, actor } = record;
  if (sent.length > 0) countSent(c, record);
  if (c.beside.candidacies.length > 0) c.beside = addDeliveryStats(c.beside, record);
  for (let i = 0; i < notes.length; i++) countNote(c, notes[i]!, record);
  if (isClient(actor)) for (const n of record.worldNotes) if (n.kind === 'answered') countReply(c, record.at, n);
  // Only inputs have a null cause.
  if (record.cause === null && h.kind === 'input' && (h.input.kind === 'set' || h.input.kind === 'set-node-sync'))
    resetSamples(c, record.at);
}

function countSent(c: RunCounters, record: NormalizedRecord): void {
  let last: AnyMessage | null = null;
  let name: MessageClass | null = null;
  for (const f of record.sent) {
    if (f.from === f.to) continue;
    // Classify a broadcast message only once.
    if (f.message !== last) name = classifyFlight(f, record);
    last = f.message;
    if (name !== null) c.messages++;
    if (name === 'phase2') c.phase2++;
    else if (name === 'phase1') c.phase1++;
    else if (name === 'learning' && last.type === 'CatchUpReply') c.beside = addCatchUpStats(c.beside, last);
  }
}

function countNote(c: RunCounters, n: NodeEvent, record: NormalizedRecord): void {
  switch (n.kind) {
    case 'appended':
    case 'counted':
      return;
    case 'apply':
      if (n.slot > c.appliedUpTo) c.commands += countNewCommands(n.results);
      c.appliedUpTo = Math.max(c.appliedUpTo, n.slot);
      return;
    case 'committed':
      if (n.how === 'commit-index') return;
      if (n.how === 'quorum') c.phase2Rounds++;
      break;
    case 'proposed':
      if (n.why === 'filled') c.noops++;
      break;
    case 'campaigned':
      c.phase1Rounds++;
      break;
    case 'elected':
      c.elections++;
      c.drainingSince = null;
      break;
    case 'membership':
      countPause(c, record.at, n.stage);
  }
  c.beside = addNoteStats(c.beside, n, record, c.phase1);
}

// Resets the reply samples after a setting change. If only a few replies arrived since the previous change, they are discarded.
function resetSamples(c: RunCounters, at: Micros): void {
  if (c.answers.length >= MIN_REPLY_SAMPLES) {
    c.before = c.answers;
    c.changedAt = at;
  }
  c.answers = [];
}

// Measures how long a stop-the-world reconfiguration blocks requests. An alpha-window change has no pause.
function countPause(c: RunCounters, at: Micros, stage: Extract<NodeEvent, { kind: 'membership' }>['stage']): void {
  if (stage === 'draining') c.drainingSince = at;
  else if (stage === 'proposed' && c.drainingSince === null) c.pauseMicros = 0;
  else if (stage === 'resumed' && c.drainingSince !== null) {
    c.pauseMicros = at - c.drainingSince;
    c.drainingSince = null;
  }
}

function countReply(c: RunCounters, at: Micros, n: Extract<WorldNote<AnyProtocol>, { kind: 'answered' }>): void {
  const { afterMicros, behind } = n;
  const { phase1, phase2, phase1Rounds, phase2Rounds, commands } = c;
  c.acknowledged++;
  const read = n.operation.op === 'get' ? n.mode : null;
  if (read !== null) c.beside = addReadStats(c.beside, read);
  c.answers.push({ at, afterMicros, read, behind, phase1, phase2, phase1Rounds, phase2Rounds, commands });
  if (c.answers.length > MAX_REPLY_SAMPLES) c.answers.shift();
}
