// What the event being executed has done so far, to be told in its record. Lists are made only where something is put into them: most events
// do little, and a list for each of them would cost more than the event.
import type { NodeId } from '../../base/units.ts';
import type { Flight, WorldNote } from './events.ts';
import type { DiskRow } from './inputs.ts';
import type { AnyProtocol } from './protocol.ts';

// Not frozen: V8 makes an object for each step of a loop over a frozen list, and every event has several such loops.
const NOTHING: readonly never[] = [];

// The list with the item at its end; a new list only where there was none.
function added<T>(list: readonly T[], item: T): readonly T[] {
  if (list === NOTHING) return [item];
  (list as T[]).push(item);
  return list;
}

/** One owner, the world. */
export class EventRecorder<P extends AnyProtocol> {
  notes: readonly P['note'][] = NOTHING;
  /** For each note the node it is of; null where all are the actor's. */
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

  /** From now on each note is told with its node: an input that concerns several. */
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
