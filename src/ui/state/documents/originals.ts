// Relates what the user has shared to the run, lecture or assignment from which it came.
import type { Copy, DocumentVersion } from '../../../core/documents/copy.ts';
import type { StoredRunSummary } from '../../../runtime/host/protocol.ts';
import { engine } from '../engine/engine-client.ts';
import { findItem } from '../content/item-access.ts';
import { findCopy, listCopies } from './copies.ts';

/** Whether the version was shared from this copy. */
export const isOriginalOf = (copy: Copy | null, { stamp }: DocumentVersion): boolean =>
  stamp !== undefined && copy?.shared?.stamp.editor === stamp.editor;

export interface Original {
  /** A run, a lecture or a lesson, like the copy. The original of an assignment is the run in which it was made. */
  readonly id: string;
  readonly kind: Exclude<DocumentVersion['kind'], 'submission'>;
}

/** If the copy `id` came from the user's own file or link, returns what they have shared, as long as that exists. `runs` are the stored runs. */
export function findOriginal(id: string | undefined, runs: readonly Pick<StoredRunSummary, 'id'>[]): Original | null {
  const { purpose, document } = findCopy(id) ?? {};
  // A student's submission has the stamp of the teacher's assignment.
  if (purpose !== 'received' || document?.stamp === undefined || document.kind === 'submission') return null;
  const { kind } = document;
  const original = listCopies()
    .filter(([, copy]) => isOriginalOf(copy, document))
    .map(([other, { source = '' }]) => (kind === 'assignment' ? source : other))
    .filter((other) => other !== id)
    .find((other) => (kind === 'lecture' || kind === 'lesson' ? findItem(kind, other) !== null : runs.some((run) => run.id === other)));
  return original === undefined ? null : { id: original, kind };
}

/** Names the copy of an original, given the IDs of its run, its lecture or both. */
export function nameOwnCopy(ids: readonly string[], runs: readonly StoredRunSummary[]): 'Student copy' | 'Copy' {
  const contents = ids.flatMap((id) => findItem('lecture', id)?.parts ?? id);
  return runs.some(({ id, hasPrivateNotes }) => hasPrivateNotes && contents.includes(id)) ? 'Copy' : 'Student copy';
}

/** Returns the checksum that the teacher copy of a stored run would have now, or null if the run cannot be read. */
export async function readSharedChecksum(run: string): Promise<string | null> {
  try {
    return (await engine.request('identify-file', await engine.request('shared-run', { run }))).document.checksum;
  } catch {
    return null;
  }
}
