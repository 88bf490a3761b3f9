// Collects the results of the current event for its `EventRecord`. Lists are allocated lazily, because most events do little and the
// allocations would cost more than the event itself.
import type { NodeId } from '../../base/units.ts';
import type { Flight, WorldNote } from './events.ts';
import type { DiskRow } from './inputs.ts';
import type { AnyProtocol } from './protocol.ts';

// Not frozen: V8 allocates an object for each iteration over a frozen array, and every event has several such loops.
const NOTHING: readonly never[] = [];

// Appends the item in place, allocating a list only if `list` is the shared empty list.
function added<T>(list: readonly T[], item: T): readonly T[] {
  if (list === NOTHING) return [item];
  (list as T[]).push(item);
  return list;
}

/** Mutable; owned by the world. */
export class EventRecorder<P extends AnyProtocol> {
  notes: readonly P['note'][] = NOTHING;
  /** The node that produced each note, or null if the event's actor produced them all. */
  noteActors: NodeId[] | null = null;
  worldNotes: readonly WorldNote<P>[] = NOTHING;
  sent: readonly Flight<P>[] = NOTHING;
  written: readonly DiskRow<P>[] = NOTHING;
  held = 0;

  noted(note: P['note'], by: NodeId): void {
    this.notes = added(this.notes, note);
    this.noteActors?.push(by);
  }

  worldNoted(note: WorldNote<P>): void {
    this.worldNotes = added(this.worldNotes, note);
  }

  launched(flight: Flight<P>): void {
    this.sent = added(this.sent, flight);
  }

  wrote(row: DiskRow<P>): void {
    this.written = added(this.written, row);
  }

  /** Starts recording the node of each note, for an input that affects several nodes. */
  tellActors(): void {
    this.noteActors = [];
  }

  clear(): void {
    this.notes = NOTHING;
    this.noteActors = null;
    this.worldNotes = NOTHING;
    this.sent = NOTHING;
    this.written = NOTHING;
    this.held = 0;
  }
}
