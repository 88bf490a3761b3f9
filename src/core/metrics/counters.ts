// What a run has cost and brought so far: messages by phase, answers, elections, no-ops. Counted event by event, kept with every keyframe. Of the
// newest answers each is remembered, with what had been counted by then: figures that follow the controls come from these.
import { isClient, type Micros, type Slot } from '../../base/units.ts';
import type { Note } from '../../protocols/paxos/algorithm/effects.ts';
import type { ReadMode } from '../../protocols/paxos/algorithm/messages.ts';
import type { WorldNote, AnyMessage } from '../sim/events.ts';
import { classOf, type MessageClass } from './message-class.ts';
import { newIn } from './meter.ts';
import type { AnyProtocol } from '../sim/protocol.ts';
import type { CommonRecord } from '../sim/reader.ts';
import { NOTHING_BESIDE, withCopies, withDelivery, withNote, withRead, type Beside } from './take-over.ts';

/** Answers remembered, the newest. */
export const MAX_ANSWERS = 256;
/** Fewer say nothing. */
export const LEAST_ANSWERS = 8;

/** An answer, and what had been counted when it came. A value. */
export interface Answer {
  readonly at: Micros;
  readonly afterMicros: Micros;
  /** How it was read; null: a write. */
  readonly read: ReadMode | null;
  /** Slots that the node knew it lacked when it answered (Q5). */
  readonly behind: number;
  readonly phase1: number;
  readonly phase2: number;
  readonly phase1Rounds: number;
  readonly phase2Rounds: number;
  readonly commands: number;
}

/** Mutable, with one owner; copy with `cloneCounters`. */
export interface Counters {
  /** Sent by anyone over the network, copies included. */
  messages: number;
  /** Prepares, Accepts, and what answers them, Rejects too. */
  phase1: number;
  phase2: number;
  /** Answers that clients have had. */
  acknowledged: number;
  /** Round trips of Phase 1 and of Phase 2: elections started, and slots that a quorum's votes made chosen. */
  phase1Rounds: number;
  phase2Rounds: number;
  /** Commands that have taken effect, each once; and the last slot that any node has applied. */
  commands: number;
  appliedUpTo: Slot;
  /** Ballots that came to lead. */
  elections: number;
  /** Slots filled with a no-op. */
  noops: number;
  /** M2: since when a leader admits nothing for a change of members; and for how long the last change made it pause. Null: none. */
  drainingSince: Micros | null;
  pauseMicros: Micros | null;
  /** Since a setting was changed last, the newest. */
  answers: Answer[];
  /** Those before that change, and when it was: what it has changed stands beside. */
  before: readonly Answer[];
  changedAt: Micros;
  /** What tells it from Raft: the last take-over, holes, repairs. */
  beside: Beside;
}

export const makeCounters = (): Counters => ({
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
  beside: NOTHING_BESIDE,
});
export const cloneCounters = (c: Counters): Counters => ({ ...c, answers: c.answers.slice() });

/** Adds one event. It runs for every event, so each message and each note is looked at once. */
export function count(c: Counters, record: CommonRecord): void {
  const { happening: h, sent, notes, actor } = record;
  if (sent.length > 0) countSent(c, record);
  if (c.beside.candidacies.length > 0) c.beside = withDelivery(c.beside, record);
  for (let i = 0; i < notes.length; i++) countNote(c, notes[i]!, record);
  if (isClient(actor)) for (const n of record.worldNotes) if (n.kind === 'answered') countAnswer(c, record.at, n);
  // An input has no cause.
  if (record.cause === null && h.kind === 'input' && (h.input.kind === 'set' || h.input.kind === 'set-node-sync')) beginAnew(c, record.at);
}

function countSent(c: Counters, record: CommonRecord): void {
  let last: AnyMessage | null = null;
  let name: MessageClass | null = null;
  for (const f of record.sent) {
    if (f.from === f.to) continue;
    // One message to several nodes has one class.
    if (f.message !== last) name = classOf(f, record);
    last = f.message;
    if (name !== null) c.messages++;
    if (name === 'phase2') c.phase2++;
    else if (name === 'phase1') c.phase1++;
    else if (name === 'learning' && last.type === 'CatchUpReply') c.beside = withCopies(c.beside, last);
  }
}

function countNote(c: Counters, n: Note, record: CommonRecord): void {
  switch (n.kind) {
    case 'vote':
    case 'count':
      return;
    case 'apply':
      if (n.slot > c.appliedUpTo) c.commands += newIn(n.results);
      c.appliedUpTo = Math.max(c.appliedUpTo, n.slot);
      return;
    case 'chosen':
      if (n.how === 'commit-index') return;
      if (n.how === 'quorum') c.phase2Rounds++;
      break;
    case 'propose':
      if (n.why === 'filled') c.noops++;
      break;
    case 'candidate':
      c.phase1Rounds++;
      break;
    case 'lead':
      c.elections++;
      c.drainingSince = null;
      break;
    case 'membership':
      countPause(c, record.at, n.stage);
  }
  c.beside = withNote(c.beside, n, record, c.phase1);
}

// What was measured under other settings says nothing of these. A few answers between two changes that belong together are forgotten.
function beginAnew(c: Counters, at: Micros): void {
  if (c.answers.length >= LEAST_ANSWERS) {
    c.before = c.answers;
    c.changedAt = at;
  }
  c.answers = [];
}

// Stop-the-world: from the first request that it does not admit to the next that it does. By the α-window nothing pauses.
function countPause(c: Counters, at: Micros, stage: Extract<Note, { kind: 'membership' }>['stage']): void {
  if (stage === 'draining') c.drainingSince = at;
  else if (stage === 'proposed' && c.drainingSince === null) c.pauseMicros = 0;
  else if (stage === 'resumed' && c.drainingSince !== null) {
    c.pauseMicros = at - c.drainingSince;
    c.drainingSince = null;
  }
}

function countAnswer(c: Counters, at: Micros, n: Extract<WorldNote<AnyProtocol>, { kind: 'answered' }>): void {
  const { afterMicros, behind } = n;
  const { phase1, phase2, phase1Rounds, phase2Rounds, commands } = c;
  c.acknowledged++;
  const read = n.operation.op === 'get' ? n.mode : null;
  if (read !== null) c.beside = withRead(c.beside, read);
  c.answers.push({ at, afterMicros, read, behind, phase1, phase2, phase1Rounds, phase2Rounds, commands });
  if (c.answers.length > MAX_ANSWERS) c.answers.shift();
}
