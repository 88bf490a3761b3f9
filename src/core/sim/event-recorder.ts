// Collects the results of the current event for its `EventRecord`. Lists are allocated lazily, because most events do little and the
// allocations would cost more than the event itself.
import type { NodeId } from '../../base/units.ts';
import type { Flight, SimulatorNote } from './events.ts';
import type { DiskRow } from './inputs.ts';
import type { AnyProtocol } from './protocol.ts';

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
