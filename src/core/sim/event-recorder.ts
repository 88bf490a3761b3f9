// Collects the results of the current event for its `EventRecord`. Lists are allocated lazily, because most events do little and the
// allocations would cost more than the event itself.
import { addIntegerToDigest, type Digest, type NodeId } from '../../base/index.ts';
import type { EventRecord, Flight, SimulatorNote, DiskRow, AnyProtocol } from './types.ts';

// Not frozen: V8 allocates an object for each iteration over a frozen array, and every event has several such loops.
const EMPTY_LIST: readonly never[] = [];

// Appends the item in place, allocating a list only if `list` is the shared empty list.
function appendLazily<T>(list: readonly T[], item: T): readonly T[] {
  if (list === EMPTY_LIST) return [item];
  (list as T[]).push(item);
  return list;
}

export class EventRecorder<P extends AnyProtocol> {
  notes: readonly P['note'][] = EMPTY_LIST;
  /** The node that reported each state change in `notes`, or null if the node handling the event reported all of them. */
  noteActors: NodeId[] | null = null;
  worldNotes: readonly SimulatorNote<P>[] = EMPTY_LIST;
  sent: readonly Flight<P>[] = EMPTY_LIST;
  written: readonly DiskRow<P>[] = EMPTY_LIST;
  held = 0;

  addNote(note: P['note'], by: NodeId): void {
    this.notes = appendLazily(this.notes, note);
    this.noteActors?.push(by);
  }

  addWorldNote(note: SimulatorNote<P>): void {
    this.worldNotes = appendLazily(this.worldNotes, note);
  }

  addFlight(flight: Flight<P>): void {
    this.sent = appendLazily(this.sent, flight);
  }

  addRow(row: DiskRow<P>): void {
    this.written = appendLazily(this.written, row);
  }

  /** Starts tracking which node reports each state change. Needed for an input that affects several nodes. */
  trackNoteActors(): void {
    this.noteActors = [];
  }

  clear(): void {
    this.notes = EMPTY_LIST;
    this.noteActors = null;
    this.worldNotes = EMPTY_LIST;
    this.sent = EMPTY_LIST;
    this.written = EMPTY_LIST;
    this.held = 0;
  }
}

// Defines how each event contributes to the run digest (rule T6). Any change here changes every golden digest.

/** Hashes an event's time, actor, kind, messages and writes. The protocol hashes the resulting node state (`mixNode`). */
export function mixEventIntoDigest(d: Digest, r: EventRecord<AnyProtocol>): void {
  const { kind } = r.happening;
  addIntegerToDigest(d, r.at);
  // For speed, use direct property access instead of a dynamic lookup for the two most common event kinds.
  addIntegerToDigest(d, r.actor * 8 + (kind === 'deliver' ? KIND.deliver : kind === 'sync' ? KIND.sync : KIND[kind]));
  for (const f of r.sent) addIntegerToDigest(d, f.arrivesAt * 128 + f.to);
  for (const w of r.written) addIntegerToDigest(d, w.lsn);
}

const KIND = { deliver: 1, lose: 2, group: 3, sync: 4, timer: 5, client: 6, input: 7 } as const;
