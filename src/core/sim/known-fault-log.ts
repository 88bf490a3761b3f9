// Collects the `known-fault` notes of a run on an earlier engine. Nodes forget their own notes when they crash.
import type { EventNumber } from '../../base/index.ts';
import type { KnownFault } from '../../consensus/known-faults.ts';
import type { AnyEventRecord } from './events.ts';

/** The first event at which a node acted on a known fault. */
export interface KnownFaultOccurrence {
  readonly fault: KnownFault;
  readonly event: EventNumber;
}

/** Adds the event's new faults, which a node would forget in a crash. Returns `seen` itself if there are none. */
export function addKnownFaults(seen: readonly KnownFaultOccurrence[], { notes, number }: AnyEventRecord): readonly KnownFaultOccurrence[] {
  let all = seen;
  for (const note of notes)
    if (note.kind === 'known-fault' && !all.some(({ fault }) => fault === note.fault)) all = [...all, { fault: note.fault, event: number }];
  return all;
}
