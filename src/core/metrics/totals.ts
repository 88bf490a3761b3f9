// Defines how events are counted. `RunCounters`, `RunMetricsCollector`, `TrendCollector` and the CSV export all aggregate these totals.
import type { Slot } from '../../base/index.ts';
import {
  messageKindOf,
  type MessageKind,
  type AnyInFlightMessage,
  type AnyMessage,
  type AnyProtocol,
  type NodeEvent,
  type NormalizedEventRecord,
  type SimulatorNote,
} from '../sim/index.ts';
import { isSentOverNetwork } from '../sim/event-facts.ts';

/** Mutable counts over a sequence of events. Stored state snapshots and simulation engine version 3 rely on the field names. */
export interface EventTotals {
  /** Messages sent over the network, including duplicates that the network creates. */
  messages: number;
  /** Election and replication messages, with their replies and rejections. */
  phase1: number;
  phase2: number;
  /** Replies received by clients, including reads that bypassed the log. */
  acknowledged: number;
  /** Round trips per phase: elections started, and slots chosen by a quorum of votes. */
  phase1Rounds: number;
  phase2Rounds: number;
  /** Commands applied, each counted once regardless of retries (rule S2) and of how many nodes apply it. */
  commands: number;
  /** The highest slot that any node has applied. */
  appliedUpTo: Slot;
  /** Number of elections won, as opposed to started. */
  elections: number;
  /** Number of log slots that a leader filled with a no-op. */
  noops: number;
}

/** To count a later interval of a run, pass the previous interval's `appliedUpTo`, so that commands are not counted again. */
export const makeEventTotals = (appliedUpTo: Slot = 0): EventTotals => ({
  messages: 0,
  phase1: 0,
  phase2: 0,
  acknowledged: 0,
  phase1Rounds: 0,
  phase2Rounds: 0,
  commands: 0,
  appliedUpTo,
  elections: 0,
  noops: 0,
});

/** A reply that a client received. `afterMicros` is the request's latency. */
export type ClientReplyNote = Extract<SimulatorNote<AnyProtocol>, { kind: 'answered' }>;

/** Callbacks invoked after each message or node event is counted, so that extra statistics need no second pass. */
export interface EventTotalsObserver<T> {
  onMessage(totals: T, name: MessageMetricsCategory, message: AnyMessage): void;
  /** For speed, skipped for node events that occur for every slot: log append, vote counting, apply, and commit by index. */
  onNodeEvent?(totals: T, event: NodeEvent, record: NormalizedEventRecord): void;
}

/**
 * Adds an event to `totals`. Returns the reply that a client received in this event, if any; an event delivers at most one. This function
 * runs for every event and must not allocate.
 */
export function addEventToTotals<T extends EventTotals>(
  totals: T,
  record: NormalizedEventRecord,
  observer?: EventTotalsObserver<T>,
): ClientReplyNote | null {
  const { sent, notes, worldNotes } = record;
  if (sent.length > 0) addMessages(totals, record, observer);
  for (let i = 0; i < notes.length; i++) addNodeEvent(totals, notes[i]!, record, observer);
  for (let i = 0; i < worldNotes.length; i++) {
    const note = worldNotes[i]!;
    if (note.kind !== 'answered') continue;
    totals.acknowledged++;
    return note;
  }
  return null;
}

function addMessages<T extends EventTotals>(totals: T, record: NormalizedEventRecord, observer?: EventTotalsObserver<T>): void {
  let last: AnyMessage | null = null;
  let name: MessageMetricsCategory | null = null;
  for (const f of record.sent) {
    if (f.from === f.to) continue;
    // Classify a broadcast message only once.
    if (f.message !== last) name = classifySentMessage(f, record);
    last = f.message;
    if (name === null) continue;
    totals.messages++;
    if (name === 'phase2') totals.phase2++;
    else if (name === 'phase1') totals.phase1++;
    observer?.onMessage(totals, name, last);
  }
}

function addNodeEvent<T extends EventTotals>(
  totals: T,
  n: NodeEvent,
  record: NormalizedEventRecord,
  observer?: EventTotalsObserver<T>,
): void {
  switch (n.kind) {
    case 'vote':
    case 'count':
      return;
    case 'apply':
      if (n.slot > totals.appliedUpTo) for (const result of n.results) if (!result.repeated) totals.commands++;
      totals.appliedUpTo = Math.max(totals.appliedUpTo, n.slot);
      return;
    case 'chosen':
      if (n.how === 'commit-index') return;
      if (n.how === 'quorum') totals.phase2Rounds++;
      break;
    case 'propose':
      if (n.why === 'filled') totals.noops++;
      break;
    case 'campaigned':
      totals.phase1Rounds++;
      break;
    case 'elected':
      totals.elections++;
  }
  observer?.onNodeEvent?.(totals, n, record);
}

export type MessageMetricsCategory = 'phase1' | 'phase2' | 'client' | 'learning' | 'heartbeat';

const CLASS_BY_KIND: Readonly<Record<MessageKind, MessageMetricsCategory>> = {
  phase1: 'phase1',
  phase2: 'phase2',
  heartbeat: 'heartbeat',
  lease: 'heartbeat',
  'catch-up': 'learning',
  checkpoint: 'learning',
  membership: 'learning',
  client: 'client',
};

/** Returns null unless this event sent the message over the network. */
function classifySentMessage(f: AnyInFlightMessage, record: NormalizedEventRecord): MessageMetricsCategory | null {
  if (!isSentOverNetwork(f, record)) return null;
  const { happening } = record;
  return CLASS_BY_KIND[messageKindOf(f.message, happening.kind === 'deliver' ? happening.flight.message : undefined)];
}
