// Finds the nodes that recovered in an event, and says why one of them cannot trust its disk.
import type { NodeId } from '../../base/index.ts';
import type { NormalizedEventRecord } from '../sim/types.ts';

/** Shortens a node's `damage` to the fault itself, for use after "because". The full text is part of the run's recorded output. */
export const summarizeDamage = (damage: string): string => damage.replace(/(:|, before ).*/, '');

/** Returns the nodes that recovered from disk in an event, excluding newly added nodes. */
export function recoveredNodes(record: NormalizedEventRecord): readonly NodeId[] {
  if (record.worldNotes.some((n) => n.kind === 'added')) return [];
  return record.notes.flatMap((n, i) => (n.kind === 'recovered' ? [record.noteActors?.[i] ?? record.actor] : []));
}
